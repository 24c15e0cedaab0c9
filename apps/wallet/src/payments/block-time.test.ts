import { expect, test } from "vitest";
import { estimateDuration } from "./block-time.ts";

test.each([
  ["the measured rate", 900n, 9_000n, "10 minutes"],
  ["the default for a short sample", 999n, 9_000n, "60 minutes"],
  ["the default if the clock is behind", 900n, 20_000n, "60 minutes"],
  ["a larger unit on a slow network", 980n, 400n, "8 hours"],
])("uses %s", (_, blockIndex, time, expected) => {
  const view = { blockIndex: 1_000n, asOf: new Date(10_000_000), history: [{ blockIndex, time }] };
  expect(estimateDuration(60n, view)).toBe(expected);
});
