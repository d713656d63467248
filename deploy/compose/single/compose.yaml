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
      # With their defaults, the next three leave the choice to the console.
      - --site
      - ${CHEPIAO_SITE:-}
      - --sandbox=${CHEPIAO_SANDBOX:-opt-in}
      - --default-backups=/var/backups/chepiao
      - --archive=/var/lib/chepiao-archive
      - --proxy=${CHEPIAO_PROXY:-172.28.7.1}
    ports:
      - ${CHEPIAO_PUBLISH:-127.0.0.1}:8080:8080
      - 127.0.0.1:9464:9464
    volumes:
      - data:/var/lib/chepiao
      - archive:/var/lib/chepiao-archive
      - ${CHEPIAO_BACKUPS:-backups}:/var/backups/chepiao
    logging:
      driver: json-file
      options: { max-size: 20m, max-file: "5" }
    restart: unless-stopped
    stop_grace_period: 60s
    init: true
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    # A core dump would hold names and identity documents.
    ulimits: { core: 0, nofile: 65536 }

networks:
  default:
    ipam:
      # Fixed, because a TLS proxy on the host connects from the gateway's address.
      config:
        - { subnet: 172.28.7.0/24, gateway: 172.28.7.1 }

volumes:
  data:
  archive:
  backups:
