import type { ResolvedNetwork } from "@mobilecoin-ts/consensus";
import { nodeKey, nodesOf } from "@mobilecoin-ts/scp";
import { analyzeQuorumOverlap, type QuorumOverlap } from "@mobilecoin-ts/scp/internal";
import type { NodeId } from "@mobilecoin-ts/wire";

/** A threshold that lets two groups of nodes decide on different blocks, described for an operator. */
export interface QuorumSplit {
  readonly what: string;
  readonly advice: string;
}

/** Describes the two disjoint quorums that a threshold allows. */
export function describeQuorumSplit(
  threshold: number,
  { quorums, minThreshold }: Extract<QuorumOverlap, { kind: "disjoint" }>,
): QuorumSplit {
  const [first, second] = quorums.map((quorum) => `{${quorum.join(", ")}}`);
  return {
    what: `with a threshold of ${threshold}, two quorums can be disjoint: ${first} and ${second} can each agree on a different block and fork the chain, even if every node is honest`,
    advice: `raise the threshold to at least ${minThreshold}`,
  };
}

/**
 * Returns the split that a node's quorum set allows if its members use the same threshold. Returns undefined if there
 * is none, or if the set has inner sets, whose safety depends on the other nodes' configurations.
 */
export function findQuorumSplit(
  { quorumSet, broadcastPeers }: ResolvedNetwork,
  local: { readonly responderId: string; readonly publicKey: Uint8Array | undefined },
): QuorumSplit | undefined {
  const { threshold } = quorumSet;
  const listed = quorumSet.members.flatMap((member) => (member.kind === "node" ? [member.node] : []));
  if (threshold > 0 && listed.length < quorumSet.members.length) return undefined;
  // A node with a threshold of 0 waits for no peer, whatever its set lists.
  const peers = [...nodesOf(quorumSet).values()];
  const members =
    threshold > 0 ? listed : peers.length > 0 ? peers : broadcastPeers.map(({ nodeId }) => nodeId);
  // Consensus identifies a node by its key, so two addresses with one key are one node.
  const { responderId, publicKey } = local;
  const known: readonly NodeId[] =
    publicKey === undefined ? members : [{ responderId, publicKey }, ...members];
  const overlap = analyzeQuorumOverlap({
    local: responderId,
    members: members.map(
      (node) => (known.find((other) => nodeKey(other) === nodeKey(node)) ?? node).responderId,
    ),
    threshold,
  });
  return overlap.kind === "disjoint" ? describeQuorumSplit(threshold, overlap) : undefined;
}
