#!/usr/bin/env bash
# Runs a command with CHEPIAO_TEST_POSTGRES set to the URL of a temporary PostgreSQL server.
# The server is for tests: it does not sync to disk, and is deleted afterwards.
# Usage: tools/with-postgres.sh COMMAND...
set -euo pipefail
bin=$(pg_config --bindir)
if (($# == 0)); then
  echo "usage: $0 COMMAND..." >&2
  exit 2
fi
if [[ ! -x $bin/initdb ]]; then
  echo "$0: install the package postgresql" >&2
  exit 1
fi

home=$(mktemp -d -t chepiao_postgres_XXXXXX)
as_owner=(env -C "$home")
if ((EUID == 0)); then # PostgreSQL refuses to run as root
  chown postgres: "$home"
  as_owner+=(setpriv --reuid postgres --regid postgres --clear-groups)
fi
server=
# shellcheck disable=SC2317 # called by the trap
stop() {
  if [[ -n $server ]]; then
    kill -QUIT "$server" 2>/dev/null || true
    wait "$server" || true
  fi
  rm -rf "$home"
}
trap stop EXIT

# Any local user can reach the port, so it needs a password.
password=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')
echo "$password" >"$home/password"
"${as_owner[@]}" "$bin/initdb" -D data -U chepiao -A md5 --pwfile password --no-locale -E UTF8 --no-sync >/dev/null

is_ready() { [[ $(sed -n 8p "$home/data/postmaster.pid" 2>/dev/null) == ready* ]]; }

# The server exits if the port is taken. These ports are below those that the kernel hands out.
for _ in {1..20}; do
  port=$((20000 + RANDOM % 10000))
  # With the parent-death signal, the server also stops when this script is killed.
  "${as_owner[@]}" setpriv --pdeathsig QUIT "$bin/postgres" -D data -h 127.0.0.1 -p "$port" -k '' \
    -c fsync=off -c full_page_writes=off -c max_connections=300 -c max_locks_per_transaction=256 \
    >"$home/log" 2>&1 &
  server=$!
  while kill -0 "$server" 2>/dev/null && ! is_ready; do sleep 0.05; done
  if is_ready; then
    CHEPIAO_TEST_POSTGRES=postgresql://chepiao:$password@127.0.0.1:$port/postgres "$@"
    exit
  fi
  server=
done
cat "$home/log" >&2
exit 1
