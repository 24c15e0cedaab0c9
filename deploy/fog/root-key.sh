#!/bin/sh
# Moves a Fog's root key offline, together with the enclave signing key if this machine has it. Run it as root.
# It is for machines that the playbook does not manage. See deploy/fog/README.md.
#
#   sh root-key.sh copy DRIVE   Copies the keys, the root certificate and the token to a mounted drive, and unmounts it.
#   sh root-key.sh delete       Deletes this machine's keys, but only if they have been copied to two different drives.
set -eu
umask 077
key=${MC_FOG_DIR:?}/certificates/root.key
signing_key=${XDG_CONFIG_HOME:-${HOME:-}/.config}/gramine/enclave-key.pem
# Each line has the keys' hash, and the identifier of a drive with a verified copy.
copies=$MC_FOG_DIR/root-key-copies

fail() {
  echo "$1" >&2
  exit 1
}

[ -f "$key" ] || fail "$key does not exist. Run this step on the machine that created the Fog."
action=${1:-}:$# drive=${2:-}
# The root key is last, so that an interrupted deletion can be completed.
set -- "$key"
[ ! -f "$signing_key" ] || set -- "$signing_key" "$@"
hash=$(cat "$@" | sha256sum | cut -d ' ' -f 1)

case $action in
copy:2)
  sh "$(dirname "$0")/require-mount.sh" "$drive"
  set -- "$@" "$MC_FOG_DIR/certificates/root.pem" "$MC_FOG_DIR/token"
  for file; do
    [ ! -s "$drive/${file##*/}" ] || cmp -s "$file" "$drive/${file##*/}" ||
      fail "$drive has a different ${file##*/}, which may belong to another Fog. Use another drive."
  done
  for file; do
    cp "$file" "$drive/"
    cmp "$file" "$drive/${file##*/}"
  done
  [ -s "$drive/drive-id" ] || openssl rand -hex 16 >"$drive/drive-id"
  id=$(cat "$drive/drive-id")
  sync --file-system "$drive"
  umount "$drive"
  echo "$hash $id" >>"$copies"
  echo "Copied $*. You can remove the drive."
  ;;
delete:1)
  touch "$copies"
  count=$(grep "^$hash " "$copies" | sort -u | wc -l)
  [ "$count" -ge 2 ] || fail "The keys are on $count of 2 drives, so they were not deleted. Copy them to another drive first."
  shred --remove "$@"
  rm "$copies"
  echo "Deleted $*. The drives have the only copies."
  ;;
*) fail "usage: sh root-key.sh copy DRIVE | delete" ;;
esac
