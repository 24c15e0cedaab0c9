import { describe, expect, test } from "vitest";
import { MAX_COUNTER } from "../ballot.ts";
import { idOf, numberRules, say, setOf } from "../testing/test-nodes.ts";
import type { Topic } from "../topic.ts";
import { Slot } from "./slot.ts";
import { initialSlotState } from "./state.ts";

describe("unlike the reference, a slot", () => {
  const quorumSet = setOf(2, 1, 2, 3, 4);
  const config = { local: idOf(1), quorumSet: setOf(2, 2, 3, 4), slotIndex: 1n, rules: numberRules };
  const reference = { ...config, countsAsReference: true };
  const one = { counter: 1, values: [1] };

  test("finds a common counter if nodes accepted different counters as committed", () => {
    const commit = (counter: number, n: number): Topic<number> => ({
      kind: "commit",
      b: { counter, values: [1] },
      pn: counter,
      cn: n,
      hn: n,
    });
    const state = {
      ...initialSlotState(config),
      phase: "commit" as const,
      z: [1],
      y: [1],
      b: { counter: 5, values: [1] },
      p: { counter: 5, values: [1] },
      h: one,
      c: one,
    };
    const received = [say(2, quorumSet, commit(5, 2)), say(3, quorumSet, commit(5, 3))];
    expect(new Slot(reference, state).handle(received).message?.topic).toMatchObject({
      kind: "commit",
      cn: 1,
      hn: 1,
    });
    const strict = new Slot(config, state);
    expect(strict.handle(received).message?.topic).toMatchObject({ kind: "commit", cn: 3, hn: MAX_COUNTER });
  });

  test("reverts to its announced ballot after a Byzantine node retracts an infinite counter", () => {
    const prepared: Topic<number> = {
      kind: "prepare",
      b: { counter: 9, values: [1] },
      p: { counter: 9, values: [1] },
      pp: undefined,
      cn: 0,
      hn: 1,
    };
    const state = {
      ...initialSlotState(config),
      phase: "prepare" as const,
      z: [1],
      y: [1],
      b: { counter: 9, values: [1] },
      p: { counter: MAX_COUNTER, values: [1] },
      h: one,
      messages: [say(2, quorumSet, prepared)],
    };
    const received = [say(3, quorumSet, prepared)];
    expect(new Slot(reference, state).handle(received).message?.topic).toMatchObject({ cn: 0, hn: 1 });
    const strict = new Slot(config, state);
    expect(strict.handle(received).message?.topic).toMatchObject({ p: { counter: 9 }, cn: 9, hn: 9 });
  });
});
