import { expect, test } from "vitest";
import { idOf, numberRules, say, setOf } from "../testing/test-nodes.ts";
import { Slot } from "./slot.ts";
import { initialSlotState } from "./state.ts";

const config = { local: idOf(1), quorumSet: setOf(2, 2, 3, 4), slotIndex: 1n, rules: numberRules };
const ballot = { counter: 3, values: [5] };

/** Returns a slot in which the senders accept value 5 as nominated and `ballot` as prepared. */
function restoreSlot(...senders: readonly number[]): Slot<number> {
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
  return new Slot(config, { ...initialSlotState(config), messages });
}

test("reports a value as accepted only if a blocking set accepts it", () => {
  expect(restoreSlot(2).acceptedNominated()).toEqual([]);
  expect(restoreSlot(2, 3).acceptedNominated()).toEqual([5]);
});

test("reports a ballot as prepared only if a blocking set accepts it", () => {
  expect(restoreSlot(2).acceptedPrepared()).toEqual([]);
  expect(restoreSlot(2, 3).acceptedPrepared()).toEqual([ballot]);
});
