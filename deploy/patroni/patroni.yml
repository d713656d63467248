# Patroni for the Compose stack. start-patroni.sh adds the member's name, its addresses and the accounts.
scope: chepiao

restapi:
  listen: 0.0.0.0:8008

# Not `etcd3`: with that API, Patroni 3.0.2 lets a primary that wakes up depose its successor, whose commits are then lost.
etcd:
  hosts: [etcd1:2379, etcd2:2379, etcd3:2379]

bootstrap:
  dcs:
    # Writes stop for about `ttl` seconds when the primary is lost.
    ttl: 20
    loop_wait: 2
    retry_timeout: 9
    synchronous_mode: true
    # Without a standby, commits wait. Otherwise the loss of the primary could lose acknowledged sales.
    synchronous_mode_strict: true
    postgresql:
      use_pg_rewind: true
      parameters:
        max_connections: 200
        wal_keep_size: 1GB
        # A member that stays away must not fill the primary's disk.
        max_slot_wal_keep_size: 10GB
  initdb: [data-checksums, encoding: UTF8, locale: C]
  pg_hba:
    - host all all samenet scram-sha-256
    - host replication replicator samenet scram-sha-256
  post_bootstrap: create-database.sh

postgresql:
  listen: 0.0.0.0:5432
  data_dir: /var/lib/postgresql/data
  bin_dir: /usr/lib/postgresql/15/bin
  remove_data_directory_on_rewind_failure: true
  # Otherwise a new standby waits minutes for a checkpoint, and commits wait for the standby.
  basebackup: [checkpoint: fast]

watchdog:
  mode: "off"
