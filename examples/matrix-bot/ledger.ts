/** The steps that need the wallet itself, because they do not depend on any room. */
import { type OpenWallet, parseAmount, SdkError } from "@mobilecoin-ts/client";
import type { Books, Payment } from "./books.ts";

/** The most that the bot pays the network to finish or cancel a withdrawal that it has booked. */
export const FEE_LIMIT = parseAmount("1 MOB").value;

/** Returns a withdrawal's idempotency key. It is derived, because restored books must arrive at the same one. */
export const toWithdrawalKey = (commandId: string) => `withdraw ${commandId}`;

/** Returns terms that no withdrawal has. A payment with these terms is never sent. */
const createPlaceholder = (wallet: OpenWallet) => ({ to: wallet.address, amount: 1n });

/** Returns what an `IdempotencyKeyReused` error says about its key. Throws any other error. */
function readReuse(error: unknown): "cancelled" | "used" {
  if (!(error instanceof SdkError && error.is("IdempotencyKeyReused"))) throw error;
  return error.data.by === "cancellation" ? "cancelled" : "used";
}

/** Returns whether the store or the synced ledger has a payment with this key, for any address, that is not cancelled. */
export async function isKeyUsed(wallet: OpenWallet, idempotencyKey: string): Promise<boolean> {
  const stored = await wallet.payment(idempotencyKey);
  if (stored !== undefined) return !stored.isCancelled;
  return (
    (await wallet.checkPayment(createPlaceholder(wallet), { idempotencyKey }).catch(readReuse)) === "used"
  );
}

/**
 * Gives up a withdrawal, and refunds it only if the ledger shows its key as cancelled. If the payment lands first, the
 * debit stays. It is safe during an attempt to pay. If it rejects, call it again.
 */
export async function cancelWithdrawal(wallet: OpenWallet, books: Books, commandId: string): Promise<void> {
  const idempotencyKey = toWithdrawalKey(commandId);
  const cancel = async () => {
    // `cancel` needs a stored payment. A key that this store has never sent may still be pending from a lost store.
    if ((await wallet.payment(idempotencyKey)) === undefined) {
      await wallet.prepare(createPlaceholder(wallet), { idempotencyKey });
      await wallet.discard(idempotencyKey);
    }
    const { isCancelled } = await wallet.cancel(idempotencyKey, { maxFee: FEE_LIMIT });
    return isCancelled ? "cancelled" : "used";
  };
  if ((await cancel().catch(readReuse)) === "cancelled") books.refund(commandId);
}

/** Returns the wallet's incoming payments from a block on, under the ids that the chat gives them. */
export async function listIncoming(wallet: OpenWallet, firstBlock: bigint): Promise<Payment[]> {
  const payments: Payment[] = [];
  let before: string | undefined;
  do {
    const page = await wallet.history({ before });
    for (const { kind, blockIndex, amount, outputKeys } of page.entries) {
      if (blockIndex < firstBlock) return payments;
      const [key] = outputKeys;
      if (key !== undefined && (kind === "received" || kind === "giftReceived"))
        payments.push({
          id: Buffer.from(key).toString("hex"),
          amount,
          hint: `in block ${blockIndex}, from no room`,
        });
    }
    before = page.cursor;
  } while (before !== undefined);
  return payments;
}
