import { type Digestible, d } from "@mobilecoin-ts/crypto";
import * as scp from "@mobilecoin-ts/scp";
import { type Codec, mapped, type NodeId } from "@mobilecoin-ts/wire";

/**
 * A quorum set as it appears in block metadata and validator sets. Unlike the type in `@mobilecoin-ts/scp`, it uses
 * `innerSet` instead of `set`, and represents an empty member as undefined. The SCP package defines its hash, encoding
 * and rules.
 */
export interface QuorumSet {
  /** The number of members that must agree, as a u32. */
  readonly threshold: number;
  /** The members in stored order. A member without a value is undefined. */
  readonly members: readonly (QuorumSetMember | undefined)[];
}

export type QuorumSetMember =
  | { readonly kind: "node"; readonly node: QuorumNode }
  | { readonly kind: "innerSet"; readonly innerSet: QuorumSet };

/** A node in a quorum set. Two nodes are equal if their keys are equal. */
export type QuorumNode = NodeId;

/** Converts an SCP quorum set to the form recorded in block metadata. */
export function quorumSetToMetadata({ threshold, members }: scp.QuorumSet): QuorumSet {
  return {
    threshold,
    members: members.map((member) => {
      if (member.kind === "absent") return undefined;
      return member.kind === "node"
        ? member
        : { kind: "innerSet", innerSet: quorumSetToMetadata(member.set) };
    }),
  };
}

/** Converts a quorum set from block metadata to the form that `@mobilecoin-ts/scp` uses. */
export function quorumSetFromMetadata({ threshold, members }: QuorumSet): scp.QuorumSet {
  return {
    threshold,
    members: members.map((member) => {
      if (member === undefined) return { kind: "absent" };
      return member.kind === "node"
        ? member
        : { kind: "innerSet", set: quorumSetFromMetadata(member.innerSet) };
    }),
  };
}

export const quorumSetDigestible: Digestible<QuorumSet> = d.from(
  quorumSetFromMetadata,
  scp.quorumSetDigestible,
);

/** The quorum set codec. The decoder's depth limit bounds nesting. */
export const quorumSetCodec: Codec<QuorumSet> = mapped(
  scp.quorumSetCodec,
  quorumSetToMetadata,
  quorumSetFromMetadata,
);

/**
 * Returns whether every threshold, at any depth, is at most its member count. An empty set with threshold 0 is valid.
 */
export function isQuorumSetValid(set: QuorumSet): boolean {
  return scp.isValidQuorumSet(quorumSetFromMetadata(set));
}
