# shellcheck shell=bash
# Installs the Debian packages of packages.txt that are missing. Sourced by ./dev.

packages_of() { # SECTION
  local first second
  awk -v section="[$1]" '/^\[/ { on = ($0 == section); next } /^#|^$/ { next } on' packages.txt |
    while read -r first second; do
      if [[ $first == *'?' ]]; then
        command -v "${first%'?'}" >/dev/null || echo "$second"
      else
        echo "$first"
      fi
    done
}

as_root() {
  if [[ $(id -u) == 0 ]]; then "$@"; else sudo "$@"; fi
}

# The benchmark's rivals are run from temporary folders: their packages must not start a service
# or create a database cluster.
install_without_services() { # PACKAGE...
  local made=() status=0 file package
  local -A guards=(
    [/usr/sbin/policy-rc.d]=$'#!/bin/sh\nexit 101'
    [/etc/postgresql-common/createcluster.d/no-main.conf]='create_main_cluster = false')
  for file in "${!guards[@]}"; do
    if [[ ! -e $file ]]; then
      as_root install -D -m 755 /dev/stdin "$file" <<<"${guards[$file]}"
      made+=("$file")
    fi
  done
  as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@" >/dev/null ||
    status=$?
  as_root rm -f "${made[@]}"
  for package in "$@"; do
    case $package in
      nginx-light | redis-server | postgresql-15)
        package=${package%-light}
        as_root systemctl disable "${package%-15}" >/dev/null 2>&1 || true
        ;;
    esac
  done
  return "$status"
}

install_packages() { # SECTION...
  local missing=() section name
  for section in "$@"; do
    while read -r name; do
      [[ $(dpkg-query -W -f='${db:Status-Status}' "$name" 2>/dev/null) == installed ]] || missing+=("$name")
    done < <(packages_of "$section")
  done
  ((${#missing[@]})) || return 0
  if [[ $(id -u) != 0 ]] && ! command -v sudo >/dev/null; then
    echo "need root or sudo to install: ${missing[*]}" >&2
    exit 1
  fi
  echo "Installing ${#missing[@]} packages: ${missing[*]}" >&2
  as_root apt-get update -qq
  install_without_services "${missing[@]}"
}
