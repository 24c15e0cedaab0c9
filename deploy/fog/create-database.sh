#!/bin/sh
# Creates Fog's role and database in Debian's PostgreSQL, for two hosts that connect with TLS. Run it as root, and then
# restart PostgreSQL. A repeated run keeps the password and the certificate, and admits a new SECOND without a restart.
# See docs/operators/fog-go-live.md.
set -eu
: "${FIRST:?}" "${SECOND:?}"
sql() { runuser -u postgres -- psql --no-psqlrc --quiet --no-align --tuples-only --set ON_ERROR_STOP=1; }
config=$(echo 'SHOW config_file' | sql)
config=$(dirname "$config")
port=$(echo 'SHOW port' | sql)
certificate=/etc/mobilecoin/database.pem
url_file=/etc/mobilecoin/database.url
install -d /etc/mobilecoin
umask 077

# The hosts trust only this certificate, so it is valid for as long as a new Fog authority.
if [ ! -f "$certificate" ]; then
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 7300 -subj "/CN=Fog database" \
    -addext "subjectAltName=IP:$FIRST" -keyout "$config/fog.key" -out "$config/fog.pem"
  chown postgres: "$config/fog.key" "$config/fog.pem"
  install -m 644 "$config/fog.pem" "$certificate"
fi

if [ ! -s "$url_file" ]; then
  password=$(openssl rand -hex 24)
  echo "postgres://fog:$password@$FIRST:$port/fog?sslmode=verify-full&sslrootcert=$certificate" >"$url_file"
fi
password=$(sed 's|postgres://fog:\([^@]*\)@.*|\1|' "$url_file")

sql <<END
SELECT 'CREATE ROLE fog LOGIN' WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = 'fog') \gexec
ALTER ROLE fog PASSWORD '$password';
SELECT 'CREATE DATABASE fog OWNER fog' WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = 'fog') \gexec
ALTER SYSTEM SET listen_addresses = 'localhost,$FIRST';
ALTER SYSTEM SET ssl = on;
ALTER SYSTEM SET ssl_cert_file = '$config/fog.pem';
ALTER SYSTEM SET ssl_key_file = '$config/fog.key';
END

for host in "$FIRST" "$SECOND"; do
  rule="hostssl fog fog $host/32 scram-sha-256"
  grep -qxF "$rule" "$config/pg_hba.conf" || echo "$rule" >>"$config/pg_hba.conf"
done
echo 'SELECT pg_reload_conf()' | sql >/dev/null

# PostgreSQL would otherwise start without the private address if it is assigned late in a boot.
install -d /etc/systemd/system/postgresql@.service.d
printf '[Unit]\nWants=network-online.target\nAfter=network-online.target\n' |
  install -m 644 /dev/stdin /etc/systemd/system/postgresql@.service.d/network.conf

echo "Created the database. Its URL is in $url_file, and works once PostgreSQL has been restarted after the first run."
