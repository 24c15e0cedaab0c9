#!/bin/sh
# Turns on continuous backups of Debian 12's default PostgreSQL cluster, and restarts it. Run it as root.
# See docs/operators/fog-backup.md.
set -eu
scripts=$(dirname "$0")
sh "$scripts/require-mount.sh" /mnt/fog-backup
chown postgres: /mnt/fog-backup
runuser -u postgres -- sh "$scripts/configure-backup.sh"
systemctl daemon-reload
systemctl restart postgresql@15-main
runuser -u postgres -- sh /mnt/fog-backup/back-up.sh
cp "$scripts/backup.cron" /etc/cron.d/fog-backup
