import { type PublicAddress, shortAddressHash } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { reasonOf, wallClock } from "@mobilecoin-ts/runtime";
import type { Amount, BlockIndex } from "@mobilecoin-ts/transaction";
import type { AccountSource } from "../account/account-source.ts";
import { readContact } from "../payments/contacts.ts";
import type { Journal } from "../payments/journal/journal.ts";
import type { PaymentSummary } from "../payments/journal/state.ts";
import { REPEAT_MS } from "../payments/model/keyless.ts";
import type { Payment } from "../payments/payment.ts";
import { describeProgress, isUnsynced } from "../payments/status.ts";
import type { HistoryEntry, HistoryOptions } from "./entry.ts";
import {
  type EarlierEntry,
  isRecentEntry,
  listPossibleRepeats,
  listRepeatedEntries,
} from "./possible-repeats.ts";

/** A payment under review. */
export interface RepeatQuery extends Amount {
  readonly to: PublicAddress | string;
  readonly idempotencyKey?: string | undefined;
  /** When the review was created, in Unix milliseconds. Every later payment counts as recent, however long the review is open. */
  readonly reviewedAt?: number | undefined;
}

export interface PossibleRepeats {
  /** The earlier payments to the recipient that the new one may repeat, oldest first. */
  readonly payments: readonly Payment[];
  /** The recent equal payments to the recipient that only the history shows, such as another device's, oldest first. */
  readonly entries: readonly DatedEntry[];
  /** Why the history was unreadable, if it was. Other devices' payments, and old ones that were just confirmed, are then missing. */
  readonly historyFailure: string | undefined;
}

type DatedEntry = EarlierEntry & Pick<HistoryEntry, "blockIndex" | "counterparties">;

export interface RepeatSources {
  readonly journal: Pick<Journal, "findSummary" | "list" | "listRecent">;
  readonly syncedBlock: BlockIndex;
  readonly toPayment: (record: PaymentSummary) => Payment;
  readonly hasSyncedLock: (id: string) => Promise<boolean>;
  readonly readHistory: (
    options: HistoryOptions,
  ) => Promise<{ readonly entries: readonly DatedEntry[]; readonly cursor?: string | undefined }>;
}

const PAGE_SIZE = 64;

/** Implements `WalletInternals.findPossibleRepeats`. Throws the store's errors, or the signal's abort reason. */
export async function readPossibleRepeats(
  sources: RepeatSources,
  { to: recipient, value, tokenId, idempotencyKey: id, reviewedAt = Infinity }: RepeatQuery,
  signal: AbortSignal | undefined,
): Promise<PossibleRepeats> {
  const { journal, syncedBlock } = sources;
  // A key that is in the ledger cannot make another payment.
  if (id !== undefined && (await isKeyUsed(sources, id)))
    return { payments: [], entries: [], historyFailure: undefined };

  const to = readContact(recipient, "the recipient");
  // Addresses that differ only in their Fog details belong to the same recipient.
  const isToRecipient = ({ cancels, terms }: PaymentSummary) =>
    cancels === undefined &&
    terms.recipients.some(({ spendPublicKey }) => equalBytes(spendPublicKey, to.spendPublicKey));

  const now = Math.floor(Math.min(wallClock.now(), reviewedAt));
  let historyFailure: string | undefined;
  const history = await readRecentHistory(sources, now, signal).catch(async (error: unknown) => {
    signal?.throwIfAborted();
    // A payment does not need the history, so an unreadable history must not stop it.
    if (await hasPayment(journal, isToRecipient, signal)) historyFailure = reasonOf(error);
    return [];
  });

  const recency = { createdAfter: BigInt(now - REPEAT_MS), paidAfter: syncedBlock };
  const justConfirmed = history.flatMap(({ paymentId }) => paymentId ?? []);
  const records = await journal.listRecent(recency, justConfirmed, signal);
  const order = { value, tokenId, ...(id !== undefined && { id }) };
  const candidates = records.filter(isToRecipient).map(sources.toPayment);
  const payments = listPossibleRepeats(candidates, { order, history, syncedBlock, now });

  const hash = shortAddressHash(to);
  const entries = listRepeatedEntries(history, payments, { order, now })
    .filter(({ counterparties }) => counterparties.some(({ addressHash }) => equalBytes(addressHash, hash)))
    .reverse();
  return { payments, entries, historyFailure };
}

/** Returns whether a payment is paid, and recent by the rule of `listPossibleRepeats`. It reads at most the payment's block. */
export async function isRecentlyPaid({ outputs }: AccountSource, payment: PaymentSummary): Promise<boolean> {
  if (payment.state.kind !== "paid") return false;
  const now = wallClock.now();
  if (now - Number(payment.createdAt) < REPEAT_MS) return true;
  if (isUnsynced(describeProgress(payment), outputs.blockCount - 1n)) return true;
  const { blockIndex } = payment.state;
  const blocks = await outputs.readBlocks({ from: blockIndex, to: blockIndex + 1n, limit: 1 });
  return blocks.some((block) => isRecentEntry(block, now));
}

async function isKeyUsed({ journal, hasSyncedLock }: RepeatSources, id: string): Promise<boolean> {
  return (await journal.findSummary(id))?.state.kind === "paid" || hasSyncedLock(id);
}

async function readRecentHistory(
  { readHistory }: RepeatSources,
  now: number,
  signal: AbortSignal | undefined,
): Promise<readonly DatedEntry[]> {
  const found: DatedEntry[] = [];
  let before: string | undefined;
  do {
    const { entries, cursor } = await readHistory({ before, signal });
    const recent = entries.filter((entry) => isRecentEntry(entry, now));
    found.push(...recent);
    before = recent.length > 0 ? cursor : undefined;
  } while (before !== undefined);
  return found;
}

/** Returns whether any payment matches. It may read the whole journal. */
async function hasPayment(
  journal: RepeatSources["journal"],
  matches: (record: PaymentSummary) => boolean,
  signal: AbortSignal | undefined,
): Promise<boolean> {
  for (let position = 0; ;) {
    signal?.throwIfAborted();
    const { records, next } = await journal.list(position, PAGE_SIZE);
    if (records.length === 0) return false;
    if (records.some(matches)) return true;
    position = next;
  }
}
