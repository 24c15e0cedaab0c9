import { RESOURCES } from "./resources.ts";
import {
  ADMIN,
  adminGateway,
  container,
  disruptionBudget,
  importOrigin,
  ingress,
  ORIGIN_VOLUME,
  optionalVariable,
  service,
  statefulSet,
} from "./server.ts";
import type { ConsensusNode, Settings } from "./settings.ts";

const PORTS = { client: 3223, peer: 8443 };
const APP = "consensus-node";
/** The public keys that all nodes of a network must agree on. Each has a default. */
const NETWORK_KEYS = ["MC_MINTING_TRUST_ROOT", "MC_FEE_SPEND_PUBLIC_KEY", "MC_FEE_VIEW_PUBLIC_KEY"];

/** Returns the URL of the archive to which a node publishes its blocks. */
export function archiveUrl({ archive }: Settings, node: ConsensusNode): string {
  const { bucket, region, endpoint } = archive;
  return `s3://${bucket}/${node.name}?region=${region}&endpoint=${endpoint}`;
}

export function consensusObjects(settings: Settings): readonly object[] {
  return [disruptionBudget(APP), ...settings.nodes.flatMap((node) => nodeObjects(settings, node))];
}

function nodeObjects(settings: Settings, node: ConsensusNode): object[] {
  const { name, clientHost, peerHost } = node;
  const consensus = container(settings, {
    name: "consensus-node",
    command: "consensus-node",
    env: {
      MC_CHAIN_ID: settings.chainId,
      MC_BLOCK_VERSION: `${settings.blockVersion}`,
      MC_CLIENT_RESPONDER_ID: `${clientHost}:443`,
      MC_PEER_RESPONDER_ID: `${peerHost}:443`,
      MC_CLIENT_LISTEN_URI: `insecure-mc://0.0.0.0:${PORTS.client}/`,
      MC_PEER_LISTEN_URI: `insecure-mcp://0.0.0.0:${PORTS.peer}/`,
      ...ADMIN,
      MC_NETWORK: "/config/network.toml",
      MC_TOKENS: "/config/tokens.json",
      MC_LEDGER_PATH: "/ledger",
      MC_SEALED_BLOCK_SIGNING_KEY: "/sealed/block-signing-key",
    },
    references: NETWORK_KEYS.map((variable) => optionalVariable("tokens", variable)),
    // A node that is behind downloads blocks from the archives of its peers.
    secrets: [`${name}-msg-signer-key`, "archive-reader"],
    ports: PORTS,
    mounts: { config: "/config", "data/ledger": "/ledger", "data/sealed": "/sealed" },
    healthPort: PORTS.client,
    startMinutes: 120,
    resources: RESOURCES["consensus-node"],
    enclave: "consensus",
    sealFolder: "/sealed",
  });
  const distribution = container(settings, {
    name: "ledger-distribution",
    command: "ledger-distribution",
    env: { MC_LEDGER_PATH: "/ledger", MC_DEST: archiveUrl(settings, node) },
    secrets: ["archive-writer"],
    mounts: { "data/ledger": "/ledger" },
    resources: RESOURCES["ledger-distribution"],
  });
  const config = {
    name: "config",
    projected: {
      sources: [{ configMap: { name: `${name}-network` } }, { configMap: { name: "tokens" } }],
    },
  };
  return [
    statefulSet(settings, {
      app: APP,
      name,
      containers: [consensus, distribution, adminGateway(settings)],
      helpers: [importOrigin(settings, "/ledger", { "data/ledger": "/ledger" })],
      volumes: [config, ORIGIN_VOLUME],
      disks: { data: "512Gi" },
      hasEnclave: true,
      sharesDatabase: true,
    }),
    service(name, { client: PORTS.client }),
    service(`${name}-peer`, { peer: PORTS.peer }, { instance: name, isForPeers: true }),
    ingress(`${name}-client`, clientHost, [{ path: "/", service: name, port: "client" }]),
    ingress(`${name}-peer`, peerHost, [{ path: "/", service: `${name}-peer`, port: "peer" }]),
  ];
}
