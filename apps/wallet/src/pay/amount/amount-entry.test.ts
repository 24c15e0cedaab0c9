import { expect, test } from "vitest";
import { sampleBalance } from "../../session/testing/sample-session.ts";
import { estimateLimits, type SpendKind } from "../../spend/limits.ts";
import {
  checkMaximum,
  checkMinimum,
  chooseToken,
  describeAvailable,
  describeProblem,
  type Funds,
  listTokenIds,
  resolveEntry,
} from "./amount-entry.ts";
import { readAmount } from "./read-amount.ts";

const MOB = { id: 0n, symbol: "MOB", decimals: 12 };
const EUSD = { id: 1n, symbol: "eUSD", decimals: 6 };
const T2 = { id: 2n, symbol: "T2", decimals: 0 };

/** Returns a balance of 100, of which 80 are spendable, on a network whose fee is 4. */
function createFunds(kind: SpendKind, change: Partial<Funds> = {}): Funds {
  const limits = estimateLimits(kind, { value: 80n, tokenId: T2.id }, 4n);
  return { token: T2, limits, balance: { total: 100n, spendable: 80n }, areHidden: false, ...change };
}

test.each([
  ["payment", 76n],
  ["unsigned", 76n],
  ["gift", 76n],
  ["offer", 80n],
  ["swap", 80n],
] as const)("the hint, the errors and Max name one available amount for the kind %s", (kind, max) => {
  const funds = createFunds(kind);
  const available = new RegExp(`^\\D*${max}\\sT2 available\\.?$`);
  expect(describeAvailable(funds)).toMatch(available);
  expect(resolveEntry({ typed: "1", isMax: true }, funds, undefined, "en")).toBe(String(max));
  expect(checkMaximum(max, funds)).toBeUndefined();
  for (const amount of [max + 1n, 100n, 101n]) {
    expect(checkMaximum(amount, funds)).toMatch(available);
    expect(checkMaximum(amount, funds)).not.toContain("Max");
  }
});

test.each([
  [77n, /^Not enough left for the network fee$/],
  [80n, /^Not enough left for the network fee$/],
  [81n, /^Part of your balance is reserved\D*$/],
  [100n, /^Part of your balance is reserved\D*$/],
  [101n, /^This is more than your balance$/],
])("explains %s without an amount while balances are hidden", (amount, text) => {
  const funds = createFunds("payment", { areHidden: true });
  expect(checkMaximum(amount, funds)).toMatch(text);
  expect(describeAvailable(funds)).toBeUndefined();
});

test("claims nothing about an unknown balance", () => {
  const funds = createFunds("payment", { balance: undefined });
  expect([describeAvailable(funds), checkMaximum(500n, funds)]).toEqual([undefined, undefined]);
});

test.each(["gift", "offer"] as const)("the kind %s must be above the fee", (kind) => {
  expect(checkMinimum(4n, createFunds(kind))).toMatch(/^Enter more than 4\sT2/);
  expect(checkMinimum(5n, createFunds(kind))).toBeUndefined();
});

test.each(["payment", "unsigned", "swap"] as const)("the kind %s may be below the fee", (kind) => {
  expect(checkMinimum(1n, createFunds(kind))).toBeUndefined();
});

test("assumes the usual fee until the network reports one", () => {
  const estimateMax = (value: bigint, tokenId: bigint) => estimateLimits("payment", { value, tokenId }).max;
  expect([estimateMax(10n ** 12n, 0n), estimateMax(5n, 0n), estimateMax(5n, 77n)]).toEqual([
    999_600_000_000n,
    0n,
    4n,
  ]);
});

test.each([
  [0n, 5_000_000n, 1n],
  [400_000_000n, 5_000_000n, 1n],
  [400_000_001n, 5_000_000n, 0n],
  [0n, 0n, 0n],
])("a wallet with %s picoMOB and %s micro-eUSD starts in token %s", (mob, eusd, tokenId) => {
  const balances = new Map([
    [0n, sampleBalance(mob)],
    [1n, sampleBalance(eusd)],
  ]);
  expect(chooseToken([MOB, EUSD], balances)).toBe(tokenId);
});

test("names the limit on decimal places", () => {
  expect(describeProblem(readAmount("1.0000001", EUSD, "en"), EUSD)).toBe("Enter at most 6 decimal places");
  expect(describeProblem(readAmount("1.5", T2, "en"), T2)).toBe("Enter a whole number");
});

test("only an edited fiat amount determines the token amount, and only with a rate", () => {
  const funds = createFunds("payment", { token: MOB });
  const rate = { value: 0.5, currency: "EUR", at: new Date() };
  const enter = (isEdited: boolean) => ({ typed: "3", fiat: { text: "5", currency: "EUR", isEdited } });
  expect(resolveEntry(enter(false), funds, rate, "en")).toBe("3");
  expect(resolveEntry(enter(true), funds, rate, "en")).toBe("10");
  expect(resolveEntry(enter(true), funds, undefined, "en")).toBe("");
});

test("a form offers only the token that a request requires", () => {
  const balances = new Map([[EUSD.id, { total: 1n }]]);
  const list = (selected?: bigint, required?: bigint) =>
    listTokenIds([MOB, EUSD, T2], balances, selected, required);
  expect([list(), list(2n)]).toEqual([
    [0n, 1n],
    [0n, 1n, 2n],
  ]);
  expect([list(0n, 0n), list(1n, 1n), list(2n, 2n)]).toEqual([[0n], [1n], [2n]]);
});
