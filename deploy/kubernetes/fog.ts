import type { Job } from "kubernetes-types/batch/v1.js";
import type { Container } from "kubernetes-types/core/v1.js";
import { archiveUrl } from "./consensus.ts";
import { RESOURCES } from "./resources.ts";
import {
  ADMIN,
  adminGateway,
  container,
  deployment,
  disruptionBudget,
  importOrigin,
  ingress,
  ORIGIN_VOLUME,
  type PodOptions,
  pod,
  type Server,
  service,
  statefulSet,
  type Variables,
} from "./server.ts";
import type { Settings } from "./settings.ts";

const INGEST_SERVERS = 2;
/** The size of the ingest, view and ledger enclaves, which is the default of `mobilecoin enclave manifest`. */
const ENCLAVE_GIB = 16;
/** The memory limit of an SGX enclave and its host process. */
const SGX_MEMORY = `${ENCLAVE_GIB + 1}Gi`;
const DATABASE = "recovery-database";
const BLOCKS = { MC_LEDGER_DB: "/blocks/ledger", MC_WATCHER_DB: "/blocks/watcher" };

export function fogObjects(settings: Settings): readonly object[] {
  const { host } = settings.fog;
  return [
    ...ingest(settings),
    ...report(settings),
    ...sharded(settings, {
      name: "fog-view",
      port: 3225,
      router: "fog-view-router",
      routerScheme: "insecure-fog-view",
      routerShards: "MC_VIEW_SHARD_URIS",
      store: "fog-view-store",
      storeScheme: "insecure-fog-view-store",
      program: "fog-view",
      bytesPerEntry: 620,
      readsBlocks: false,
    }),
    ...sharded(settings, {
      name: "fog-ledger",
      port: 3228,
      router: "fog-ledger-router",
      routerScheme: "insecure-fog-ledger",
      routerShards: "MC_KEY_IMAGE_SHARD_URIS",
      store: "key-image-store",
      storeScheme: "insecure-key-image-store",
      program: "fog-ledger",
      bytesPerEntry: 170,
      readsBlocks: true,
    }),
    ingress("fog", host, [
      ...["", "/gw"].flatMap((prefix) => [
        { path: `${prefix}/report.ReportAPI`, service: "fog-report", port: "client" },
        { path: `${prefix}/fog_view.FogViewAPI`, service: "fog-view", port: "client" },
        { path: `${prefix}/fog_view.FogViewRouterAPI`, service: "fog-view", port: "client" },
        ...["BlockAPI", "KeyImageAPI", "MerkleProofAPI", "UntrustedTxOutApi"].map((api) => ({
          path: `${prefix}/fog_ledger.Fog${api}`,
          service: "fog-ledger",
          port: "client",
        })),
        { path: `${prefix}/fog_ledger.LedgerAPI`, service: "fog-ledger", port: "client" },
      ]),
    ]),
  ];
}

/** Returns the Job that creates or upgrades the tables of the recovery database. */
export function migrations(settings: Settings): Job {
  const name = "recovery-database-migrations";
  const migrate = container(settings, {
    name: "migrations",
    command: "fog-sql-recovery-db-migrations",
    env: {},
    secrets: [DATABASE],
    resources: RESOURCES.small,
  });
  return {
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: { name },
    spec: {
      backoffLimit: 10,
      ttlSecondsAfterFinished: 600,
      template: pod(settings, { app: name, name, containers: [migrate], isJob: true }),
    },
  };
}

/** Returns the pod options that maintain a ledger and a watcher database for a server that reads blocks. */
function localLedger(settings: Settings): Pick<PodOptions, "helpers" | "volumes" | "sharesDatabase"> {
  const mounts = { blocks: "/blocks" };
  const follow = (server: Server): Container => ({ ...container(settings, server), restartPolicy: "Always" });
  const helpers = [
    importOrigin(settings, BLOCKS.MC_LEDGER_DB, mounts),
    follow({
      name: "ledger-sync",
      command: "ledger-sync",
      env: {
        MC_LEDGER_DB: BLOCKS.MC_LEDGER_DB,
        MC_PEER: settings.nodes.map(({ clientHost }) => `mc://${clientHost}/`).join(),
        MC_TX_SOURCE_URL: settings.nodes.map((node) => archiveUrl(settings, node)).join(),
      },
      secrets: ["archive-reader"],
      mounts,
      resources: RESOURCES["ledger-sync"],
    }),
    follow({
      name: "watcher",
      command: "watcher serve",
      env: {
        MC_WATCHER_DB: BLOCKS.MC_WATCHER_DB,
        MC_SOURCES_PATH: "/config/watcher.toml",
        MC_CLIENT_LISTEN_URI: "insecure-watcher://0.0.0.0:3227/",
      },
      secrets: ["archive-reader"],
      mounts: { ...mounts, "watcher-config": "/config" },
      healthPort: 3227,
      resources: RESOURCES.watcher,
    }),
  ];
  const volumes = [{ name: "watcher-config", configMap: { name: "watcher" } }, ORIGIN_VOLUME];
  return { helpers, volumes, sharesDatabase: true };
}

function ingest(settings: Settings): object[] {
  const name = "fog-ingest";
  const ports = { client: 3226, peer: 8090 };
  const at = (pod_: string): string => `${pod_}.${name}.${settings.namespace}.svc:${ports.peer}`;
  const peers = Array.from({ length: INGEST_SERVERS }, (_, i) => `insecure-igp://${at(`${name}-${i}`)}/`);
  const server = container(settings, {
    name: "fog-ingest-server",
    command: "fog-ingest-server",
    references: [{ name: "POD_NAME", valueFrom: { fieldRef: { fieldPath: "metadata.name" } } }],
    env: {
      MC_LOCAL_NODE_ID: at("$(POD_NAME)"),
      ...BLOCKS,
      ...ADMIN,
      MC_CLIENT_LISTEN_URI: `insecure-fog-ingest://0.0.0.0:${ports.client}/`,
      MC_PEER_LISTEN_URI: `insecure-igp://0.0.0.0:${ports.peer}/`,
      MC_PEERS: peers.join(),
      MC_STATE_FILE: "/state/ingest",
      MC_PUBKEY_EXPIRY_WINDOW: "100",
      MC_USER_CAPACITY: `${2 ** 24}`,
    },
    secrets: [DATABASE],
    ports,
    mounts: { blocks: "/blocks", state: "/state" },
    healthPort: ports.client,
    startMinutes: 60,
    resources:
      settings.enclaves === "sgx"
        ? { ...RESOURCES["fog-ingest-server"], memory: SGX_MEMORY }
        : RESOURCES["fog-ingest-server"],
    enclave: "fog-ingest",
    sealFolder: "/state",
  });
  return [
    disruptionBudget(name),
    statefulSet(settings, {
      app: name,
      name,
      replicas: INGEST_SERVERS,
      containers: [server, adminGateway(settings)],
      ...localLedger(settings),
      disks: { blocks: "512Gi", state: "1Gi" },
      hasEnclave: true,
    }),
    service(name, ports, { isForPeers: true }),
  ];
}

function report(settings: Settings): object[] {
  const name = "fog-report";
  const port = 3222;
  const server = container(settings, {
    name: "fog-report-server",
    command: "fog-report-server",
    env: {
      ...ADMIN,
      MC_CHAIN_ID: settings.chainId,
      MC_CLIENT_LISTEN_URI: `insecure-fog://0.0.0.0:${port}/`,
      MC_SIGNING_CHAIN: "/certs/tls.crt",
      MC_SIGNING_KEY: "/certs/tls.key",
    },
    secrets: [DATABASE],
    ports: { client: port },
    mounts: { certificates: "/certs" },
    healthPort: port,
    resources: RESOURCES["fog-report-server"],
  });
  const certificates = { name: "certificates", secret: { secretName: "fog-report-signing-cert" } };
  const options = {
    app: name,
    name,
    containers: [server, adminGateway(settings)],
    volumes: [certificates],
  };
  return [disruptionBudget(name), deployment(settings, options, 2), service(name, { client: port })];
}

interface ShardedService {
  readonly name: string;
  readonly port: number;
  readonly router: string;
  readonly routerScheme: string;
  readonly routerShards: string;
  readonly store: string;
  readonly storeScheme: string;
  readonly program: string;
  /** The memory that the oblivious map needs per unit of capacity. */
  readonly bytesPerEntry: number;
  /** True if the routers and stores read the ledger. Otherwise the stores read the recovery database. */
  readonly readsBlocks: boolean;
}

/** Returns the memory limit of a router (with a capacity of 0) or a store. */
function memoryLimit(settings: Settings, kind: ShardedService, capacity: number): string {
  // Routers run the same signed enclave as their stores, and SGX commits all of an enclave's memory at startup.
  if (settings.enclaves === "sgx") return SGX_MEMORY;
  // The 2 GiB are for the session table and for the Node.js processes of the host and the enclave.
  return `${Math.ceil((capacity * kind.bytesPerEntry) / 2 ** 30) + 2}Gi`;
}

/** Returns the manifests for the wallet-facing routers and for one store per block range. */
function sharded(settings: Settings, kind: ShardedService): object[] {
  const { name, port, readsBlocks } = kind;
  const { host, shards, capacity } = settings.fog;
  const stores = shards.map((blocks, i) => ({ blocks, name: `${kind.store}-${i}` }));
  const common = { ...ADMIN, ...(readsBlocks ? BLOCKS : {}), MC_CHAIN_ID: settings.chainId };
  const server = (command: string, env: Variables, needsDatabase: boolean): Container =>
    container(settings, {
      name: command,
      command,
      env: { ...common, ...env },
      ...(needsDatabase ? { secrets: [DATABASE] } : {}),
      ports: { client: port },
      ...(readsBlocks ? { mounts: { blocks: "/blocks" } } : {}),
      healthPort: port,
      startMinutes: 120,
      resources: { cpu: "1", memory: memoryLimit(settings, kind, command === kind.store ? capacity : 0) },
      enclave: kind.program,
    });
  const set = (app: string, own: string, main: Container, replicas: number): object => {
    const options = { app, name: own, containers: [main, adminGateway(settings)], hasEnclave: true };
    if (!readsBlocks) return deployment(settings, options, replicas);
    return statefulSet(settings, {
      ...options,
      ...localLedger(settings),
      disks: { blocks: "512Gi" },
      replicas,
    });
  };
  const router = server(
    kind.router,
    {
      MC_CLIENT_LISTEN_URI: `${kind.routerScheme}://0.0.0.0:${port}/`,
      MC_CLIENT_RESPONDER_ID: `${host}:443`,
      [kind.routerShards]: stores
        .map((store) => `${kind.storeScheme}://${store.name}:${port}/?sharding_strategy=${store.blocks}`)
        .join(),
    },
    false,
  );
  return [
    disruptionBudget(name),
    set(name, name, router, 2),
    service(name, { client: port }),
    ...stores.flatMap((store) => [
      set(
        kind.store,
        store.name,
        server(
          kind.store,
          {
            MC_CLIENT_LISTEN_URI: `${kind.storeScheme}://0.0.0.0:${port}/`,
            MC_CLIENT_RESPONDER_ID: `${store.name}:${port}`,
            MC_SHARDING_STRATEGY: store.blocks,
            MC_OMAP_CAPACITY: `${capacity}`,
          },
          !readsBlocks,
        ),
        1,
      ),
      service(store.name, { client: port }),
    ]),
  ];
}
