import { expect, test } from "vitest";
import { type AccountTotal, describeEarlierPayments, type WarningOptions } from "./earlier-payment.ts";

const NOW_S = 1_800_000_000n;
const DAY_S = 86_400n;
const none: AccountTotal = {
  paid: [],
  pending: [],
  byAddress: [],
  remaining: undefined,
  hasUnknownShare: false,
  lastPaidAt: undefined,
};
const mob = (value: bigint) => ({ value, tokenId: 0n });
const paid = [mob(3n)];
const invoice = { isInvoice: true };

function describe(totals: readonly Partial<AccountTotal>[], options: Partial<WarningOptions> = {}) {
  const warning = describeEarlierPayments(
    totals.map((total) => ({ ...none, ...total })),
    {
      findToken: (tokenId) => ({ symbol: tokenId === 0n ? "MOB" : "eUSD", decimals: 0 }),
      isInvoice: false,
      areAmountsHidden: false,
      now: Number(NOW_S) * 1000,
      ...options,
    },
  );
  return warning && `${warning.title}: ${warning.text}`.replace(/\s/g, " ");
}

test("the warning states the total, and whether the request is paid in full", () => {
  expect(describe([{ pending: paid, remaining: mob(3n) }])).toBeUndefined();
  expect(describe([{ paid, remaining: mob(0n) }], invoice)).toMatch(
    /in full: You sent 3 MOB in total\. Continue/,
  );
  expect(describe([{ paid: [...paid, { value: 2n, tokenId: 1n }] }])).toMatch(
    /request: You sent 3 MOB \+ 2 eUSD in total\. Continue/,
  );
  expect(describe([{ hasUnknownShare: true }])).toMatch(/request: A payment to several[^.]*\. Continue/);
});

test("the warning never speaks of a remainder, and refers to an invoice's checkout page", () => {
  expect(describe([{ paid }])).toMatch(/total\. Continue only if you want to send another payment\.$/);
  expect(describe([{ paid, remaining: mob(2n) }], invoice)).toMatch(/3 MOB in total\. \D*checkout page\D*$/);
});

test("the warning adds up all accounts, and names the other ones that paid", () => {
  const savings = { paid, otherAccount: "Savings" };
  expect(describe([{}, savings, { otherAccount: "Spare" }])).toMatch(/3 MOB in total.*accounts: Savings\. /);
  expect(describe([{ paid }, savings])).toMatch(/6 MOB in total/);
  expect(describe([{ paid }, { hasUnknownShare: true }])).toMatch(/A payment to several/);
  expect(
    describe(
      [
        { paid, remaining: mob(3n) },
        { ...savings, remaining: mob(0n) },
      ],
      invoice,
    ),
  ).toMatch(/in full/);
});

test("every payment to an invoice's address counts, but only a recent one to another request's", () => {
  const old = { ...mob(1n), time: NOW_S - DAY_S };
  const undated = { ...mob(4n), time: undefined };
  const byAddress = [undated, old, { ...mob(2n), time: NOW_S - DAY_S + 1n }];
  expect(describe([{ byAddress }], invoice)).toMatch(/to this address: You sent 7 MOB directly/);
  expect(describe([{ byAddress }])).toMatch(/to this address: You sent 2 MOB directly/);
  expect(describe([{ byAddress: [undated, old] }])).toBeUndefined();
});

test("the warning names no amount while balances are hidden", () => {
  const total = { paid, remaining: mob(2n), byAddress: [{ ...mob(1n), time: undefined }] };
  expect(describe([total], { ...invoice, areAmountsHidden: true })).toMatch(
    /^You already sent a payment\D*$/,
  );
});

test("the warning has a date if the last payment's block has a timestamp", () => {
  expect(describe([{ byAddress: [{ ...mob(1n), time: NOW_S }] }])).toMatch(/ on .*2027\. /);
  expect(
    describe([
      { paid, lastPaidAt: NOW_S },
      { paid, lastPaidAt: 1n },
    ]),
  ).toMatch(/ on .*2027\. /);
});
