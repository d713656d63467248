#!/usr/bin/env bash
# Checks that the OpenAPI document is current and well formed, and that the web's generated types match it.
set -uo pipefail
cd "$(dirname "$0")/.." || exit 1
failed=0
{ bash tools/npm-install.sh tools/contract && node tools/contract.mjs --check; } || failed=$((failed + 1))
node tools/lint-openapi.mjs || failed=$((failed + 1))
{ bash tools/npm-install.sh web && npm --prefix web run --silent check:api; } || failed=$((failed + 1))
echo "$((3 - failed)) passed, $failed failed"
((failed == 0))
