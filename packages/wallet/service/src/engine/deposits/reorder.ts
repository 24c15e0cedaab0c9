/**
 * Finds the deposits that a cursor identifies when this feed orders them differently from the feed that issued the
 * cursor.
 */

import type { DepositRecord } from "../../model/records/deposit-record.ts";
import { type Mark, type ReceivedSet, toDigest, weightOf } from "../../storage/deposit-cursor.ts";
import { findReleasedSet } from "../../storage/migrations/released-cursors.ts";

/** The fields of a deposit that determine which cursors cover it. */
export type FeedRow = Pick<DepositRecord, "publicKey" | "blockIndex" | "globalIndex" | "isOwnTransfer">;

/** The maximum number of earlier feed states to search. Each search takes linear time. */
const MAX_EARLIER_STATES = 4;

/**
 * Returns the positions of `rows` in a new order: the deposits that `mark` identifies come first, and the remaining
 * deposits keep their relative order. Returns undefined if the identified deposits cannot be determined from the rows.
 */
export function reorder(rows: readonly FeedRow[], mark: Mark): readonly number[] | undefined {
  if (mark.count > rows.length) return undefined;
  const positions = rows.map((_, position) => position);
  const sorted = positions.toSorted((a, b) => compareInLedger(rows[a]!, rows[b]!));
  const received =
    "digest" in mark
      ? (findSet(rows, sorted, mark) ?? findRange(rows, sorted, mark))
      : findReleasedSet(rows, sorted, mark);
  if (received === undefined) return undefined;
  const isReceived = new Set(received);
  return [...received, ...positions.filter((position) => !isReceived.has(position))];
}

/**
 * Returns the feed lengths at which to try `reorder`. The current length comes first, followed by the lengths that the
 * feed had just before its most recent late deposits were appended.
 */
export function lengthsToTry(rows: readonly FeedRow[]): readonly number[] {
  const lengths = [rows.length];
  for (let i = rows.length - 1; i > 0 && lengths.length <= MAX_EARLIER_STATES; i--) {
    if (compareInLedger(rows[i - 1]!, rows[i]!) > 0) lengths.push(i);
  }
  return lengths;
}

/**
 * Tries to match a cursor whose reader has received all deposits up to some point in the ledger, with at most two
 * exceptions.
 */
function findSet(rows: readonly FeedRow[], sorted: readonly number[], { count, digest }: ReceivedSet) {
  const positions = sorted.slice(0, count + 2);
  const weights = positions.map((position) => weightOf(rows[position]!));
  const surplusOf = (end: number) => toDigest(weights.slice(0, end).reduce((a, b) => a + b, -digest));
  if (surplusOf(count) === 0n) return positions.slice(0, count);
  if (weights.length === count) return undefined;
  const single = weights.indexOf(surplusOf(count + 1));
  if (single !== -1 && single <= count) return positions.slice(0, count + 1).toSpliced(single, 1);
  if (weights.length === count + 1) return undefined;
  const surplus = surplusOf(count + 2);
  const earlier = new Map<bigint, number>();
  for (const [second, weight] of weights.entries()) {
    const first = earlier.get(toDigest(surplus - weight));
    if (first !== undefined) return positions.filter((_, i) => i !== first && i !== second);
    earlier.set(weight, second);
  }
  return undefined;
}

/**
 * Tries to match a cursor whose reader has received all deposits between two points in the ledger. This happens if the
 * reader's service started scanning at a later block.
 */
function findRange(rows: readonly FeedRow[], sorted: readonly number[], { count, digest }: ReceivedSet) {
  const weightAt = (i: number) => (i < 0 ? 0n : weightOf(rows[sorted[i]!]!));
  let sum = 0n;
  for (let end = 1; end <= sorted.length; end++) {
    sum = toDigest(sum + weightAt(end - 1) - weightAt(end - 1 - count));
    if (end >= count && sum === digest) return sorted.slice(end - count, end);
  }
  return undefined;
}

/** Compares deposits by their position in the ledger. Records without a global index keep their order within a block. */
function compareInLedger(a: FeedRow, b: FeedRow): number {
  return Number(a.blockIndex - b.blockIndex) || Number((a.globalIndex ?? -1n) - (b.globalIndex ?? -1n));
}
