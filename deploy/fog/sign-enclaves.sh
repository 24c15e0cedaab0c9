#!/bin/sh
# Signs Fog's three enclaves in /etc/mobilecoin/enclaves. Run it as root. See docs/operators/sgx.md.
#
#   sh sign-enclaves.sh OUTPUTS [NAME [COMMAND]]
#
# For an upgrade, NAME selects a new subdirectory, and COMMAND is the new release's `mobilecoin` command.
# A directory appears complete or not at all, and its enclaves never change. A repeated run only checks them.
# This script has never been run on SGX hardware.
set -eu
umask 022

fail() {
  printf 'sign-enclaves.sh: %s\n' "$1" >&2
  exit 1
}

case $# in 1 | 2 | 3) ;; *) fail "usage: sh sign-enclaves.sh OUTPUTS [NAME [COMMAND]]" ;; esac
outputs=$1
name=${2:-}
mobilecoin=${3:-mobilecoin}
case $outputs in '' | 0* | *[!0-9]*) fail "OUTPUTS must be a number such as 12582912, got $outputs" ;; esac
case $name in files | [.-]* | *[!0-9A-Za-z._-]*) fail "NAME must be a new directory's name such as 0.12.0, got $name" ;; esac

parent=/etc/mobilecoin
enclaves=$parent/enclaves
target=$enclaves${name:+/$name}
# The staging directory has the layout of $enclaves.
staging=$parent/.enclaves.staging
staged=$staging${name:+/$name}
key=${XDG_CONFIG_HOME:-$HOME/.config}/gramine/enclave-key.pem
manual=docs/operators/sgx.md#sign-a-new-set

has_entries() {
  [ -d "$1" ] && [ -n "$(ls -A "$1")" ]
}

# Copies the measured files that the system supplies, and sets $files to their directory. A manifest measures each
# file's path, so the directory is named after its contents, and not after the set that uses it.
stage_system_files() {
  node=$(command -v node) || fail "node is not on the PATH: install Node.js 26"
  mkdir "$staging/files/new"
  install -m 755 "$node" "$staging/files/new/node"
  install -m 644 /usr/lib/x86_64-linux-gnu/libatomic.so.1 /usr/lib/x86_64-linux-gnu/libgcc_s.so.1 \
    /usr/lib/x86_64-linux-gnu/libstdc++.so.6 "$staging/files/new"
  files=files/$(cd "$staging/files/new" && sha256sum node libatomic.so.1 libgcc_s.so.1 libstdc++.so.6 | sha256sum | cut -d ' ' -f 1)
  mv "$staging/files/new" "$staging/$files"
  if [ -d "$enclaves/$files" ] && ! diff -rq "$enclaves/$files" "$staging/$files" >&2; then
    fail "$enclaves/$files is damaged: copy it from the other host or a backup"
  fi
}

# Prints a manifest that uses the staged files, with the paths that they have once they are published.
print_manifest() {
  "$mobilecoin" enclave manifest --program "$@" --bundle-folder "$staging/work" --node "$staging/$files/node" \
    --library "$staging/$files/libatomic.so.1" --library "$staging/$files/libgcc_s.so.1" \
    --library "$staging/$files/libstdc++.so.6" >"$staging/work/template"
  gramine-manifest "$staging/work/template" "$staging/work/manifest"
  sed 's|/\.enclaves\.staging/|/enclaves/|g' "$staging/work/manifest"
}

generate_manifests() {
  mkdir "$staging/work"
  # `fog run` never gives ingest a larger table.
  print_manifest fog-ingest --capacity 2000000 >"$staged/fog-ingest.manifest"
  print_manifest fog-view --capacity "$outputs" >"$staged/fog-view.manifest"
  print_manifest fog-ledger --capacity "$outputs" --oblivious-outputs "$outputs" >"$staged/fog-ledger.manifest"
  rm -r "$staging/work"
}

reject_change() {
  fail "$1. Nothing was changed. Sign a new set as $manual describes, or move $target aside if no Fog has used it."
}

# Compares the signed manifests with new ones for the stored files, so that package upgrades make no difference.
check_signed_set() {
  files=$(grep -s -m 1 -o 'files/[0-9a-f]\{64\}' "$target/fog-ingest.manifest.sgx") ||
    reject_change "$target is not empty, and has no signed enclaves that use stored copies of the measured files"
  for file in node libatomic.so.1 libgcc_s.so.1 libstdc++.so.6; do
    grep -qF "$files/$file" "$target/fog-ingest.manifest.sgx" || reject_change "$target was signed for another release"
    [ -f "$enclaves/$files/$file" ] || fail "$enclaves/$files/$file is missing: copy it from the other host or a backup"
  done
  ln -s "$enclaves/$files" "$staging/$files"
  generate_manifests
  for program in fog-ingest fog-view fog-ledger; do
    diff "$target/$program.manifest.sgx" "$staged/$program.manifest" >&2 ||
      reject_change "$target/$program was signed for another number of outputs, release, Gramine version or measured file"
  done
}

create_key() {
  mkdir -p "${key%/*}"
  rm -f "$key.new"
  gramine-sgx-gen-private-key --quiet "$key.new"
  sync "$key.new"
  mv "$key.new" "$key"
  echo "Created the signing key $key"
}

# Renames the manifests into place last, after everything that they need is on disk.
publish() {
  sync --file-system "$staging"
  if has_entries "$enclaves"; then
    mkdir -p "$enclaves/files"
    [ -d "$enclaves/$files" ] || mv -T "$staging/$files" "$enclaves/$files"
    mv -T "$staged" "$target"
  else
    mv -T "$staging" "$enclaves"
  fi
  sync --file-system "$target"
}

mkdir -p "$parent"
exec 9<"$parent"
flock 9
rm -rf "$staging"
trap 'rm -rf "$staging"' EXIT
trap 'exit 1' HUP INT TERM
mkdir -p "$staging/files" "$staged"

if has_entries "$target"; then
  check_signed_set
  echo "The enclaves in $target are already signed."
  exit
fi

if [ ! -e "$key" ] && [ -n "$(find "$parent/" -name '*.manifest.sgx')" ]; then
  fail "$parent has signed enclaves, but their signing key is not at $key. Copy it there from your offline drive. See $manual."
fi
stage_system_files
generate_manifests
[ -e "$key" ] || create_key
for program in fog-ingest fog-view fog-ledger; do
  gramine-sgx-sign --key "$key" --manifest "$staged/$program.manifest" --output "$staged/$program.manifest.sgx"
done
publish
echo "Signed the enclaves in $target."
