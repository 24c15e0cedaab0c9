# The defaults describe a practice network. Keys and passwords are not values: see docs/operators/kubernetes.md#configure.

# The network name that servers and clients exchange to confirm that they are on the same chain.
chainId: practice
image: registry.example.com/mobilecoin-ts:0.13.0
# The names of Secrets with registry credentials.
imagePullSecrets: []
# Either sgx or simulated. Simulated enclaves protect nothing, and public networks reject them.
enclaves: simulated
# If it is empty, a new installation uses the cluster's default class, and an existing one keeps its class. To change the
# class or a `disk` size, see docs/operators/kubernetes.md#resize-a-disk.
storageClass: ""
# Adds the Namespace to the output of `helm template`. For `helm install`, the namespace must already exist.
renderNamespace: false
# The namespace of Prometheus, whose pods may connect to the admin ports.
monitoringNamespace: monitoring
# Lets servers of the same kind run on one machine, whose failure then stops all of them. Use it only for practice.
shareMachines: false

# The settings of every pod. The sections sgx, consensus, objectStore, postgres, fog, walletService, gateway and explorer
# accept the same keys for their own pods: see docs/operators/kubernetes.md#node-pools-and-identities.
nodeSelector: {}
tolerations: []
affinity: {}
podAnnotations: {}
podLabels: {}
# An existing service account, such as one that is bound to a cloud identity.
serviceAccountName: ""
# Accepts runAsUser, runAsGroup and fsGroup (default: 10001), and supplementalGroups.
podSecurityContext: {}

ingress:
  className: haproxy
  # The namespace of the ingress controller, whose pods may connect to the public ports.
  namespace: haproxy-controller
  # Additional annotations for every Ingress.
  annotations: {}

sgx:
  nodeLabel: dcap
  # The size of each signed enclave, from `sgx.enclave_size` in its Gramine manifest. It determines the memory limits on SGX.
  # These sizes are for the default capacities and one partition. See docs/operators/sgx.md for others.
  enclaveGiB: { consensus: 4, fog-ingest: 16, fog-view: 16, fog-ledger: 8 }

consensus:
  blockVersion: 4
  # Set `haltAtBlock` to halt all nodes for a change. See docs/operators/consensus.md.
  # A new installation needs only 64Gi for 4 million blocks. See docs/operators/README.md.
  disk: 512Gi
  # Wallets connect to clientHost, and other nodes connect to peerHost. A node may have its own `image`.
  # Set `lostVotes: true` on a node before you replace its volume. See docs/operators/restarts.md#lost-votes.
  nodes:
    - { name: node1, clientHost: node1.example.com, peerHost: peer1.example.com }
    - { name: node2, clientHost: node2.example.com, peerHost: peer2.example.com }
    - { name: node3, clientHost: node3.example.com, peerHost: peer3.example.com }

# The S3 bucket that holds one directory of blocks per node.
archive:
  bucket: blocks
  region: us-east-1
  endpoint: http://object-store:8333

# The ledger copies of Fog, the wallet service and the explorer.
ledger:
  # A new installation needs only 64Gi for 4 million blocks. See docs/operators/README.md.
  disk: 512Gi
  # Nodes to follow in addition to consensus.nodes, such as { uri: "mc://node.example.org/", archive: "https://example.org/blocks/" }.
  externalNodes: []
  # The HTTPS URL of an archive from which every ledger gets its origin block. If it is empty, the `origin` ConfigMap is used.
  originArchive: ""

# A single SeaweedFS server. Disable it if archive.endpoint is an external store.
objectStore:
  enabled: true
  image: docker.io/chrislusf/seaweedfs:4.47
  disk: 512Gi

# A single PostgreSQL server for Fog, with nightly dumps. Disable it if you have an external database or do not run Fog.
postgres:
  enabled: true
  image: docker.io/library/postgres:17
  disk: 100Gi
  backupDisk: 100Gi
  backupSchedule: 17 3 * * *

fog:
  enabled: true
  # The single host for reports, view and ledger. The Android and iOS SDKs use it as fog://HOST.
  host: fog.example.com
  # The block range of each store, with an exclusive end. The ranges must be contiguous from block 0.
  # The last range may omit its end, as in [0-4000000, 4000000-].
  shards: [0-4000000, 4000000-8000000]
  # `capacity` is the number of outputs or key images in each store (--omap-capacity). The default has room for 10 million
  # before the capacity alert fires. A store requests one core for each of its `partitions` (--partitions).
  # At the default capacity, a view store needs 2 partitions to avoid stripes. See docs/operators/fog-configuration.md.
  # With two or more `storeReplicas` for each range, restarting a store is not an outage. Before you change this value in an
  # existing installation, see docs/operators/kubernetes.md#add-replicas-to-an-installation.
  view: { routers: 2, storeReplicas: 1, capacity: 12582912, partitions: 1 }
  # You must add `obliviousOutputs` (--oblivious-outputs). With a number, each ledger router holds up to that many outputs in its
  # enclave, at about 700 bytes each, so that its machine does not learn ring members. With `off`, the machine sees them.
  # On SGX, sign the enclave with the same value.
  ledger: { routers: 2, storeReplicas: 1, capacity: 12582912, partitions: 1 }
  # Lets new pod settings restart stores that have no replicas. Wallets cannot sync until they have reloaded.
  allowStoreDowntime: false
  report: { replicas: 2 }
  ingest:
    replicas: 2
    # Lets a backup take over when the active server fails (--automatic-failover). It does not need the overseer.
    automaticFailover: false
    # The number of outputs after which ingest starts a new invocation (--user-capacity).
    userCapacity: 16777216
    # The number of blocks for which a report is valid. Existing servers keep their stored value.
    pubkeyExpiryWindow: 100
    # The servers of a cluster share one ingress key. An enclave upgrade needs a second cluster, such as fog-ingest-b.
    # A cluster may have its own `image`, `replicas` and `userCapacity`.
    clusters:
      - name: fog-ingest
  overseer:
    enabled: false
    cluster: fog-ingest

walletService:
  enabled: false
  disk: 20Gi
  # The pods that may call the API, such as { namespace: shop, podLabels: { app: checkout } }.
  clients: []
  # Lets Prometheus scrape the service. This opens the API's port, which also serves the metrics, to monitoringNamespace.
  metrics: false

gateway:
  enabled: false
  host: wallet.example.com
  replicas: 2
  # The number of proxies that append to X-Forwarded-For, including the ingress controller.
  trustedProxies: 1

explorer:
  enabled: false
  host: explorer.example.com
  disk: 100Gi

# The requests of each container. The memory is also its limit. Missing figures are derived from the capacity, partitions
# and enclave size. Init containers, jobs and aesmd use the figures of `admin`.
resources:
  consensus-node: { cpu: "2" }
  ledger-distribution: { cpu: 100m, memory: 1Gi }
  ledger-sync: { cpu: 250m, memory: 1Gi }
  watcher: { cpu: 100m, memory: 1Gi }
  fog-ingest-server: { cpu: "1" }
  fog-report-server: { cpu: 250m, memory: 512Mi }
  fog-view-router: { cpu: "1" }
  fog-view-store: {}
  fog-ledger-router: { cpu: "1" }
  key-image-store: {}
  fog-overseer: { cpu: 50m, memory: 512Mi }
  wallet-service: { cpu: "1", memory: 2Gi }
  gateway: { cpu: 250m, memory: 1Gi }
  explorer: { cpu: 500m, memory: 2Gi }
  postgres: { cpu: "1", memory: 2Gi }
  seaweedfs: { cpu: 250m, memory: 1Gi }
  admin: { cpu: 50m, memory: 512Mi }
