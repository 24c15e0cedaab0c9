/**
 * The settings that vary between deployments. Edit the examples below, then run `npm run deployment` to regenerate the
 * manifests.
 */
export interface Settings {
  readonly namespace: string;
  /** The namespace of the ingress controller, whose pods may connect to the public ports. */
  readonly ingressNamespace: string;
  /** The namespace of Prometheus, whose pods may connect to the unauthenticated admin ports. */
  readonly monitoringNamespace: string;
  /** The network name that servers and clients exchange to confirm that they are on the same chain. */
  readonly chainId: string;
  readonly image: string;
  /** The enclave type. Simulated enclaves are for testing only, and public networks reject them. */
  readonly enclaves: "simulated" | "sgx";
  readonly storageClass: string;
  readonly blockVersion: number;
  /** The consensus nodes that run in this cluster. */
  readonly nodes: readonly ConsensusNode[];
  /** The S3 bucket that holds one directory of blocks per node, with its region and endpoint. */
  readonly archive: { readonly bucket: string; readonly region: string; readonly endpoint: string };
  readonly fog: FogSettings;
}

export interface ConsensusNode {
  readonly name: string;
  /** The host name that wallets connect to. */
  readonly clientHost: string;
  /** The host name that other nodes connect to. */
  readonly peerHost: string;
}

interface FogSettings {
  /** The host name that wallets connect to. */
  readonly host: string;
  /** The block range of each store, as `start-end` with an exclusive end. The ranges must be contiguous. */
  readonly shards: readonly string[];
  /** The capacity of each store, in outputs or key images. It determines the memory limits of simulated stores. */
  readonly capacity: number;
}

const NAMESPACES = {
  namespace: "mobilecoin",
  ingressNamespace: "haproxy-controller",
  monitoringNamespace: "monitoring",
};

const NODES = [1, 2, 3].map((n) => ({
  name: `node${n}`,
  clientHost: `node${n}.example.com`,
  peerHost: `peer${n}.example.com`,
}));

/** Each store has room for 10 million outputs, or about 4 million blocks, before its capacity alert fires. */
const FOG: FogSettings = {
  host: "fog.example.com",
  shards: ["0-4000000", "4000000-8000000"],
  capacity: 12_582_912,
};

/** The example deployments, keyed by the name of their manifest directory. */
export const EXAMPLES: Readonly<Record<"simulated" | "sgx", Settings>> = {
  simulated: {
    ...NAMESPACES,
    chainId: "practice",
    image: "registry.example.com/mobilecoin-ts:0.4.0",
    enclaves: "simulated",
    storageClass: "standard",
    blockVersion: 4,
    nodes: NODES,
    archive: { bucket: "blocks", region: "us-east-1", endpoint: "http://object-store:8333" },
    fog: FOG,
  },
  sgx: {
    ...NAMESPACES,
    chainId: "example",
    image: "registry.example.com/mobilecoin-ts:0.4.0-sgx",
    enclaves: "sgx",
    storageClass: "fast",
    blockVersion: 4,
    nodes: NODES,
    archive: { bucket: "blocks", region: "us-east-1", endpoint: "http://object-store:8333" },
    fog: FOG,
  },
};
