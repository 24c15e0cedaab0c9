import { decodeDetail } from "@mobilecoin-ts/sdk/internal/values";
import type { PagePayment } from "../session.ts";

export interface PaymentAmounts {
  /** The amount to show, or undefined if the account only moves its own funds and pays a fee. */
  readonly amount: bigint | undefined;
  /** The amount that a swap receives after the fee, which is paid in that token. */
  readonly received?: { readonly value: bigint; readonly tokenId: bigint };
}

/** Returns the amounts that describe a payment to the user. */
export function amountsOf(payment: PagePayment): PaymentAmounts {
  const { purpose, amount, fee = 0n } = payment;
  if (purpose === "merge" || purpose === "cancelSwap" || purpose === "adopted") return { amount: undefined };
  const { received } = decodeDetail(payment);
  if (received === undefined) return { amount };
  return { amount, received: { value: received.value - fee, tokenId: received.tokenId } };
}
