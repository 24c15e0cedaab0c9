import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { type Counterparty, isChange } from "./memo-reader.ts";
import type { UnverifiedTxOut } from "./outputs/wallet-tx-out.ts";

/** A received payment whose memo names a payment request. */
export interface RequestPayment {
  /** Marks an incoming payment. */
  readonly kind: "received";
  /** The index of the block that contains the payment. */
  readonly blockIndex: BlockIndex;
  /** The block's timestamp in Unix seconds, if known. */
  readonly time: bigint | undefined;
  /** The token of `amount`. MOB is 0. */
  readonly tokenId: bigint;
  /** The amount in smallest units. */
  readonly amount: bigint;
  /** The sender that the memo names. It is not authenticated, so it has no `contact`. */
  readonly counterparty: Counterparty;
  /** The subaddress that received the payment. */
  readonly subaddressIndex: bigint;
  /** The payment request id in the memo. Anyone who knows a request's id can put it in a memo. */
  readonly paymentRequestId: bigint;
}

/** Returns the incoming payments among `outputs` by request id, oldest first. */
export function groupPaidRequests(
  outputs: readonly UnverifiedTxOut[],
): ReadonlyMap<bigint, readonly RequestPayment[]> {
  const payments = outputs.flatMap((output): RequestPayment | [] => {
    const { memo, amount, blockIndex, receivedAt, subaddressIndex } = output;
    if (memo?.kind !== "authenticatedSenderWithPaymentRequestId" || isChange(output)) return [];
    return {
      kind: "received",
      blockIndex,
      time: receivedAt,
      tokenId: amount.tokenId,
      amount: amount.value,
      counterparty: { addressHash: memo.senderHash, contact: undefined },
      subaddressIndex,
      paymentRequestId: memo.paymentRequestId,
    };
  });
  payments.sort((a, b) => Number(a.blockIndex - b.blockIndex));
  return Map.groupBy(payments, ({ paymentRequestId }) => paymentRequestId);
}
