#!/bin/sh
# Configures pgBackRest to archive a Debian PostgreSQL cluster in /mnt/fog-backup. Run it as postgres, and then restart
# the cluster. Every file that a restore needs is on that mount. See deploy/fog/archive.md#archive-continuously.
set -eu
command -v pgbackrest >/dev/null || {
  echo "pgbackrest is not installed: run apt-get install pgbackrest as root" >&2
  exit 1
}

# ARCHIVE_WRITER replaces pgbackrest in each command that writes to the archive. archive.md quotes the remaining commands.
show() { psql --no-psqlrc --no-align --tuples-only --command "SHOW $1"; }
pgbackrest=$(command -v pgbackrest)
writer=${ARCHIVE_WRITER:-$pgbackrest}
data=$(show data_directory)
config=$(show config_file)

mkdir -p /mnt/fog-backup
cat >/mnt/fog-backup/cluster.env <<END
export PGDATA=$data
export PGHOST=$(show unix_socket_directories | cut -d , -f 1)
export PGPORT=$(show port)
CONFIG_DIR=$(dirname "$config")
CLUSTER=$(echo "$config" | awk -F / '{ print $(NF-2) "-" $(NF-1) }')
END
. /mnt/fog-backup/cluster.env

# The type cifs works on any filesystem. The default type creates links, which many SMB shares lack.
cat >/mnt/fog-backup/pgbackrest.conf <<END
[global]
repo1-type=cifs
repo1-path=/mnt/fog-backup/repository
repo1-retention-full=2
repo1-bundle=y
compress-type=zst
start-fast=y
log-level-file=off
lock-path=$PGHOST/pgbackrest
cmd=$pgbackrest

[fog]
pg1-path=$PGDATA
pg1-socket-path=$PGHOST
pg1-port=$PGPORT
END
$writer --config=/mnt/fog-backup/pgbackrest.conf --stanza=fog stanza-create

# pgBackRest copies only the data directory, and Debian stores the configuration under /etc/postgresql.
cat >/mnt/fog-backup/back-up.sh <<END
set -eu
. /mnt/fog-backup/cluster.env
tar --create --file "\$PGDATA/configuration.tar" --directory "\$CONFIG_DIR" .
$writer --config=/mnt/fog-backup/pgbackrest.conf --stanza=fog --type=full backup
END

# A restore stops at the first missing segment, which pgBackRest's own check does not notice. This script exits with 10 if a
# segment since the start of the last backup is missing or on another timeline, and no backup is running.
# An earlier copy may belong to another machine's postgres user.
rm -f /mnt/fog-backup/check-archive.sh
cat >/mnt/fog-backup/check-archive.sh <<'END'
set -eu
. /mnt/fog-backup/cluster.env
backrest() { pgbackrest --config=/mnt/fog-backup/pgbackrest.conf "$@"; }
query() { psql --no-psqlrc --no-align --tuples-only --command "$1"; }
last=$(query 'SELECT pg_walfile_name(pg_current_wal_lsn())')
size=$(query "SELECT pg_size_bytes(current_setting('wal_segment_size'))")
backrest --stanza=fog check
info=$(backrest --stanza=fog info)
first=$(echo "$info" | awk '/wal start.stop/ { name = $3 } END { print name }')
archive=$(backrest repo-ls archive/fog | grep -E '^[0-9]+-[0-9]+$' | sort -t - -k 2n | tail -n 1)
files=$(backrest repo-ls --recurse "archive/fog/$archive")
stored=$(echo "$files" | sed -nE 's|.*/([0-9A-F]{24})-[0-9a-f]{40}(\.[a-z0-9]+)?$|\1|p' | sort -u |
  awk -v first="x$first" -v last="x$last" '"x" $0 >= first && "x" $0 <= last' | wc -l)
number() { echo $((0x$(echo "$1" | cut -c 9-16) * (0x100000000 / size) + 0x$(echo "$1" | cut -c 17-24))); }
if [ "${first%????????????????}" = "${last%????????????????}" ]; then
  [ "$stored" -le $(($(number "$last") - $(number "$first"))) ] || exit 0
fi
echo "The archive cannot restore the latest data, because it lacks a backup or WAL since the last one." >&2
case $info in *"backup/expire running"*) exit 1 ;; *) exit 10 ;; esac
END

# archive_timeout limits how long a commit can remain unarchived.
psql --no-psqlrc --quiet --set ON_ERROR_STOP=1 <<END
ALTER SYSTEM SET archive_mode = on;
ALTER SYSTEM SET archive_timeout = '60s';
ALTER SYSTEM SET archive_command = '$writer --config=/mnt/fog-backup/pgbackrest.conf --stanza=fog archive-push %p';
END
