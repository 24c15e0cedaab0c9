#!/bin/sh
# Installs Gramine and Intel's quoting service on Debian 12, and gives mobilecoin-fog.service the SGX devices.
# Run it as root. It can be repeated, and has never been run on SGX hardware. See docs/operators/sgx.md.
set -eu
umask 022
export DEBIAN_FRONTEND=noninteractive

fail() {
  printf 'install-sgx.sh: %s\n' "$1" >&2
  exit 1
}

download() {
  curl --fail --silent --show-error --location --output "$2" "$1"
}

# Replaces a file with its complete successor, FILE.new.
publish() {
  sync "$1.new"
  mv "$1.new" "$1"
}

# Adds an APT source, given its name, its keyring and its URL.
add_source() {
  echo "deb [arch=amd64 signed-by=/etc/apt/keyrings/$2] $3 bookworm main" >"/etc/apt/sources.list.d/$1.list.new"
  publish "/etc/apt/sources.list.d/$1.list"
}

pccs_url=${1:?usage: sh install-sgx.sh PCCS_URL}
case $pccs_url in
*[![:graph:]]* | *[\"\\?#]*) fail "PCCS_URL must not contain spaces, quotes, backslashes, a query or a fragment" ;;
http://[!/]* | https://[!/]*) ;;
*) fail "PCCS_URL must be a URL such as https://pccs.example.com/, got $pccs_url" ;;
esac
# Intel's library appends `pckcert?…` directly to this URL.
pccs_url=${pccs_url%/}
case $pccs_url in
*/sgx/certification/v[0-9]) pccs_url=$pccs_url/ ;;
*) pccs_url=$pccs_url/sgx/certification/v4/ ;;
esac

mkdir -p /etc/apt/keyrings /etc/apt/sources.list.d
keyring="gramine-keyring-bookworm.gpg"
if [ ! -s /etc/apt/keyrings/$keyring ]; then
  download https://packages.gramineproject.io/$keyring /etc/apt/keyrings/$keyring.new
  publish /etc/apt/keyrings/$keyring
fi
add_source gramine $keyring https://packages.gramineproject.io/

# Intel publishes its build for Debian 12 only as an archive. Its online repository needs Ubuntu's libraries.
repository=/opt/intel/sgx_debian_local_repo
unpacked=/opt/intel/.install-sgx
if [ ! -d $repository ]; then
  rm -rf $unpacked
  mkdir -p $unpacked
  download https://download.01.org/intel-sgx/latest/linux-latest/distro/Debian12/sgx_debian_local_repo.tgz $unpacked/archive
  tar --extract --gzip --no-same-owner --file $unpacked/archive --directory $unpacked
  # APT reads a local repository as an unprivileged user.
  chmod -R u=rwX,go=rX $unpacked
  sync --file-system $unpacked
  mv $unpacked/sgx_debian_local_repo $repository
fi
rm -rf $unpacked
install -m 644 $repository/keys/intel-sgx.key /etc/apt/keyrings/intel-sgx-keyring.asc.new
publish /etc/apt/keyrings/intel-sgx-keyring.asc
add_source intel-sgx intel-sgx-keyring.asc file://$repository

# APT does not start after an interrupted installation. If a dependency is still missing, --fix-broken installs it.
dpkg --force-confold --configure --pending || true
apt-get update
# Gramine's own files are measured, so every host needs the same version, and an installed one must not change.
gramine='gramine=1.9*'
case $(dpkg-query --show --showformat '${Status}' gramine 2>/dev/null) in *' ok installed') gramine= ;; esac
apt-get install --yes --fix-broken --option Dpkg::Options::=--force-confold ${gramine:+"$gramine"} \
  sgx-aesm-service libsgx-aesm-ecdsa-plugin libsgx-aesm-quote-ex-plugin libsgx-dcap-default-qpl
apt-mark hold gramine

# The file is JSON with comments.
qcnl=/etc/sgx_default_qcnl.conf
PCCS_URL=$pccs_url awk '
  !/^[ \t]*\/\// && match($0, /"pccs_url"[ \t]*:[ \t]*"[^"]*"/) {
    $0 = substr($0, 1, RSTART - 1) "\"pccs_url\": \"" ENVIRON["PCCS_URL"] "\"" substr($0, RSTART + RLENGTH)
    found = 1
  }
  { print }
  END { exit !found }' $qcnl >$qcnl.new || fail "$qcnl has no pccs_url: add that setting, and repeat this command"
if cmp -s $qcnl.new $qcnl; then
  rm $qcnl.new
else
  # The service stops first, so that an interruption cannot leave it running with the previous URL.
  systemctl stop aesmd
  publish $qcnl
fi
systemctl start aesmd

install -D -m 644 -t /etc/systemd/system/mobilecoin-fog.service.d "$(dirname "$0")/../systemd/sgx.conf"
systemctl daemon-reload

# aesmd reports its start before it creates its socket, which is-sgx-available needs.
socket=/var/run/aesmd/aesm.socket
waited=0
until [ -e $socket ]; do
  [ $waited -lt 60 ] || fail "aesmd has not created $socket after 60 seconds: see journalctl --unit aesmd"
  sleep 1
  waited=$((waited + 1))
done
is-sgx-available
