import { type Phase, Slot, type TimerName } from "@mobilecoin-ts/scp";
import { describe, expect, test } from "vitest";
import { type MessageRow, messageOf, nodeOf, type QuorumSetRow, quorumSetOf, rules } from "../scp-rows.ts";
import { referenceVectors } from "../vector-sets.ts";

/** The timers that fire in each kind of step. */
const TIMEOUTS = {
  ballot_timeout: ["ballot"],
  nomination_timeout: ["nomination"],
  both_timeouts: ["ballot", "nomination"],
} as const satisfies Record<string, readonly TimerName[]>;

const PHASES = {
  nominate_prepare: "nominatePrepare",
  prepare: "prepare",
  commit: "commit",
  externalize: "externalize",
} as const satisfies Record<string, Phase>;

type StepRow = { readonly emits: MessageRow | null } & (
  | { readonly op: "propose"; readonly values: readonly string[] }
  | { readonly op: "handle"; readonly messages: readonly MessageRow[] }
  | { readonly op: keyof typeof TIMEOUTS }
);

/** One node's inputs and expected outputs in one slot. */
interface SlotRow {
  readonly node: string;
  readonly quorum_set: QuorumSetRow;
  readonly slot_index: string;
  readonly steps: readonly StepRow[];
}

interface NodeRow {
  readonly name: string;
  readonly slots: readonly [SlotRow];
  readonly ends_in: keyof typeof PHASES;
}

function createSlot(row: SlotRow, options: { readonly countsAsReference: boolean }): Slot<bigint> {
  return new Slot({
    local: nodeOf(row.node),
    quorumSet: quorumSetOf(row.quorum_set),
    slotIndex: BigInt(row.slot_index),
    rules,
    ...options,
  });
}

function perform(slot: Slot<bigint>, step: StepRow) {
  if (step.op === "propose") return slot.propose(step.values.map(BigInt));
  if (step.op === "handle") return slot.handle(step.messages.map(messageOf));
  return slot.timeout(new Set(TIMEOUTS[step.op]));
}

describe("reference: slots", () => {
  const rows = referenceVectors.rows<NodeRow>("scp/reference_slots.jsonl");

  test.each(rows)("$name", ({ slots: [row], ends_in }) => {
    // The vectors record each intermediate statement, which depends on how votes are counted (ADR 0005).
    const slot = createSlot(row, { countsAsReference: true });
    for (const [index, step] of row.steps.entries()) {
      const expected = step.emits === null ? undefined : messageOf(step.emits);
      expect(perform(slot, step).message, `step ${index}`).toEqual(expected);
    }
    expect(slot.state.phase).toBe(PHASES[ends_in]);
  });

  test.each(rows.filter(({ ends_in }) => ends_in === "externalize"))(
    "$name: a node that counts votes strictly decides the same values",
    ({ slots: [row] }) => {
      const decision = row.steps.findLast(({ emits }) => emits !== null)?.emits?.topic;
      if (decision?.kind !== "externalize") throw new Error("the reference did not externalize");

      const slot = createSlot(row, { countsAsReference: false });
      for (const step of row.steps) perform(slot, step);
      expect(slot.state).toMatchObject({
        phase: "externalize",
        c: { values: decision.c.values.map(BigInt) },
      });
    },
  );
});
