import { expect, test } from "vitest";
import { hasPlainLock } from "./payouts.ts";

const PLAIN = {};
const CHANGED = { changeSubaddress: 0n };

test.each([
  ["was never built", { terms: PLAIN, allAttempts: [], generation: undefined }, true],
  ["was built with a lock", { terms: PLAIN, allAttempts: [PLAIN], generation: 0 }, true],
  ["was built without a lock", { terms: PLAIN, allAttempts: [PLAIN], generation: undefined }, false],
  ["names a change subaddress", { terms: CHANGED, allAttempts: [PLAIN], generation: 0 }, false],
  ["once had a change subaddress", { terms: PLAIN, allAttempts: [CHANGED, PLAIN], generation: 0 }, false],
])("decides whether the ledger limits a payment that %s to one address", (_, record, expected) => {
  expect(hasPlainLock(record)).toBe(expected);
});
