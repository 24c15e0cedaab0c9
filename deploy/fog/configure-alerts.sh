#!/bin/sh
# Configures Debian's Prometheus and Alertmanager on one of two Fog machines. Restart both afterwards.
# They serve only loopback, and each machine sends its own notifications. See docs/operators/fog-go-live.md.
set -eu
umask 022
: "${FIRST:?}" "${SECOND:?}" "${ALERT_WEBHOOK:?}"
deploy=$(dirname "$0")/..
prometheus=/etc/prometheus/prometheus.yml
alertmanager=/etc/prometheus/alertmanager.yml

# A webhook's URL usually contains a secret, so no message repeats it.
case $ALERT_WEBHOOK in *[[:space:][:cntrl:]]*)
  echo "configure-alerts.sh: ALERT_WEBHOOK must be a URL without spaces or line breaks" >&2
  exit 1
  ;;
esac

# A configuration replaces the previous one only after it has passed its check.
trap 'rm -f "$prometheus.new" "$alertmanager.new"' EXIT
install -m 640 -g prometheus /dev/null "$alertmanager.new"
# In YAML's single quotes, only the quote itself is special.
cat >"$alertmanager.new" <<END
route:
  receiver: operator
  group_by: [alertname]
receivers:
  - name: operator
    webhook_configs:
      - url: '$(printf %s "$ALERT_WEBHOOK" | sed "s/'/''/g")'
END
amtool check-config "$alertmanager.new" >/dev/null 2>&1 || {
  echo "configure-alerts.sh: amtool did not accept the configuration: check that it is installed, and that ALERT_WEBHOOK is an HTTP or HTTPS URL" >&2
  exit 1
}

install -m 644 "$deploy/monitoring/alerts.yaml" /etc/prometheus/
envsubst <"$deploy/fog/prometheus.yaml" >"$prometheus.new"
promtool check config "$prometheus.new"

mv "$prometheus.new" "$prometheus"
mv "$alertmanager.new" "$alertmanager"
echo 'ARGS="--web.listen-address=127.0.0.1:9090"' >/etc/default/prometheus
# Without the empty address, Alertmanager listens for cluster peers on every interface.
echo 'ARGS="--web.listen-address=127.0.0.1:9093 --cluster.listen-address="' >/etc/default/prometheus-alertmanager
