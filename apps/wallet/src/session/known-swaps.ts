/**
 * The ledger shows a swap as an unrelated spend and income. Only the SDK's store links them, but backups omit it.
 * The vault's records restore the link without changing any balance.
 */
import { equalBytes } from "@mobilecoin-ts/crypto";
import type { HistoryEntry as LedgerEntry } from "@mobilecoin-ts/sdk";
import type { KnownSwap } from "../vault/records/account-record.ts";

type Block = readonly LedgerEntry[];

/** Returns a block's entries, with one entry for each recorded swap that the SDK reports as two. */
export function joinSwaps(block: Block, swaps: readonly KnownSwap[]): Block {
  return swaps.reduce(joinSwap, block);
}

/** Returns a block's entries, with the swap in place of its spend and its income if the block has both. */
export function joinSwap(block: Block, { id, blockIndex, amount, proceeds, outputKeys }: KnownSwap): Block {
  if (block[0]?.blockIndex !== blockIndex) return block;
  const spend = findSpend(block, amount.tokenId);
  const income = listIncome(block, proceeds.tokenId).find((entry) =>
    entry.outputKeys.some((key) => outputKeys.some((other) => equalBytes(key, other))),
  );
  if (spend === undefined || spend.amount.value < amount.value) return block;
  if (income === undefined || income.amount.value < proceeds.value) return block;
  // Spends without memos share one entry. Its id must stay in the history, because a warning can refer to it.
  const otherSpends = deduct(spend, amount.value);
  const swap: LedgerEntry = {
    ...spend,
    id: otherSpends.length > 0 ? id : spend.id,
    kind: "swap",
    isIncomplete: false,
    amount,
    proceeds,
    outputKeys,
    balanceChanges: [{ ...amount, value: -amount.value }, proceeds],
  };
  return block.flatMap((entry) => {
    if (entry === spend) return [swap, ...otherSpends];
    return entry === income ? deduct(income, proceeds.value) : entry;
  });
}

/** Returns the entry for a block's unexplained spends of a token. */
export function findSpend(block: Block, tokenId: bigint): LedgerEntry | undefined {
  return block.find(
    ({ kind, fee, amount }) => kind === "sent" && fee === undefined && amount.tokenId === tokenId,
  );
}

export function listIncome(block: Block, tokenId: bigint): Block {
  return block.filter(({ kind, amount }) => kind === "received" && amount.tokenId === tokenId);
}

/** Returns the rest of an entry after removing `part` of its amount, if there is any. */
function deduct(entry: LedgerEntry, part: bigint): Block {
  const amount = { ...entry.amount, value: entry.amount.value - part };
  const change = { ...amount, value: entry.kind === "sent" ? -amount.value : amount.value };
  return amount.value === 0n ? [] : [{ ...entry, amount, balanceChanges: [change] }];
}
