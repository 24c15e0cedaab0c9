import type { HistoryEntry } from "../session/session.ts";
import { splitByToken } from "./entry-facts.ts";

/** The totals in one token. Over a full history without incomplete entries, `received - sent - fees` is the displayed balance. */
export interface EntryTotals {
  readonly tokenId: bigint;
  readonly received: bigint;
  readonly sent: bigint;
  readonly fees: bigint;
}

/** Returns the totals for each token, sorted by token id. */
export function totalsOf(entries: readonly HistoryEntry[]): readonly EntryTotals[] {
  const totals = new Map<bigint, { received: bigint; sent: bigint; fees: bigint }>();
  for (const entry of entries.flatMap(splitByToken)) {
    const { tokenId, change } = entry;
    // This is probably the change of a payment whose inputs the wallet has not found, so it is not income.
    if (entry.category === "incomplete" && change > 0n) continue;
    const sums = totals.get(tokenId) ?? { received: 0n, sent: 0n, fees: 0n };
    totals.set(tokenId, sums);
    if (change > 0n) sums.received += change;
    else sums.sent -= change;
    sums.fees += entry.fee;
  }
  return [...totals]
    .map(([tokenId, sums]) => ({ tokenId, ...sums }))
    .sort((a, b) => (a.tokenId < b.tokenId ? -1 : 1));
}
