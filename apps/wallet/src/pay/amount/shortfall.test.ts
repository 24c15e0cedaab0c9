import { expect, test } from "vitest";
import { estimateMax } from "../../spend/fees.ts";
import { shortfallOf } from "./shortfall.ts";

test.each([
  [76n, undefined],
  [77n, "fee"],
  [80n, "fee"],
  [81n, "reserved"],
  [101n, "balance"],
])("checks %s against the balance and the fee", (amount, shortfall) => {
  expect(shortfallOf(amount, { total: 100n, spendable: 80n }, 76n)).toBe(shortfall);
});

test("leaves room for a fee before the network has reported one", () => {
  expect(estimateMax(10n ** 12n, 0n)).toBe(999_600_000_000n);
  expect(estimateMax(5n, 0n)).toBe(0n);
  expect(estimateMax(5n, 77n)).toBe(4n);
});
