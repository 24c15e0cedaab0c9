import { expect, test } from "vitest";
import { giftHistory } from "../home/testing/gift-history.ts";
import { totalsOf } from "./entry-totals.ts";
import { listedAmount } from "./listed-amount.ts";

const MOB = 10n ** 12n;

test("totals add up to the displayed balance, counting each gift once", () => {
  expect(totalsOf(giftHistory)).toEqual([
    { tokenId: 0n, received: 102n * MOB, sent: 7n * MOB, fees: 1_600_000_000n },
  ]);
});

test("lists a gift by its value, and an entry that moved nothing else by its fee", () => {
  expect(giftHistory.map((entry) => [entry.category, listedAmount(entry)])).toEqual([
    ["merged", { value: -400_000_000n, sign: "always" }],
    ["giftCanceled", { value: 2n * MOB, sign: "always" }],
    ["giftCreated", { value: -2n * MOB, sign: "always" }],
    ["giftClaimed", { value: 5n * MOB, sign: "none" }],
    ["giftCreated", { value: -5n * MOB, sign: "always" }],
    ["received", { value: 100n * MOB, sign: "always" }],
  ]);
});
