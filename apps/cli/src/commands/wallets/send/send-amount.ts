import { abortable } from "@mobilecoin-ts/runtime";
import { type Quote, SdkError, type WaitOptions } from "@mobilecoin-ts/sdk";
import {
  type FoundRepeats,
  type RepeatCheck,
  type ReviewHooks,
  reviewCall,
} from "@mobilecoin-ts/sdk/internal/values";
import { requireAllowedFee } from "../../../wallet/fee-limit.ts";
import type { WalletScope } from "../../../wallet/wallet-scope.ts";
import type { WalletSession } from "../../../wallet/wallet-session.ts";
import { requireUnexpiredLink } from "./expired-request.ts";
import { reportRepeats } from "./report-repeats.ts";
import { confirmPayment, type PaymentOrder, RAISE_FEE } from "./review-payment.ts";

/**
 * Reviews the payment of an amount, and sends it after any merges that it needs. Resolves when a node has accepted it, or
 * if its key has already paid.
 *
 * @throws UserError if the user declines, and any error from `wallet.review` or its `confirm`.
 */
export async function sendAmount(
  scope: WalletScope,
  session: WalletSession,
  order: PaymentOrder,
  amount: bigint,
  untilAccepted: WaitOptions,
): Promise<void> {
  const { wallet, network, signal } = session;
  const { recipient, tokenId, idempotencyKey, maxFee, isNewKey, isKeyless } = order;
  const payee = { to: recipient.code ?? recipient.address, amount: { value: amount, tokenId } };
  const options = { idempotencyKey, ...(maxFee !== undefined && { maxFee }) };
  let merges = 0;
  let found: FoundRepeats | undefined;
  let repeats: RepeatCheck | undefined;
  const hooks: ReviewHooks = {
    signal,
    // A new key cannot have paid.
    findPaid: isNewKey ? async () => undefined : undefined,
    async quote(...args) {
      const quote = await wallet
        .quote(...args)
        .catch((error) => quoteAfterPending(session, order, amount, error));
      merges = quote.merges;
      return quote;
    },
    async inspect(repeats, period) {
      found = { repeats, period };
      reportRepeats(scope, order, repeats);
      await requireUnexpiredLink(session, order);
      return undefined;
    },
    confirm: (send) => send({ untilAccepted, ...(repeats && { repeats }) }),
  };
  const review = await abortable(reviewCall(wallet, { payee, options, isKeyless }, hooks), signal);

  if (!review.isPaid && found !== undefined) {
    // The review's fee exceeds the quote's if an earlier transaction with a higher one can still land.
    const fee = review.fee.value / BigInt(merges + 1);
    if (maxFee !== undefined) requireAllowedFee({ value: fee, tokenId }, maxFee, network, RAISE_FEE);
    repeats = await confirmPayment(scope, session, order, { amount, fee, merges }, found);
    // The deadline can pass during a prompt.
    await requireUnexpiredLink(session, order);
  }
  await session.approve();
  await review.confirm({ allowRepeat: true });
}

/**
 * Returns the cost of a payment whose quote has failed because it needs the change of a pending payment, and otherwise
 * throws the quote's error. A review normally waits for that change, but a command resubmits nothing until the user has
 * confirmed, so it might wait forever. `pay` waits instead.
 */
async function quoteAfterPending(
  { wallet, network }: WalletSession,
  { tokenId, maxFee }: PaymentOrder,
  amount: bigint,
  error: unknown,
): Promise<Quote> {
  const isPending = wallet.openPayments.some(
    (one) => one.tokenId === tokenId && one.status.state === "underWay",
  );
  if (!(isPending && error instanceof SdkError)) throw error;
  if (error.data.reserved === undefined && error.data.blocksBehind === undefined) throw error;
  const fee = await wallet.minimumFee(tokenId);
  requireAllowedFee({ value: fee, tokenId }, maxFee, network, RAISE_FEE);
  return { tokenId, amount, fee, merges: 0, total: amount + fee };
}
