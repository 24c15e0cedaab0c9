import { expect, test } from "vitest";
import { estimateMax } from "../../spend/fees.ts";
import { describeShortfall, shortfallOf } from "./shortfall.ts";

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

test.each([
  [101n, 76n, false, /^This is more than your balance\. You have 76\sT2 available\.$/],
  [101n, undefined, false, /You have 80\sT2 available/],
  [101n, 90n, false, /You have 80\sT2 available/],
  [81n, 76n, false, /^Part of your balance is reserved.*\. You have 76\sT2 available\.$/],
  [77n, 76n, false, /^Not enough left for the network fee/],
  [101n, 76n, true, /^This is more than your balance$/],
  [81n, 76n, true, /^Part of your balance is reserved\D*$/],
])(
  "describes the shortfall of %s with a maximum of %s (balances hidden: %s)",
  (amount, max, hidesBalances, text) => {
    const token = { id: 2n, symbol: "T2", decimals: 0 };
    expect(describeShortfall(amount, { total: 100n, spendable: 80n }, { token, max, hidesBalances })).toMatch(
      text,
    );
  },
);
