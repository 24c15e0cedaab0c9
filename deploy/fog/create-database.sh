#!/bin/sh
# Creates Fog's role and database in Debian's PostgreSQL, for two hosts that connect with TLS. Run it as root on the database's
# machine, and then restart PostgreSQL. It never changes the role's password or the server's TLS key, because running hosts
# depend on them. A repeated run admits a replaced machine without a restart. See docs/operators/fog-go-live.md.
set -eu
: "${FIRST:?}" "${SECOND:?}" "${ADDRESS:=$FIRST}"
sql() { runuser -u postgres -- psql --no-psqlrc --quiet --no-align --tuples-only --set ON_ERROR_STOP=1; }
fail() {
  echo "$1" >&2
  exit 1
}
config=$(echo 'SHOW config_file' | sql)
config=$(dirname "$config")
port=$(echo 'SHOW port' | sql)
has_password=$(echo "SELECT 1 FROM pg_authid WHERE rolname = 'fog' AND rolpassword IS NOT NULL" | sql)
certificate=/etc/mobilecoin/database.pem
url_file=/etc/mobilecoin/database.url
host_config=${MC_FOG_DIR:-/var/lib/mobilecoin-fog}/fog.toml
install -d /etc/mobilecoin
umask 077

# The hosts trust only this certificate, so it is valid for as long as a new Fog authority.
if [ ! -f "$config/fog.pem" ]; then
  [ ! -f "$certificate" ] || fail "The hosts trust $certificate, but this PostgreSQL does not have its key in $config.
Restore the database from its archive. To give a new database another key, delete $certificate, and copy the new one to every host."
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 7300 -subj "/CN=Fog database" \
    -addext "subjectAltName=IP:$ADDRESS" -keyout "$config/fog.key" -out "$config/fog.pem.new"
  mv "$config/fog.pem.new" "$config/fog.pem"
fi
chown postgres: "$config/fog.key" "$config/fog.pem"
[ -s "$certificate" ] || install -m 644 "$config/fog.pem" "$certificate"

# A restored machine has the URL only in its host's configuration.
if [ ! -s "$url_file" ]; then
  url=
  [ ! -f "$host_config" ] || url=$(sed -n "s/^ *database *= *[\"']\(postgres[^\"']*\).*/\1/p" "$host_config")
  if [ -z "$url" ]; then
    [ -z "$has_password" ] || fail "The role fog already has a password, which this script never changes.
Write the database's URL, from any host's fog.toml, to $url_file, and repeat this command."
    url="postgres://fog:$(openssl rand -hex 24)@$ADDRESS:$port/fog?sslmode=verify-full&sslrootcert=$certificate"
  fi
  printf '%s\n' "$url" >"$url_file.new"
  sync "$url_file.new"
  mv "$url_file.new" "$url_file"
fi

if [ -z "$has_password" ]; then
  password=$(sed -n 's|^postgres://fog:\([[:alnum:]_]*\)@.*|\1|p' "$url_file")
  [ -n "$password" ] || fail "Expected a URL in $url_file with the user fog and a password of letters and digits."
  sql <<END
SELECT 'CREATE ROLE fog LOGIN' WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = 'fog') \gexec
ALTER ROLE fog PASSWORD '$password';
END
fi

sql <<END
SELECT 'CREATE DATABASE fog OWNER fog' WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = 'fog') \gexec
ALTER SYSTEM SET listen_addresses = 'localhost,$ADDRESS';
ALTER SYSTEM SET ssl = on;
ALTER SYSTEM SET ssl_cert_file = '$config/fog.pem';
ALTER SYSTEM SET ssl_key_file = '$config/fog.key';
END

# The comment marks this script's rules, so that a replaced machine loses its access, and an operator's rules stay.
rules=$(printf 'hostssl fog fog %s/32 scram-sha-256\n' "$FIRST" "$SECOND" | uniq)
mark=' # create-database.sh'
cp -p "$config/pg_hba.conf" "$config/pg_hba.conf.new"
{
  grep -vF "$mark" "$config/pg_hba.conf" | grep -vxF "$rules"
  echo "$rules" | sed "s/\$/$mark/"
} >"$config/pg_hba.conf.new"
sync "$config/pg_hba.conf.new"
mv "$config/pg_hba.conf.new" "$config/pg_hba.conf"
echo 'SELECT pg_reload_conf()' | sql >/dev/null

# PostgreSQL would otherwise start without the private address if it is assigned late in a boot.
install -d /etc/systemd/system/postgresql@.service.d
printf '[Unit]\nWants=network-online.target\nAfter=network-online.target\n' |
  install -m 644 /dev/stdin /etc/systemd/system/postgresql@.service.d/network.conf

echo "Created the database. Its URL is in $url_file, and works once PostgreSQL has been restarted after the first run."
