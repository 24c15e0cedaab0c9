/**
 * Locates the recent and the undecided payments, so that finding them does not get slower as the history grows.
 *
 * Invariant: a complete index covers every listed payment's creation time and every closed payment's state. It is a field
 * of the journal index's head, so it changes atomically with the list and the open set. A writer that does not know
 * the field drops it, so an index that has missed a change does not exist. Extra entries are harmless, because
 * every result is checked against its record.
 */
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { f, message } from "@mobilecoin-ts/wire";
import { findOutcome, type PaymentSummary } from "./state.ts";

const RANKING_SIZE = 16;

interface Ranked {
  readonly key: string;
  readonly value: bigint;
}

/** The keys with the highest values. No omitted key has a value above `floor`. */
interface Ranking {
  readonly entries: readonly Ranked[];
  readonly floor: bigint;
}

export interface RecencyIndex {
  /** A random id while the index is being built, or an empty string once it is complete. */
  readonly buildId: string;
  /** The page numbers of the list of all payments, ranked by their latest creation time. */
  readonly created: Ranking;
  /** The ids of the paid payments, ranked by block index. */
  readonly paid: Ranking;
  readonly undecided: readonly { readonly id: string }[];
}

/** The thresholds above which a payment is recent. */
export interface Recency {
  /** Milliseconds since the Unix epoch. */
  readonly createdAfter: bigint;
  readonly paidAfter: BlockIndex;
}

const rankingCodec = message<Ranking>("Ranking", {
  entries: f.repeated(1, message<Ranked>("Ranked", { key: f.string(1), value: f.uint64(2) })),
  floor: f.uint64(2),
});

export const recencyIndexCodec = message<RecencyIndex>("RecencyIndex", {
  buildId: f.string(1),
  created: f.message(2, rankingCodec),
  paid: f.message(3, rankingCodec),
  undecided: f.repeated(4, message("UndecidedPayment", { id: f.string(1) })),
});

const EMPTY_RANKING: Ranking = { entries: [], floor: 0n };

/** The complete index of a journal without payments. */
export const EMPTY_RECENCY: RecencyIndex = {
  buildId: "",
  created: EMPTY_RANKING,
  paid: EMPTY_RANKING,
  undecided: [],
};

/** Returns whether a payment is recent or has an unknown outcome. */
export function isRecentOrUnknown(record: PaymentSummary, { createdAfter, paidAfter }: Recency): boolean {
  if (findOutcome(record) === "unknown") return true;
  if (record.createdAt > createdAfter) return true;
  return record.state.kind === "paid" && record.state.blockIndex > paidAfter;
}

/** Returns the index after a payment has been listed on a page. */
export function addCreation(index: RecencyIndex, page: number, createdAt: bigint): RecencyIndex {
  return { ...index, created: rank(index.created, [{ key: String(page), value: createdAt }]) };
}

/** Returns the index after a payment has reached a state. */
export function addState(index: RecencyIndex, { id, state }: PaymentSummary): RecencyIndex {
  const others = index.undecided.filter((entry) => entry.id !== id);
  return {
    ...index,
    paid: state.kind === "paid" ? rank(index.paid, [{ key: id, value: state.blockIndex }]) : index.paid,
    undecided: state.kind === "undecided" ? [...others, { id }] : others,
  };
}

/** Returns the complete index, from the result of a scan and the changes that writers have recorded during it. */
export function completeIndex(scanned: RecencyIndex, changes: RecencyIndex): RecencyIndex {
  const merge = (a: Ranking, b: Ranking) => rank(a.floor > b.floor ? { ...b, floor: a.floor } : b, a.entries);
  const undecided = new Set([...scanned.undecided, ...changes.undecided].map(({ id }) => id));
  return {
    buildId: "",
    created: merge(scanned.created, changes.created),
    paid: merge(scanned.paid, changes.paid),
    undecided: [...undecided].map((id) => ({ id })),
  };
}

/**
 * Returns the pages and the ids that include all closed payments for which `isRecentOrUnknown` is true. Returns undefined
 * if the index is incomplete, or if there are more recent payments than it holds.
 */
export function locateRecent(
  { buildId, created, paid, undecided }: RecencyIndex,
  { createdAfter, paidAfter }: Recency,
): { readonly pages: readonly number[]; readonly ids: readonly string[] } | undefined {
  if (buildId !== "" || created.floor > createdAfter || paid.floor > paidAfter) return undefined;
  const listAbove = ({ entries }: Ranking, threshold: bigint) =>
    entries.filter(({ value }) => value > threshold).map(({ key }) => key);
  return {
    pages: listAbove(created, createdAfter).map(Number),
    ids: [...listAbove(paid, paidAfter), ...undecided.map(({ id }) => id)],
  };
}

/** Adds entries to a ranking. A key keeps its highest value. */
function rank({ entries, floor }: Ranking, added: readonly Ranked[]): Ranking {
  const ranked = [...entries, ...added]
    .sort((a, b) => Number(b.value - a.value))
    .filter(({ key }, position, all) => all.findIndex((other) => other.key === key) === position);
  const omitted = ranked[RANKING_SIZE]?.value ?? 0n;
  return { entries: ranked.slice(0, RANKING_SIZE), floor: omitted > floor ? omitted : floor };
}
