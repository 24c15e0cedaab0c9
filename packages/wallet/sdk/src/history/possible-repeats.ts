/** The rule by which every app selects the earlier payments that it names before the user confirms a new one. */
import type { Amount, BlockIndex } from "@mobilecoin-ts/transaction";
import { REPEAT_MS } from "../payments/model/keyless.ts";
import type { Payment } from "../payments/payment.ts";
import { isUnsynced } from "../payments/status.ts";
import type { HistoryEntry } from "./entry.ts";

type EarlierPayment = Pick<Payment, "id" | "outcome" | "status" | "amount" | "tokenId" | "createdAt">;

interface RepeatContext {
  /** The payment under review, if its amount is known. */
  readonly order: (Amount & { readonly id?: string }) | undefined;
  /** The newest history entries, which show when payments were confirmed. */
  readonly history: readonly Pick<HistoryEntry, "paymentId" | "time">[];
  /** The last block that the balance and the history include, if known. */
  readonly syncedBlock: BlockIndex | undefined;
  /** The current time in Unix milliseconds. */
  readonly now: number;
}

/**
 * Returns the payments that a new payment may repeat by accident: those whose outcome is unknown, those that the balance
 * does not show yet, and those of an equal amount that were created or confirmed in the last ten minutes. The caller
 * selects the payments to the same recipient.
 */
export function listPossibleRepeats<Earlier extends EarlierPayment>(
  payments: Iterable<Earlier>,
  { order, history, syncedBlock, now }: RepeatContext,
): Earlier[] {
  const justConfirmed = new Set(
    history.filter((entry) => isRecentEntry(entry, now)).map(({ paymentId }) => paymentId),
  );
  return [...payments].filter((payment) => {
    const { id, outcome, amount, tokenId, createdAt } = payment;
    if (outcome === "unknown") return id !== order?.id;
    if (outcome === "unpaid") return false;
    if (isUnsynced(payment, syncedBlock)) return true;
    if (amount !== order?.value || tokenId !== order.tokenId) return false;
    return justConfirmed.has(id) || now - createdAt.getTime() < REPEAT_MS;
  });
}

/** The parts of a history entry that `listRepeatedEntries` compares. */
export type EarlierEntry = Pick<HistoryEntry, "kind" | "amount" | "payeeCount" | "paymentId" | "time">;

/**
 * Returns the equal payments that the history shows in the last ten minutes, such as those of another device. It omits the
 * payments in `listed`, and batches, whose memo has only the total. The caller selects the entries with the same recipient.
 */
export function listRepeatedEntries<Entry extends EarlierEntry>(
  entries: readonly Entry[],
  listed: readonly Pick<Payment, "id">[],
  { order, now }: Pick<RepeatContext, "order" | "now">,
): Entry[] {
  const ids = new Set<string | undefined>(listed.map(({ id }) => id));
  return entries.filter((entry) => {
    const { kind, amount, payeeCount, paymentId } = entry;
    if (kind !== "sent" || payeeCount !== 1 || ids.has(paymentId)) return false;
    return amount.value === order?.value && amount.tokenId === order.tokenId && isRecentEntry(entry, now);
  });
}

/** Returns whether a history entry is recent enough to affect `listPossibleRepeats`. */
export function isRecentEntry({ time }: Pick<HistoryEntry, "time">, now: number): boolean {
  return time !== undefined && now - Number(time) * 1000 < REPEAT_MS;
}
