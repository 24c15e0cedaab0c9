import { type Digestible, d } from "@mobilecoin-ts/crypto";
import {
  type Ballot,
  type CommitPayload,
  type ExternalizePayload,
  type Message,
  type NominatePayload,
  type PreparePayload,
  quorumSetDigestible,
  type Topic,
} from "@mobilecoin-ts/scp";
import { mintConfigTxDigestible, mintTxDigestible } from "@mobilecoin-ts/transaction";
import { nodeIdDigestible } from "@mobilecoin-ts/wire";
import type { ConsensusValue } from "./consensus-value.ts";

// These digest schemas follow the table in 04 section 2.7.

type KindOf<T extends { readonly kind: string }, Kind extends T["kind"]> = Extract<
  T,
  { readonly kind: Kind }
>;

/** Returns the digest schema for the payload of a union case that `d.variant` has already selected. */
function when<T extends { readonly kind: string }, Kind extends T["kind"], Payload>(
  kind: Kind,
  pick: (value: KindOf<T, Kind>) => Payload,
  payload: Digestible<Payload>,
): Digestible<T> {
  const isChosen = (value: T): value is T & KindOf<T, Kind> => value.kind === kind;
  return d.from((value) => {
    if (!isChosen(value)) throw new TypeError(`cannot hash a ${value.kind} as a ${kind}`);
    return pick(value);
  }, payload);
}

const valueDigestible: Digestible<ConsensusValue> = d.variant<ConsensusValue>(
  "ConsensusValue",
  ({ kind }) => ({ txHash: 0, mintConfigTx: 1, mintTx: 2 })[kind],
  [
    [
      "TxHash",
      when<ConsensusValue, "txHash", Uint8Array>(
        "txHash",
        ({ hash }) => hash,
        d.newtype("TxHash", d.bytesOf(32)),
      ),
    ],
    ["MintConfigTx", when("mintConfigTx", ({ tx }) => tx, mintConfigTxDigestible)],
    ["MintTx", when("mintTx", ({ tx }) => tx, mintTxDigestible)],
  ],
);

type ValueBallot = Ballot<ConsensusValue>;

const ballotDigestible: Digestible<ValueBallot> = d.struct<ValueBallot>("Ballot", [
  ["N", d.u32, { key: "counter" }],
  ["X", d.list(valueDigestible), { key: "values" }],
]);

const nominateDigestible: Digestible<NominatePayload<ConsensusValue>> = d.struct<
  NominatePayload<ConsensusValue>
>("NominatePayload", [
  ["X", d.list(valueDigestible), { key: "x" }],
  ["Y", d.list(valueDigestible), { key: "y" }],
]);

const prepareDigestible: Digestible<PreparePayload<ConsensusValue>> = d.struct<
  PreparePayload<ConsensusValue>
>("PreparePayload", [
  ["B", ballotDigestible, { key: "b" }],
  ["P", d.option(ballotDigestible), { key: "p" }],
  ["PP", d.option(ballotDigestible), { key: "pp" }],
  ["CN", d.u32, { key: "cn" }],
  ["HN", d.u32, { key: "hn" }],
]);

const commitDigestible: Digestible<CommitPayload<ConsensusValue>> = d.struct<CommitPayload<ConsensusValue>>(
  "CommitPayload",
  [
    ["B", ballotDigestible, { key: "b" }],
    ["PN", d.u32, { key: "pn" }],
    ["CN", d.u32, { key: "cn" }],
    ["HN", d.u32, { key: "hn" }],
  ],
);

const externalizeDigestible: Digestible<ExternalizePayload<ConsensusValue>> = d.struct<
  ExternalizePayload<ConsensusValue>
>("ExternalizePayload", [
  ["C", ballotDigestible, { key: "c" }],
  ["HN", d.u32, { key: "hn" }],
]);

type ValueTopic = Topic<ConsensusValue>;

const topicDigestible: Digestible<ValueTopic> = d.variant<ValueTopic>(
  "Topic",
  ({ kind }) => ({ nominate: 0, nominatePrepare: 1, prepare: 2, commit: 3, externalize: 4 })[kind],
  [
    ["Nominate", when("nominate", (topic) => topic, nominateDigestible)],
    [
      "NominatePrepare",
      when(
        "nominatePrepare",
        (topic) => [topic, topic] as const,
        d.tupleStruct<readonly [NominatePayload<ConsensusValue>, PreparePayload<ConsensusValue>]>("", [
          nominateDigestible,
          prepareDigestible,
        ]),
      ),
    ],
    ["Prepare", when("prepare", (topic) => topic, prepareDigestible)],
    ["Commit", when("commit", (topic) => topic, commitDigestible)],
    ["Externalize", when("externalize", (topic) => topic, externalizeDigestible)],
  ],
);

/**
 * The signed content of a statement, in two parts: the header, which is the same in all of a node's statements about a
 * slot, and the topic.
 */
export const [messageHeadDigestible, messageTopicDigestible] = d.structInHalves<Message<ConsensusValue>>(
  "Msg",
  [
    ["sender_id", nodeIdDigestible, { key: "sender" }],
    ["slot_index", d.u64],
    ["quorum_set", quorumSetDigestible],
  ],
  [["topic", topicDigestible]],
);
