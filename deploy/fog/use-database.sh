#!/bin/sh
# Points this machine's Fog host at the built-in database's private address, and prints "unchanged" if it has nothing to change.
# Run it as root, and then restart the host. See docs/operators/fog-recovery.md.
set -eu
address=${1:?usage: sh use-database.sh ADDRESS}
outcome=unchanged
# Only create-database.sh writes a URL of this form. Any other URL is the operator's, and leads to another database.
start='^( *database *= *.)?postgres://fog:[[:alnum:]_]+@'
end=':[0-9]+/fog[?]sslmode=verify-(full|ca)&sslrootcert=/etc/mobilecoin/database[.]pem([^&[:alnum:]._/-]|$)'
for file in /etc/mobilecoin/database.url "${MC_FOG_DIR:-/var/lib/mobilecoin-fog}/fog.toml"; do
  [ -f "$file" ] || continue
  if ! grep -qE "${start}[0-9.]+$end" "$file"; then
    echo "$file does not have the built-in database's URL, so it was not changed." >&2
  elif ! grep -qE "$start$address$end" "$file"; then
    # The certificate names the database's first address. The hosts trust no other certificate, so it alone identifies the server.
    sed -E --in-place "\#${start}[0-9.]+$end# { s|@[0-9.]+:|@$address:|; s|sslmode=verify-full|sslmode=verify-ca|; }" "$file"
    sync "$file"
    outcome="The host now uses the database at $address."
  fi
done
echo "$outcome"
