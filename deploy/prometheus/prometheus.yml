# Prometheus for the Compose stack. The rules and dashboards expect one job `chepiao`, with a target for each node.
global:
  scrape_interval: 10s
  evaluation_interval: 10s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: chepiao
    static_configs:
      - targets: [node1:9464, node2:9464, node3:9464]
  - job_name: patroni
    static_configs:
      - targets: [db1:8008, db2:8008, db3:8008]
  - job_name: etcd
    static_configs:
      - targets: [etcd1:2379, etcd2:2379, etcd3:2379]
  - job_name: haproxy
    static_configs:
      - targets: [haproxy:8404]
