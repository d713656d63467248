#!/usr/bin/env bash
# Configures a CMake preset if need be, and builds targets of it. Progress goes to standard error.
# Usage: tools/build.sh PRESET [TARGET...]   (without a target it only configures)
set -euo pipefail
cd "$(dirname "$0")/.."
preset=$1
shift
folder=build/$preset
mkdir -p "$folder"
# Two runs of Ninja in one folder corrupt its logs.
exec 8>"$folder/lock"
flock 8

# A folder left by a release with other presets would keep its old settings.
if [[ ! -e $folder/build.ninja ]] || ! cmp -s CMakePresets.json "$folder/presets.json"; then
  echo "Configuring $folder. A first build takes ten minutes or more on two cores." >&2
  cmake --preset "$preset" --fresh >"$folder/configure.log" 2>&1 || { cat "$folder/configure.log" >&2; exit 1; }
  cp CMakePresets.json "$folder/presets.json"
fi

# An upgraded package may give a header an older date than the precompiled one. Ninja would see no change, and
# clang would refuse to compile.
versions=$(dpkg-query -W 'lib*-dev' linux-libc-dev | awk NF==2)
if [[ ! -e $folder/packages.txt ]] || grep -qvxF "$versions" "$folder/packages.txt"; then
  find "$folder" -name '*.pch' -delete
fi
echo "$versions" >"$folder/packages.txt"

# A heap of huge pages makes the compilers about a tenth faster.
export GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.top_pad=$((64 << 20))

build() { ninja -C "$folder" -j "$(nproc)" -k 0 "${@:-build.ninja}"; }
if [[ -t 2 ]]; then
  build "$@" >&2
else
  build "$@" | bash tools/build-progress.sh 20 >&2
fi
