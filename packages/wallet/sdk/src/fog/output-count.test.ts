import { expect, test } from "vitest";
import { isCountSupported } from "./output-count.ts";

const sizes = [
  { blockCount: 3_999_999n, txOutCount: 9_999_997n },
  { blockCount: 4_000_000n, txOutCount: 10_000_000n },
];

test.each([
  [3_999_999n, 9_999_997n, 10_000_000n],
  [4_000_000n, 10_000_000n, 10_000_000n],
  [4_000_001n, 10_000_000n, 10_000_064n],
  [9_000_000n, 10_000_000n, 10_001_024n],
])("with %i blocks, Fog ledger's output count must be from %i to %i", (blockCount, least, most) => {
  const accepts = (txOutCount: bigint) => isCountSupported({ blockCount, txOutCount }, 4_000_000n, sizes);
  expect([least - 1n, least, most, most + 1n].map(accepts)).toEqual([false, true, true, false]);
});

test("missing or outdated headers support no output count", () => {
  const fog = { blockCount: 4_000_001n, txOutCount: 10_000_000n };
  expect(isCountSupported(fog, 4_000_001n, [])).toBe(false);
  expect(isCountSupported(fog, 4_000_001n, sizes)).toBe(false);
});
