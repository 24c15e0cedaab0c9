import { expect, inject, test } from "vitest";
import { measureCrashRecovery } from "./crash-recovery.ts";

/** The full-size run prints the table in ADR 0005. Small networks stall most often, and are the cheapest to simulate. */
function measure(size: number, referencePeers: number, shortSeeds: number) {
  const times = measureCrashRecovery({ size, referencePeers }, inject("isFullSize") ? 200 : shortSeeds);
  if (inject("isFullSize")) console.log({ size, referencePeers, ...times });
  return times;
}

// The tests are pure computation and cannot hang.
test.for([
  { size: 3, seeds: 200 },
  { size: 4, seeds: 50 },
  { size: 7, seeds: 10 },
  { size: 10, seeds: 10 },
])("$size nodes decide within 20 seconds of a crash", { timeout: 0 }, ({ size, seeds }) => {
  const { median, longest } = measure(size, 0, seeds);
  expect(median).toBeLessThan(5);
  expect(longest).toBeLessThan(20);
});

test.for([3, 4, 7, 10])(
  "%i nodes agree, and usually decide soon, if half count as the reference does",
  { timeout: 0 },
  (size) => {
    expect(measure(size, Math.floor(size / 2), 10).median).toBeLessThan(8);
  },
);

test("the reference's counting stalls after a crash", { timeout: 0 }, () => {
  expect(measureCrashRecovery({ size: 3, referencePeers: 2 }, 20).stalls).toBeGreaterThan(0);
});
