#!/bin/sh
# Installs the `mobilecoin` command with exactly the dependency versions that its release was tested with.
#
#   sh deploy/install.sh [--no-switch] TARBALL [PREFIX]
#
# Each release gets a directory in PREFIX/lib/mobilecoin/releases, which this script never changes or deletes, because a
# server may be running from it. The link PREFIX/lib/node_modules/mobilecoin-ts selects the current release, and
# --no-switch leaves it unchanged. PREFIX defaults to npm's global prefix.
#
# The command and the launchers of `mobilecoin install-names` follow that link. To switch to an installed release, or to
# roll back, run this script with that release's package, which downloads nothing. To free disk space, delete the
# directories of releases that no server uses.
set -eu
umask 022
unset CDPATH

fail() {
  echo "install.sh: $1" >&2
  exit 1
}

# Renames atomically. If the target is a directory or a link to one, mv would move the source into it.
rename_path() {
  node --input-type=commonjs --eval 'fs.renameSync(process.argv[1], process.argv[2])' "$1" "$2"
}

# Prints an unused directory name for a package: its version, with a counter if another build has that version.
choose_name() (
  version=$(node --input-type=commonjs --print 'require(process.argv[1]).version' "$1/package.json" 2>/dev/null) || version=unknown
  name=$version
  count=1
  while [ -e "$releases/$name" ]; do
    count=$((count + 1))
    name=$version-$count
  done
  echo "$name"
)

has_native_code() {
  node --input-type=module --eval 'import "lmdb"; import esbuild from "esbuild"; esbuild.transformSync("")'
}

# Succeeds if a directory has a working installation of the unpacked package.
is_installed_in() (
  for entry in "$staging"/package/*; do
    diff -rq "$entry" "$1/${entry##*/}" || exit 1
  done
  cd "$1" && npm ls --all && has_native_code && bin/mobilecoin.mjs --version
)

usage="usage: sh install.sh [--no-switch] TARBALL [PREFIX]"
switch=true
for argument; do
  shift
  case $argument in
  --no-switch) switch=false ;;
  -*) fail "$usage" ;;
  *) set -- "$@" "$argument" ;;
  esac
done
[ $# = 1 ] || [ $# = 2 ] || fail "$usage"
[ -f "$1" ] || fail "$1 is not a file: pass the path of mobilecoin-ts-VERSION.tgz"
prefix=${2:-$(npm prefix --global)}
mkdir -p "$prefix/bin" "$prefix/lib/node_modules"
prefix=$(cd "$prefix" && pwd)
current=$prefix/lib/node_modules/mobilecoin-ts
# The link is relative, so that the prefix can be copied. Its target starts at the physical parent of node_modules.
releases=$(cd -P "$prefix/lib/node_modules/.." && pwd)/mobilecoin/releases
mkdir -p "$releases"

# A release gets its final name only after it has been checked.
staging=$(mktemp -d "$releases/.staging.XXXXXX")
trap 'rm -rf "$staging" "$current.$$"' EXIT
trap 'exit 1' HUP INT TERM
tar -xzf - --no-same-owner -C "$staging" <"$1"
[ -f "$staging/package/dependencies.lock.json" ] ||
  fail "$1 has no lockfile: pass the full package, mobilecoin-ts-VERSION.tgz, of release 0.7 or later"
cp "$staging/package/dependencies.lock.json" "$staging/package/package-lock.json"

release=
for candidate in "$releases"/*; do
  if is_installed_in "$candidate" >/dev/null 2>&1; then
    release=$candidate
    break
  fi
done
if [ -z "$release" ]; then
  (
    # A shell runs a trap only after its current command has exited, so npm cannot write to a removed directory.
    trap 'exit 1' HUP INT TERM
    cd "$staging/package"
    # Native code comes in optional packages, so no install script is needed.
    npm ci --include=optional --ignore-scripts --no-audit --no-fund
    # npm reports success even if it could not download an optional package.
    has_native_code ||
      fail "the native code of lmdb or esbuild is missing: check that this platform is supported, and retry"
    chmod +x bin/mobilecoin.mjs
    bin/mobilecoin.mjs --version
  )
  release=$releases/$(choose_name "$staging/package")
  rename_path "$staging/package" "$release"
fi

if [ $switch = false ]; then
  echo "Installed $release/bin/mobilecoin.mjs"
  echo "$prefix/bin/mobilecoin is unchanged. To switch it, repeat this command without --no-switch."
  exit
fi

# A signal must not leave the prefix without a command.
trap '' HUP INT TERM
target=../mobilecoin/releases/${release##*/}
previous=$(cd -P "$current" 2>/dev/null && pwd) || previous=
if [ -d "$current" ] && [ ! -L "$current" ]; then
  # npm, or the script of release 0.8 or earlier, has installed a directory in the link's place.
  previous=$releases/$(choose_name "$current")
  mv "$current" "$previous"
  ln -s "$target" "$current"
  echo "The previous installation has moved, so restart any servers that are running from it."
else
  ln -sfn "$target" "$current.$$"
  rename_path "$current.$$" "$current"
fi
launcher=../lib/node_modules/mobilecoin-ts/bin/mobilecoin.mjs
[ "$(readlink "$prefix/bin/mobilecoin")" = $launcher ] || ln -sf $launcher "$prefix/bin/mobilecoin"

echo "Installed $prefix/bin/mobilecoin"
[ -z "$previous" ] || [ "$previous" = "$release" ] || echo "Previous release: $previous/bin/mobilecoin.mjs"
manual=$current/docs/operators/README.md
[ ! -f "$manual" ] || echo "Operator manual: $manual"
