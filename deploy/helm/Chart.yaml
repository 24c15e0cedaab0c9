apiVersion: v2
name: mobilecoin
description: MobileCoin consensus nodes, Fog, a wallet service, a wallet gateway and a block explorer
type: application
version: 0.14.0
appVersion: 0.14.0
# Sidecar containers are enabled by default from this version on.
kubeVersion: ">=1.29.0-0"
