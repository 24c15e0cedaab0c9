#!/bin/sh
# Copies the built-in database to the empty one whose URL is on standard input, and compares every table. Run it as root on the
# database's machine. The hosts are locked out first, and are admitted again only if the copy fails, so no write can be left behind.
# See "Move to an external database" in docs/operators/fog-go-live.md.
set -eu
cd /
read -r url
# Other users can see a command's arguments, and PostgreSQL 15's clients know neither sslrootcert=system nor load_balance_hosts.
PGPASSWORD=$(printf %s "$url" | python3 -c 'import sys, urllib.parse as p; print(p.unquote(p.urlsplit(sys.stdin.read()).password))')
export PGPASSWORD
target=$(printf %s "$url" | sed -E 's|:[^:@/]*@|@|; s|sslrootcert=system|sslrootcert=/etc/ssl/certs/ca-certificates.crt|
  s|&load_balance_hosts=[^&]*||; s|[?]load_balance_hosts=[^&]*&|?|')
dump=/var/lib/postgresql/fog-move.dump
flags='--no-psqlrc --quiet --no-align --tuples-only --set ON_ERROR_STOP=1'
# shellcheck disable=SC2086 # The flags are separate words.
query_old() { runuser -u postgres -- psql $flags --dbname fog; }
# shellcheck disable=SC2086
query_new() { psql $flags --dbname "$target"; }

# Prints the query for each table's row count, and a checksum that does not depend on the order of its rows.
describe_tables() {
  cat <<'END'
SET TimeZone = 'UTC'; SET DateStyle = 'ISO'; SET bytea_output = 'hex';
SELECT format($$SELECT %L, count(*), sum(('x' || left(md5(t::text), 15))::bit(60)::bigint) FROM public.%I AS t$$, tablename, tablename)
FROM pg_tables WHERE schemaname = 'public' ORDER BY tablename COLLATE "C" \gexec
END
}

systemctl start postgresql@15-main
trap 'rm -f $dump; echo "ALTER ROLE fog LOGIN" | query_old' EXIT
# A signal would skip that trap.
trap 'exit 1' HUP INT TERM
echo 'ALTER ROLE fog NOLOGIN' | query_old
# Unlike pg_terminate_backend, a restart also ends a login that is in progress.
systemctl restart postgresql@15-main

# The restore is one transaction, so an interrupted attempt has left either nothing or everything.
copied=$(describe_tables | query_new)
if [ -z "$copied" ]; then
  (umask 077 && runuser -u postgres -- pg_dump --format=custom fog >$dump)
  pg_restore --no-owner --no-privileges --no-comments --single-transaction --dbname "$target" $dump
  echo 'SET client_min_messages = error; ANALYZE' | query_new
  copied=$(describe_tables | query_new)
fi

original=$(describe_tables | query_old)
if [ "$copied" != "$original" ]; then
  echo "The new database differs from the built-in one. Drop it, and create an empty one." >&2
  exit 1
fi
trap - EXIT
rm -f $dump
echo "Copied and compared these tables:"
echo "$copied" | cut -d '|' -f 1,2
