import { createIdempotencyKey } from "@mobilecoin-ts/sdk/worker";
import { getIntents } from "../../session/payments/use-intents.ts";
import type { TestBrowser } from "../../session/testing/test-browser.ts";
import { paymentSpend } from "../payment-spend.ts";
import { type Spend, SpendReview } from "../spend-review.ts";

/** Opens a tab that reviews and confirms spends as the screens do, without rendering them. It uses the first account by default. */
export async function openPayingTab(browser: TestBrowser, accountId?: string) {
  const { session } = await browser.openTab();
  if (accountId !== undefined) await session.chooseAccount(accountId);
  const account = session.account.value;
  await account.refresh();
  const spender = { ...account, session };

  /** Opens a review. Its `confirm` approves the repeats that it listed then, like a hold that starts immediately. */
  const reviewSpend = async (spend: Spend) => {
    const review = new SpendReview(spend, getIntents(session, account));
    await review.quote();
    const { repeats } = review;
    const shown = review.state.value;
    return { review, repeats, confirm: () => review.confirm(shown, repeats) };
  };
  const reviewPayment = (to: string, amount: bigint) =>
    reviewSpend(paymentSpend(spender, { id: createIdempotencyKey(), to, amount, tokenId: 0n }));
  return { ...spender, reviewSpend, reviewPayment };
}
