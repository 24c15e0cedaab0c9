# A practice network with every workload. deploy/kubernetes/simulated is rendered from these values.
fog:
  overseer:
    enabled: true
walletService:
  enabled: true
gateway:
  enabled: true
explorer:
  enabled: true
