#!/usr/bin/env bash
# Builds release 0.1.0 from git history as the benchmark's rival, once, and prints its build folder.
# Prints nothing if the history lacks that commit.
set -euo pipefail
cd "$(dirname "$0")/.."
commit=003bb6a
home=$PWD/build/baseline-$commit

if [[ ! -e $home/built ]]; then
  git cat-file -e "$commit^{commit}" 2>/dev/null || exit 0
  echo "Building $commit as the baseline, in $home" >&2
  mkdir -p "$home"
  git archive "$commit" | tar -x -C "$home"
  # As that release's own ./dev does it.
  cmake -S "$home" --preset release -DCMAKE_UNITY_BUILD=ON -DCMAKE_UNITY_BUILD_BATCH_SIZE=8 >&2
  cmake --build "$home/build/release" -j "$(nproc)" --target chepiao chepiao_bench >&2
  touch "$home/built"
fi
echo "$home/build/release"
