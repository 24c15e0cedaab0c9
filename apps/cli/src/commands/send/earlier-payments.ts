import type { PublicAddress } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { formatAmount, type HistoryEntry, type Payment } from "@mobilecoin-ts/sdk";
import { isRecentEntry, listPossibleRepeats } from "@mobilecoin-ts/sdk/internal/values";
import type { Terminal } from "../../terminal/terminal.ts";
import type { WalletSession } from "../../wallet/wallet-session.ts";
import type { PaymentOrder } from "./review-payment.ts";

/** Prints a warning for each earlier payment to the order's address that the order may repeat by accident. */
export async function warnOfEarlierPayments(
  { err }: Terminal,
  session: WalletSession,
  { to, tokenId, idempotencyKey: id }: PaymentOrder,
  value: bigint,
): Promise<void> {
  const { wallet, network } = session;
  // A key that is in the ledger cannot make another payment.
  if ((await wallet.payment(id))?.outcome === "paid" || (await wallet.hasSyncedLock(id))) return;
  const payments = await readPaymentsTo(session, to);
  if (payments.length === 0) return;

  const now = Date.now();
  const history = await readRecentHistory(session, now).catch((error: unknown) => {
    session.signal.throwIfAborted();
    // A payment does not need the history, so an unreadable history must not stop it.
    err.write(`warning: cannot check when earlier payments were confirmed: ${reasonOf(error)}\n`);
    return [];
  });
  const context = { order: { id, value, tokenId }, history, syncedBlock: wallet.blockCount - 1n, now };
  for (const payment of listPossibleRepeats(payments, context)) {
    const { status } = payment;
    const amount = formatAmount(payment, network);
    const fact =
      status.state === "paid"
        ? `this account already paid ${amount} to this address recently, in block ${status.blockIndex}`
        : `an earlier payment of ${amount} to this address has an unknown outcome, and may still complete`;
    err.write(`warning: ${fact}; this command makes an additional payment\n`);
  }
}

/** Reads the whole journal, because the open payments exclude the undecided ones, whose outcome is also unknown. */
async function readPaymentsTo({ wallet, signal }: WalletSession, to: PublicAddress): Promise<Payment[]> {
  // Addresses that differ only in their Fog details belong to the same recipient.
  const isRecipient = ({ spendPublicKey }: PublicAddress) => equalBytes(spendPublicKey, to.spendPublicKey);
  const found: Payment[] = [];
  let page = await wallet.payments();
  while (page.payments.length > 0) {
    signal.throwIfAborted();
    found.push(
      ...page.payments.filter(
        ({ cancels, recipients }) => cancels === undefined && recipients.some(isRecipient),
      ),
    );
    page = await wallet.payments({ after: page.cursor });
  }
  return found;
}

async function readRecentHistory({ wallet, signal }: WalletSession, now: number): Promise<HistoryEntry[]> {
  const found: HistoryEntry[] = [];
  let before: string | undefined;
  do {
    const { entries, cursor } = await wallet.history({ before, signal });
    found.push(...entries);
    before = entries.some((entry) => isRecentEntry(entry, now)) ? cursor : undefined;
  } while (before !== undefined);
  return found;
}
