import { expect, test } from "vitest";
import { explainFailure } from "../../payments/explain-failure.ts";
import { MemoryWallet } from "../../session/testing/memory-wallet.ts";
import { quoteFee, SpendReview } from "../../spend/spend-review.ts";
import { findGoneState, lookUpGift } from "./gift-preview.ts";

const MOB = 10n ** 12n;

test("reports a gift as gone if its sender cancels it during the claim's review", async () => {
  await using account = new MemoryWallet([3n * MOB]);
  const sender = await account.open();
  const recipient = await account.openStranger();
  const { code } = await sender.gifts.create(MOB);
  expect(await lookUpGift(recipient, code)).toMatchObject({ state: "claimable" });
  const review = new SpendReview({
    quote: () => quoteFee(recipient, 0n),
    send: async (maxFee) => (await recipient.gifts.claim(code, { maxFee })).id,
  });
  await review.quote();
  expect(findGoneState(review.state.value)).toBeUndefined();

  await (await sender.gifts.cancel(code)).confirmed();
  await review.confirm(review.state.value);
  expect(findGoneState(review.state.value)).toBe("claimed");
});

test.each([
  ["giftCancelled", "cancelled"],
  ["spentElsewhere", "claimed"],
  ["unreachable", undefined],
] as const)("derives the gift's state from the failure %s", (reason, state) => {
  expect(findGoneState({ is: "failed", reason })).toBe(state);
});

test.each([
  ["claimGift", "inputSpent", /claimed or canceled/],
  ["cancelGift", "inputSpent", /claimed or canceled/],
  ["claimGift", "expired", /expired/],
  ["pay", "inputSpent", /used elsewhere/],
] as const)("explains a %s payment that failed with %s", (purpose, reason, expected) => {
  expect(explainFailure({ purpose, status: { state: "void", reason } })).toMatch(expected);
});
