#!/usr/bin/env bash
# Builds the last release from git history as the benchmark's rival, once, and prints its build folder.
# Prints nothing if the history lacks that commit.
set -euo pipefail
cd "$(dirname "$0")/.."
commit=28f498b7
home=$PWD/build/baseline-$commit

if [[ ! -e $home/built ]]; then
  git cat-file -e "$commit^{commit}" 2>/dev/null || exit 0
  echo "Building $commit as the baseline, in $home" >&2
  mkdir -p "$home"
  git archive "$commit" | tar -x -C "$home"
  mkdir -p "$home/build"
  cp -a build/unpacked "$home/build"
  # It may need packages that we no longer do.
  bash -ec 'cd "$1"; source tools/packages.sh; install_packages build gcc' - "$home" >&2
  bash "$home/tools/build.sh" release chepiao chepiao_bench
  touch "$home/built"
fi
echo "$home/build/release"
