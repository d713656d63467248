#!/usr/bin/env bash
# Prints the path of an rclone that can serve S3, which Debian's cannot. It is conda-forge's build, fetched once.
set -euo pipefail
cd "$(dirname "$0")/.."

package=rclone-1.73.3-h519d9b9_0
sha256=62d4238a154f04d6c925a80912dc4c7622e7366c8395f6ed819466c99c778dd1
program=$PWD/build/unpacked/$package
if [[ ! -x $program ]]; then
  mkdir -p build/unpacked
  partial=$(mktemp -d build/unpacked/rclone.XXXXXX)
  trap 'rm -rf "$partial"' EXIT
  curl -fsSL -o "$partial/package" "https://conda.anaconda.org/conda-forge/linux-64/$package.conda"
  sha256sum --check --quiet <<<"$sha256  $partial/package" >&2
  python3 -m zipfile -e "$partial/package" "$partial"
  tar --zstd -xf "$partial/pkg-$package.tar.zst" -C "$partial" bin/rclone
  mv "$partial/bin/rclone" "$program"
fi
echo "$program"
