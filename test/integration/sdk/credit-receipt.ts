import type { OpenWallet } from "@mobilecoin-ts/client";

export interface Books {
  /** The first block whose payments can be credited from a receipt. */
  readonly cutoff: bigint;
  /** The public keys of the outputs that have been credited, in hex. */
  readonly creditedIds: Set<string>;
  /** The ids of the payment requests that the shop has created. */
  readonly requestIds: ReadonlySet<bigint>;
  /** The payments from before the cutoff, which a person must compare with the older records. */
  readonly toReview: Map<string, { name: string; value: bigint; blockIndex: bigint }>;
}

export async function creditReceipt(
  wallet: OpenWallet,
  books: Books,
  payer: { readonly name: string; readonly address: string; credit: bigint },
  receipt: string,
) {
  const status = await wallet.verifyReceipt(receipt, { from: payer.address });
  if (status.state !== "received") return status.state;
  const { publicKey, value, tokenId, blockIndex, paymentRequestId } = status;
  if (tokenId !== 0n) return "otherToken";
  if (paymentRequestId !== undefined && books.requestIds.has(paymentRequestId)) return "paysRequest";

  const id = Buffer.from(publicKey).toString("hex");
  if (books.creditedIds.has(id)) return "alreadyCredited";
  if (blockIndex < books.cutoff) {
    books.toReview.set(id, { name: payer.name, value, blockIndex });
    return "needsReview";
  }
  books.creditedIds.add(id);
  payer.credit += value;
  return "credited";
}
