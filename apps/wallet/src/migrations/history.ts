/**
 * Matches the offers, recognized spends and notes that releases 0.2 and 0.3 stored with today's history entries. Those
 * records identify entries by amount or position, so they can only be converted together with the synced history.
 */
import type { HistoryEntry as LedgerEntry } from "@mobilecoin-ts/sdk";
import { findSpend, joinSwap, listIncome } from "../session/known-swaps.ts";
import type { AccountRecord, OwnOffer } from "../vault/records/account-record.ts";

type Block = readonly LedgerEntry[];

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

/**
 * Returns whether a spend of unknown origin may be the user's own offer. Releases 0.2 and 0.3 deleted taken offers from
 * the SDK's store, so the SDK cannot distinguish them from another device's spends.
 */
export function mayBeTakenOffer(
  { id, amount }: LedgerEntry,
  block: Block,
  { offers, hasTakenOffers }: AccountRecord,
): boolean {
  if (hasTakenOffers)
    return !joinTakenOffers(block, offers).some((entry) => entry.id === id && entry.kind === "sent");
  // Release 0.2 recorded no offers, but a swap always returns another token.
  return block.some((entry) => entry.amount.tokenId !== amount.tokenId);
}

/**
 * Returns a block's suspect spends, without those that the user recognized in release 0.3. That release listed each spend
 * by its amount and numbered equal ones, starting with the browser's own.
 *
 * @param measure Returns an entry's effect on the balance.
 */
export function omitRecognizedByAmount(
  suspects: Block,
  block: Block,
  recognized: ReadonlySet<string>,
  measure: (entry: LedgerEntry) => { readonly change: bigint },
): Block {
  const counts = new Map<string, number>();
  return [...block.filter(({ origin }) => origin === "thisStore"), ...suspects].filter((entry) => {
    const spend = `${entry.blockIndex}.${entry.amount.tokenId} ${measure(entry).change}`;
    const ordinal = counts.get(spend) ?? 0;
    counts.set(spend, ordinal + 1);
    return entry.origin !== "thisStore" && !recognized.has(`${spend} ${ordinal}`);
  });
}

/** Returns an entry's note keys in release 0.3, and then those in release 0.2, which lack the account's name. */
export function listFormerNoteKeys(
  name: string,
  positions: readonly string[],
): readonly (readonly string[])[] {
  return [positions.map((position) => `${name} ${position}`), positions];
}
