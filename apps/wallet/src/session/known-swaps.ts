/**
 * The ledger shows a swap as an unrelated spend and income. Only the SDK's store links them, but backups omit it and
 * release 0.3 deleted taken offers from it. The vault's records restore the link without changing any balance.
 */
import { equalBytes } from "@mobilecoin-ts/crypto";
import type { HistoryEntry as LedgerEntry } from "@mobilecoin-ts/sdk";
import type { KnownSwap, OwnOffer } from "../vault/records/account-record.ts";

type Block = readonly LedgerEntry[];

/** Returns a block's entries, with one entry for each recorded swap that the SDK reports as two. */
export function joinSwaps(block: Block, swaps: readonly KnownSwap[]): Block {
  return swaps.reduce(joinSwap, block);
}

/** Returns a block's entries, with one entry for each of release 0.3's taken offers whose price the block paid. */
export function joinTakenOffers(block: Block, offers: readonly OwnOffer[]): Block {
  return offers.reduce(
    (entries, { bytes, fromBlock = 0n, untilBlock = 0n, terms: { gives, wants, partial } }) => {
      if (bytes !== undefined) return entries;
      const spend = findSpend(entries, gives.tokenId);
      if (spend === undefined || spend.blockIndex < fromBlock || spend.blockIndex >= untilBlock)
        return entries;
      const income = listIncome(entries, wants.tokenId).find(({ amount }) =>
        partial ? amount.value <= wants.value : amount.value === wants.value,
      );
      if (income === undefined) return entries;
      const convert = (paid: bigint) =>
        paid < wants.value ? (paid * gives.value) / wants.value : gives.value;
      // Partial fills round in the taker's favor by less than one unit.
      const isCovered = spend.amount.value <= convert(income.amount.value + 1n);
      const amount = isCovered ? spend.amount : { ...gives, value: convert(income.amount.value) };
      return joinSwap(entries, { ...income, amount, proceeds: income.amount });
    },
    block,
  );
}

function joinSwap(block: Block, { id, blockIndex, amount, proceeds, outputKeys }: KnownSwap): Block {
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

function findSpend(block: Block, tokenId: bigint): LedgerEntry | undefined {
  return block.find(
    ({ kind, fee, amount }) => kind === "sent" && fee === undefined && amount.tokenId === tokenId,
  );
}

function listIncome(block: Block, tokenId: bigint): Block {
  return block.filter(({ kind, amount }) => kind === "received" && amount.tokenId === tokenId);
}

/** Returns the rest of an entry after removing `part` of its amount, if there is any. */
function deduct(entry: LedgerEntry, part: bigint): Block {
  const amount = { ...entry.amount, value: entry.amount.value - part };
  const change = { ...amount, value: entry.kind === "sent" ? -amount.value : amount.value };
  return amount.value === 0n ? [] : [{ ...entry, amount, balanceChanges: [change] }];
}
