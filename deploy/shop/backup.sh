#!/bin/sh
# Backs up the running wallet service to backups/DATE.backup. A later backup on the same UTC day replaces that file,
# but only once it is complete.
set -eu
cd "$(dirname "$0")"
umask 077
mkdir -p backups
partial=$(mktemp backups/.partial.XXXXXX)
trap 'rm -f "$partial"' EXIT
# Streaming the file out of the container gives it the caller as its owner. A TTY would corrupt it.
docker compose exec -T wallet sh -c \
  'mobilecoin wallet-service backup latest.backup >/dev/null && cat latest.backup' </dev/null >"$partial"
sync "$partial"
mv "$partial" "backups/$(date -u +%F).backup"
