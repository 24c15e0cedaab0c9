import { type NetworkConfig, parseNetworkConfig, type QuorumSetConfig } from "@mobilecoin-ts/consensus";
import { decodeEd25519PublicDer } from "@mobilecoin-ts/crypto";
import {
  type Document,
  formatJson,
  mapOf,
  optional,
  parseJson,
  readJson,
  struct,
  text,
  u64,
} from "@mobilecoin-ts/documents";
import type { QuorumSet } from "@mobilecoin-ts/ledger";
import { parseResponderId } from "@mobilecoin-ts/wire";
import { base64url } from "@scure/base";
import type { KnownNode } from "./known-node.ts";

interface NodeInfo {
  /** The node's configuration, or undefined if its operator has not exposed it. */
  readonly config: { readonly messageKey: string } | undefined;
  readonly status: { readonly blockCount: bigint; readonly syncStatus: string };
}

const schema = struct<NodeInfo>({
  config: [
    "config",
    optional(struct<NonNullable<NodeInfo["config"]>>({ messageKey: ["message_pubkey", text] })),
  ],
  status: [
    "status",
    struct<NodeInfo["status"]>({ blockCount: ["block_height", u64], syncStatus: ["sync_status", text] }),
  ],
});

/**
 * Parses a consensus node's admin info, which has the same format as in the reference implementation (04 section
 * 2.9.4). Apart from block metadata, this is the only source of a node's quorum set.
 *
 * @param id The node's `host:port`, from the same admin response as `json`.
 * @throws DocumentError, ConsensusError, WireError or CryptoError if the info is malformed.
 */
export function readNodeInfo(id: string, json: string): KnownNode {
  const { config, status } = readJson(json, schema);
  const network: Document | undefined = mapOf(parseJson(json)).get("network");
  return {
    responderId: parseResponderId(id),
    nodeKey: config && decodeEd25519PublicDer(base64url.decode(config.messageKey)),
    blockCount: status.blockCount,
    isBehind: status.syncStatus !== "synced" && status.syncStatus !== "forked",
    isForked: status.syncStatus === "forked",
    quorumSet:
      network === undefined ? undefined : quorumSetOf(parseNetworkConfig(formatJson(network), "json")),
  };
}

/** Returns the quorum set with each member's key filled in from the node's peer list. */
function quorumSetOf({ quorumSet, broadcastPeers, knownPeers }: NetworkConfig): QuorumSet {
  const keys = new Map(
    [...broadcastPeers, ...knownPeers].map((uri) => [uri.responderId, uri.consensusMessageKey]),
  );
  const resolve = ({ threshold, members }: QuorumSetConfig): QuorumSet => ({
    threshold,
    members: members.map((member) =>
      member.kind === "innerSet"
        ? { kind: "innerSet", innerSet: resolve(member.set) }
        : {
            kind: "node",
            node: {
              responderId: member.responderId,
              publicKey: keys.get(member.responderId) ?? new Uint8Array(0),
            },
          },
    ),
  });
  return resolve(quorumSet);
}
