# Three chepiao nodes with PostgreSQL under Patroni, etcd, HAProxy, Kafka, Prometheus and Grafana.
# Run ./make-secrets.sh first: docs/operations/containers.md.

x-service: &service
  restart: unless-stopped
  init: true
  security_opt: ["no-new-privileges:true"]
  logging:
    driver: json-file
    options: { max-size: 20m, max-file: "5" }

x-node: &node
  <<: *service
  image: chepiao
  # `depends_on` only orders the start: a node waits for the database itself.
  depends_on: [db1, db2, db3]
  environment:
    CHEPIAO_DATABASE: postgresql://chepiao@db1,db2,db3/chepiao?target_session_attrs=read-write&service=chepiao
    PGSERVICEFILE: /run/secrets/pg_service
  # The shell supplies the host name, so that all nodes share one command.
  entrypoint: [sh, -c, 'exec chepiao "$$@" --node="$$(hostname)" --peer-address="$$(hostname):7070"', chepiao]
  command:
    - serve
    - --config=/etc/chepiao/serve.toml
    - --key-file=/run/secrets/master_key
    - --peer-listen=0.0.0.0:7070
    - --proxy=172.28.6.10
    - --proxy=${CHEPIAO_PROXY:-172.28.6.1}
    # With their defaults, the next three leave the choice to the console.
    - --site
    - ${CHEPIAO_SITE:-}
    - --sandbox=${CHEPIAO_SANDBOX:-opt-in}
    - --default-backups=/var/backups/chepiao
    - --archive=/var/lib/chepiao-archive
    - --wire12306=0.0.0.0:8443
    - --host-lines=0.0.0.0:8023
    - --kafka=kafka:9092
  secrets: [master_key, pg_service]
  stop_grace_period: 60s
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  # A core dump would hold names and identity documents.
  ulimits: { core: 0, nofile: 65536 }

x-shared-volumes:
  - &archive archive:/var/lib/chepiao-archive
  - &backups ${CHEPIAO_BACKUPS:-backups}:/var/backups/chepiao

x-db: &db
  <<: *service
  image: chepiao-patroni
  depends_on: [etcd1, etcd2, etcd3]
  secrets: [database_password, superuser_password, replication_password, patroni_api_password]
  shm_size: 256m
  stop_grace_period: 60s

x-etcd: &etcd
  <<: *service
  image: chepiao-etcd

services:
  node1:
    <<: *node
    build: { context: ../../.., dockerfile: Containerfile }
    hostname: node1
    volumes: ["node1:/var/lib/chepiao", *archive, *backups]
  node2:
    <<: *node
    hostname: node2
    volumes: ["node2:/var/lib/chepiao", *archive, *backups]
  node3:
    <<: *node
    hostname: node3
    volumes: ["node3:/var/lib/chepiao", *archive, *backups]

  db1:
    <<: *db
    build: { context: ../../patroni, dockerfile: Containerfile, target: patroni }
    hostname: db1
    volumes: ["db1:/var/lib/postgresql"]
  db2:
    <<: *db
    hostname: db2
    volumes: ["db2:/var/lib/postgresql"]
  db3:
    <<: *db
    hostname: db3
    volumes: ["db3:/var/lib/postgresql"]

  etcd1:
    <<: *etcd
    build: { context: ../../patroni, dockerfile: Containerfile, target: etcd }
    hostname: etcd1
    volumes: ["etcd1:/var/lib/etcd"]
  etcd2:
    <<: *etcd
    hostname: etcd2
    volumes: ["etcd2:/var/lib/etcd"]
  etcd3:
    <<: *etcd
    hostname: etcd3
    volumes: ["etcd3:/var/lib/etcd"]

  haproxy:
    <<: *service
    image: docker.io/library/haproxy:2.6
    environment:
      CHEPIAO_BIND_HTTP: ":8080"
      CHEPIAO_BIND_12306: ":8443"
      CHEPIAO_BIND_HOST_LINES: ":8023"
      CHEPIAO_BIND_STATS: ":8404"
      CHEPIAO_NODE1: node1
      CHEPIAO_NODE1_HTTP: 8080
      CHEPIAO_NODE1_12306: 8443
      CHEPIAO_NODE1_HOST_LINES: 8023
      CHEPIAO_NODE2: node2
      CHEPIAO_NODE2_HTTP: 8080
      CHEPIAO_NODE2_12306: 8443
      CHEPIAO_NODE2_HOST_LINES: 8023
      CHEPIAO_NODE3: node3
      CHEPIAO_NODE3_HTTP: 8080
      CHEPIAO_NODE3_12306: 8443
      CHEPIAO_NODE3_HOST_LINES: 8023
    volumes: ["../../haproxy/haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro"]
    ports:
      - ${CHEPIAO_PUBLISH:-127.0.0.1}:8080:8080
      - ${CHEPIAO_PUBLISH:-127.0.0.1}:8443:8443
      - ${CHEPIAO_PUBLISH:-127.0.0.1}:8023:8023
      - 127.0.0.1:8404:8404
    ulimits: { nofile: 65536 }
    # Fixed, because the nodes believe X-Forwarded-For only from here and from a TLS proxy on the host.
    networks:
      default: { ipv4_address: 172.28.6.10 }

  kafka:
    <<: *service
    image: docker.io/apache/kafka:4.4.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_LOG_DIRS: /var/lib/kafka/data
      KAFKA_NUM_PARTITIONS: 3
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
    volumes: ["kafka:/var/lib/kafka/data"]

  prometheus:
    <<: *service
    image: docker.io/prom/prometheus:v3.5.0
    volumes: ["../../prometheus:/etc/prometheus:ro", "prometheus:/prometheus"]
    ports: ["127.0.0.1:9090:9090"]

  grafana:
    <<: *service
    image: docker.io/grafana/grafana:12.1.0
    environment:
      GF_SECURITY_ADMIN_PASSWORD__FILE: /run/secrets/grafana_password
      GF_ANALYTICS_REPORTING_ENABLED: "false"
    secrets: [grafana_password]
    volumes:
      - ../../grafana/provisioning:/etc/grafana/provisioning:ro
      - ../../grafana/dashboards:/etc/grafana/dashboards:ro
      - grafana:/var/lib/grafana
    ports: ["127.0.0.1:3000:3000"]

networks:
  default:
    ipam:
      config:
        - { subnet: 172.28.6.0/24, gateway: 172.28.6.1, ip_range: 172.28.6.128/25 }

secrets:
  master_key: { file: secrets/master_key }
  pg_service: { file: secrets/pg_service }
  database_password: { file: secrets/database_password }
  superuser_password: { file: secrets/superuser_password }
  replication_password: { file: secrets/replication_password }
  patroni_api_password: { file: secrets/patroni_api_password }
  grafana_password: { file: secrets/grafana_password }

volumes:
  node1:
  node2:
  node3:
  archive:
  backups:
  db1:
  db2:
  db3:
  etcd1:
  etcd2:
  etcd3:
  kafka:
  prometheus:
  grafana:
