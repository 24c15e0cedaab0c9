/**
 * Joins one block with the journal. Each output that the account received or spent is explained exactly once, so the entries
 * add up to the balance. Stored payments and offers take their own outputs first, by key image and public key. Memos explain
 * only the rest, so a stored payment can neither hide another device's spend nor make a forged memo look funded.
 */

import { CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import type { AccountBlock } from "../account/archive/account-blocks.ts";
import type { MemoReader } from "../account/memo-reader.ts";
import { isGift } from "../account/outputs/wallet-tx-out.ts";
import { findSyncedGift } from "../gifts/gift.ts";
import type { PaymentContext } from "../payments/context.ts";
import type { PaymentSummary } from "../payments/journal/state.ts";
import type { OfferLog } from "../swaps/offer-log.ts";
import { type Explanation, type Flows, includesKey, locateEntry, subtractFlows } from "./block-flows.ts";
import type { HistoryEntry } from "./entry.ts";
import { readMemoEntries } from "./memo-entries.ts";
import { explainOffer } from "./offer-entries.ts";
import { findOwnClaimedGift, joinOwnClaims } from "./own-claim.ts";
import { joinOwnSwap } from "./own-swap.ts";
import { explainPayment, listPayees } from "./payment-entries.ts";

/** A stored payment, with the block's keys that led to it. */
interface Candidate {
  readonly record: PaymentSummary;
  readonly keys: Uint8Array[];
}

/**
 * Returns each block's entries, ordered by id. The ledger does not order the transactions of a block.
 *
 * @param offerLog Without it, a taken offer is an unexplained spend, and no block is downloaded.
 */
export async function readBlockEntries(
  context: PaymentContext,
  offerLog: OfferLog | undefined,
  memos: MemoReader,
  blocks: readonly AccountBlock[],
): Promise<HistoryEntry[][]> {
  const { journal } = context.pipeline;
  const sole = await findSolePayments(context, blocks);
  const matches = [
    ...(await journal.findByKeys(blocks.filter((block) => !sole.has(block)).flatMap(listKeys))),
  ];
  return Promise.all(
    blocks.map((block) => {
      const keys = listKeys(block);
      const record = sole.get(block);
      const candidates = record
        ? [{ record, keys: [...keys] }]
        : rankCandidates(keys, matches.splice(0, keys.length));
      return joinBlock(context, offerLog, memos, block, candidates);
    }),
  );
}

/**
 * Returns the blocks in which one confirmed payment accounts for every key. This is the usual case, and it needs one
 * index lookup per block instead of one per key.
 */
async function findSolePayments({ pipeline }: PaymentContext, blocks: readonly AccountBlock[]) {
  const spending = blocks.filter(({ spent }) => spent.length > 0);
  const matches = await pipeline.journal.findByKeys(spending.map(({ spent }) => spent[0]!.keyImage));
  const sole = new Map<AccountBlock, PaymentSummary>();
  for (const [i, block] of spending.entries()) {
    const record = matches[i]?.[0]?.record;
    if (record?.state.kind !== "paid" || record.state.blockIndex !== block.blockIndex) continue;
    const attempt = record.attempts.at(-1);
    if (attempt === undefined || record.terms.purpose === "adopted") continue;
    const own = [...attempt.keyImages, ...attempt.outputs.map(({ publicKey }) => publicKey)];
    if (listKeys(block).every((key) => includesKey(own, key))) sole.set(block, record);
  }
  return sole;
}

function listKeys({ received, spent, locks }: AccountBlock): readonly Uint8Array[] {
  return [
    ...received.map(({ txOut }) => txOut.publicKey),
    ...spent.map(({ keyImage }) => keyImage),
    ...locks.map(({ publicKey }) => publicKey),
  ];
}

async function joinBlock(
  context: PaymentContext,
  offerLog: OfferLog | undefined,
  memos: MemoReader,
  block: AccountBlock,
  candidates: readonly Candidate[],
): Promise<HistoryEntry[]> {
  const entries: HistoryEntry[] = [];
  let rest: Flows = block;
  const add = (explanation: Explanation | undefined) => {
    if (explanation === undefined) return;
    entries.push(explanation.entry);
    rest = subtractFlows(rest, explanation.flows);
  };
  for (const { record } of candidates) add(explainPayment(memos, rest, record));
  const readRest = () =>
    joinOwnClaims(context.account, rest, readMemoEntries(memos, rest)).map((entry) =>
      mayIncludeChange(context, entry) ? { ...entry, isIncomplete: true } : entry,
    );
  const unexplained = readRest();
  let external = joinOwnSwap(rest, unexplained);
  if (external === undefined) {
    const before = rest;
    if (offerLog !== undefined)
      for (const input of rest.spent) add(await explainOffer(context, offerLog, rest, input));
    external = rest === before ? unexplained : readRest();
  }
  for (const candidate of candidates) {
    // The transaction that paid the key may be explained already, as an adopted payment.
    if (!entries.some((entry) => hasOutput(entry, candidate.keys)))
      linkPaidKey(memos, rest, candidate, external);
  }
  for (const entry of external) {
    // A taken offer has no memo that states a fee.
    const mayBeOffer = entry.kind === "sent" && entry.fee === undefined && entry.paymentId === undefined;
    entries.push(mayBeOffer && !offerLog?.covers(block.blockIndex) ? { ...entry, origin: "unknown" } : entry);
  }
  for (const [i, entry] of entries.entries()) {
    const gift = findGiftOutput(block, entry) ?? findOwnClaimedGift(context.account, block, entry);
    const giftNote = gift && (await findSyncedGift(context, gift.txOut.publicKey))?.note;
    if (giftNote) entries[i] = { ...entry, giftNote };
  }
  return entries.sort((a, b) => (a.id < b.id ? -1 : 1));
}

/** Returns the gift output that an entry created or spent, if any. */
function findGiftOutput(block: Flows, { id, kind, outputKeys }: HistoryEntry) {
  if (kind === "giftClaimed")
    return block.spent.find(({ txOut }) => locateEntry(block, txOut.publicKey).id === id);
  if (kind !== "giftFunded" && kind !== "giftCancelled") return undefined;
  const created = block.received.filter(({ txOut }) => includesKey(outputKeys, txOut.publicKey));
  if (kind === "giftFunded") return created.find(isGift);
  return block.spent.find(({ globalIndex }) =>
    created.some(({ memo }) => memo?.kind === "giftCodeCancellation" && memo.globalIndex === globalIndex),
  );
}

/** Returns whether an outflow without a memo may include change that went to an untracked subaddress. */
function mayIncludeChange(
  { source }: PaymentContext,
  { kind, fee, blockIndex, amount }: HistoryEntry,
): boolean {
  if (kind !== "sent" || fee !== undefined) return false;
  return source.outputs
    .listUntracked()
    .some((output) => output.blockIndex === blockIndex && output.amount.tokenId === amount.tokenId);
}

/** Returns the payments that share a key with a block. Paid payments come first, and originals precede adopted copies. */
function rankCandidates(
  keys: readonly Uint8Array[],
  matchesByKey: readonly (readonly Pick<Candidate, "record">[])[],
): readonly Candidate[] {
  const candidates = new Map<string, Candidate>();
  for (const [i, matches] of matchesByKey.entries()) {
    for (const { record } of matches) {
      candidates.set(record.id, { record, keys: [...(candidates.get(record.id)?.keys ?? []), keys[i]!] });
    }
  }
  const rank = ({ record }: Candidate) =>
    (record.state.kind === "paid" ? 0 : 2) + Number(record.terms.purpose === "adopted");
  return [...candidates.values()].sort((a, b) => rank(a) - rank(b));
}

function hasOutput({ outputKeys }: HistoryEntry, keys: readonly Uint8Array[]): boolean {
  return outputKeys.some((key) => includesKey(keys, key));
}

/** If another device paid a stored payment in this block, adds the payment's id and payees to its entry in `entries`. */
function linkPaidKey(
  memos: MemoReader,
  block: Flows,
  { record: { id, state, attempts, terms }, keys }: Candidate,
  entries: HistoryEntry[],
): void {
  if (state.kind !== "paid" || state.blockIndex !== block.blockIndex || attempts.length > 0) return;
  const spends = entries.filter(({ origin, kind }) => origin === "otherDevice" || kind === "giftReceived");
  const payees = listPayees(memos, block, state.outputs);
  const payeeHashes = payees.map(({ addressHash }) => addressHash);
  // A dedicated lock identifies the block, but nothing links it to its change. That is enough only if the block shows no
  // other transaction of the account. The terms can rule out that one spend, but they never select among several.
  const isOnlySpend = (spend: HistoryEntry) =>
    spends.length === 1 &&
    block.received.every(
      ({ subaddressIndex, amount, txOut }) =>
        subaddressIndex !== CHANGE_SUBADDRESS ||
        amount.value === 0n ||
        includesKey([...keys, ...spend.outputKeys], txOut.publicKey),
    );
  const fitsTerms = ({ amount, counterparties }: HistoryEntry) =>
    amount.value === terms.amount &&
    amount.tokenId === terms.tokenId &&
    counterparties.every(({ addressHash }) => includesKey(payeeHashes, addressHash));
  // An adopted transaction has no terms. Instead, it must share one of the account's outputs, such as its lock.
  const sharesOutput = () =>
    [...block.locks, ...block.received.map(({ txOut }) => txOut)].some(({ publicKey }) =>
      includesKey(keys, publicKey),
    );
  const entry =
    spends.find((spend) => hasOutput(spend, keys)) ??
    spends.filter(isOnlySpend).find(terms.purpose === "adopted" ? sharesOutput : fitsTerms);
  if (entry === undefined || entry.paymentId !== undefined) return;
  // Spends without memos share one entry, so a payment's id could make an unrelated spend look legitimate.
  if (entry.kind === "sent" && entry.fee === undefined && block.spent.length > 1) return;
  const legKeys = state.outputs.map(({ publicKey }) => publicKey);
  entries[entries.indexOf(entry)] = {
    ...entry,
    paymentId: id,
    counterparties: payees.length > 0 ? payees : entry.counterparties,
    outputKeys: [...legKeys, ...entry.outputKeys.filter((key) => !includesKey(legKeys, key))],
  };
}
