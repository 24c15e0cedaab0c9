import type { NodeId } from "@mobilecoin-ts/wire";
import type { Message } from "../message.ts";
import type { QuorumSet } from "../quorum-set.ts";
import type { ValueRules } from "../slot/config.ts";
import type { Topic } from "../topic.ts";

const ids = Array.from(
  { length: 64 },
  (_, n): NodeId => ({ responderId: `node${n}:8443`, publicKey: new Uint8Array(32).fill(n) }),
);

/** Returns the id of test node `n`, from 0 to 63. */
export const idOf = (n: number): NodeId => ids[n] as NodeId;

/** Returns a quorum set that requires `threshold` of these nodes. */
export const setOf = (threshold: number, ...ns: readonly number[]): QuorumSet => ({
  threshold,
  members: ns.map((n) => ({ kind: "node", node: idOf(n) })),
});

/** Returns a node's message for slot 1. */
export const say = (n: number, quorumSet: QuorumSet, topic: Topic<number>): Message<number> => ({
  sender: idOf(n),
  slotIndex: 1n,
  quorumSet,
  topic,
});

/** Test rules that treat positive numbers as valid and combine values by taking the first three. */
export const numberRules: ValueRules<number> = {
  compare: (a, b) => a - b,
  isValid: (value) => value > 0,
  combine: (values) => values.slice(0, 3),
};
