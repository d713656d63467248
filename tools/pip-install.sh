#!/usr/bin/env bash
# Installs pinned Python packages into a virtual environment, unless they are there already.
# Usage: tools/pip-install.sh REQUIREMENTS ENVIRONMENT
set -euo pipefail
stamp=$2/installed-requirements.txt
if ! cmp -s "$1" "$stamp"; then
  python3 -m venv --clear "$2"
  "$2/bin/python" -m pip install --quiet --disable-pip-version-check --no-deps --only-binary :all: --requirement "$1"
  cp "$1" "$stamp"
fi
