import { expect } from "vitest";
import type { HistoryEntry, HistoryOptions } from "../history/entry.ts";
import type { OpenWallet } from "../wallet/opened-wallet.ts";

/** Syncs a wallet and returns its history. Asserts that the ids are unique and that the entries add up to the balances. */
export async function readCheckedHistory(
  wallet: OpenWallet,
  options: HistoryOptions = {},
): Promise<readonly HistoryEntry[]> {
  const snapshot = await wallet.sync();
  const { entries } = await wallet.history(options);
  expect(new Set(entries.map(({ id }) => id)).size).toBe(entries.length);
  const changes = entries.flatMap(({ balanceChanges }) => balanceChanges);
  for (const token of [0n, 1n]) {
    const sum = changes.reduce(
      (total, { value, tokenId }) => (tokenId === token ? total + value : total),
      0n,
    );
    expect(sum).toBe(snapshot.balance(token).total);
  }
  return entries;
}

export const toMob = (value: bigint) => ({ value, tokenId: 0n });
