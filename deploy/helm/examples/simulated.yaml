# A practice network with every workload.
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
