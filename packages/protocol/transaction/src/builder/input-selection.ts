/** The result of coin selection: the unspent outputs to spend, or the reason for failure (07 section 2.14.5). */
export type InputSelection =
  | {
      readonly result: "selected";
      /** The positions of the selected outputs in the list of values, in ascending order. */
      readonly positions: readonly number[];
    }
  /** The total value of all outputs is less than the target. */
  | { readonly result: "insufficientFunds" }
  /** The balance covers the target, but reaching it takes more than `maxInputs` outputs. Merge some outputs first. */
  | {
      readonly result: "wouldNeedDefragmentation";
      /** The largest amount that a single transaction can currently spend, including the fee. */
      readonly largestPossibleAmount: bigint;
    };

/** The maximum number of inputs in a transaction. */
const MAX_SELECTED = 16;

/** The number of inputs that the reference uses in a defragmentation transaction. */
const DEFRAGMENTATION_INPUTS = 3;

/**
 * Selects outputs worth at least `target` (the amount plus the fee), preferring the oldest.
 *
 * Outputs are considered from oldest to newest. An output is selected if the target can still be reached by adding the
 * largest of the newer outputs. This consumes small old outputs, at the cost of producing more change than necessary.
 *
 * @param values The values of the unspent outputs of one token, sorted by ledger index (oldest first).
 * @param maxInputs The maximum number of inputs, from 1 to 16. Larger values are treated as 16. The reference uses 3
 * for a payment.
 * @throws RangeError if `maxInputs` is not a positive integer.
 */
export function selectInputs(values: readonly bigint[], target: bigint, maxInputs: number): InputSelection {
  if (!Number.isInteger(maxInputs) || maxInputs < 1) throw new RangeError("maxInputs must be at least 1");
  const total = values.reduce((sum, value) => sum + value, 0n);
  if (total < target) return { result: "insufficientFunds" };
  const limit = Math.min(maxInputs, MAX_SELECTED);
  const best = bestSums(values, Math.max(limit, DEFRAGMENTATION_INPUTS));
  if (best(0, limit) < target) {
    return {
      result: "wouldNeedDefragmentation",
      largestPossibleAmount: best(0, Math.max(limit, DEFRAGMENTATION_INPUTS)),
    };
  }
  const positions: number[] = [];
  let sum = 0n;
  for (let i = 0; i < values.length && sum < target; i++) {
    const value = values[i]!;
    if (positions.length < limit && sum + value + best(i + 1, limit - positions.length - 1) >= target) {
      positions.push(i);
      sum += value;
    }
  }
  return { result: "selected", positions };
}

/** The distance between positions whose best sums are cached. The sums in between are computed on demand. */
const STRIDE = 256;

/** Returns a function that computes the largest sum of at most `count` values at or after `position`. */
function bestSums(values: readonly bigint[], maxCount: number): (position: number, count: number) => bigint {
  /** The largest values at or after every `STRIDE`th position, in descending order. */
  const largest: (readonly bigint[])[] = [];
  let younger: bigint[] = [];
  for (let i = values.length - 1; i >= 0; i--) {
    if ((i + 1) % STRIDE === 0) largest[(i + 1) / STRIDE] = [...younger];
    younger = withValue(younger, values[i]!, maxCount);
  }
  let from = 0;
  let rows: readonly (readonly bigint[])[] = [];
  return (position, count) => {
    if (position < from || position >= from + rows.length) {
      from = position - (position % STRIDE);
      const end = Math.min(from + STRIDE, values.length);
      let best: readonly bigint[] = largest[end / STRIDE] ?? [];
      const found = [sumsOf(best)];
      for (let i = end - 1; i >= from; i--) {
        best = withValue([...best], values[i]!, maxCount);
        found.push(sumsOf(best));
      }
      rows = found.reverse();
    }
    const sums = rows[position - from]!;
    return sums[Math.min(count, sums.length - 1)]!;
  };
}

/**
 * Inserts `value` into the descending list `largest` if it is among the `maxCount` largest values. Returns the list.
 */
function withValue(largest: bigint[], value: bigint, maxCount: number): bigint[] {
  const isFull = largest.length === maxCount;
  if (isFull && largest[maxCount - 1]! >= value) return largest;
  const position = largest.findIndex((other) => other < value);
  largest.splice(position < 0 ? largest.length : position, 0, value);
  if (isFull) largest.pop();
  return largest;
}

/** Returns the prefix sums of `values`, starting with 0. */
function sumsOf(values: readonly bigint[]): readonly bigint[] {
  let sum = 0n;
  return [0n, ...values.map((value) => (sum += value))];
}
