import type { RequestTotal } from "@mobilecoin-ts/sdk/internal";
import { expect, test } from "vitest";
import { describeEarlierPayments } from "./earlier-payment.ts";

const none = { paid: [], pending: [], remaining: undefined, hasUnknownShare: false, lastPaidAt: undefined };
const mob = (value: bigint) => ({ value, tokenId: 0n });
const paid = [mob(3n)];

function describe(total: Partial<RequestTotal>, areHidden = false): string | undefined {
  const findToken = (tokenId: bigint) => ({ symbol: tokenId === 0n ? "MOB" : "eUSD", decimals: 0 });
  const warning = describeEarlierPayments({ ...none, ...total }, findToken, areHidden);
  return warning && `${warning.title}: ${warning.text}`.replace(/\s/g, " ");
}

test("the warning states the total, and whether the request is paid in full", () => {
  expect(describe({ pending: paid, remaining: mob(3n) })).toBeUndefined();
  expect(describe({ paid, remaining: mob(0n) })).toMatch(/in full: You sent 3 MOB in total\. Continue/);
  expect(describe({ paid, remaining: mob(2n) })).toMatch(
    /request: .* 3 MOB in total\. According to the link, at most 2 MOB is still unpaid/,
  );
  expect(describe({ paid: [...paid, { value: 2n, tokenId: 1n }] })).toMatch(
    /request: You sent 3 MOB \+ 2 eUSD in total\. Continue/,
  );
  expect(describe({ hasUnknownShare: true })).toMatch(/request: A payment to several[^.]*\. Continue/);
});

test("the warning names no amount while balances are hidden", () => {
  expect(describe({ paid, remaining: mob(2n) }, true)).toMatch(/^You already sent a payment\D*$/);
});

test("the warning has a date if the last payment's block has a timestamp", () => {
  expect(describe({ paid, lastPaidAt: 1_800_000_000n })).toMatch(/ on .*2027\. /);
});
