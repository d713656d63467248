# One node with its embedded database: docs/operations/containers.md.

services:
  chepiao:
    image: chepiao
    build:
      context: ../../..
      dockerfile: Containerfile
    command:
      - serve
      - --config=/etc/chepiao/serve.toml
      - --site=${CHEPIAO_SITE:-http://localhost:8080}
      - --sandbox=${CHEPIAO_SANDBOX:-off}
      - --backups=/var/backups/chepiao
    ports:
      - ${CHEPIAO_PUBLISH:-127.0.0.1}:8080:8080
      - 127.0.0.1:9464:9464
    volumes:
      - data:/var/lib/chepiao
      - backups:/var/backups/chepiao
    restart: unless-stopped
    stop_grace_period: 60s
    init: true
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    # A core dump would hold names and identity documents.
    ulimits: { core: 0, nofile: 65536 }

volumes:
  data:
  backups:
