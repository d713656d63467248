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
# With extra certificates, Node takes a third of a second longer to start. Only tools/npm-install.sh needs them.
export REGISTRY_CA_CERTS=${NODE_EXTRA_CA_CERTS:-${REGISTRY_CA_CERTS:-}}
unset NODE_EXTRA_CA_CERTS
scratch=''
trap 'kill -- "-${!:-}" 2>/dev/null; rm -rf "$scratch"' EXIT
# On a disk, files take up to a third of a suite's CPU time. Some suites run programs from their folders.
read -r free_bytes mount_options < <(findmnt -bno AVAIL,OPTIONS /dev/shm | tail -n 1)
if [[ -z ${TMPDIR:-} && $mount_options != *noexec* && $free_bytes -gt $((4 << 30)) ]] && scratch=$(mktemp -d /dev/shm/XXXX); then
  chmod 1777 "$scratch" # PostgreSQL has a user of its own
  export TMPDIR=$scratch
fi
TIMEFORMAT='%0R %0U %0S'
# With automatic grouping, niceness counts only within a session. In a shared one, other suites would starve the server's
# low-priority threads. A background job ignores SIGINT and SIGQUIT unless they are reset.
{ time {
  setsid env --default-signal=INT,QUIT "$@" >"$log.log" 2>&1 </dev/null &
  wait $!
}; } 2>"$log.times"
status=$?
echo "$status" >"$log.status"
cat "$log.log"
exit "$status"
