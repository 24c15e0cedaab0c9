import {
  at,
  byteArray,
  byteArrayOrString,
  type Document,
  externallyTagged,
  list,
  mapOf,
  mapped,
  optional,
  refuseValue,
  type Shape,
  struct,
  u32,
  u64,
  type Variant,
} from "@mobilecoin-ts/documents";
import {
  type Ballot,
  type CommitPayload,
  type ExternalizePayload,
  type Message,
  type NominatePayload,
  type PreparePayload,
  type QuorumSet,
  type QuorumSetMember,
  type Topic,
  type ValueSet,
  valueSet,
} from "@mobilecoin-ts/scp";
import { decodeCbor, encodeCbor, MAX_CBOR_LENGTH, nameOf } from "../document/cbor.ts";
import { withConsensusErrors } from "../document/errors.ts";
import { RepeatedValues } from "../document/repeated-values.ts";
import type { ConsensusMessage } from "./consensus-message.ts";
import { type ConsensusValue, compareConsensusValues } from "./consensus-value.ts";
import { nodeIdShape, withKeyLimit } from "./key-schemas.ts";
import { mintConfigTxShape, mintTxShape } from "./mint-schemas.ts";

// These schemas follow the "wire encoding" table in 04 section 2.7.

const memberShape: Shape<QuorumSetMember> = {
  read(value) {
    if (value === null) return { kind: "absent" };
    const map = mapOf(value);
    const args = map.get("args");
    switch (nameOf(map.get("type"))) {
      case "Node":
        return { kind: "node", node: at("args", () => nodeIdShape.read(args)) };
      case "InnerSet":
        return { kind: "innerSet", set: at("args", () => quorumSetShape.read(args)) };
      default:
        throw refuseValue("is neither a Node nor an InnerSet");
    }
  },
  write(member) {
    switch (member.kind) {
      case "absent":
        return null;
      case "node":
        return tagged("Node", nodeIdShape.write(member.node));
      case "innerSet":
        return tagged("InnerSet", quorumSetShape.write(member.set));
    }
  },
};

function tagged(type: string, args: Document): Document {
  return new Map([
    ["type", type],
    ["args", args],
  ]);
}

const quorumSetShape: Shape<QuorumSet> = struct<QuorumSet>({
  threshold: ["threshold", u32],
  members: ["members", list(memberShape)],
});

const TX_HASH = byteArray(32);

const valueShape: Shape<ConsensusValue> = externallyTagged<ConsensusValue>([
  {
    name: "TxHash",
    read: (payload) => ({ kind: "txHash", hash: TX_HASH.read(payload) }),
    write: (value) => (value.kind === "txHash" ? TX_HASH.write(value.hash) : undefined),
  },
  {
    name: "MintConfigTx",
    read: (payload) => ({ kind: "mintConfigTx", tx: mintConfigTxShape.read(payload) }),
    write: (value) => (value.kind === "mintConfigTx" ? mintConfigTxShape.write(value.tx) : undefined),
  },
  {
    name: "MintTx",
    read: (payload) => ({ kind: "mintTx", tx: mintTxShape.read(payload) }),
    write: (value) => (value.kind === "mintTx" ? mintTxShape.write(value.tx) : undefined),
  },
]);

const valuesShape: Shape<readonly ConsensusValue[]> = memoized(list(valueShape));

/**
 * The schema of a value set. It may arrive unsorted and with duplicates, and the signature covers the normalized set.
 */
const valueSetShape: Shape<ValueSet<ConsensusValue>> = memoized(
  mapped(
    valuesShape,
    (values) => valueSet(values, compareConsensusValues),
    (values) => values,
  ),
);

const ballotShape: Shape<Ballot<ConsensusValue>> = struct<Ballot<ConsensusValue>>({
  counter: ["N", u32],
  values: ["X", valuesShape],
});

const nominateShape: Shape<NominatePayload<ConsensusValue>> = struct<NominatePayload<ConsensusValue>>({
  x: ["X", valueSetShape],
  y: ["Y", valueSetShape],
});

const prepareShape: Shape<PreparePayload<ConsensusValue>> = struct<PreparePayload<ConsensusValue>>({
  b: ["B", ballotShape],
  p: ["P", optional(ballotShape)],
  pp: ["PP", optional(ballotShape)],
  cn: ["CN", u32],
  hn: ["HN", u32],
});

const commitShape: Shape<CommitPayload<ConsensusValue>> = struct<CommitPayload<ConsensusValue>>({
  b: ["B", ballotShape],
  pn: ["PN", u32],
  cn: ["CN", u32],
  hn: ["HN", u32],
});

const externalizeShape: Shape<ExternalizePayload<ConsensusValue>> = struct<
  ExternalizePayload<ConsensusValue>
>({
  c: ["C", ballotShape],
  hn: ["HN", u32],
});

type ValueTopic = Topic<ConsensusValue>;

const nominatePrepareVariant: Variant<ValueTopic> = {
  name: "NominatePrepare",
  read(payload) {
    if (!Array.isArray(payload) || payload.length !== 2) throw refuseValue("is not an array of two payloads");
    const nominate = at(0, () => nominateShape.read(payload[0]));
    const prepare = at(1, () => prepareShape.read(payload[1]));
    return { kind: "nominatePrepare", ...nominate, ...prepare };
  },
  write: (topic) =>
    topic.kind === "nominatePrepare" ? [nominateShape.write(topic), prepareShape.write(topic)] : undefined,
};

const topicShape: Shape<ValueTopic> = externallyTagged<ValueTopic>([
  {
    name: "Nominate",
    read: (payload) => ({ kind: "nominate", ...nominateShape.read(payload) }),
    write: (topic) => (topic.kind === "nominate" ? nominateShape.write(topic) : undefined),
  },
  nominatePrepareVariant,
  {
    name: "Prepare",
    read: (payload) => ({ kind: "prepare", ...prepareShape.read(payload) }),
    write: (topic) => (topic.kind === "prepare" ? prepareShape.write(topic) : undefined),
  },
  {
    name: "Commit",
    read: (payload) => ({ kind: "commit", ...commitShape.read(payload) }),
    write: (topic) => (topic.kind === "commit" ? commitShape.write(topic) : undefined),
  },
  {
    name: "Externalize",
    read: (payload) => ({ kind: "externalize", ...externalizeShape.read(payload) }),
    write: (topic) => (topic.kind === "externalize" ? externalizeShape.write(topic) : undefined),
  },
]);

/**
 * The fields that recur across messages. Each node repeats its id and quorum set, and the limits leave room for those of
 * two dozen nodes. The messages of a slot repeat a few lists of values, and the limit leaves room for 5,000 values.
 */
const REPEATED = new RepeatedValues([
  { names: ["sender_id"], depths: [2], maxBytes: 64 * 1024 },
  { names: ["quorum_set"], depths: [2], maxBytes: 64 * 1024 },
  { names: ["X", "Y"], depths: [4, 5, 6], maxBytes: 384 * 1024 },
]);

/** Wraps a schema so that both reading and writing are memoized by object identity. */
function memoized<T extends object>(shape: Shape<T>): Shape<T> {
  const values = new WeakMap<object, T>();
  const documents = new WeakMap<T, Document>();
  return {
    read(document) {
      if (!(document instanceof Map || Array.isArray(document))) return shape.read(document);
      const value = values.get(document) ?? shape.read(document);
      values.set(document, value);
      return value;
    },
    write(value) {
      const document = documents.get(value) ?? shape.write(value);
      documents.set(value, document);
      return document;
    },
  };
}

const consensusMessageShape: Shape<ConsensusMessage> = struct<ConsensusMessage>({
  message: [
    "scp_msg",
    struct<Message<ConsensusValue>>({
      sender: ["sender_id", memoized(nodeIdShape)],
      slotIndex: ["slot_index", u64],
      quorumSet: ["quorum_set", memoized(quorumSetShape)],
      topic: ["topic", topicShape],
    }),
  ],
  previousBlockId: ["prev_block_id", byteArray(32)],
  signature: ["signature", byteArrayOrString(64)],
});

/** Encodes a message as the CBOR payload of `consensus_peer.ConsensusMsg` (04 section 2.7). */
export function encodeConsensusMessage(message: ConsensusMessage): Uint8Array {
  return encodeCbor(consensusMessageShape.write(message), REPEATED);
}

/**
 * Decodes a peer's message. It does not verify the signature or check the statement's structural rules (see
 * `isValidMessage` in the scp package).
 *
 * @throws ConsensusError `Malformed`, `InvalidField` (also for a key that is not a curve point), `LimitExceeded`
 */
export function decodeConsensusMessage(bytes: Uint8Array): ConsensusMessage {
  const document = decodeCbor(bytes, MAX_CBOR_LENGTH, REPEATED);
  return withConsensusErrors(() => withKeyLimit(() => consensusMessageShape.read(document)));
}
