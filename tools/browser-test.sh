#!/usr/bin/env bash
# In a real browser against the real program on a free port: the main job (search, hold, pay, ticket, refund), then
# accounts and their devices, then passengers whose names are scripts. The console's stories are in web/e2e/console.
set -euo pipefail
cd "$(dirname "$0")/.."
program=${CHEPIAO:-build/dev/chepiao}
data=$(mktemp -d)
log=$data/server.log
trap 'kill "${server:-}" 2>/dev/null || true; wait 2>/dev/null || true; rm -rf "$data"' EXIT
"$program" import native demo --data "$data/data"
"$program" serve --data "$data/data" --listen 127.0.0.1:0 --demo --unguarded >"$log" 2>&1 &
server=$!
for _ in $(seq 300); do
  url=$(grep -oE 'http://127\.0\.0\.1:[0-9]+' "$log" | head -n 1 || true)
  [[ -n $url ]] && break
  kill -0 "$server" 2>/dev/null || { cat "$log"; echo "0 passed, 1 failed"; exit 1; }
  sleep 0.1
done
export SCREENSHOT_DIR=${SCREENSHOT_DIR:-$PWD/build/screenshots}
mkdir -p "$SCREENSHOT_DIR"
status=0 passed=0 failed=0
for story in journey account scripts; do
  BASE_URL=$url node "web/e2e/$story.mjs" | tee "$data/$story.log" || status=1
  line=$(grep -E '^[0-9]+ passed, [0-9]+ failed' "$data/$story.log" | tail -n 1 || true)
  if [[ $line =~ ^([0-9]+)\ passed,\ ([0-9]+)\ failed ]]; then
    passed=$((passed + BASH_REMATCH[1])) failed=$((failed + BASH_REMATCH[2]))
  else
    failed=$((failed + 1)) # it died
  fi
done
((status == 0)) || tail -n 30 "$log"
echo "$passed passed, $failed failed"
exit "$status"
