#!/usr/bin/env bash
# Format, tidy, header self-containment, OpenAPI, web lint. `./dev check`.
set -uo pipefail
cd "$(dirname "$0")/.."
failed=0
ok() { printf '  ok      %s\n' "$1"; }
bad() { printf '  FAILED  %s\n' "$1"; failed=1; }

if ! command -v clang-format-19 >/dev/null || ! command -v clang-tidy-19 >/dev/null; then
  echo "installing clang-format and clang-tidy"
  as_root=(); [[ $(id -u) == 0 ]] || as_root=(sudo)
  "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends clang-format-19 clang-tidy-19 >/dev/null
fi

sources=$(git ls-files -- 'src/*.cc' 'src/*.h' 'test/*.cc' 'test/*.h' 'sim/*.cc' 'sim/*.h' 'bench/*.cc')
if clang-format-19 --dry-run -Werror $sources; then ok format; else bad format; fi

# Of the rooms only the headers are compiled; proto makes some that they include.
cmake --preset dev -B build/check -DCMAKE_DISABLE_PRECOMPILE_HEADERS=ON -DCHEPIAO_SANITIZE=OFF -DCHEPIAO_TESTS=OFF -DCMAKE_CXX_FLAGS=-O0 \
  -DCMAKE_OPTIMIZE_DEPENDENCIES=ON -DCMAKE_UNITY_BUILD=ON -DCMAKE_UNITY_BUILD_BATCH_SIZE=8 >/dev/null || exit 1
if ninja -C build/check -k 0 -j "$(nproc)" proto all_verify_interface_header_sets >build/check/headers.log 2>&1; then
  ok "headers stand alone"
else
  grep -E 'error|^ninja:' build/check/headers.log | head -n 60
  bad "headers stand alone"
fi

# What the compiler gets of src/: mostly batches of files. Nearly all of the time goes into the headers, which a batch reads once.
units() {
  sed -n 's/^ *"file": "\(.*\)",\?$/\1/p' build/check/compile_commands.json | while read -r unit; do
    if [[ $unit == "$PWD"/src/* ]] || grep -qsF "#include \"$PWD/src/" "$unit"; then echo "$unit"; fi
  done
}

if units | xargs -d '\n' -P "$(nproc)" -n 1 clang-tidy-19 -p build/check --quiet 2>build/check/tidy.log; then
  ok tidy
else
  bad tidy
fi

if node tools/lint-openapi.mjs; then ok openapi; else bad openapi; fi
exit "$failed"
