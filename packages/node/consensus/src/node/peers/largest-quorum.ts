import { isSatisfied, type QuorumSet } from "@mobilecoin-ts/scp";

/** A node that may be part of a quorum. */
export interface QuorumCandidate {
  /** The node's quorum set. If it is undefined, it counts as satisfied. */
  readonly quorumSet: QuorumSet | undefined;
  /** The keys of the nodes that this node cannot count on. */
  readonly cutOff?: readonly string[] | undefined;
}

/**
 * Returns the keys of the candidates that remain after repeatedly discarding those whose quorum sets are not satisfied.
 *
 * @param isAssumed Returns whether a node counts as available although it is not a candidate.
 */
export function findLargestQuorum(
  candidates: ReadonlyMap<string, QuorumCandidate>,
  isAssumed: (key: string) => boolean = () => false,
): ReadonlySet<string> {
  const quorum = new Set(candidates.keys());
  for (let size = Number.POSITIVE_INFINITY; quorum.size < size;) {
    size = quorum.size;
    for (const [key, { quorumSet, cutOff }] of candidates) {
      const isAvailable = (member: string) =>
        !cutOff?.includes(member) && (quorum.has(member) || isAssumed(member));
      if (quorumSet !== undefined && !isSatisfied(quorumSet, isAvailable)) quorum.delete(key);
    }
  }
  return quorum;
}
