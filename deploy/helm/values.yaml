# The defaults describe a practice network. Helm rejects unknown, malformed or contradictory values before it changes the cluster.
# A list in your values replaces the whole default list.
#
# Keys and passwords are not values. The chart reads them from ConfigMaps and Secrets that you create, and never changes or deletes
# those. See docs/operators/kubernetes.md#configure.
#
# Disabling a workload keeps its volumes. Object names do not include the release name, so a namespace can hold only one release.

# The network name that servers and clients exchange to confirm that they are on the same chain.
chainId: practice
# The image of every MobileCoin server. Before you change it in an existing installation, see
# docs/operators/kubernetes-upgrade.md.
image: registry.example.com/mobilecoin-ts:0.14.0
# The names of Secrets with registry credentials.
imagePullSecrets: []
# Either `sgx` or `simulated`. Simulated enclaves protect nothing, and public networks reject them.
enclaves: simulated
# The storage class of every volume. If it is empty, a new installation uses the cluster's default class, and an existing one keeps
# its class. Helm rejects a change to the class or to a `disk` size. See docs/operators/kubernetes-maintenance.md#resize-a-disk.
storageClass: ""
# Adds the Namespace to the output of `helm template`. For `helm install`, the namespace must already exist.
renderNamespace: false
# The namespace of Prometheus, whose pods may connect to the admin ports of the servers and their sidecars.
monitoringNamespace: monitoring
# Lets servers of the same kind run on one machine, whose failure then stops all of them. Use it only for practice.
shareMachines: false

# The labels of the machines on which pods may run.
#
# This value and the next six are *pod settings*, which apply to every pod. The sections `consensus`, `objectStore`, `postgres`,
# `fog`, `walletService`, `gateway` and `explorer` accept the same keys for their own pods, and `sgx` accepts them for pods with an
# SGX enclave. Maps are merged in that order, and tolerations are appended:
#
# ```yaml
# nodeSelector: { pool: general }
# sgx:
#   nodeSelector: { pool: sgx }
#   tolerations:
#     - { key: dedicated, value: sgx, effect: NoSchedule }
# ```
#
# Changing a pod setting restarts the affected pods, except for validators and ingest servers, which you replace one at a time. If
# those move to another SGX machine, they cannot unseal their keys. See docs/operators/sgx.md#sealed-keys.
nodeSelector: {}
# The taints that pods tolerate.
tolerations: []
# Affinity rules, in addition to the chart's rule that keeps servers of the same kind on different machines.
affinity: {}
# Additional annotations for pods.
podAnnotations: {}
# Additional labels for pods. The labels `app` and `instance` are reserved.
podLabels: {}
# An existing service account, such as one that is bound to a cloud identity. Its Kubernetes API token is not mounted.
serviceAccountName: ""
# Accepts `runAsUser`, `runAsGroup` and `fsGroup` (default: 10001), and `supplementalGroups`. Existing volumes need the `runAsUser`
# that owns their files, so Helm rejects another one. Every pod satisfies the `restricted` pod security profile, and has a read-only
# root filesystem.
podSecurityContext: {}

# The chart's Ingresses are annotated for the HAProxy ingress controller, which must have configuration snippets enabled. Each
# controller pod rejects `block_wait` requests to Fog or the gateway while that Service has more than 2,000 open requests, and those
# wallets poll instead. If you set the controller's `maxconn`, allow at least 12,000. An Ingress cannot set `timeout-client`, so set it
# to `239s` in the controller's own ConfigMap.
#
# Another controller must provide HTTP/2 to the gRPC servers, and sticky sessions with one cookie for each Service. It must also add
# HSTS and secure cookies for the gateway, block the explorer's `/metrics`, and limit `block_wait` requests.
ingress:
  # The ingress class of every Ingress.
  className: haproxy
  # The namespace of the ingress controller, whose pods may connect to the validators' client and peer ports, and to the public ports
  # of Fog, the gateway and the explorer. Network policies deny every incoming connection that the deployment does not need. They do
  # not restrict outgoing connections.
  namespace: haproxy-controller
  # Additional annotations for every Ingress.
  annotations: {}

# These values apply if `enclaves` is `sgx`. Start from `examples/sgx.yaml`, whose pods have never been run. They need no
# `development-root` Secret, but expect the following:
#
# - An image with signed enclaves. See docs/operators/sgx.md#containers.
# - Intel's SGX device plugin, with its admission webhook.
# - A container runtime that gives devices to the pod's user, who otherwise cannot open `/dev/sgx_provision`. In containerd and
#   CRI-O, set `device_ownership_from_security_context`.
# - A ConfigMap named `pccs`. Each enclave's pod runs `aesmd`, which reads the address of your provider's certificate cache (PCCS)
#   from `sgx_default_qcnl.conf`. The servers fetch collateral from `MC_PCCS_URL`, or from Intel if you omit it.
#
# ```console
# kubectl create configmap pccs --from-file sgx_default_qcnl.conf --from-literal MC_PCCS_URL=https://pccs.example.com/
# ```
sgx:
  # The label of the SGX machines, whose value must be `true`. The pods also tolerate the taint `LABEL=true:NoSchedule`.
  nodeLabel: dcap
  # The size of each signed enclave, from `sgx.enclave_size` in its Gramine manifest. It determines the memory limits on SGX. The
  # default sizes are for the default capacities, one partition, and no oblivious outputs. Sign each enclave for the capacity,
  # partitions and oblivious outputs in your values.
  enclaveGiB: { consensus: 4, fog-ingest: 16, fog-view: 16, fog-ledger: 8 }

# The validators, each of which publishes its blocks to `archive`.
consensus:
  # The version of new blocks, which must change on all nodes together.
  blockVersion: 4
  # Halts every node at this block, for a change that must start on all of them together.
  # See docs/operators/kubernetes-upgrade.md#change-all-nodes-together.
  # haltAtBlock:
  # The size of each validator's volume, which holds its ledger, sealed key and votes. A new installation needs only 64Gi for
  # 4 million blocks. The default is larger because an existing volume cannot shrink.
  disk: 512Gi
  # The validators to run. Wallets connect to `clientHost`, and other nodes connect to `peerHost`. A node may have its own `image`.
  # The list may be empty if you follow `ledger.externalNodes`.
  #
  # Set `lostVotes: true` on a node before you replace its volume. See docs/operators/restarts.md#lost-votes.
  nodes:
    - { name: node1, clientHost: node1.example.com, peerHost: peer1.example.com }
    - { name: node2, clientHost: node2.example.com, peerHost: peer2.example.com }
    - { name: node3, clientHost: node3.example.com, peerHost: peer3.example.com }

# The S3 bucket that holds one directory of blocks per node. The Secrets `archive-writer` and `archive-reader` have its credentials.
archive:
  # The bucket's name. The chart does not create the bucket.
  bucket: blocks
  # The bucket's region.
  region: us-east-1
  # The URL of the object store. For an external store, also set `objectStore.enabled` to `false`.
  endpoint: http://object-store:8333

# The ledger copies of Fog, the wallet service and the explorer. Each one is created from the origin block, and then catches up from
# the archives.
ledger:
  # The size of each copy's volume. A new installation needs only 64Gi for 4 million blocks. The default is larger because an
  # existing volume cannot shrink.
  disk: 512Gi
  # Other operators' validators, which the copies follow in addition to `consensus.nodes`. An entry has the form
  # `{ uri: "mc://node.example.org/", archive: "https://example.org/blocks/" }`. Also list their archives in the `watcher` ConfigMap.
  # If no archive needs credentials, the `archive-reader` Secret may be empty.
  externalNodes: []
  # The HTTPS URL of an archive that you trust, from which every ledger gets its origin block. If it is empty, the `origin` ConfigMap
  # is used. Set it if the origin block exceeds a ConfigMap's limit of 1 MiB, and omit that ConfigMap.
  originArchive: ""

# A single SeaweedFS server for the archives. Only pods with a ledger may connect to it. To publish the archives to other operators,
# add a NetworkPolicy and an Ingress for it.
objectStore:
  # Runs the object store. Disable it if `archive.endpoint` is an external store.
  enabled: true
  # The SeaweedFS image.
  image: docker.io/chrislusf/seaweedfs:4.47
  # The size of its volume. With three archives, the default lasts for about 2 million blocks. Enlarge it before then, or use an
  # external store.
  disk: 512Gi

# A single PostgreSQL server for Fog, with nightly dumps. A dump contains no roles, so create Fog's role before you load one into
# another server. View stores read each record once, when they start, so the data need not fit in memory.
postgres:
  # Runs the database. Disable it if you do not run Fog, or if the `recovery-database` Secret has the URL of an external database.
  # The chart then creates no backups.
  enabled: true
  # The PostgreSQL image.
  image: docker.io/library/postgres:17
  # The size of the database's volume.
  disk: 100Gi
  # The size of the volume claim `backups`, which holds one dump for each day of the week.
  backupDisk: 100Gi
  # The cron schedule of the dumps.
  backupSchedule: 17 3 * * *

# Fog's separate servers. For view and ledger, wallets connect to *routers*, which query a *store* for each block range.
fog:
  # Runs Fog. To run only validators, set this value and `postgres.enabled` to `false`.
  enabled: true
  # The single host for reports, view and ledger. The Android and iOS SDKs use it as `fog://HOST`. It becomes a permanent part of
  # your users' addresses.
  host: fog.example.com
  # The block range of each store, with an exclusive end. The ranges must be contiguous from block 0. In production, omit the end of
  # the last range, as in `[0-4000000, 4000000-]`, because wallets cannot sync past the last store's end.
  # See docs/operators/kubernetes-maintenance.md#close-the-open-range.
  shards: [0-4000000, 4000000-8000000]
  # Fog view, with which wallets find their outputs.
  view:
    # The number of routers. A wallet whose router restarts must attest again.
    routers: 2
    # The number of stores for each range, each of which needs the memory of a whole store. Use two or more in production, because
    # wallets cannot sync while a range's only store reloads. Before you change this value in an existing installation, see
    # docs/operators/kubernetes-maintenance.md#add-replicas-to-an-installation.
    #
    # A range's replicas run on different machines, and in different zones if possible. Updates and drains stop one of them at a
    # time. Different ranges may share a machine, and are updated concurrently. Returning to one store per range causes an outage, so
    # it needs `fog.allowStoreDowntime`.
    storeReplicas: 1
    # The number of outputs in each store (`--omap-capacity`), from which the chart derives the store's memory. The default has room
    # for 10 million before the capacity alert fires.
    capacity: 12582912
    # The number of partitions in each store (`--partitions`), which requests one core for each. At the default capacity, use at
    # least 2. With one, the store splits its map into stripes, which are slower and use more memory.
    # See docs/operators/fog-sizing.md#stripes.
    partitions: 1
  # Fog ledger, with which wallets check key images and get membership proofs.
  ledger:
    # The number of routers, each with its own ledger volume.
    routers: 2
    # The number of key image stores for each range, each with its own ledger volume. They run as `fog.view.storeReplicas` describes.
    storeReplicas: 1
    # The number of key images in each store (`--omap-capacity`).
    capacity: 12582912
    # The number of partitions in each store (`--partitions`), which requests one core for each.
    partitions: 1
    # Required if Fog is enabled (`--oblivious-outputs`). With a number, each router holds up to that many outputs in its enclave,
    # so that its machine does not learn ring members. With `off`, the machine sees them.
    #
    # Each output needs about 700 bytes, so the examples' value of 12,582,912 adds 8 GiB to each router. On SGX, sign the enclave with
    # the same value.
    # obliviousOutputs:
  # Lets new pod settings restart stores that have no replicas. Wallets cannot sync until they have reloaded. Without it, Helm rejects
  # such a change, but `helm template` and Argo CD cannot see the installed pods, and skip that check.
  allowStoreDowntime: false
  # Fog's report servers, from which senders get the ingress key.
  report:
    # The number of report servers.
    replicas: 2
  # Fog's ingest servers, which scan new blocks with the ingress key.
  ingest:
    # The number of servers in each cluster. An upgrade or a drain needs two, because the last server that holds the key is never
    # evicted. Existing servers keep their stored peer list, so a change needs another step.
    # See docs/operators/kubernetes-maintenance.md#change-the-number-of-ingest-servers.
    replicas: 2
    # Lets a backup take over when the active server fails (`--automatic-failover`). It does not need the overseer. After you change
    # it, replace the ingest pods. See docs/operators/kubernetes-upgrade.md#same-enclave.
    automaticFailover: false
    # The number of outputs after which ingest starts a new invocation (`--user-capacity`).
    userCapacity: 16777216
    # The number of blocks for which a report is valid. Existing servers keep their stored value, so after a change, also run
    # `mobilecoin fog-ingest-client set-pubkey-expiry-window` on each of them.
    pubkeyExpiryWindow: 100
    # The ingest clusters. The servers of a cluster share one ingress key, so an enclave upgrade needs a second cluster with another
    # `name`, such as `fog-ingest-b`. A cluster may have its own `image`, `replicas` and `userCapacity`.
    #
    # Helm never deletes a cluster. One that you remove from this list keeps running unchanged, and Argo CD reports the application
    # as out of sync until you delete it. See docs/operators/kubernetes-upgrade.md#delete-a-cluster.
    clusters:
      - name: fog-ingest
  # The overseer, which activates an ingest server if none is active. Prefer `fog.ingest.automaticFailover`.
  overseer:
    # Runs the overseer. It does nothing until you enable it, which you must repeat whenever its pod restarts.
    # See docs/operators/kubernetes.md#activate-fog.
    enabled: false
    # The name of the ingest cluster that it watches.
    cluster: fog-ingest

# One wallet service that syncs its own ledger. It has no Ingress and no mobilecoind APIs, and the chart does not back it up.
# See docs/wallet-service/backup.md.
walletService:
  # Runs the wallet service. Every entry of the `wallet-service` Secret becomes an environment variable, and `MC_API_KEY` and
  # `MC_PASSWORD` are required. The pod stays ready while it is behind, so that a cancellation still reaches it.
  enabled: false
  # The size of the wallet's volume.
  disk: 20Gi
  # The pods that may call the API, such as `{ namespace: shop, podLabels: { app: checkout } }`. No other pod can connect.
  clients: []
  # Lets Prometheus scrape the service. This opens the API's port, which also serves the metrics, to `monitoringNamespace`.
  metrics: false

# The gateway, which serves the web wallet. See docs/operators/gateway.md.
gateway:
  # Runs the gateway, with the network description in the `wallets` ConfigMap.
  enabled: false
  # The web wallet's host.
  host: wallet.example.com
  # The number of gateway pods.
  replicas: 2
  # The number of proxies that append to `X-Forwarded-For`, including the ingress controller. The gateway limits requests by client
  # address, so the first proxy must see the real addresses.
  trustedProxies: 1

# The block explorer. See docs/operators/explorer.md.
explorer:
  # Runs the explorer.
  enabled: false
  # The explorer's host.
  host: explorer.example.com
  # The size of its index's volume.
  disk: 100Gi

# The requests of each container. The memory is also its limit, and includes cached ledger pages. There are no CPU limits. Init
# containers, jobs and `aesmd` use the figures of `admin`. The figures for the overseer, the wallet service, the gateway and the
# explorer are estimates.
#
# Missing figures are derived from the capacity, the partitions and the enclave size. The `simulated` and `sgx` examples get these:
#
# | Container | CPU | Memory with simulated enclaves | Memory on SGX |
# |---|---|---|---|
# | `consensus-node` | 2 | 6Gi | 6Gi |
# | `fog-ingest-server` | 1 | 7Gi | 17Gi |
# | `fog-view-router` | 1 | 2Gi | 17Gi |
# | `fog-view-store` | 1 | 10Gi | 17Gi |
# | `fog-ledger-router` | 1 | 10Gi | 17Gi |
# | `key-image-store` | 1 | 4Gi | 17Gi |
#
# With `obliviousOutputs: off`, `fog-ledger-router` requests 2Gi with simulated enclaves. On SGX with the default enclave size, both
# it and `key-image-store` then request 9Gi.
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
