#!/usr/bin/env bash
# Compiler launcher of the presets for tests: clang in three steps (docs/internals/adr/0024).
# Usage: tools/quick-compile.sh none|address|thread [CACHE...] CLANG ARGUMENT...
set -euo pipefail
sanitizer=$1
shift
parse=() generate=()
while (($#)); do
  case $1 in
    -o) object=$2 && shift ;;
    -fPI? | -march=*) parse+=("$1") generate+=("$1") ;;
    # CMake includes the source of the precompiled header too, by a path that would differ in every build.
    -Xclang) if [[ $2 == -include ]]; then shift 3; else parse+=("$1"); fi ;;
    *) parse+=("$1") ;;
  esac
  shift
done
passes='function(sroa,simplifycfg),cgscc(inline,function(sroa,early-cse,simplifycfg)),globaldce'
optimise=(-inline-threshold=25 -inlinehint-threshold=25)
if [[ $sanitizer != none ]]; then
  passes=forceattrs,$passes
  optimise+=("-force-attribute=sanitize_$sanitizer")
  generate+=("-fsanitize=$sanitizer")
fi

# Parsing takes most of the time. It does not depend on the sanitizer, so builds share it through the cache.
trap 'rm -f "$object.bc"' EXIT
"${parse[@]}" -Xclang -disable-llvm-passes -emit-llvm -o "$object.bc"
# clang has no flag for a list of passes.
opt-19 -passes="$passes" "${optimise[@]}" "$object.bc" | clang-19 "${generate[@]}" -O0 -x ir -c - -o "$object"
