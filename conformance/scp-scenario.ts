import {
  compareBallots,
  initialSlotState,
  type Message,
  nodeKey,
  type Phase,
  Slot,
  type SlotState,
  type TimerName,
} from "@mobilecoin-ts/scp";
import { expect } from "vitest";
import {
  type BallotRow,
  ballotOf,
  compare,
  type MessageRow,
  messageOf,
  nodeOf,
  type QuorumSetRow,
  quorumSetOf,
  rules,
} from "./scp-rows.ts";

/** The timers that fire in each kind of step. */
export const TIMEOUTS: Readonly<
  Record<"ballot_timeout" | "nomination_timeout" | "both_timeouts", ReadonlySet<TimerName>>
> = {
  ballot_timeout: new Set(["ballot"]),
  nomination_timeout: new Set(["nomination"]),
  both_timeouts: new Set(["ballot", "nomination"]),
};

type StepRow =
  | { readonly op: "add_leader"; readonly node: string }
  | { readonly op: "propose"; readonly values: readonly string[]; readonly emits: MessageRow | null }
  | { readonly op: "handle"; readonly messages: readonly MessageRow[]; readonly emits: MessageRow | null }
  | { readonly op: keyof typeof TIMEOUTS; readonly emits: MessageRow | null }
  | { readonly op: "set"; readonly field: string; readonly value: unknown }
  | { readonly op: `add_${"x" | "y" | "z" | "w"}`; readonly values: readonly string[] }
  | { readonly op: "store_message"; readonly message: MessageRow }
  | { readonly op: "query_accepted_nominated"; readonly result: readonly string[] }
  | { readonly op: "query_accepted_prepared"; readonly result: readonly BallotRow[] };

/** One node's inputs and expected outputs in one slot. */
interface SlotRow {
  readonly node: string;
  readonly quorum_set: QuorumSetRow;
  readonly slot_index: string;
  readonly steps: readonly StepRow[];
}

export interface ScenarioRow {
  readonly name: string;
  readonly kind: "messages_only" | "with_state";
  readonly slots: readonly SlotRow[];
}

export const PHASES: Readonly<Record<string, Phase>> = {
  nominate_prepare: "nominatePrepare",
  prepare: "prepare",
  commit: "commit",
  externalize: "externalize",
};

function withField(state: SlotState<bigint>, field: string, value: unknown): SlotState<bigint> {
  if (field === "phase") {
    const phase = PHASES[String(value)];
    if (phase === undefined) throw new Error(`unknown phase ${String(value)}`);
    return { ...state, phase };
  }
  if (field === "x" && Array.isArray(value)) return { ...state, x: value.map(BigInt) };
  throw new Error(`unknown field ${field}`);
}

function withMessage(state: SlotState<bigint>, message: Message<bigint>): SlotState<bigint> {
  const others = state.messages.filter((known) => nodeKey(known.sender) !== nodeKey(message.sender));
  return { ...state, messages: [...others, message] };
}

/** Replays a row's steps, checks every result, and returns the final slot. */
export function playSlot({ node, quorum_set, slot_index, steps }: SlotRow): Slot<bigint> {
  const config = {
    local: nodeOf(node),
    quorumSet: quorumSetOf(quorum_set),
    slotIndex: BigInt(slot_index),
    rules,
    // The vectors record each intermediate statement, which depends on how votes are counted (ADR 0005).
    countsAsReference: true,
  };
  let slot = new Slot(config, initialSlotState(config));
  const change = (state: SlotState<bigint>) => {
    slot = new Slot(config, state);
  };
  for (const [index, step] of steps.entries()) {
    const expectEmitted = (message: Message<bigint> | undefined, row: MessageRow | null) =>
      expect(message, `step ${index}`).toEqual(row === null ? undefined : messageOf(row));
    switch (step.op) {
      case "add_leader":
        change({ ...slot.state, leaders: [...slot.state.leaders, nodeKey(nodeOf(step.node))] });
        break;
      case "set":
        change(withField(slot.state, step.field, step.value));
        break;
      case "store_message":
        change(withMessage(slot.state, messageOf(step.message)));
        break;
      case "propose":
        expectEmitted(slot.propose(step.values.map(BigInt)).message, step.emits);
        break;
      case "handle":
        expectEmitted(slot.handle(step.messages.map(messageOf)).message, step.emits);
        break;
      case "ballot_timeout":
      case "nomination_timeout":
      case "both_timeouts":
        expectEmitted(slot.timeout(TIMEOUTS[step.op]).message, step.emits);
        break;
      case "query_accepted_nominated":
        expect(slot.acceptedNominated()).toEqual(step.result.map(BigInt));
        break;
      case "query_accepted_prepared": {
        const expected = step.result.map(ballotOf).sort((a, b) => compareBallots(a, b, compare));
        expect(slot.acceptedPrepared()).toEqual(expected);
        break;
      }
      default:
        throw new Error(`unknown step ${step.op}`);
    }
  }
  return slot;
}
