import { UserError } from "@mobilecoin-ts/operations";
import { INTERNALS, isLinkExpired, readLinkTerms } from "@mobilecoin-ts/sdk/internal/values";
import type { WalletSession } from "../../../wallet/wallet-session.ts";
import { NOT_SENT, type PaymentOrder } from "./review-payment.ts";

/** Checks the deadline of the link in `--to`. @throws UserError if it has passed, and the key would make a new payment */
export async function requireUnexpiredLink(
  { wallet }: WalletSession,
  { recipient, idempotencyKey }: PaymentOrder,
): Promise<void> {
  const terms = readLinkTerms(recipient.code ?? "");
  if (terms.expiresAt === undefined || !isLinkExpired(terms, Date.now())) return;
  const state = (await wallet.payment(idempotencyKey))?.status.state;
  if (state === "paid" || state === "underWay" || (await wallet[INTERNALS].hasSyncedLock(idempotencyKey)))
    return;
  throw new UserError(`the payment link expired at ${new Date(terms.expiresAt * 1000).toISOString()}`, {
    advice: `ask the recipient for a new link, or to pay late, pass only the part before "?" to --to; ${NOT_SENT}`,
  });
}
