#!/bin/sh
# Ensures that only one machine runs Fog's database and writes to its archive. install-primary.sh installs it as fog-primary.
# See "One primary" in docs/operators/fog-built-in-database.md.
#
# A record is the line "DOMAIN GENERATION ADDRESS ID", and a higher generation supersedes all lower ones. The database's
# machine stores its own record in `claim` and on the backup storage, and each machine stores the newest that it has read in
# `seen`. The random ID distinguishes a machine from a replacement with the same address.
#
# A restore replaces the record before it reads the archive. Every start through systemd or pg_ctlcluster checks it, and so does
# every WAL push and full backup. Each machine also reads it every five seconds, and reports what it knows on port 8432.
#
# If either the storage or the other machine has a newer record, the database is stopped, and can neither start nor write to the
# archive. If the stored record is missing, outdated or unreachable for five seconds, a running database continues. Its writes to
# the archive then fail, which raises an alert, and PostgreSQL keeps the WAL. A start needs the other machine to confirm that it
# runs no database and knows of no newer one, and is otherwise repeated once that machine or the storage confirms it.
#
# The record cannot stop a machine that reaches neither the storage nor the other machine, or a WAL push that has passed its
# check. Nor can it stop two lost machines that return together without the storage, because they confirm each other.
set -eu
state=/etc/mobilecoin/primary
storage=/mnt/fog-backup
data=/var/lib/postgresql/15/main
config=/etc/postgresql/15/main
postponed=/run/postgresql/fog-start-postponed
# shellcheck source=/dev/null
. $state/settings

fail() {
  echo "fog-primary: $1 See \"One primary\" in docs/operators/fog-built-in-database.md." >&2
  exit 1
}
read_state() { [ ! -f "$state/$1" ] || cat "$state/$1"; }
is_running() { pgrep --exact postgres >/dev/null; }
lock() { exec 9<$state && flock 9; }

store() {
  printf '%s\n' "$2" >"$1.new"
  chmod 644 "$1.new"
  sync "$1.new"
  mv "$1.new" "$1"
  sync --file-system "$1"
}

# Prints the newest of its arguments. It ignores anything that is not a record of this Fog.
find_newest() {
  printf '%s\n' "$@" | awk -v domain="$DOMAIN" 'NF == 4 && $1 == domain && $2 ~ /^[0-9]+$/' | LC_ALL=C sort -k 2,2n | tail -n 1
}

# Prints a command's first line, or nothing if it fails or exceeds $1 seconds. The output goes to a file, because a process
# that waits for storage can survive a kill, and would keep a pipe open.
read_briefly() {
  output=$(mktemp)
  if (timeout -s KILL "$@" || exit) >"$output" 2>/dev/null </dev/null 9<&-; then head -n 1 "$output"; fi
  rm "$output"
}

stored='' answer=''
read_storage() { stored=$(find_newest "$(read_briefly 5 cat $storage/primary)"); }
# shellcheck disable=SC2016 # Bash expands the address.
query_other() { answer=$(read_briefly 3 bash -c 'head -n 1 <"/dev/tcp/$0/$1"' "$OTHER" "$PORT"); }
compare_records() {
  claim=$(read_state claim)
  newest=$(find_newest "$claim" "$(read_state seen)" "$stored" "${answer#running }")
}

holds_newest() { [ -n "$claim" ] && [ "$claim" = "$newest" ]; }
may_write() { holds_newest && [ "$stored" = "$claim" ]; }
may_start() { may_write || { holds_newest && [ "$answer" = "$claim" ]; }; }
name_primary() { echo "$newest" | cut -d ' ' -f 3; }

# Responds to the other machine. A record on its own confirms that this machine runs no database, and knows of no newer one.
respond() {
  compare_records
  if is_running; then
    echo "running $newest"
  elif [ -e $data ] && [ -z "$claim" ]; then
    echo "unrecorded database"
  elif [ -n "$newest" ]; then
    echo "$newest"
  elif [ -f /var/lib/mobilecoin-fog/fog.toml ]; then
    echo "no record"
  else
    echo "blank"
  fi
}

check_start() {
  read_storage
  query_other
  compare_records
  if may_start; then
    rm -f $postponed
    return
  fi
  holds_newest || fail "PostgreSQL must not start, because this is not the recorded copy of the database${newest:+, which is at $(name_primary)}."
  touch $postponed
  fail "PostgreSQL cannot start yet: $storage/primary is missing, outdated or unreachable, and $OTHER has not confirmed that it runs no database.
It starts automatically once either confirms this machine."
}

write_archive() {
  read_storage
  compare_records
  may_write ||
    fail "Nothing was written to the archive: expected \"$claim\" in $storage/primary, got \"$stored\". If the storage was emptied or restored from an older copy, run the playbook."
  # This overrides the unusable path that start-backups.sh configures for writers that skip this check.
  exec pgbackrest --repo1-path=$storage/repository "$@"
}

claim_database() {
  # Storage that hangs must not hold the lock.
  mountpoint -q $storage || fail "Nothing is mounted at $storage. Mount the backup storage, and repeat this command."
  lock
  read_storage
  compare_records
  if may_write; then
    echo unchanged
  else
    query_other
    compare_records
    check_claim "$@"
    # The clock orders the records even if every earlier one is lost.
    generation=$(echo "$newest" | awk -v now="$(date +%s)" '{ printf "%.0f", ($2 >= now ? $2 + 1 : now) }')
    claim="$DOMAIN $generation $ADDRESS $(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')"
    # If the storage rejects writes, this machine keeps the claim that the other one knows.
    store $storage/primary.next "$claim"
    store $state/claim "$claim"
    mv $storage/primary.next $storage/primary
    sync --file-system $storage/primary
    echo "Recorded that the database runs at $ADDRESS."
  fi
  # On a machine without this program, such as the spare of a drill, PostgreSQL ignores the restored link.
  [ ! -d $config ] || [ -L $config/pg_ctl.conf ] || ln -sf $state/pg_ctl.conf $config/pg_ctl.conf
}

check_claim() {
  if [ -e $data ] && [ -n "$newest" ] && ! holds_newest; then
    fail "$data is not the recorded copy of the database, which is at $(name_primary). Nothing was recorded."
  fi
  case $answer in running*) fail "$OTHER is running a database. Turn that machine off, and repeat this command." ;; esac
  [ "${1:-}" != --other-is-off ] || return 0
  if [ -e $data ]; then
    [ "$answer" != "no record" ] || return 0
    [ -z "$claim" ] || [ "$answer" != "$claim" ] || return 0
  fi
  fail "$OTHER has not agreed that the database belongs here. Make sure that every other machine that has had the database is off, and then
add --other-is-off, or -e fog_old_machines_are_off=true for the playbook."
}

# Takes a superseded machine out of service. It deletes no data, and the claim goes last, so an interrupted attempt is repeated.
retire() {
  echo "The database has moved to $(name_primary). Stopping this machine's database, Fog host and alerts."
  # Each of these commands fails if its service is stopped or absent. A graceful stop would keep serving outdated data.
  systemctl kill --signal KILL mobilecoin-fog || true
  pg_ctlcluster --skip-systemctl-redirect --mode immediate 15 main stop || true
  for unit in mobilecoin-fog prometheus prometheus-alertmanager; do systemctl disable --now $unit || true; done
  ! is_running || fail "PostgreSQL is still running on this machine, although the database has moved."

  kept=/var/lib/postgresql/superseded/$(echo "$claim" | cut -d ' ' -f 2)
  mkdir -p "$kept"
  [ ! -e $data ] || mv $data "$kept/data"
  [ ! -e $config ] || mv $config "$kept/config"
  rm -f /etc/cron.d/fog-backup /var/lib/postgresql/fog-backup.* /etc/mobilecoin/playbook/unfinished $postponed
  sync --file-system "$kept"
  rm $state/claim
  systemctl daemon-reload
  echo "The outdated database is in $kept."
}

apply_record() {
  read_storage
  [ ! -f $state/claim ] || query_other
  lock
  compare_records
  [ "$newest" = "$(read_state seen)" ] || store $state/seen "$newest"
  if [ -n "$claim" ] && ! holds_newest; then
    retire
  elif [ -e $postponed ] && may_start; then
    systemctl start --no-block postgresql@15-main
  fi
}

show() {
  read_storage
  query_other
  compare_records
  printf '%s\n' "This machine's claim: ${claim:-none}" "Backup storage:       ${stored:-missing or unreachable}" \
    "Other machine:        ${answer:-no response}"
}

command=${1:-}
[ $# = 0 ] || shift
case $command in
  show) show ;;
  claim) claim_database "$@" ;;
  apply) apply_record ;;
  check-start) check_start ;;
  pgbackrest) write_archive "$@" ;;
  respond) respond ;;
  *) fail "Expected show, claim, apply, check-start, pgbackrest or respond, got \"$command\"." ;;
esac
