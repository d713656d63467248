#!/usr/bin/env bash
# Builds stripe-mock into the user's cache, unless it is there, and prints the program's path.
set -euo pipefail
version=v0.203.0
folder=${XDG_CACHE_HOME:-$HOME/.cache}/chepiao/stripe-mock-$version
mkdir -p "$folder"
cd "$folder"
exec 9>lock
flock 9
if [[ ! -x stripe-mock ]]; then
  go() { env -u GOROOT CGO_ENABLED=0 /usr/lib/go/bin/go "$@"; }
  downloaded=$(go mod download -json "github.com/stripe/stripe-mock@$version" | jq -er '.Dir // error(.Error)')
  rm -rf source
  cp -r --no-preserve=mode "$downloaded" source
  # Debian 12's Go compiles the code, but cannot read the version of three numbers that the module names.
  sed -i 's/^go .*/go 1.19/' source/go.mod
  (cd source && go build -mod=mod -o ../stripe-mock.partial .)
  mv stripe-mock.partial stripe-mock
fi
echo "$folder/stripe-mock"
