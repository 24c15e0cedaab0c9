/** Checks history entries against the transactions of their blocks, which wallets cannot see. */
import { shortAddressHash } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { HistoryEntry } from "@mobilecoin-ts/sdk";
import { isAlwaysDelivered } from "../world/fixtures.ts";
import { BURN, GIFT, isOwn, UNTRACKED } from "../world/parties.ts";
import { isCopiedClaim } from "./check-payments.ts";
import type { History, Listing, Violation } from "./history.ts";
import { fulfills, gainOf, sumOf, type Terms } from "./intent.ts";
import { type LandedTx, type LedgerFacts, listOutputKeys, openOutput } from "./read-ledger.ts";

const TOKENS = [0n, 1n];

/** One block of a listing, with the truth about it. */
interface ListedBlock {
  readonly history: History;
  readonly listing: Listing;
  readonly entries: readonly HistoryEntry[];
  readonly transactions: readonly LandedTx[];
  readonly received: LedgerFacts["coins"];
  readonly spent: LedgerFacts["coins"];
  /** Whether the wallet must know every output that the account received or spent in the block. */
  readonly isVisible: boolean;
}

/** Checks that each history is ordered, adds up to the balance, and describes every block correctly. */
export function* checkEntries(history: History, facts: LedgerFacts): Iterable<Violation> {
  for (const listing of history.listings) {
    for (const problem of checkListing(history, listing, facts))
      yield { property: "wrongEntry", message: `the history of ${listing.balance.by} ${problem}` };
  }
}

function* checkListing(
  history: History,
  listing: Listing,
  { coins, transactions }: LedgerFacts,
): Iterable<string> {
  const { entries, balance } = listing;
  if (new Set(entries.map(({ id }) => id)).size < entries.length) yield "repeats an id";
  if (entries.some(({ blockIndex }, i) => blockIndex > (entries[i - 1]?.blockIndex ?? blockIndex)))
    yield "is not ordered from newest to oldest";
  const isVerified = balance.unverified.size === 0;
  for (const tokenId of isVerified ? TOKENS : []) {
    const [sum, total] = [sumChanges(entries, tokenId), balance.totals.get(tokenId) ?? 0n];
    if (sum !== total) yield `adds up to ${sum} of token ${tokenId}, but the balance is ${total}`;
  }
  for (const index of new Set([...entries, ...coins, ...transactions].map(({ blockIndex }) => blockIndex))) {
    if (index >= balance.blockCount) continue;
    const isInBlock = ({ blockIndex }: { readonly blockIndex: bigint }) => blockIndex === index;
    const received = coins.filter(isInBlock);
    const spent = coins.filter(({ spentIn }) => spentIn === index);
    const isFound = [...received, ...spent].every(
      ({ holder, blockIndex, txOut }) =>
        holder !== UNTRACKED &&
        !(balance.isViewOnly && holder === GIFT) &&
        (blockIndex < balance.fullyScanned || isAlwaysDelivered(txOut)),
    );
    const block = {
      history,
      listing,
      entries: entries.filter(isInBlock),
      transactions: transactions.filter(isInBlock),
      received,
      spent,
      isVisible: isVerified && isFound,
    };
    for (const problem of checkBlock(block)) yield `is wrong in block ${index}: ${problem}`;
  }
}

function* checkBlock(block: ListedBlock): Iterable<string> {
  for (const entry of block.entries)
    for (const problem of checkEntry(block, entry)) yield `the ${entry.kind} entry ${problem}`;
  if (!block.isVisible) return;
  for (const tokenId of TOKENS) {
    const change = sumOf(block.received, tokenId) - sumOf(block.spent, tokenId);
    yield* compare(`the change of token ${tokenId}`, sumChanges(block.entries, tokenId), change);
  }
  for (const landed of block.transactions) yield* checkListed(block, landed);
}

/** Checks that a transaction that needed the account's spend key is listed, with the right origin. */
function* checkListed(
  { history, listing, entries, transactions }: ListedBlock,
  landed: LandedTx,
): Iterable<string> {
  if (landed.spent.every(({ holder, value }) => holder === GIFT || value === 0n)) return;
  const sources = history.exposures.filter(({ fingerprint }) => fingerprint === landed.fingerprint);
  const requests = history.requests.filter(
    ({ store, intent }) => store === listing.store && fulfills(landed, intent.terms),
  );
  // If an adversary pays for copies of a cancellation's outputs, the block looks as if the cancellation had landed.
  const isImitated = history.requests.some(
    ({ store, intent }) =>
      store === listing.store &&
      intent.terms.kind === "collect" &&
      landed.keyImages.includes(intent.terms.keyImage) &&
      isCopiedClaim(intent, transactions, history) &&
      !isCopiedClaim(intent, [landed], history),
  );
  if (isImitated) return;
  const isOffered = requests.some(({ intent }) => intent.terms.kind === "offer");
  const isLocal = sources.some(({ store }) => store === listing.store);
  if (isLocal && listing.isSettled) {
    const own = entries.filter((entry) => sharesOutput(entry, landed));
    yield* compare(
      "the origin of this store's transaction",
      own.map(({ origin }) => origin).join(),
      "thisStore",
    );
  } else if (sources.length === 0 && isOffered) {
    if (!entries.some(({ kind }) => kind === "swap")) yield "a taken offer is not listed as a swap";
  } else if (!isLocal && !(sources.some(({ store }) => store === "builder") && requests.length > 0)) {
    const origins = listing.isSettled ? ["otherDevice"] : ["otherDevice", "unsettled"];
    if (!entries.some(({ origin }) => origins.includes(origin))) yield "another device's spend is hidden";
  }
}

function* checkEntry(block: ListedBlock, entry: HistoryEntry): Iterable<string> {
  const { history, listing, transactions, received, spent } = block;
  if (entry.amount.value < 0n) yield "has a negative amount";
  if (entry.origin === "unsettled") {
    if (listing.isSettled) yield "is unsettled, although every payment has ended";
    return;
  }
  const created = listOutputKeys([
    ...received.map(({ txOut }) => txOut),
    ...transactions.flatMap(({ tx }) => tx.prefix.outputs),
  ]);
  const keys = entry.outputKeys.map((key) => bytesToHex(key));
  if (keys.some((key) => !created.includes(key))) yield "has an output that is not in the block";
  if (entry.origin === "otherDevice" && block.isVisible && spent.length === 0)
    yield "reports a spend, but the account spent nothing";
  // If the account also spent in the block, memos alone cannot tell its real change from a forged copy.
  const isForged = transactions.some(({ tx }) => history.forgeries.some((forgery) => forgery.tx === tx));
  if (isForged && spent.length > 0 && entry.origin !== "thisStore" && entry.paymentId === undefined) return;
  if (entry.kind === "received" && keys.length > 0) {
    const coins = received.filter(({ txOut }) => keys.includes(bytesToHex(txOut.publicKey)));
    yield* compare("amount", entry.amount.value, sumOf(coins, entry.amount.tokenId));
  }
  const related = transactions.filter((one) => sharesOutput(entry, one));
  const landed = related.find((one) => one.spent.length > 0) ?? related[0];
  const isIncome = entry.kind === "received" && !entry.isIncomplete && entry.counterparties.length === 0;
  if (isIncome && entry.origin === "thisStore" && landed?.spent.length) yield "lists change as income";
  if (entry.origin === "thisStore") {
    if (landed === undefined) yield "has no transaction";
    else yield* checkStored(block, entry, landed);
    return;
  }
  if (entry.attemptId !== undefined) yield "names an attempt, although this store did not make it";
  const intents = history.intentsOfPayment(entry.paymentId, listing.store);
  if (intents.length > 0 && !related.some((one) => intents.some(({ terms }) => fulfills(one, terms))))
    yield `is not the transaction that paid "${entry.paymentId}"`;
  // Only a memo that the account wrote can be trusted.
  if (entry.fee === undefined || landed === undefined || landed.spent.length === 0 || !block.isVisible)
    return;
  yield* compare("fee", entry.fee.value, landed.tx.prefix.fee);
  const payees = landed.tx.prefix.outputs.flatMap((txOut) => openOutput(txOut) ?? []);
  const hashes = payees.map(({ holder }) => bytesToHex(shortAddressHash(holder.address)));
  const paysItself = payees.filter(({ holder, value }) => isOwn(holder) && value > 0n).length > 1;
  const external = payees.filter(({ holder }) => !isOwn(holder));
  if (entry.kind === "selfTransfer")
    yield* compare("amount that left the account", sumOf(external, entry.amount.tokenId), 0n);
  if (entry.kind !== "sent" || paysItself) return;
  yield* compare("amount", entry.amount.value, sumOf(external, entry.amount.tokenId));
  if (entry.counterparties.some(({ addressHash }) => !hashes.includes(bytesToHex(addressHash))))
    yield "names a payee that its transaction did not pay";
}

/** Checks an entry that claims to be one of the store's payments or offers. */
function* checkStored(block: ListedBlock, entry: HistoryEntry, landed: LandedTx): Iterable<string> {
  const { history, listing, isVisible } = block;
  const { paymentId, attemptId } = entry;
  // An offer has no payment, and a crash can lose the id that the wallet generated for a payment.
  const named = history.intentsOfPayment(paymentId, listing.store);
  const requested = history.requests
    .filter(({ store }) => store === listing.store)
    .map(({ intent }) => intent);
  const intents = named.length > 0 ? named : requested;
  const fulfilled = intents.filter(({ terms }) => fulfills(landed, terms));
  if (fulfilled.length === 0) {
    if (!intents.some((intent) => isCopiedClaim(intent, block.transactions, history)))
      yield `is not the transaction of "${paymentId}"`;
    return;
  }
  if (paymentId !== undefined) {
    const attempt = history.findExposure(attemptId);
    const isResigned = attempt === undefined && history.isSignedOffline(landed.fingerprint);
    if (!isResigned && attempt?.fingerprint !== landed.fingerprint)
      yield "names an attempt that did not land";
    // If Fog never found the inputs of an adopted transaction, the wallet cannot know that the account paid its fee.
    if (isVisible || entry.fee !== undefined) yield* compare("fee", entry.fee?.value, landed.tx.prefix.fee);
    const showsGain = TOKENS.some((tokenId) => sumChanges([entry], tokenId) > gainOf(landed, tokenId));
    if (showsGain && !entry.isIncomplete) yield "lacks an input, but is not marked as incomplete";
  }
  if (!isVisible) return;
  for (const tokenId of TOKENS)
    yield* compare(`change of token ${tokenId}`, sumChanges([entry], tokenId), gainOf(landed, tokenId));
  const [fewest] = fulfilled
    .map(({ terms }) => [...checkTerms(entry, landed, terms)])
    .sort((a, b) => a.length - b.length);
  yield* fewest ?? [];
}

function* checkTerms(entry: HistoryEntry, landed: LandedTx, terms: Terms): Iterable<string> {
  const { kind, amount, proceeds, counterparties } = entry;
  if (terms.kind === "transfer") {
    const holders = terms.legs.map(({ holder }) => holder);
    const expected = holders.every(isOwn) ? "selfTransfer" : holders[0] === BURN ? "burn" : "sent";
    yield* compare("kind", kind, holders[0] === GIFT ? "giftFunded" : expected);
    yield* compare("amount", amount.value, sumOf(terms.legs, amount.tokenId));
    const payees = holders.filter((holder) => !isOwn(holder)).map(({ address }) => shortAddressHash(address));
    const listed = counterparties
      .filter((one) => one.subaddressIndex === undefined)
      .map((one) => one.addressHash);
    const describe = (hashes: readonly Uint8Array[]) =>
      hashes
        .map((hash) => bytesToHex(hash))
        .sort()
        .join();
    yield* compare("list of payees", describe(listed), describe(payees));
  } else if (terms.kind === "cancellation") {
    yield* compare("kind", kind, "selfTransfer");
    yield* compare("amount", amount.value, 0n);
  } else if (terms.kind === "swap" || terms.kind === "offer") {
    yield* compare("kind", kind, "swap");
    yield* compare("amount", amount.value, -gainOf(landed, amount.tokenId));
    yield* compare("return", proceeds?.value, gainOf(landed, 1n - amount.tokenId));
  } else {
    const kinds = terms.kind === "merge" ? ["merge"] : ["giftReceived", "giftCancelled", "swapCancelled"];
    if (!kinds.includes(kind)) yield `is not of kind ${kinds.join(" or ")}`;
    const outputs = landed.tx.prefix.outputs.flatMap((txOut) => openOutput(txOut) ?? []);
    yield* compare("amount", amount.value, sumOf(outputs, amount.tokenId));
  }
}

function* compare<T>(name: string, actual: T, expected: T): Iterable<string> {
  if (actual !== expected) yield `${name} is ${actual}, expected ${expected}`;
}

function sumChanges(entries: readonly HistoryEntry[], tokenId: bigint): bigint {
  return sumOf(
    entries.flatMap(({ balanceChanges }) => balanceChanges),
    tokenId,
  );
}

function sharesOutput({ outputKeys }: HistoryEntry, { tx }: LandedTx): boolean {
  const created = listOutputKeys(tx.prefix.outputs);
  return outputKeys.some((key) => created.includes(bytesToHex(key)));
}
