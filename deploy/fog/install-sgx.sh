#!/bin/sh
# Installs Gramine and Intel's quoting service on Debian 12, and gives mobilecoin-fog.service the SGX devices.
# It has never been run on SGX hardware. See docs/operators/fog-go-live.md.
set -eu
pccs_url=${1:?usage: sh install-sgx.sh PCCS_URL}

add_repository() {
  curl --fail --silent --show-error --location --output "/usr/share/keyrings/$1" "$2"
  echo "deb [arch=amd64 signed-by=/usr/share/keyrings/$1] $3 main" >"/etc/apt/sources.list.d/${1%.*}.list"
}

add_repository gramine.gpg https://packages.gramineproject.io/gramine-keyring.gpg "https://packages.gramineproject.io/ bookworm"
intel=https://download.01.org/intel-sgx/sgx_repo/ubuntu
add_repository intel-sgx.asc $intel/intel-sgx-deb.key "$intel jammy"
apt-get update
apt-get install --yes gramine sgx-aesm-service libsgx-aesm-ecdsa-plugin libsgx-aesm-quote-ex-plugin libsgx-dcap-default-qpl

qcnl=/etc/sgx_default_qcnl.conf
sed -i "s|\"pccs_url\": *\"[^\"]*\"|\"pccs_url\": \"$pccs_url\"|" $qcnl
grep -qF "\"$pccs_url\"" $qcnl || {
  echo "Could not set pccs_url in $qcnl. Set it there, and repeat this command." >&2
  exit 1
}
systemctl restart aesmd

# An enclave does not start if one of these packages has changed since it was signed.
apt-mark hold gramine nodejs libgcc-s1 libstdc++6
install -D -m 644 -t /etc/systemd/system/mobilecoin-fog.service.d "$(dirname "$0")/../systemd/sgx.conf"
systemctl daemon-reload
is-sgx-available
