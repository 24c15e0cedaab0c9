import { expect, test } from "vitest";
import { isAmountBug } from "./caller-bugs.ts";

const WRONG_VALUES = [undefined, null, Number.NaN, Infinity, -Infinity, true, false, {}, () => 1, ""];

test.each([
  ...WRONG_VALUES.map((value) => `${value} MOB`),
  ...[1e-7, 1.5e21, 0.1 + 0.2, 0.1 + 0.7, 1 / 3, 1 / 30_000].map((value) => `${value} MOB`),
  `${1234 + 1 / 3} eUSD`,
  ...["∞ MOB", "NaNMOB", "MOB", "1E7 MOB", "12 undefined", '{"value":1} MOB', "12 MOB MOB"],
  ...[undefined, Number.NaN, 1e-7, 1e21, 1.5].map((value) => ({ value, tokenId: 0n })),
  Promise.resolve("1 MOB"),
  undefined,
  null,
  Number.NaN,
])("a bug produced %s", (amount) => {
  expect(isAmountBug(amount)).toBe(true);
});

test.each([
  ...[
    "two MOB",
    "0 MOB",
    "-1 MOB",
    "1,500 MOB",
    "12 BTC",
    "12 MOB please",
    "12 MOB MOBILE",
    "99999999 MOB",
    "1.5",
  ],
  { value: "-12", token_id: "0" },
  ...["0.0000000000001 MOB", "12.1234567890123 MOB", "0.00001234567890123 MOB", "1.0000000000000000001 MOB"],
])("a person may have mistyped %s", (amount) => {
  expect(isAmountBug(amount)).toBe(false);
});

test.each(["12.5 MOB", "1eUSD", "5 nanoMOB", "1234.123456789012 MOB", { value: 1n, tokenId: 0n }])(
  "%s is valid",
  (amount) => {
    expect(isAmountBug(amount)).toBe(false);
  },
);
