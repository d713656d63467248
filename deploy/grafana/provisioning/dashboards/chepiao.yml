apiVersion: 1
providers:
  - name: chepiao
    folder: chepiao
    type: file
    options:
      path: /etc/grafana/dashboards
