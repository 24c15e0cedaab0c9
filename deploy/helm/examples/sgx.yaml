# A network on SGX hardware with every workload. deploy/kubernetes/sgx is rendered from these values.
chainId: example
image: registry.example.com/mobilecoin-ts:0.7.0-sgx
enclaves: sgx
fog:
  shards: [0-4000000, 4000000-]
  view:
    storeReplicas: 2
  ledger:
    storeReplicas: 2
  ingest:
    automaticFailover: true
  overseer:
    enabled: true
walletService:
  enabled: true
gateway:
  enabled: true
explorer:
  enabled: true
