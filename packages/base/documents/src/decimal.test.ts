import { expect, test } from "vitest";
import { formatDecimal } from "./decimal.ts";

test.each([
  [2n ** 64n - 1n, 12, "18446744.073709551615", "18446744.073709551615"],
  [-70n, 3, "-0.07", "-0.070"],
  [10_000n, 3, "10", "10.000"],
  [420n, 0, "420", "420"],
])("formats %s with %i decimals exactly", (value, decimals, trimmed, padded) => {
  expect(formatDecimal(value, { decimals })).toBe(trimmed);
  expect(formatDecimal(value, { decimals }, "keep")).toBe(padded);
});
