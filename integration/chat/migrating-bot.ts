import type { Amount, Conversation, OpenWallet, ReceiptMessage } from "@mobilecoin-ts/client";

export interface Books {
  /** The first block whose payments are credited from `received`. */
  readonly cutoff: bigint;
  /** Returns the state that a request to this user had at the cutoff, or undefined if there was no such request. */
  findOldRequest(user: string, requestId: bigint | undefined): "credited" | "open" | undefined;
  /** Credits the user, unless the id has been credited before. */
  creditOnce(id: string, user: string, amount: Amount): void;
}

export function creditReceived(books: Books, room: Conversation): void {
  for (const { id, from, amount, blockIndex, requestId } of room.received) {
    const paysOpenRequest = books.findOldRequest(from, requestId) === "open";
    if (blockIndex >= books.cutoff || paysOpenRequest) books.creditOnce(id, from, amount);
  }
}

/** Returns the receipt's state. If it is `pending` or `expired`, call this again later. */
export async function creditOldReceipt(
  books: Books,
  wallet: OpenWallet,
  user: string,
  message: ReceiptMessage,
) {
  const status = await wallet.acceptReceipt(message);
  if (status.state === "received" && status.blockIndex < books.cutoff) {
    const paysRequest = books.findOldRequest(user, status.paymentRequestId) !== undefined;
    if (!paysRequest) books.creditOnce(message.messageId, user, status.amount);
  }
  return status.state;
}
