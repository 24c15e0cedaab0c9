import { type Digestible, d } from "@mobilecoin-ts/crypto";
import {
  type Codec,
  f,
  mapped,
  message,
  type NodeId,
  nodeIdCodec,
  nodeIdDigestible,
} from "@mobilecoin-ts/wire";
import type { QuorumSet, QuorumSetMember } from "./quorum-set.ts";

/** A member in its protobuf form: a oneof with two cases, which may also be empty. */
type MemberValue =
  | { readonly case: "node"; readonly value: NodeId }
  | { readonly case: "innerSet"; readonly value: QuorumSet };

interface MemberMessage {
  readonly member: MemberValue | undefined;
}

function toMessage(member: QuorumSetMember): MemberMessage {
  switch (member.kind) {
    case "absent":
      return { member: undefined };
    case "node":
      return { member: { case: "node", value: member.node } };
    case "innerSet":
      return { member: { case: "innerSet", value: member.set } };
  }
}

function fromMessage({ member }: MemberMessage): QuorumSetMember {
  if (member === undefined) return { kind: "absent" };
  return member.case === "node"
    ? { kind: "node", node: member.value }
    : { kind: "innerSet", set: member.value };
}

const memberValueDigestible: Digestible<MemberValue> = d.variant<MemberValue>(
  "QuorumSetMember",
  (member) => (member.case === "node" ? 0 : 1),
  [
    ["Node", d.from(({ value }) => value as NodeId, nodeIdDigestible)],
    [
      "InnerSet",
      d.from(
        ({ value }) => value as QuorumSet,
        d.transparent<QuorumSet>(() => quorumSetDigestible),
      ),
    ],
  ],
);

const memberDigestible: Digestible<QuorumSetMember> = d.from(
  toMessage,
  d.struct<MemberMessage>("QuorumSetMemberWrapper", [["member", d.option(memberValueDigestible)]]),
);

/**
 * The digest schema of a quorum set. Members are hashed in stored order, although equality ignores order (03 section
 * 2.6).
 */
export const quorumSetDigestible: Digestible<QuorumSet> = d.struct<QuorumSet>("QuorumSet", [
  ["threshold", d.u32],
  ["members", d.list(memberDigestible)],
]);

const memberCodec: Codec<QuorumSetMember> = mapped(
  message<MemberMessage>("QuorumSetMember", {
    member: f.union<{ readonly node: NodeId; readonly innerSet: QuorumSet }>({
      node: f.message(1, nodeIdCodec, { optional: true }),
      innerSet: f.message(2, () => quorumSetCodec, { optional: true }),
    }),
  }),
  fromMessage,
  toMessage,
);

/** The protobuf codec for a quorum set. The decoder's depth limit bounds the nesting. */
export const quorumSetCodec: Codec<QuorumSet> = message<QuorumSet>("QuorumSet", {
  threshold: f.uint32(1, { required: true }),
  members: f.repeated(2, memberCodec),
});
