import { expect, test } from "vitest";
import { Gathering } from "./gathering.ts";

/** Returns the delay of a proposal if a value arrives every `intervalMs`, up to `count` values. */
function measureDelay(count: number, intervalMs: number, validating = 0): number {
  const gathering = new Gathering();
  let pending = 0;
  for (let now = 0; ; now++) {
    for (; pending < count && pending * intervalMs <= now; pending++) gathering.recordValue(now);
    if (!gathering.shouldWait(pending, validating, now)) return now;
    expect(gathering.nextCheckAt).toBeGreaterThan(now);
  }
}

test("does not delay a single payment", () => expect(measureDelay(1, 0)).toBe(0));
test("waits briefly for a transaction that is being validated", () =>
  expect(measureDelay(1, 0, 1)).toBe(100));
test("waits for a pause after a burst", () => expect(measureDelay(10, 0)).toBe(20));
test("waits longer under load", () => expect(measureDelay(1000, 8, 1)).toBe(400));
test("stops waiting when the block is full enough", () => expect(measureDelay(1000, 2, 1)).toBe(198));
