import type { PageWallet } from "@mobilecoin-ts/sdk/worker";
import type { PagePayment } from "../session/session.ts";

/** A payment's progress, which determines the actions available to the user. */
export type Progress =
  | { readonly step: "unsigned" }
  /** A payment is `late` once it has taken longer than a block normally does. */
  | { readonly step: "underWay" | "late" }
  | { readonly step: "refused"; readonly result: string }
  /** The payment can never be included in a block. */
  | { readonly step: "expired" | "spent" };

/** The time after which a payment is late, in milliseconds. Blocks normally take seconds. */
const LATE_MS = 60_000;

export function progressOf({ status, createdAt }: PagePayment, now = Date.now()): Progress {
  switch (status.state) {
    case "refused":
      return { step: "refused", result: status.result };
    case "void":
      return { step: status.reason === "inputSpent" ? "spent" : "expired" };
    case "unsigned":
      return { step: "unsigned" };
    default:
      return { step: now - createdAt.getTime() > LATE_MS ? "late" : "underWay" };
  }
}

/** Returns whether a failed payment can be retried here. Other kinds must be restarted from their own screens. */
export function canPayAgain({ purpose }: PagePayment): boolean {
  return purpose === "pay";
}

/**
 * Retries a payment with the same idempotency key, so at most one attempt succeeds. Throws the same errors as `pay`.
 */
export async function payAgain(wallet: Pick<PageWallet, "pay">, payment: PagePayment): Promise<void> {
  const { id, recipients, amount, tokenId, detail } = payment;
  const amounts = recipients.length === 1 ? [amount] : detail.split(" ").map(BigInt);
  const payees = recipients.map((to, index) => ({ to, amount: amounts[index]!, tokenId }));
  await wallet.pay(payees, { idempotencyKey: id });
}
