import { mkdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { formatNetworkConfig, peerOf } from "@mobilecoin-ts/consensus";
import { ed25519PublicKey } from "@mobilecoin-ts/crypto";
import { systemRandom } from "@mobilecoin-ts/curve";
import { writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import { freePorts, isFree } from "@mobilecoin-ts/service/ports";
import type { BlockVersion } from "@mobilecoin-ts/transaction";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import type { ServiceUrls } from "../fog/service-urls.ts";
import { type StoredNode, storeNetworkPlan } from "./network-file.ts";
import type { NetworkPlan, NodePlan } from "./plan-types.ts";
import { settleTokens } from "./tokens-file.ts";
import { topologyOf } from "./topology.ts";

/**
 * The ports of node 0, which match the reference implementation's local network. Node `i` uses these port numbers
 * plus `i`.
 */
export const DEFAULT_PORTS = { client: 3200, peer: 3300, admin: 3400 } as const;

/** Returns a node's ledger directory. */
export function nodeLedgerFolder(node: Pick<NodePlan, "folder">): string {
  return join(node.folder, "ledger");
}

/** Returns the directory to which a node publishes its blocks. */
export function nodeArchiveFolder(node: Pick<NodePlan, "folder">): string {
  return join(node.folder, "archive");
}

/** Returns the `host:port` that peers use to identify and connect to a node. */
export function peerResponderId(node: Pick<NodePlan, "peerPort">): string {
  return `localhost:${node.peerPort}`;
}

/** Returns the `host:port` that wallets connect to. */
export function clientResponderId(node: Pick<NodePlan, "clientPort">): string {
  return `localhost:${node.clientPort}`;
}

/** Returns the path of the file with a node's peers and quorum set, in the reference implementation's format. */
export function networkFile(node: Pick<NodePlan, "folder">): string {
  return join(node.folder, "network.toml");
}

/** Creates and stores the plan of a new network, with ports and keys. Call `settleNetworkPlan` to complete it. */
export function makeNetworkPlan(dataDir: string, topology: string, blockVersion: BlockVersion): NetworkPlan {
  const nodes = topologyOf(topology).map(
    ({ name }, i): StoredNode => ({
      name,
      clientPort: DEFAULT_PORTS.client + i,
      peerPort: DEFAULT_PORTS.peer + i,
      adminPort: DEFAULT_PORTS.admin + i,
      messageSigningSeed: systemRandom(32),
    }),
  );
  return storeNetworkPlan({ dataDir, topology, blockVersion, services: undefined }, nodes);
}

/** Enables Fog in a plan, using the given service URLs. Stores and returns the updated plan. */
export function withServices(plan: NetworkPlan, services: ServiceUrls): NetworkPlan {
  return storeNetworkPlan({ ...plan, services }, plan.nodes);
}

/** Changes a plan's block version. Stores and returns the updated plan. */
export function withBlockVersion(plan: NetworkPlan, blockVersion: BlockVersion): NetworkPlan {
  settleTokens(plan.dataDir, plan.blockVersion, blockVersion);
  return storeNetworkPlan({ ...plan, blockVersion }, plan.nodes);
}

/**
 * Writes the nodes' configuration files and returns the final plan. If any port is in use, all nodes are first
 * reassigned to free ports.
 */
export async function settleNetworkPlan(plan: NetworkPlan, mustMove = false): Promise<NetworkPlan> {
  settleTokens(plan.dataDir, plan.blockVersion, plan.blockVersion);
  const ports = plan.nodes.flatMap(({ clientPort, peerPort, adminPort }) => [
    clientPort,
    peerPort,
    adminPort,
  ]);
  const free = await Promise.all(ports.map(isFree));
  const settled = free.every(Boolean) && !mustMove ? plan : await moved(plan);
  for (const node of settled.nodes) writeNodeFiles(settled, node);
  return settled;
}

async function moved(plan: NetworkPlan): Promise<NetworkPlan> {
  const ports = await freePorts(plan.nodes.length * 3);
  const nodes = plan.nodes.map(
    (node, i): StoredNode => ({
      ...node,
      clientPort: ports[i * 3] as number,
      peerPort: ports[i * 3 + 1] as number,
      adminPort: ports[i * 3 + 2] as number,
    }),
  );
  return storeNetworkPlan(plan, nodes);
}

function writeNodeFiles(plan: NetworkPlan, node: NodePlan): void {
  mkdirSync(nodeArchiveFolder(node), { recursive: true });
  const { peers, threshold, members } = node.planned;
  const at = (index: number): NodePlan => plan.nodes[index] as NodePlan;
  const dialled = new Set(peers.map((peer) => peer.node));
  const known = plan.nodes.filter((other, i) => other !== node && !dialled.has(i));
  const network = {
    broadcastPeers: peers.map((peer) => peerUri(at(peer.node), peer.broadcasts)),
    knownPeers: known.map((other) => peerUri(other, true)),
    txSourceUrls: peers.map((peer) => `${pathToFileURL(resolve(nodeArchiveFolder(at(peer.node))))}/`),
    quorumSet: {
      threshold,
      members: members.map((member) => ({ kind: "node" as const, responderId: peerResponderId(at(member)) })),
    },
  };
  writeFileAtomicallySync(networkFile(node), formatNetworkConfig(network, "toml"));
}

function peerUri(node: NodePlan, broadcasts: boolean): ServiceUri {
  return peerOf(
    `insecure-mcp://${peerResponderId(node)}/`,
    ed25519PublicKey(node.messageSigningSeed),
    broadcasts,
  );
}
