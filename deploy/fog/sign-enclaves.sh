#!/bin/sh
# Creates a signing key, and signs Fog's three enclaves in /etc/mobilecoin/enclaves. Run it as root.
# It has never been run on SGX hardware. See docs/operators/fog-go-live.md.
set -eu
outputs=${1:?usage: sh sign-enclaves.sh OBLIVIOUS_OUTPUTS}
gramine-sgx-gen-private-key
install -d /etc/mobilecoin/enclaves
cd /etc/mobilecoin/enclaves

sign() {
  mobilecoin enclave manifest --program "$@" >"$1.template"
  gramine-manifest "$1.template" "$1.manifest"
  gramine-sgx-sign --manifest "$1.manifest" --output "$1.manifest.sgx"
}

sign fog-ingest
sign fog-view
sign fog-ledger --oblivious-outputs="$outputs"
chown -R mobilecoin: .
