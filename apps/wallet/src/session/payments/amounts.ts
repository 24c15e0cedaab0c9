import type { PagePayment } from "../session.ts";

export interface PaymentAmounts {
  /** The amount to show, or undefined if the account only moves its own funds and pays a fee. */
  readonly amount: bigint | undefined;
  /** The amount that a swap receives after the fee, which is paid in that token. */
  readonly received?: { readonly value: bigint; readonly tokenId: bigint };
}

/** Returns the amounts that describe a payment to the user. */
export function amountsOf({ purpose, amount, detail, fee = 0n }: PagePayment): PaymentAmounts {
  if (purpose === "merge" || purpose === "cancelSwap" || purpose === "adopted") return { amount: undefined };
  if (purpose !== "swap") return { amount };
  const [value = 0n, tokenId = 0n] = detail.split(" ").map(BigInt);
  return { amount, received: { value: value - fee, tokenId } };
}
