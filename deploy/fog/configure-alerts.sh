#!/bin/sh
# Configures Debian's Prometheus and Alertmanager on one of two Fog machines. See docs/operators/fog-go-live.md.
# Both programs serve only loopback. The two Alertmanagers form a cluster, so that each alert is sent once.
set -eu
: "${FIRST:?}" "${SECOND:?}" "${ADDRESS:?}" "${ALERT_WEBHOOK:?}"
deploy=$(dirname "$0")/..

install -m 644 "$deploy/monitoring/alerts.yaml" /etc/prometheus/
envsubst <"$deploy/fog/prometheus.yaml" >/etc/prometheus/prometheus.yml
echo 'ARGS="--web.listen-address=127.0.0.1:9090"' >/etc/default/prometheus

# A webhook's URL usually contains a secret.
install -m 640 -g prometheus /dev/null /etc/prometheus/alertmanager.yml
cat >/etc/prometheus/alertmanager.yml <<END
route:
  receiver: operator
  group_by: [alertname]
receivers:
  - name: operator
    webhook_configs:
      - url: "$ALERT_WEBHOOK"
END
cluster="--cluster.listen-address=$ADDRESS:9094 --cluster.peer=$FIRST:9094 --cluster.peer=$SECOND:9094"
echo "ARGS=\"--web.listen-address=127.0.0.1:9093 $cluster\"" >/etc/default/prometheus-alertmanager

promtool check config /etc/prometheus/prometheus.yml
amtool check-config /etc/prometheus/alertmanager.yml
