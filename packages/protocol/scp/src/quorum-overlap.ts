/**
 * Quorum arithmetic for a full mesh, in which every node has the same flat quorum set threshold. A node always agrees
 * with itself, so a quorum is one node larger than the threshold unless the set lists the node. Two quorums of `q` among
 * `n` nodes share at least `2q - n` nodes, and the chain cannot fork while one of those is honest.
 */

/** A quorum set without inner sets. Equal strings identify the same node. */
export interface FlatQuorumSet {
  /** The node that uses the set. It may also be a member. */
  readonly local: string;
  readonly members: readonly string[];
  readonly threshold: number;
}

export type QuorumOverlap =
  | {
      readonly kind: "overlapping";
      readonly quorumSize: number;
      /** The number of nodes that can stop while the others still form a quorum. */
      readonly maxStopped: number;
      /** The number of nodes that can be dishonest without being able to fork the chain. */
      readonly maxDishonest: number;
    }
  | {
      readonly kind: "disjoint";
      /** Two quorums that share no node. The first contains the local node. */
      readonly quorums: readonly [readonly string[], readonly string[]];
      /** The lowest threshold at which all quorums overlap. */
      readonly minThreshold: number;
    };

/** Returns two disjoint quorums if the threshold allows them, and otherwise the number of nodes that may fail. */
export function analyzeQuorumOverlap(set: FlatQuorumSet): QuorumOverlap {
  const nodes = [...new Set([set.local, ...set.members])];
  const quorum = findSmallestQuorum(set);
  const quorumSize = quorum.length;
  const shared = 2 * quorumSize - nodes.length;
  if (shared > 0)
    return {
      kind: "overlapping",
      quorumSize,
      maxStopped: nodes.length - quorumSize,
      maxDishonest: shared - 1,
    };
  let minThreshold = set.threshold + 1;
  while (2 * findSmallestQuorum({ ...set, threshold: minThreshold }).length <= nodes.length) minThreshold++;
  const others = nodes.filter((node) => !quorum.includes(node)).slice(0, quorumSize);
  return { kind: "disjoint", quorums: [quorum, others], minThreshold };
}

/** Returns the local node and the fewest members that reach the threshold. A node counts each time it is listed. */
function findSmallestQuorum({ local, members, threshold }: FlatQuorumSet): string[] {
  const countVotes = (node: string) => members.filter((member) => member === node).length;
  const peers = [...new Set(members)].filter((member) => member !== local);
  const quorum = [local];
  let votes = countVotes(local);
  for (const peer of peers.sort((a, b) => countVotes(b) - countVotes(a))) {
    if (votes >= threshold) break;
    quorum.push(peer);
    votes += countVotes(peer);
  }
  return quorum;
}
