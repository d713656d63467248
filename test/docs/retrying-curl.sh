#!/usr/bin/env bash
# curl for the examples. It repeats a request that the server shed, which a stall of a busy test machine causes, and
# prints only the last response.
set -u
folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT
for _ in 1 2 3 4 5 6; do
  : > "$folder/head"
  command -p curl --dump-header "$folder/head" "$@" > "$folder/body"
  code=$?
  grep -q '^HTTP/[0-9.]* 503' "$folder/head" || break
  wait_seconds=$(grep -ioP '^retry-after: \K\d+' "$folder/head") || break
  sleep "$wait_seconds"
done
cat "$folder/body"
exit "$code"
