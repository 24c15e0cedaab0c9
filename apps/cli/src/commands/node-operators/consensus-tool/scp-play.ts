import { type ConsensusValue, compareConsensusValues, consensusValueKey } from "@mobilecoin-ts/consensus";
import { readScpLog, type ScpEvent } from "@mobilecoin-ts/consensus/node";
import { parseQuorumSet } from "@mobilecoin-ts/ledger-sync";
import { UserError } from "@mobilecoin-ts/operations";
import {
  type Message,
  type NodeEffects,
  type QuorumSet,
  ScpNode,
  type TimerName,
  type ValueRules,
} from "@mobilecoin-ts/scp";
import { type NodeId, ServiceUri } from "@mobilecoin-ts/wire";
import { printLine, type Terminal } from "../../../terminal/terminal.ts";
import { describeMessage, describeScpEvent } from "./describe-scp-event.ts";

export interface PlayOptions {
  readonly scpDebugDump: string;
  readonly nodeId?: string;
  readonly quorumSet?: string;
}

type ScpMessage = Message<ConsensusValue>;

/** The logged events of one slot, in order. */
interface RecordedSlot {
  readonly index: bigint;
  readonly events: ScpEvent[];
}

const TIMERS: readonly TimerName[] = ["nomination", "ballot"];

/**
 * Replays a node's logged inputs into a fresh node, slot by slot, and prints the messages that it sends (04 section
 * 2.15). Returns whether every slot externalized the logged values.
 *
 * @throws UserError if the log is missing or lacks the data needed for a replay
 */
export function playScpLog(options: PlayOptions, terminal: Terminal): boolean {
  const slots = readSlots(options.scpDebugDump);
  const messages = slots.flatMap(({ events }) => events.flatMap(messageOf));
  const ownMessages = slots.flatMap(({ events }) =>
    events.flatMap((event) => (event.kind === "issued" ? messageOf(event) : [])),
  );
  const local =
    options.nodeId === undefined
      ? ownMessages[0]?.sender
      : nodeNamed(responderIdOf(options.nodeId), messages);
  const recorded = ownMessages[0]?.quorumSet;
  const quorumSet =
    options.quorumSet === undefined ? recorded : withKeys(parseQuorumSet(options.quorumSet), messages);
  if (local === undefined || quorumSet === undefined) {
    throw new UserError(
      `cannot identify the node that wrote ${options.scpDebugDump}: it has not sent any messages yet`,
      {
        advice: "pass --node-id and --quorum-set, or replay the log after the node has taken part in a slot",
      },
    );
  }
  const rules = recordedRules(messages);
  let isSame = true;
  for (const slot of slots) {
    printLine(terminal, `slot ${slot.index}`);
    isSame = playSlot(ScpNode.start({ local, quorumSet, rules }, slot.index), slot, terminal) && isSame;
  }
  return isSame;
}

function playSlot(node: ScpNode<ConsensusValue>, slot: RecordedSlot, terminal: Terminal): boolean {
  const values = new Map(
    slot.events
      .flatMap(messageOf)
      .flatMap((message) => valuesOf(message).map((value) => [consensusValueKey(value), value])),
  );
  const recorded = slot.events.flatMap((event) => (event.kind === "externalized" ? [event.values] : []))[0];
  let reached: readonly string[] | undefined;
  for (const event of slot.events) {
    const effects = applyEvent(node, event, values);
    if (effects === undefined) continue;
    printLine(terminal, `  ${describeScpEvent(event)}`);
    for (const message of effects.messages) printLine(terminal, `    sends  ${describeMessage(message)}`);
    for (const end of effects.externalized) reached = end.values.map(consensusValueKey);
  }
  if (recorded === undefined) return true;
  const isSame = reached?.join() === recorded.join();
  printLine(terminal, `  outcome ${isSame ? "matches the log" : "differs from the log"}`);
  return isSame;
}

/**
 * Applies a logged input event to the replaying node. Returns undefined if the event is an output of the original node.
 */
function applyEvent(
  node: ScpNode<ConsensusValue>,
  event: ScpEvent,
  values: ReadonlyMap<string, ConsensusValue>,
): NodeEffects<ConsensusValue> | undefined {
  switch (event.kind) {
    case "received":
      return node.handle([event.message.message]);
    case "proposed":
      // Values that appear in no logged message can be skipped, because they did not affect the outcome.
      return node.propose(event.values.flatMap((key) => values.get(key) ?? []));
    case "timeout":
      return node.timeout(new Set(TIMERS.filter((timer) => event.timers.includes(timer))));
    case "issued":
    case "externalized":
      return undefined;
  }
}

function readSlots(directory: string): readonly RecordedSlot[] {
  const slots: RecordedSlot[] = [];
  try {
    for (const { slotIndex: index, event } of readScpLog(directory)) {
      if (slots.at(-1)?.index !== index) slots.push({ index, events: [] });
      slots.at(-1)?.events.push(event);
    }
  } catch (cause) {
    throw new UserError(`${directory} contains no consensus log`, {
      cause,
      advice: "a node writes this log when it is started with --scp-debug-dump",
    });
  }
  return slots;
}

function messageOf(event: ScpEvent): readonly ScpMessage[] {
  return "message" in event ? [event.message.message] : [];
}

function valuesOf({ topic }: ScpMessage): readonly ConsensusValue[] {
  const nominated = "x" in topic ? [...topic.x, ...topic.y] : [];
  return [...nominated, ...ballotsOf(topic).flat()];
}

function ballotsOf(topic: ScpMessage["topic"]): readonly (readonly ConsensusValue[])[] {
  if (topic.kind === "nominate") return [];
  return [topic.kind === "externalize" ? topic.c.values : topic.b.values];
}

/**
 * Returns value rules that order each ballot's values as they appear in the log. The order cannot be recomputed,
 * because it depends on the transactions, which the log omits.
 */
function recordedRules(messages: readonly ScpMessage[]): ValueRules<ConsensusValue> {
  const keyOf = (values: readonly ConsensusValue[]) => values.map(consensusValueKey).sort().join();
  const ballots = new Map(
    messages.flatMap(({ topic }) => ballotsOf(topic).map((values) => [keyOf(values), values])),
  );
  return {
    compare: compareConsensusValues,
    isValid: () => true,
    combine: (values) => ballots.get(keyOf(values)) ?? values,
  };
}

function responderIdOf(text: string): string {
  return new ServiceUri("consensusPeer", text).responderId;
}

/** Finds a node's id in the logged messages. @throws UserError if the log has no messages from that node */
function nodeNamed(responderId: string, messages: readonly ScpMessage[]): NodeId {
  const sender = messages.find((message) => message.sender.responderId === responderId)?.sender;
  if (sender !== undefined) return sender;
  throw new UserError(`the log has no messages from ${responderId}`, {
    advice: `it has messages from ${[...new Set(messages.map((message) => message.sender.responderId))].join(", ")}`,
  });
}

function withKeys({ threshold, members }: QuorumSet, messages: readonly ScpMessage[]): QuorumSet {
  return {
    threshold,
    members: members.map((member) => {
      if (member.kind === "node") return { kind: "node", node: nodeNamed(member.node.responderId, messages) };
      return member.kind === "innerSet" ? { kind: "innerSet", set: withKeys(member.set, messages) } : member;
    }),
  };
}
