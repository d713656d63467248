#!/usr/bin/env bash
# Prints a folder for the front of PATH in which `node` is Debian 12's own, the oldest that we support.
# A Node from another source stays installed: Debian's conflicts with it, and is unpacked into build/.
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=tools/packages.sh
source tools/packages.sh

bin=$PWD/build/debian-node
mkdir -p "$bin"
release=$(debian_release /etc/os-release)
if [[ $release != 12 ]]; then
  rm -f "$bin/node" # only Debian 12 has that version
elif ! command -v node >/dev/null || [[ $(installed_packages) == *" libnode108 "*" nodejs "* ]]; then
  # ./dev installs it if there is none.
  ln -sf /usr/bin/node "$bin/node"
else
  install_packages debian-node
  unpacked=$PWD/build/unpacked
  [[ -d $unpacked/nodejs ]] ||
    unpack_package nodejs "$(apt-cache policy libnode108 | awk '$1 == "Candidate:" { print $2 }')"
  # libnode reads these modules from a fixed path.
  as_root mkdir -p /usr/share/nodejs
  as_root cp -Rn "$unpacked"/node-*/usr/share/nodejs/. /usr/share/nodejs
  libraries=("$unpacked"/libnode108/usr/lib/*-linux-*)
  rm -f "$bin/node"
  printf '#!/usr/bin/env bash\nLD_LIBRARY_PATH=%q exec %q "$@"\n' "${libraries[0]}" "$unpacked/nodejs/usr/bin/node" >"$bin/node"
  chmod +x "$bin/node"
fi
echo "$bin"
