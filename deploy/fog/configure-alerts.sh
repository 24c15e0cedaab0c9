#!/bin/sh
# Configures Debian's Prometheus and Alertmanager on one of two Fog machines. Restart both afterwards.
# They serve only loopback, and each machine sends its own notifications. See docs/operators/fog-go-live.md.
# If HEARTBEAT_WEBHOOK is set, it receives a request every minute or two while alerts can be sent.
set -eu
umask 022
: "${FIRST:?}" "${SECOND:?}" "${ALERT_WEBHOOK:?}"
deploy=$(dirname "$0")/..
prometheus=/etc/prometheus/prometheus.yml
alertmanager=/etc/prometheus/alertmanager.yml

# A webhook's URL usually contains a secret, so no message repeats it.
case $ALERT_WEBHOOK${HEARTBEAT_WEBHOOK:-} in *[[:space:][:cntrl:]]*)
  echo "configure-alerts.sh: ALERT_WEBHOOK and HEARTBEAT_WEBHOOK must be URLs without spaces or line breaks" >&2
  exit 1
  ;;
esac

# A configuration replaces the previous one only after it has passed its check.
trap 'rm -f "$prometheus.new" "$alertmanager.new"' EXIT
install -m 640 -g prometheus /dev/null "$alertmanager.new"
# In YAML's single quotes, only the quote itself is special.
quote() { printf "'%s'" "$(printf %s "$1" | sed "s/'/''/g")"; }
heartbeat=
[ -z "${HEARTBEAT_WEBHOOK:-}" ] || heartbeat="{ url: $(quote "$HEARTBEAT_WEBHOOK"), send_resolved: false }"
cat "$deploy/fog/alertmanager.yaml" - >"$alertmanager.new" <<END

receivers:
  - name: operator
    webhook_configs:
      - url: $(quote "$ALERT_WEBHOOK")
  - name: heartbeat
    webhook_configs: [$heartbeat]
  - name: nobody
END
amtool check-config "$alertmanager.new" >/dev/null 2>&1 || {
  echo "configure-alerts.sh: amtool did not accept the configuration: check that it is installed, and that each webhook is an HTTP or HTTPS URL" >&2
  exit 1
}

install -m 644 "$deploy/monitoring/alerts.yaml" "$deploy/fog/paging-rules.yaml" /etc/prometheus/
envsubst <"$deploy/fog/prometheus.yaml" >"$prometheus.new"
promtool check config "$prometheus.new"

mv "$prometheus.new" "$prometheus"
mv "$alertmanager.new" "$alertmanager"
echo 'ARGS="--web.listen-address=127.0.0.1:9090"' >/etc/default/prometheus
# Without the empty address, Alertmanager listens for cluster peers on every interface.
echo 'ARGS="--web.listen-address=127.0.0.1:9093 --cluster.listen-address="' >/etc/default/prometheus-alertmanager
