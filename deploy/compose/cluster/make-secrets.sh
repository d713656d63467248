#!/bin/sh
# Creates the stack's secrets in a folder, by default `secrets` beside this script. Existing ones are kept.
set -eu
folder=${1:-$(dirname "$0")/secrets}

# Compose mounts each file with its owner and mode, and the containers run as several users.
# So the files are readable by all, and the folder keeps the host's other users out.
install -d -m 700 "$folder"
cd "$folder"
umask 022

create() { # NAME COMMAND...
  name=$1
  shift
  if [ ! -s "$name" ]; then "$@" >"$name"; fi
}
password() { od -An -N24 -tx1 /dev/urandom | tr -d ' \n'; }

create master_key head -c 32 /dev/urandom
for each in database superuser replication patroni_api grafana; do create "${each}_password" password; done
# libpq refuses a password file that others can read, but not a service file.
create pg_service printf '[chepiao]\npassword=%s\n' "$(cat database_password)"
echo "The secrets are in $folder. Keep a copy of master_key elsewhere: no data can be read without it."
