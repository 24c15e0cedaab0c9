import { expect, test } from "vitest";
import { idOf, numberRules, say, setOf } from "../testing/test-nodes.ts";
import { Slot } from "./slot.ts";

const config = { local: idOf(1), quorumSet: setOf(2, 2, 3, 4), slotIndex: 1n, rules: numberRules };
const ballot = { counter: 3, values: [5] };

/** Returns the state of a slot that has received statements which accept value 5 as nominated and `ballot` as prepared. */
function receiveFrom(...senders: readonly number[]) {
  const messages = senders.map((n) =>
    say(n, setOf(3, 1, 2, 3, 4), {
      kind: "nominatePrepare",
      x: [],
      y: [5],
      b: ballot,
      p: ballot,
      pp: undefined,
      cn: 0,
      hn: 0,
    }),
  );
  const slot = new Slot(config);
  slot.handle(messages);
  return slot.state;
}

test("accepts a value as nominated only if a blocking set accepts it", () => {
  expect(receiveFrom(2).y).toEqual([]);
  expect(receiveFrom(2, 3).y).toEqual([5]);
});

test("accepts a ballot as prepared only if a blocking set accepts it", () => {
  expect(receiveFrom(2).p).toBeUndefined();
  expect(receiveFrom(2, 3).p).toEqual(ballot);
});
