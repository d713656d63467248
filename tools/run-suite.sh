#!/usr/bin/env bash
# Runs one test suite for CTest, and keeps its output, exit status and times in BUILD/log.
# Usage: tools/run-suite.sh BUILD NAME COMMAND...
set -uo pipefail
export CHEPIAO=$1/chepiao
log=$1/log/$2
shift 2
mkdir -p "$(dirname "$log")"
# fontconfig, Pango and Cairo keep memory until the end that is not ours to free.
export LSAN_OPTIONS="suppressions='$PWD/test/leaks.txt':print_suppressions=0"
# clang turns this check on by default. It moves every frame to the heap, which slows the suites down.
export ASAN_OPTIONS=detect_stack_use_after_return=0:${ASAN_OPTIONS:-}
# On a disk, files take up to a third of a suite's CPU time. Some suites run programs from their folders.
read -r free_bytes mount_options < <(findmnt -bno AVAIL,OPTIONS /dev/shm | tail -n 1)
if [[ -z ${TMPDIR:-} && $mount_options != *noexec* && $free_bytes -gt $((4 << 30)) ]] && scratch=$(mktemp -d /dev/shm/XXXX); then
  trap 'rm -rf "$scratch"' EXIT
  chmod 1777 "$scratch" # PostgreSQL has a user of its own
  export TMPDIR=$scratch
fi
TIMEFORMAT='%0R %0U %0S'
{ time "$@" >"$log.log" 2>&1 </dev/null; } 2>"$log.times"
status=$?
echo "$status" >"$log.status"
cat "$log.log"
exit "$status"
