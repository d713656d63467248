#!/usr/bin/env bash
# Puts the definitions of gRPC's standard services into a folder, under the paths that clients know them by.
# Usage: tools/grpc-protos/install.sh FOLDER
set -euo pipefail
here=$(dirname "$0")
bash "$here/../npm-install.sh" "$here" >/dev/null
mkdir -p "$1/grpc"
cp -R "$here/node_modules/grpc-health-check/proto/health" "$here/node_modules/@grpc/reflection/build/proto/grpc/reflection" "$1/grpc"
