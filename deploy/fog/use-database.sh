#!/bin/sh
# Points this machine's Fog host at the database's private address, and prints "unchanged" if it already uses that address.
# Run it as root, and then restart the host. See docs/operators/fog-recovery.md.
set -eu
address=${1:?usage: sh use-database.sh ADDRESS}
outcome=unchanged
uses_address() { grep -F postgres://fog: "$1" | grep -qF "@$address:"; }
for file in /etc/mobilecoin/database.url "${MC_FOG_DIR:-/var/lib/mobilecoin-fog}/fog.toml"; do
  if [ ! -f "$file" ] || uses_address "$file"; then continue; fi
  # The certificate names the database's first address. The hosts trust no other certificate, so it alone identifies the server.
  sed -E --in-place "\|postgres://fog:| { s|@[0-9.]+:|@$address:|; s|sslmode=verify-full|sslmode=verify-ca|; }" "$file"
  sync "$file"
  uses_address "$file" || {
    echo "Expected a URL from create-database.sh in $file. Change its address to $address, and repeat this command." >&2
    exit 1
  }
  outcome="The host now uses the database at $address."
done
echo "$outcome"
