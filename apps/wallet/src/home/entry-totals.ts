import type { HistoryEntry } from "../session/session.ts";

/** The totals received and paid in one token, excluding fees. */
export interface EntryTotals {
  readonly tokenId: bigint;
  readonly received: bigint;
  readonly paid: bigint;
}

/** Returns the totals for each token, sorted by token id. */
export function totalsOf(entries: readonly HistoryEntry[]): readonly EntryTotals[] {
  const totals = new Map<bigint, { received: bigint; paid: bigint }>();
  for (const { kind, tokenId, amount } of entries) {
    const sums = totals.get(tokenId) ?? { received: 0n, paid: 0n };
    totals.set(tokenId, sums);
    sums[kind === "received" ? "received" : "paid"] += amount;
  }
  return [...totals]
    .map(([tokenId, sums]) => ({ tokenId, ...sums }))
    .sort((a, b) => (a.tokenId < b.tokenId ? -1 : 1));
}
