#!/bin/sh
# Creates chepiao's role and database. Patroni runs it once, with the superuser's connection string.
set -eu
# psql reads the password itself, so that it is on no command line. With pg_monitor the role sees the standbys.
exec psql -X -q -v ON_ERROR_STOP=1 "$1" <<'SQL'
\set password `cat "${SECRETS_DIR:-/run/secrets}/database_password"`
CREATE ROLE chepiao LOGIN PASSWORD :'password' IN ROLE pg_monitor;
CREATE DATABASE chepiao OWNER chepiao;
SQL
