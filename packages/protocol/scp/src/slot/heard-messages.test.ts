import { expect, test } from "vitest";
import { MAX_COUNTER } from "../ballot.ts";
import { idOf, numberRules, say, setOf } from "../testing/test-nodes.ts";
import type { Topic } from "../topic.ts";
import { HeardMessages } from "./heard-messages.ts";

const config = { local: idOf(1), quorumSet: setOf(2, 4, 3, 2), slotIndex: 1n, rules: numberRules };
const prepare = (counter: number): Topic<number> => ({
  kind: "prepare",
  b: { counter, values: [1] },
  p: undefined,
  pp: undefined,
  cn: 0,
  hn: 0,
});

test("uses each node's latest message, and lists peers in quorum set order", () => {
  const [second, third, stranger] = [2, 3, 5].map((n) => say(n, setOf(0), prepare(1)));
  const heard = new HeardMessages(config, [second!, third!, stranger!]);
  expect(heard.ofPeers).toEqual([third, second]);
  expect(heard.isNewer(second!)).toBe(false);
  const later = say(2, setOf(0), prepare(2));
  expect(heard.isNewer(later)).toBe(true);
  heard.hear(later);
  expect(heard.isNewer(second!)).toBe(false);
  expect(heard.ofPeers).toEqual([third, later]);
  expect(heard.all).toEqual([later, third, stranger]);
});

test("the unblocking counter is the lowest that no blocking set exceeds", () => {
  const unblockingCounter = (counters: readonly number[], from: number) =>
    new HeardMessages(
      config,
      counters.map((counter, i) => say(i + 2, setOf(0), prepare(counter))),
    ).unblockingCounter(from);
  // Any two of the three form a blocking set.
  expect(unblockingCounter([7], 1)).toBe(1);
  expect(unblockingCounter([7, 3], 1)).toBe(3);
  expect(unblockingCounter([7, 3, 5], 1)).toBe(5);
  expect(unblockingCounter([7, 3, 5], 6)).toBe(6);
  expect(unblockingCounter([MAX_COUNTER, 3, MAX_COUNTER], 1)).toBe(MAX_COUNTER);
});
