#!/bin/sh
# Turns on continuous backups of Debian 12's default PostgreSQL cluster, restarts it if necessary, and creates a full backup.
# Run it as root, and again if the storage has been emptied. See deploy/fog/archive.md#archive-continuously.
# It continues an existing archive, so first move aside one that is damaged, or that a failed restore has left.
set -eu
scripts=$(dirname "$0")
primary=/usr/local/sbin/fog-primary
sh "$scripts/require-mount.sh" /mnt/fog-backup
# The user id of postgres differs between machines, and the storage may be a link.
chown postgres: /mnt/fog-backup/
# Storage that was restored from a copy can have the files of the database's previous machine.
for name in cluster.env pgbackrest.conf back-up.sh check-archive.sh repository; do
  [ ! -e /mnt/fog-backup/$name ] || chown -R postgres: /mnt/fog-backup/$name
done

[ ! -x $primary ] || export ARCHIVE_WRITER="$primary pgbackrest"
runuser -u postgres -- sh "$scripts/configure-backup.sh"
if [ -x $primary ]; then
  cat >>/mnt/fog-backup/pgbackrest.conf <<END

# Only fog-primary has the real path, so a machine without it cannot add WAL, and therefore cannot complete a backup.
[global:archive-push]
repo1-path=/nonexistent/use-fog-primary
END
fi

systemctl daemon-reload
if [ "$(runuser -u postgres -- psql --no-psqlrc --no-align --tuples-only --command 'SHOW archive_mode')" = off ]; then
  systemctl restart postgresql@15-main
else
  systemctl reload postgresql@15-main
fi
cp "$scripts/backup.cron" /etc/cron.d/fog-backup
runuser -u postgres -- sh /mnt/fog-backup/back-up.sh
# This backup has also checked the archive.
rm -f ~postgres/fog-backup.*.failed
