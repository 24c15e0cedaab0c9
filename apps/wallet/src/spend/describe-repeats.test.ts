import { expect, test } from "vitest";
import { describeRepeats, type NamedRepeat, type WordingOptions } from "./describe-repeats.ts";
import { sampleRepeat } from "./testing/sample-repeat.ts";

const NOW = 1_800_000_000_000;
const mob = (value: bigint) => ({ value, tokenId: 0n });
const paid = { reason: "request", amount: mob(3n) } as const;
const asked = { id: 7n, amount: 3n, tokenId: 0n, note: "" };
const invoice = (total: bigint) => ({ to: { code: `mob:///b58/x?total=${total}`, asked } });

function describe(repeats: readonly Partial<NamedRepeat>[], options: Partial<WordingOptions> = {}) {
  const notices = describeRepeats(
    repeats.map((repeat) => ({ ...sampleRepeat, amount: mob(3n), ...repeat })),
    {
      to: { code: "x", asked },
      formatAmount: ({ value, tokenId }) => `${value} ${tokenId === 0n ? "MOB" : "eUSD"}`,
      areAmountsHidden: false,
      now: NOW,
      ...options,
    },
  );
  return notices.map(({ title, text }) => `${title}: ${text}`.replace(/\s/g, " ")).join("\n");
}

test("a request's warning states the total, and an invoice's whether it is paid in full", () => {
  expect(describe([])).toBe("");
  expect(describe([paid], invoice(3n))).toMatch(/in full: You sent 3 MOB in total\. Continue/);
  expect(describe([paid, { ...paid, amount: { value: 2n, tokenId: 1n } }])).toMatch(
    /request: You sent 3 MOB \+ 2 eUSD in total\. Continue only if you want to send another payment\.$/,
  );
  expect(describe([{ ...paid, amount: undefined }])).toMatch(/request: A payment to several[^.]*\. Continue/);
});

test("the warning never speaks of a remainder, and refers to an invoice's checkout page", () => {
  for (const total of [2n, 5n])
    expect(describe([paid], invoice(total))).toMatch(
      /request: You sent 3 MOB in total\. \D*checkout page\D*$/,
    );
});

test("the warning adds up all accounts, names the other ones, and has the last date", () => {
  const savings = { ...paid, otherAccount: "Savings" };
  expect(describe([{ ...paid, paidAt: NOW }, { ...savings, paidAt: 1 }, savings], invoice(9n))).toMatch(
    /in full: You sent 9 MOB in total.*accounts: Savings\. .* on .*2027\. /,
  );
});

test("a request's warning names no amount while balances are hidden", () => {
  expect(describe([paid], { areAmountsHidden: true })).toMatch(/^You already sent a payment\D*$/);
});

test("an undecided payment does not count as paid, and a request's warning comes first", () => {
  expect(describe([{ ...paid, blockIndex: undefined }, paid], invoice(6n))).toMatch(
    /^You already sent a payment for this request: You sent 3 MOB.*\nYou already started.*3 MOB hasn’t been confirmed/,
  );
});

test("equal payments share one notice, which says `just` only of a recent one", () => {
  expect(
    describe([{ paidAt: NOW, otherAccount: "Savings" }, { paidAt: NOW - 1 }, { paidAt: NOW - 2 }]),
  ).toMatch(/^You just paid.*“Savings”\. There are 2 more payments like it\.$/);
  expect(describe([{ reason: "interrupted", paidAt: NOW - 86_400_000 }])).toMatch(
    /^You already sent.* on .*2027\.$/,
  );
  expect(describe([{}], { to: "gift" })).toMatch(/^You already started a gift/);
});
