#!/bin/sh
# Installs fog-primary and its services on one of two Fog machines. Run it as root on both, and then run fog-primary claim
# on the database's machine. OTHER is the other machine's private address. See "One primary" in docs/operators/fog-built-in-database.md.
set -eu
umask 022
: "${DOMAIN:?}" "${ADDRESS:?}" "${OTHER:?}"
program=/usr/local/sbin/fog-primary
state=/etc/mobilecoin/primary
units=/etc/systemd/system
port=8432

# PostgreSQL may be running these files, so each is replaced in one step.
replace() {
  install -D -m "$1" /dev/stdin "$2.new"
  sync "$2.new"
  mv "$2.new" "$2"
}

echo "DOMAIN=$DOMAIN ADDRESS=$ADDRESS OTHER=$OTHER PORT=$port" | replace 644 $state/settings
replace 755 $program <"$(dirname "$0")/fog-primary.sh"

# pg_ctlcluster reads these options with or without systemd.
echo "pg_ctl_options = '-p $program-start'" | replace 644 $state/pg_ctl.conf
replace 755 $program-start <<END
#!/bin/sh
$program check-start && exec /usr/lib/postgresql/15/bin/postgres "\$@"
END

replace 644 $units/fog-primary.service <<END
[Unit]
Description=Stop a superseded Fog database, and retry a postponed start

[Service]
ExecStart=sh -c 'while true; do $program apply; sleep 5; done'
Restart=always

[Install]
WantedBy=multi-user.target
END

replace 644 $units/fog-primary-response.socket <<END
[Unit]
Description=Report to the other Fog machine whether this one runs a database

[Socket]
ListenStream=$ADDRESS:$port
FreeBind=yes
Accept=yes

[Install]
WantedBy=sockets.target
END

replace 644 $units/fog-primary-response@.service <<END
[Unit]
CollectMode=inactive-or-failed

[Service]
ExecStart=$program respond
StandardOutput=socket
StandardError=journal
# The other machine connects every five seconds.
LogLevelMax=warning
END

systemctl daemon-reload
systemctl enable fog-primary.service fog-primary-response.socket
systemctl restart fog-primary.service fog-primary-response.socket
