/** Completes the records of cancellations that releases 0.5 and 0.8 stored. */
import type { Journal } from "../payments/journal/journal.ts";
import { isBeingSent } from "../payments/journal/state.ts";

const PAGE_SIZE = 64;

/**
 * Stops each open payment whose cancellation is being sent. Release 0.5 stored no cancel request with a cancellation, so
 * the payment would be sent again. Call this after the open payments are loaded, and before they are resumed.
 */
export async function stopCancelledPayments(pipeline: {
  readonly journal: Journal;
  stop(id: string): Promise<unknown>;
}): Promise<void> {
  const { journal } = pipeline;
  for (const record of [...journal.open.values()].filter(isBeingSent)) {
    const payment = record.cancels === undefined ? undefined : journal.open.get(record.cancels);
    if (payment === undefined || payment.cancelRequest !== undefined) continue;
    // Another process may have seen the cancellation expire, and reopened the payment.
    if (!isBeingSent(await journal.find(record.id))) continue;
    // A full store must still open. Both transactions are then sent, and the ledger accepts only one.
    await pipeline.stop(payment.id).catch(() => {});
  }
}

/**
 * Replaces the empty key in a set of saved cancellations' keys, because release 0.8 did not store the key in the record.
 * It reads the whole journal, and adds every key that was ever stopped.
 *
 * @param storeKey Adds a key to its record, if it has one, so that the next call needs no scan.
 */
export async function findMissingKeys(
  keys: Set<string>,
  journal: Journal,
  storeKey: (id: string) => Promise<unknown>,
): Promise<void> {
  if (!keys.delete("")) return;
  for (let position = 0; ;) {
    const page = await journal.list(position, PAGE_SIZE);
    if (page.records.length === 0) return;
    for (const { id } of page.records.filter(({ discards }) => discards > 0)) {
      await storeKey(id);
      keys.add(id);
    }
    position = page.next;
  }
}
