#!/usr/bin/env bash
# Installs the locked npm packages of a folder, unless they are there already.
# Usage: tools/npm-install.sh FOLDER
set -euo pipefail
cd "$1"
# Builds and test suites that run side by side may all ask for the same folder.
exec 9<package-lock.json
flock 9
stamp=node_modules/.installed-lock.json
if ! cmp -s package-lock.json $stamp; then
  [[ -z ${REGISTRY_CA_CERTS:-} ]] || export NODE_EXTRA_CA_CERTS=$REGISTRY_CA_CERTS # from tools/run-suite.sh
  npm ci --ignore-scripts --no-progress --no-fund --no-audit --no-update-notifier --loglevel=error
  cp package-lock.json $stamp
fi
