# Each machine scrapes both hosts through HAProxy, because the alerts compare them. envsubst fills in the addresses.
# It sends alerts only to its own Alertmanager, which is not part of a cluster.
global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files:
  - alerts.yaml
  - paging-rules.yaml
alerting:
  alertmanagers:
    - static_configs:
        - targets: ["127.0.0.1:9093"]
scrape_configs:
  - job_name: fog
    static_configs:
      - targets: ["${FIRST}:8801", "${SECOND}:8801"]
  - job_name: alertmanager
    static_configs:
      - targets: ["127.0.0.1:9093"]
