#!/bin/sh
# Restores Debian 12's default PostgreSQL cluster from /mnt/fog-backup on another machine, and starts it. Run it as root, after
# install-primary.sh. It never overwrites a database, and can be repeated after an interruption. See docs/operators/fog-recovery.md.
#
#   sh restore-database.sh --other-is-off      confirms that the database's previous machine is off
set -eu
storage=/mnt/fog-backup
data=/var/lib/postgresql/15/main
config=/etc/postgresql/15/main
info=$storage/repository/backup/fog/backup.info
fail() {
  echo "$1" >&2
  exit 1
}
as_postgres() { runuser -u postgres -- env --chdir=/ "$@"; }

sh "$(dirname "$0")/require-mount.sh" $storage
[ -f $info ] || fail "$storage has no backup of Fog's database. Mount the storage that the lost machine used."
command -v fog-primary >/dev/null || fail "fog-primary is not installed. Run install-primary.sh, and repeat this command."

if [ -e $data ]; then
  id=$(LC_ALL=C /usr/lib/postgresql/15/bin/pg_controldata $data | sed -n 's/^Database system identifier: *//p')
  grep -qx "db-system-id=$id" $info ||
    fail "$data has another database than the backup, and was left unchanged. If it is a new and empty one, run pg_dropcluster --stop 15 main."
else
  # From here on, the previous machine can add nothing to the archive.
  fog-primary claim "$@"

  # The user id of postgres differs between machines.
  chown postgres: $storage/ $storage/cluster.env $storage/pgbackrest.conf $storage/back-up.sh
  chown -R postgres: $storage/repository

  # The data directory appears only once it is complete.
  pgbackrest="pgbackrest --config=$storage/pgbackrest.conf --stanza=fog"
  rm -rf $data.restoring
  as_postgres mkdir -p -m 700 $data.restoring
  # shellcheck disable=SC2086 # The command has several words.
  as_postgres $pgbackrest --pg1-path=$data.restoring --recovery-option="restore_command=$pgbackrest archive-get %f \"%p\"" restore
  as_postgres mkdir -p $config
  as_postgres tar --extract --file $data.restoring/configuration.tar --directory $config
  sync --file-system $config $data.restoring
  mv $data.restoring $data
fi

# This also makes the restored configuration check the record before each start.
fog-primary claim "$@"
systemctl daemon-reload
systemctl start postgresql@15-main
until [ "$(as_postgres psql --no-psqlrc --no-align --tuples-only --command 'SELECT pg_is_in_recovery()' 2>/dev/null)" = f ]; do
  pg_ctlcluster 15 main status >/dev/null || fail "PostgreSQL stopped while it replayed the archive. Read its log in /var/log/postgresql."
  sleep 1
done
echo "Restored the database. Now resume Fog: see docs/operators/fog-recovery.md#resume-fog."
