# The rules that alertmanager.yaml relies on. They are not in alerts.yaml, because another Alertmanager would page for them.
groups:
  - name: mobilecoin-paging
    rules:
      # It stops if Prometheus or Alertmanager does, or if a notification could not be delivered.
      - alert: Heartbeat
        expr: vector(1) unless on () increase(alertmanager_notifications_failed_total[15m]) > 0
        labels: { severity: none }
        annotations:
          summary: This machine can send alerts
          runbook_url: docs/operators/fog-monitoring.md#heartbeat
      # A cause mutes its symptoms for three more minutes, in which the servers catch up.
      - alert: FiredRecently
        expr: >-
          label_replace(max by (alertname, instance) (max_over_time(ALERTS{alertstate="firing",severity!="none"}[3m])),
          "cause", "$1", "alertname", "(.+)")
        labels: { severity: none }
