import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { NodeId } from "@mobilecoin-ts/wire";

/** A member of a quorum set. "absent" represents an empty protobuf oneof, and makes the set invalid. */
export type QuorumSetMember =
  | { readonly kind: "node"; readonly node: NodeId }
  | { readonly kind: "innerSet"; readonly set: QuorumSet }
  | { readonly kind: "absent" };

/**
 * The nodes that a node trusts. At least `threshold` (an unsigned 32-bit integer) of `members` must agree, not counting
 * the node itself. Members stay in configured order, because searches, digests and the wire encoding depend on it (04
 * section 2.2).
 */
export interface QuorumSet {
  readonly threshold: number;
  readonly members: readonly QuorumSetMember[];
}

const keys = new WeakMap<NodeId, string>();

/**
 * Returns the string that identifies a node: its public key in hex. These strings sort in the same order as the keys
 * (04 section 2.1).
 */
export function nodeKey(node: NodeId): string {
  let key = keys.get(node);
  if (key === undefined) {
    key = bytesToHex(node.publicKey);
    keys.set(node, key);
  }
  return key;
}

/**
 * Returns whether, at every depth, the threshold is at most the number of members and no member is absent. `(0, [])` is
 * valid.
 */
export function isValidQuorumSet(set: QuorumSet): boolean {
  return (
    set.threshold <= set.members.length &&
    set.members.every(
      (member) => member.kind === "node" || (member.kind === "innerSet" && isValidQuorumSet(member.set)),
    )
  );
}

/**
 * Returns the usual quorum set threshold for a node that trusts `others` peers equally: two thirds of them, rounded up.
 * With two peers the threshold is 1, because a three-node network cannot tolerate a Byzantine node but should tolerate
 * one node being offline.
 */
export function usualThreshold(others: number): number {
  return others === 2 ? 1 : Math.ceil((others * 2) / 3);
}

/** Returns all nodes at any depth, keyed by `nodeKey`, in order of first appearance. */
export function nodesOf(set: QuorumSet, into = new Map<string, NodeId>()): ReadonlyMap<string, NodeId> {
  for (const member of set.members) {
    if (member.kind === "node") {
      if (!into.has(nodeKey(member.node))) into.set(nodeKey(member.node), member.node);
    } else if (member.kind === "innerSet") {
      nodesOf(member.set, into);
    }
  }
  return into;
}

/**
 * The fraction of a quorum set's slices that contain a node. It is based on the node's first occurrence and is not
 * reduced to lowest terms.
 */
export interface Weight {
  readonly numerator: bigint;
  readonly denominator: bigint;
}

/** Returns a node's weight in leader election (04 section 2.2). */
export function weightOf(key: string, set: QuorumSet): Weight {
  const threshold = BigInt(set.threshold);
  const size = BigInt(set.members.length);
  for (const member of set.members) {
    if (member.kind === "node") {
      if (nodeKey(member.node) === key) return { numerator: threshold, denominator: size };
    } else if (member.kind === "innerSet") {
      const inner = weightOf(key, member.set);
      if (inner.numerator !== 0n) {
        return { numerator: threshold * inner.numerator, denominator: size * inner.denominator };
      }
    }
  }
  return { numerator: 0n, denominator: 1n };
}

const KIND_ORDER = { absent: 0, node: 1, innerSet: 2 } as const;

function compareMembers(a: QuorumSetMember, b: QuorumSetMember): number {
  if (a.kind === "node" && b.kind === "node") {
    const [left, right] = [nodeKey(a.node), nodeKey(b.node)];
    return left < right ? -1 : Number(left > right);
  }
  if (a.kind === "innerSet" && b.kind === "innerSet") return compareSortedSets(a.set, b.set);
  return KIND_ORDER[a.kind] - KIND_ORDER[b.kind];
}

function compareSortedSets(a: QuorumSet, b: QuorumSet): number {
  if (a.threshold !== b.threshold) return a.threshold - b.threshold;
  for (let i = 0; i < Math.min(a.members.length, b.members.length); i++) {
    const order = compareMembers(a.members[i] as QuorumSetMember, b.members[i] as QuorumSetMember);
    if (order !== 0) return order;
  }
  return a.members.length - b.members.length;
}

function sorted(set: QuorumSet): QuorumSet {
  const members = set.members.map(
    (member): QuorumSetMember =>
      member.kind === "innerSet" ? { kind: "innerSet", set: sorted(member.set) } : member,
  );
  return { threshold: set.threshold, members: members.sort(compareMembers) };
}

/** Returns whether two quorum sets are equal, ignoring member order at every depth. */
export function quorumSetsEqual(a: QuorumSet, b: QuorumSet): boolean {
  return compareSortedSets(sorted(a), sorted(b)) === 0;
}
