#!/bin/sh
# Moves a Fog's root key offline. Run it as root. See docs/operators/fog-go-live.md.
#
#   sh root-key.sh copy DRIVE   Copies the root key, its certificate and the token to a mounted drive, and unmounts it.
#   sh root-key.sh delete       Deletes the host's root key, but only if it has been copied to two different drives.
set -eu
umask 077
key=${MC_FOG_DIR:?}/certificates/root.key
# Each line has a key's hash, and the identifier of a drive with a verified copy.
copies=$MC_FOG_DIR/root-key-copies

fail() {
  echo "$1" >&2
  exit 1
}

[ -f "$key" ] || fail "$key does not exist. Run this step on the machine that created the Fog."
hash=$(sha256sum <"$key" | cut -d ' ' -f 1)

case ${1:-}:$# in
copy:2)
  drive=$2
  sh "$(dirname "$0")/require-mount.sh" "$drive"
  [ ! -s "$drive/root.key" ] || cmp -s "$key" "$drive/root.key" ||
    fail "$drive has a different root.key, which may belong to another Fog. Use another drive."
  for file in "$key" "$MC_FOG_DIR/certificates/root.pem" "$MC_FOG_DIR/token"; do
    cp "$file" "$drive/"
    cmp "$file" "$drive/${file##*/}"
  done
  [ -s "$drive/drive-id" ] || openssl rand -hex 16 >"$drive/drive-id"
  id=$(cat "$drive/drive-id")
  sync --file-system "$drive"
  umount "$drive"
  echo "$hash $id" >>"$copies"
  echo "Copied the root key and the token. You can remove the drive."
  ;;
delete:1)
  touch "$copies"
  count=$(grep "^$hash " "$copies" | sort -u | wc -l)
  [ "$count" -ge 2 ] || fail "The root key is on $count of 2 drives, so it was not deleted. Copy it to another drive first."
  shred --remove "$key"
  rm "$copies"
  echo "Deleted the root key. The drives have the only copies."
  ;;
*) fail "usage: sh root-key.sh copy DRIVE | delete" ;;
esac
