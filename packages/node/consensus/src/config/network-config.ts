import { bytesToHex } from "@mobilecoin-ts/crypto";
import {
  at,
  type Document,
  formatJson,
  formatToml,
  list,
  mapOf,
  mapped,
  optional,
  type ParseOptions,
  readJson,
  readToml,
  refuseValue,
  type Shape,
  struct,
  text,
  u32,
} from "@mobilecoin-ts/documents";
import type { QuorumSet, QuorumSetMember } from "@mobilecoin-ts/scp";
import { type NodeId, parseResponderId, ServiceUri, WireError } from "@mobilecoin-ts/wire";
import { withConsensusErrors, withFileName } from "../document/errors.ts";
import { ConsensusError } from "../error.ts";

/** A quorum set as it appears in a network file, with nodes identified by responder id. */
export interface QuorumSetConfig {
  readonly threshold: number;
  readonly members: readonly QuorumSetMemberConfig[];
}

export type QuorumSetMemberConfig =
  | { readonly kind: "node"; readonly responderId: string }
  | { readonly kind: "innerSet"; readonly set: QuorumSetConfig };

/** A node's network file (04 section 2.15). */
export interface NetworkConfig {
  /** The peers that the node connects to and broadcasts its messages to. */
  readonly broadcastPeers: readonly ServiceUri[];
  /** The peers whose keys the node knows, but that it does not connect to. */
  readonly knownPeers: readonly ServiceUri[];
  /** The URLs of the archives from which the node fetches blocks to catch up. */
  readonly txSourceUrls: readonly string[];
  readonly quorumSet: QuorumSetConfig;
}

export type NetworkFileFormat = "toml" | "json";

/**
 * Returns the format of a network file, based on its extension.
 *
 * @throws ConsensusError `UnknownFileExtension`
 */
export function networkFileFormat(path: string): NetworkFileFormat {
  const extension = /\.([^./\\]+)$/.exec(path)?.[1]?.toLowerCase();
  if (extension === "toml" || extension === "json") return extension;
  throw new ConsensusError(
    "UnknownFileExtension",
    `unknown network file format: the file name must end in .toml or .json`,
  );
}

const peerUriShape: Shape<ServiceUri> = {
  read(value) {
    const uri = text.read(value);
    try {
      return new ServiceUri("consensusPeer", uri);
    } catch (cause) {
      if (!(cause instanceof WireError)) throw cause;
      throw refuseValue("is not an mcp:// or insecure-mcp:// URI", cause);
    }
  },
  write: (uri) => uri.href,
};

const responderIdShape: Shape<string> = {
  read(value) {
    try {
      return parseResponderId(text.read(value));
    } catch (cause) {
      if (!(cause instanceof WireError)) throw cause;
      throw refuseValue("is not of the form host:port", cause);
    }
  },
  write: (value) => value,
};

const memberShape: Shape<QuorumSetMemberConfig> = {
  read(value) {
    const map = mapOf(value);
    const args = map.get("args");
    switch (map.get("type")) {
      case "Node":
        return { kind: "node", responderId: at("args", () => responderIdShape.read(args)) };
      case "InnerSet":
        return { kind: "innerSet", set: at("args", () => quorumSetShape.read(args)) };
      default:
        throw refuseValue('has a type that is neither "Node" nor "InnerSet"');
    }
  },
  write: (member) =>
    new Map<string, Document>(
      member.kind === "node"
        ? [
            ["type", "Node"],
            ["args", member.responderId],
          ]
        : [
            ["type", "InnerSet"],
            ["args", quorumSetShape.write(member.set)],
          ],
    ),
};

const quorumSetShape: Shape<QuorumSetConfig> = struct<QuorumSetConfig>({
  threshold: ["threshold", u32],
  members: ["members", list(memberShape)],
});

const networkConfigShape: Shape<NetworkConfig> = struct<NetworkConfig>({
  broadcastPeers: ["broadcast_peers", list(peerUriShape)],
  txSourceUrls: ["tx_source_urls", list(text)],
  knownPeers: [
    "known_peers",
    mapped(
      optional(list(peerUriShape)),
      (peers) => peers ?? [],
      (peers) => peers,
    ),
  ],
  quorumSet: ["quorum_set", quorumSetShape],
});

/** Reads only a file's version. The files of the reference's releases up to 8.0 have none, and their readers ignore it. */
const versionShape: Shape<Document | undefined> = {
  read: (value) => mapOf(value).get("version"),
  write: () => new Map(),
};

/**
 * Parses a network file. `resolveNetworkConfig` performs the checks that need the node's own responder id or its peers'
 * keys.
 *
 * @throws ConsensusError `Malformed`, `LimitExceeded`, `InvalidField`, `InvalidUri` (no responder id),
 * `DuplicateResponderId`, `MissingTxSourceUrls`, `UnsupportedNetworkConfigVersion`
 */
export function parseNetworkConfig(
  content: string,
  format: NetworkFileFormat,
  options: ParseOptions = {},
): NetworkConfig {
  const read = format === "toml" ? readToml : readJson;
  const version = withConsensusErrors(() => read(content, versionShape, { ...options, onWarning: () => {} }));
  withFileName(options.name, () => requireSupportedVersion(version));
  const config = withConsensusErrors(() => read(content, networkConfigShape, options));
  withFileName(options.name, () => requireUsable(config));
  return config;
}

/** Rejects later formats. Version 2 counts the node's own vote in its thresholds, so it cannot be read as the first. */
function requireSupportedVersion(version: Document | undefined): void {
  if ((typeof version !== "number" && typeof version !== "bigint") || version < 2) return;
  throw new ConsensusError(
    "UnsupportedNetworkConfigVersion",
    `network file version ${version} is not supported; use the format of the reference's 8.0: remove version, write tx_source_urls as a list of URLs, ` +
      "remove this node's own entries, and lower the threshold of each quorum set that listed it by 1",
  );
}

function requireUsable(config: NetworkConfig): void {
  const seen = new Set<string>();
  for (const uri of [...config.broadcastPeers, ...config.knownPeers]) {
    const responderId = ofUri(uri, () => uri.responderId);
    if (seen.has(responderId)) {
      throw new ConsensusError(
        "DuplicateResponderId",
        `two peers have the responder id ${responderId}; list each peer only once, in either broadcast_peers or known_peers`,
      );
    }
    seen.add(responderId);
  }
  if (config.broadcastPeers.length > 0 && config.txSourceUrls.length === 0) {
    throw new ConsensusError(
      "MissingTxSourceUrls",
      "broadcast_peers is set but tx_source_urls is empty, so the node would be unable to catch up; add an archive URL",
    );
  }
}

export function formatNetworkConfig(config: NetworkConfig, format: NetworkFileFormat = "json"): string {
  const document = networkConfigShape.write(config);
  return format === "toml" ? formatToml(mapOf(document)) : formatJson(document);
}

/**
 * Returns the URI that identifies a peer in a network file.
 *
 * @param uri The address that the peer listens on, without query parameters.
 * @param key The peer's Ed25519 message-signing key (32 bytes).
 * @param hearsUs Whether the node broadcasts its messages to this peer. Defaults to true.
 */
export function peerOf(uri: string, key: Uint8Array, hearsUs = true): ServiceUri {
  const silent = hearsUs ? "" : "&broadcast-consensus-msgs=0";
  return new ServiceUri("consensusPeer", `${uri}?consensus-msg-key=${bytesToHex(key)}${silent}`);
}

/** A peer's address and identity. */
export interface NetworkPeer {
  readonly uri: ServiceUri;
  readonly nodeId: NodeId;
}

export interface ResolvedNetwork {
  readonly broadcastPeers: readonly NetworkPeer[];
  readonly knownPeers: readonly NetworkPeer[];
  /** The quorum set, with its members in file order. */
  readonly quorumSet: QuorumSet;
}

/**
 * Resolves a network file for one node. Returns every peer with its key, and the quorum set expressed in node ids.
 *
 * @param responderId The node's own responder id, which its peers use to connect to it.
 * @throws ConsensusError `KnownPeersContainsSelf`, `InvalidUri` (missing or invalid key), `InvalidQuorumSet`,
 * `UnknownQuorumSetMember`
 */
export function resolveNetworkConfig(config: NetworkConfig, responderId: string): ResolvedNetwork {
  const peersOf = (uris: readonly ServiceUri[]) =>
    uris.map((uri): NetworkPeer => ({ uri, nodeId: ofUri(uri, () => uri.nodeId) }));
  const isSelf = (uri: ServiceUri) => ofUri(uri, () => uri.responderId) === responderId;
  if ([...config.broadcastPeers, ...config.knownPeers].some(isSelf)) {
    throw new ConsensusError(
      "KnownPeersContainsSelf",
      `the node's own responder id ${responderId} is listed as a peer; remove it from the network file`,
    );
  }
  requireReachableThresholds(config.quorumSet);
  const broadcastPeers = peersOf(config.broadcastPeers);
  const knownPeers = peersOf(config.knownPeers);
  const nodes = new Map(
    [...broadcastPeers, ...knownPeers].map(({ nodeId }) => [nodeId.responderId, nodeId] as const),
  );
  return { broadcastPeers, knownPeers, quorumSet: resolveQuorumSet(config.quorumSet, nodes) };
}

function requireReachableThresholds({ threshold, members }: QuorumSetConfig): void {
  if (threshold > members.length) {
    throw new ConsensusError(
      "InvalidQuorumSet",
      "a quorum set threshold exceeds the number of members, so it can never be met; lower the threshold",
    );
  }
  for (const member of members) if (member.kind === "innerSet") requireReachableThresholds(member.set);
}

function resolveQuorumSet(
  { threshold, members }: QuorumSetConfig,
  nodes: ReadonlyMap<string, NodeId>,
): QuorumSet {
  return {
    threshold,
    members: members.map((member): QuorumSetMember => {
      if (member.kind === "innerSet") return { kind: "innerSet", set: resolveQuorumSet(member.set, nodes) };
      const node = nodes.get(member.responderId);
      if (node !== undefined) return { kind: "node", node };
      throw new ConsensusError(
        "UnknownQuorumSetMember",
        `no key is known for quorum set member ${member.responderId}; add it to broadcast_peers or known_peers`,
      );
    }),
  };
}

function ofUri<T>(uri: ServiceUri, read: () => T): T {
  try {
    return read();
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    throw new ConsensusError("InvalidUri", `invalid peer URI ${uri}: ${cause.message}`, cause);
  }
}
