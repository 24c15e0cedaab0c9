import { join } from "node:path";
import {
  DocumentError,
  formatJson,
  hexBytes,
  list,
  mapped,
  optional,
  readJson,
  refuseValue,
  type Shape,
  struct,
  text,
  u32,
  withDefault,
} from "@mobilecoin-ts/documents";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { pathExists, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import { type BlockVersion, blockVersion, MAX_BLOCK_VERSION } from "@mobilecoin-ts/transaction";
import { DevnetError } from "../error.ts";
import { DEFAULT_APP_URL, DEFAULT_COMBINED_FOG_URL, type ServiceUrls } from "../fog/service-urls.ts";
import type { NetworkPlan, NodePlan } from "./plan-types.ts";
import { topologyOf } from "./topology.ts";

/** The chain id of a local network, so that `main` and `test` clients do not mistake it for their own network. */
export const DEVNET_CHAIN_ID = "local";

/**
 * The version of the data directory's layout. A directory that does not specify a version has version 1.
 */
const FORMAT_VERSION = 1;

const formatVersionField = ["format_version", withDefault(u32, () => 1)] as const;

/** The stored fields of a node. Everything else is derived from the topology. */
export type StoredNode = Pick<
  NodePlan,
  "name" | "clientPort" | "peerPort" | "adminPort" | "messageSigningSeed"
>;

interface StoredNetwork extends Pick<NetworkPlan, "topology" | "blockVersion" | "services"> {
  readonly formatVersion: number;
  readonly chainId: string;
  readonly nodes: readonly StoredNode[];
}

const port: Shape<number> = mapped(
  u32,
  (value) => {
    if (value === 0 || value > 65_535) throw refuseValue("is not a valid port");
    return value;
  },
  (value) => value,
);

const version: Shape<BlockVersion> = mapped(
  u32,
  (value) => {
    if (value > MAX_BLOCK_VERSION) throw refuseValue(`must be between 0 and ${MAX_BLOCK_VERSION}`);
    return blockVersion(value);
  },
  (value) => value,
);

const serviceUrls: Shape<ServiceUrls> = struct<ServiceUrls>({
  fogReport: ["fogReport", text],
  fogView: ["fogView", text],
  fogLedger: ["fogLedger", text],
  fogCombined: ["fogCombined", withDefault(text, () => DEFAULT_COMBINED_FOG_URL)],
  fogIngest: ["fogIngest", text],
  app: ["app", withDefault(text, () => DEFAULT_APP_URL)],
  faucet: ["faucet", optional(text)],
  wallet: ["wallet", optional(text)],
  explorer: ["explorer", optional(text)],
  walletService: ["walletService", optional(text)],
  checkout: ["checkout", optional(text)],
});

const networkSchema: Shape<StoredNetwork> = struct<StoredNetwork>({
  formatVersion: formatVersionField,
  topology: ["topology", text],
  chainId: ["chain_id", text],
  blockVersion: ["block_version", version],
  services: ["services", optional(serviceUrls)],
  nodes: [
    "nodes",
    list(
      struct<StoredNode>({
        name: ["name", text],
        clientPort: ["client_port", port],
        peerPort: ["peer_port", port],
        adminPort: ["admin_port", port],
        messageSigningSeed: ["message_signing_seed", hexBytes(32)],
      }),
    ),
  ],
});

function path(dataDir: string): string {
  return join(dataDir, "network.json");
}

/** Returns whether a data directory has a `network.json`. */
export function hasNetworkPlan(dataDir: string): boolean {
  return pathExists(path(dataDir));
}

/**
 * Returns whether the directory has a `network.json` that belongs to a local network.
 *
 * @throws DevnetError `FolderUnusable`.
 */
export function isNetworkFile(dataDir: string): boolean {
  if (!hasNetworkPlan(dataDir)) return false;
  try {
    readNetworkPlan(dataDir);
    return true;
  } catch (error) {
    if (error instanceof DevnetError && error.code !== "FolderUnusable") return error.code === "LaterFormat";
    throw error;
  }
}

/** Writes a network plan atomically and returns it. Only the owner can read the file, because it contains keys. */
export function storeNetworkPlan(
  { dataDir, topology, blockVersion, services }: Omit<NetworkPlan, "nodes">,
  nodes: readonly StoredNode[],
): NetworkPlan {
  const network = {
    formatVersion: FORMAT_VERSION,
    topology,
    chainId: DEVNET_CHAIN_ID,
    blockVersion,
    services,
    nodes,
  };
  writeFileAtomicallySync(path(dataDir), formatJson(networkSchema.write(network)), { secret: true });
  return readNetworkPlan(dataDir);
}

/**
 * Reads the network plan from a data directory.
 *
 * @throws DevnetError `NotADevnet`, `LaterFormat` or `FolderUnusable`.
 */
export function readNetworkPlan(dataDir: string): NetworkPlan {
  if (!hasNetworkPlan(dataDir)) {
    throw new DevnetError(
      "NotADevnet",
      `there is no local network in ${dataDir}; create one with: mobilecoin devnet`,
    );
  }
  const { topology, blockVersion, services, nodes } = readNetwork(dataDir);
  const planned = topologyOf(topology);
  const isComplete =
    planned.length === nodes.length && planned.every(({ name }, i) => name === nodes[i]?.name);
  if (!isComplete) throw damaged(dataDir, `its nodes do not match the topology ${topology}`);
  return {
    dataDir,
    topology,
    blockVersion,
    services,
    nodes: nodes.map((node, i) => ({
      ...node,
      folder: join(dataDir, "nodes", node.name),
      planned: planned[i]!,
    })),
  };
}

function readNetwork(dataDir: string): StoredNetwork {
  const name = path(dataDir);
  try {
    const json = readTextFile(name);
    const { format } = readJson(json, struct<{ readonly format: number }>({ format: formatVersionField }), {
      name,
    });
    if (format > FORMAT_VERSION) {
      throw new DevnetError(
        "LaterFormat",
        `the network in ${dataDir} was created by a later version of this program (format ${format}; this version supports ${FORMAT_VERSION}); use that version, or choose another directory with --data-dir`,
      );
    }
    return readJson(json, networkSchema, { name });
  } catch (error) {
    if (!(error instanceof DocumentError)) throw error;
    if (error.code === "Unreadable" || error.code === "NotFound") {
      throw new DevnetError("FolderUnusable", error.message, error);
    }
    throw damaged(dataDir, error.message, error);
  }
}

function damaged(dataDir: string, reason: string, cause?: Error): DevnetError {
  return new DevnetError(
    "NotADevnet",
    `${path(dataDir)} does not describe a local network (${reason}); fix the file or, if this is a local network's directory, start over with: mobilecoin devnet --fresh`,
    cause,
  );
}
