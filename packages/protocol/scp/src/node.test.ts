import { describe, expect, test } from "vitest";
import { MAX_COUNTER } from "./ballot.ts";
import type { Message } from "./message.ts";
import { ScpNode, type ScpNodeConfig } from "./node.ts";
import type { QuorumSet } from "./quorum-set.ts";
import type { ValueRules } from "./slot/config.ts";

const idOf = (n: number) => ({ responderId: `node${n}:8443`, publicKey: new Uint8Array(32).fill(n) });
const [one, two] = [idOf(1), idOf(2)];
const rules: ValueRules<number> = { compare: (a, b) => a - b, isValid: (v) => v > 0, combine: (v) => v };
const alone: QuorumSet = { threshold: 0, members: [] };
const relyingOn = (n: number): QuorumSet => ({
  threshold: 1,
  members: [{ kind: "node", node: idOf(n) }],
});
const externalize = (slotIndex: bigint, hn = 1): Message<number> => ({
  sender: two,
  slotIndex,
  quorumSet: relyingOn(1),
  topic: { kind: "externalize", c: { counter: 1, values: [7] }, hn },
});
const config: ScpNodeConfig<number> = { local: one, quorumSet: relyingOn(2), rules };

describe("ScpNode", () => {
  test("validates each value once, and compares it a few times per message", () => {
    const count = 1000;
    const peers = [2, 3, 4, 5, 6, 7, 8, 9, 10];
    const quorumSetOf = (n: number): QuorumSet => ({
      threshold: 6,
      members: [1, ...peers]
        .filter((other) => other !== n)
        .map((other) => ({ kind: "node", node: idOf(other) })),
    });
    const calls = { compare: 0, isValid: 0 };
    const counting: ValueRules<number> = {
      compare: (a, b) => {
        calls.compare++;
        return a - b;
      },
      isValid: () => ++calls.isValid > 0,
      combine: (values) => [...values],
    };
    const node = ScpNode.start({ local: one, quorumSet: quorumSetOf(1), rules: counting }, 1n);
    const all = () => Array.from({ length: count }, (_, i) => i);
    const ballot = () => ({ counter: 1, values: all() });
    const steps: (() => Message<number>["topic"])[] = [
      () => ({ kind: "nominate", x: all(), y: [] }),
      () => ({ kind: "nominate", x: [], y: all() }),
      () => ({ kind: "prepare", b: ballot(), p: ballot(), pp: undefined, cn: 1, hn: 1 }),
      () => ({ kind: "commit", b: ballot(), pn: 1, cn: 1, hn: 1 }),
    ];
    const externalized = steps.flatMap((topic) =>
      peers.flatMap(
        (n) =>
          node.handle([{ sender: idOf(n), slotIndex: 1n, quorumSet: quorumSetOf(n), topic: topic() }])
            .externalized,
      ),
    );
    expect(externalized).toEqual([{ slotIndex: 1n, values: all() }]);
    expect(calls.isValid).toBe(count);
    expect(calls.compare / count / (steps.length * peers.length)).toBeLessThan(5);
  });

  test("a node with an empty quorum set externalizes its proposal and advances to the next slot", () => {
    const node = ScpNode.start({ ...config, quorumSet: alone }, 5n);
    expect(node.propose([3, 1, 2, 3]).externalized).toEqual([{ slotIndex: 5n, values: [1, 2, 3] }]);
    expect(node.currentSlotIndex).toBe(6n);
  });

  test("proposing no valid values has no effect", () => {
    const node = ScpNode.start(config, 1n);
    expect(node.propose([])).toEqual({ messages: [], timers: [], externalized: [] });
    expect(node.propose([-1])).toEqual({ messages: [], timers: [], externalized: [] });
  });

  test("a late message for a retained slot gets a response and does not advance the node", () => {
    const node = ScpNode.start(config, 1n);
    expect(node.handle([externalize(1n)]).externalized).toHaveLength(1);
    expect(node.currentSlotIndex).toBe(2n);
    expect(node.lastMessages[0]?.topic).toMatchObject({ kind: "externalize", hn: MAX_COUNTER });
    expect(node.handle([externalize(1n, 9)])).toEqual({ messages: [], timers: [], externalized: [] });
  });

  test("messages for future slots, the node's own messages and malformed messages are ignored", () => {
    const node = ScpNode.start(config, 1n);
    const ignored = { messages: [], timers: [], externalized: [] };
    expect(node.handle([externalize(2n)])).toEqual(ignored);
    expect(node.handle([{ ...externalize(1n), sender: one }])).toEqual(ignored);
    expect(node.handle([{ ...externalize(1n), quorumSet: { threshold: 1, members: [] } }])).toEqual(ignored);
    const invalid: Message<number> = {
      ...externalize(1n),
      topic: { kind: "externalize", c: { counter: 1, values: [-7] }, hn: 1 },
    };
    expect(node.handle([invalid])).toEqual(ignored);
  });

  test("a restored node sends the same messages as the original", () => {
    const first = ScpNode.start(config, 1n);
    first.propose([7]);
    first.timeout(new Set(["nomination"]));
    const second = ScpNode.restore(config, structuredClone(first.state));
    expect(second.state).toEqual(first.state);
    expect(second.resumeTimers()).toEqual([{ kind: "set", timer: "nomination", delayMs: 2000 }]);
    expect(second.handle([externalize(1n)])).toEqual(first.handle([externalize(1n)]));
  });

  test("an unsatisfiable quorum set is rejected", () => {
    const quorumSet: QuorumSet = { threshold: 2, members: relyingOn(2).members };
    expect(() => ScpNode.start({ ...config, quorumSet }, 1n)).toThrow(
      expect.objectContaining({ code: "InvalidQuorumSet" }),
    );
  });
});

describe("timers", () => {
  test("a timeout that externalizes the slot advances the node", () => {
    let canCombine = false;
    const combine = (values: readonly number[]) => (canCombine ? values : undefined);
    const node = ScpNode.start({ ...config, quorumSet: alone, rules: { ...rules, combine } }, 1n);
    expect(node.propose([7]).timers).toContainEqual(
      expect.objectContaining({ kind: "set", timer: "ballot" }),
    );
    canCombine = true;
    expect(node.timeout(new Set(["ballot"])).externalized).toEqual([{ slotIndex: 1n, values: [7] }]);
    expect(node.currentSlotIndex).toBe(2n);
  });

  test("the first step arms the nomination timer, and both timers stop when the slot ends", () => {
    const node = ScpNode.start(config, 1n);
    expect(node.propose([7]).timers).toContainEqual({ kind: "set", timer: "nomination", delayMs: 1000 });
    expect(node.timeout(new Set(["nomination"])).timers).toEqual([
      { kind: "set", timer: "nomination", delayMs: 2000 },
    ]);
    const { timers } = node.handle([externalize(1n)]);
    expect(timers).toContainEqual({ kind: "cancel", timer: "nomination" });
    expect(timers).toContainEqual({ kind: "cancel", timer: "ballot" });
    expect(node.resumeTimers()).toEqual([]);
  });
});
