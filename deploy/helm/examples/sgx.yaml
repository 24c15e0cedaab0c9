# A network on SGX hardware with every workload.
chainId: example
image: registry.example.com/mobilecoin-ts:0.14.0-sgx
enclaves: sgx
sgx:
  # The size that results from `mobilecoin enclave manifest --program fog-ledger --oblivious-outputs 12582912`.
  enclaveGiB: { fog-ledger: 16 }
fog:
  shards: [0-4000000, 4000000-]
  view:
    storeReplicas: 2
  ledger:
    storeReplicas: 2
    obliviousOutputs: 12582912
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
