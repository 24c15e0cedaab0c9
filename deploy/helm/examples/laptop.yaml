# A practice network for a cluster with one machine: four validators, a small Fog without backup servers, and the web wallet.
shareMachines: true
consensus:
  disk: 2Gi
  nodes:
    - { name: node1, clientHost: node1.example.com, peerHost: peer1.example.com }
    - { name: node2, clientHost: node2.example.com, peerHost: peer2.example.com }
    - { name: node3, clientHost: node3.example.com, peerHost: peer3.example.com }
    - { name: node4, clientHost: node4.example.com, peerHost: peer4.example.com }
ledger: { disk: 2Gi }
objectStore: { disk: 20Gi }
postgres: { disk: 2Gi, backupDisk: 1Gi }
fog:
  shards: [0-]
  view: { routers: 1, capacity: 65536 }
  ledger: { routers: 1, capacity: 65536, obliviousOutputs: 65536 }
  report: { replicas: 1 }
  ingest: { replicas: 1, userCapacity: 65536 }
gateway: { enabled: true, replicas: 1 }
resources:
  consensus-node: { cpu: 200m, memory: 768Mi }
  ledger-distribution: { cpu: 20m, memory: 256Mi }
  ledger-sync: { cpu: 20m, memory: 256Mi }
  watcher: { cpu: 20m, memory: 256Mi }
  fog-ingest-server: { cpu: 100m, memory: 640Mi }
  fog-report-server: { cpu: 20m, memory: 256Mi }
  fog-view-router: { cpu: 100m, memory: 640Mi }
  fog-view-store: { cpu: 100m, memory: 640Mi }
  fog-ledger-router: { cpu: 100m, memory: 640Mi }
  key-image-store: { cpu: 100m, memory: 640Mi }
  gateway: { cpu: 20m, memory: 256Mi }
  postgres: { cpu: 50m, memory: 256Mi }
  seaweedfs: { cpu: 50m, memory: 512Mi }
  admin: { cpu: 10m, memory: 192Mi }
