#!/usr/bin/env bash
# Builds the web application into build/web, which all presets share, unless it is built from these inputs.
# Usage: tools/build-web.sh LIST   (a file that names the inputs, one a line)
set -euo pipefail
cd "$(dirname "$0")/.."
bash tools/npm-install.sh web
exec 9>build/web.lock
flock 9
stamp=build/web-inputs.txt
inputs=$(xargs -d '\n' sha256sum <"$1")
if [[ ! -d build/web || $(cat $stamp 2>/dev/null) != "$inputs" ]]; then
  rm -f $stamp
  npm --prefix web run --silent build -- --logLevel warn --outDir "$PWD/build/web" --emptyOutDir
  echo "$inputs" >$stamp
fi
