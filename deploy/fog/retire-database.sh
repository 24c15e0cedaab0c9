#!/bin/sh
# Removes the built-in database, its backup jobs and fog-primary from a machine whose Fog has moved to an external database.
# It deletes no data. Run it as root on both machines. See "Move to an external database" in docs/operators/fog-go-live.md.
set -eu
data=/var/lib/postgresql/15/main
config=/etc/postgresql/15/main
kept=/var/lib/postgresql/superseded/moved
units=/etc/systemd/system

rm -f /etc/cron.d/fog-backup /var/lib/postgresql/fog-backup.*
for unit in fog-primary.service fog-primary-response.socket; do
  [ ! -f $units/$unit ] || systemctl disable --now $unit
done

if [ -e $data ] || [ -e $config ]; then
  systemctl stop postgresql@15-main
  mkdir -p $kept
  [ ! -e $data ] || mv --no-target-directory $data $kept/data
  [ ! -e $config ] || mv --no-target-directory $config $kept/config
  sync --file-system $kept
fi

rm -rf $units/fog-primary* /usr/local/sbin/fog-primary* /etc/mobilecoin/primary /etc/mobilecoin/database.pem
systemctl daemon-reload
