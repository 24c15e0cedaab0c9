import { type Compare, compareSequences } from "./value-set.ts";

/**
 * The largest ballot counter, which represents infinity. An externalized ballot is treated as having this counter (04
 * section 1).
 */
export const MAX_COUNTER = 0xffff_ffff;

/**
 * An SCP ballot: an unsigned 32-bit counter and a list of values, in the order that the combine function returned them.
 */
export interface Ballot<V> {
  readonly counter: number;
  readonly values: readonly V[];
}

/** Compares ballots by counter, then lexicographically by values (04 section 2.3). */
export function compareBallots<V>(a: Ballot<V>, b: Ballot<V>, compare: Compare<V>): number {
  return a.counter - b.counter || compareSequences(a.values, b.values, compare);
}

/** Compares optional ballots. An absent ballot is less than any other. */
export function compareOptionalBallots<V>(
  a: Ballot<V> | undefined,
  b: Ballot<V> | undefined,
  compare: Compare<V>,
): number {
  if (a === undefined || b === undefined) return Number(a !== undefined) - Number(b !== undefined);
  return compareBallots(a, b, compare);
}

/** Returns whether two ballots have the same values. */
export function compatible<V>(a: Ballot<V>, b: Ballot<V>, compare: Compare<V>): boolean {
  return a.values === b.values || compareSequences(a.values, b.values, compare) === 0;
}

/** Returns whether accepting `p` as prepared rules out committing `c`. */
export function aborts<V>(p: Ballot<V> | undefined, c: Ballot<V>, compare: Compare<V>): boolean {
  return p !== undefined && compareBallots(p, c, compare) > 0 && !compatible(p, c, compare);
}

/**
 * Returns `b` with the values of `h`. The counter of `b` is incremented if the values change, and is then raised to at
 * least the counter of `h`.
 */
export function movedOnto<V>(b: Ballot<V>, h: Ballot<V>, compare: Compare<V>): Ballot<V> {
  const counter = compatible(b, h, compare) ? b.counter : incremented(b.counter);
  return { counter: Math.max(counter, h.counter), values: h.values };
}

/** Returns whether this is the initial ballot, with counter 0 and no values. */
export function isZeroBallot<V>(ballot: Ballot<V>): boolean {
  return ballot.counter === 0 && ballot.values.length === 0;
}

/** Returns the ballots sorted in ascending order, without duplicates. */
export function ballotSet<V>(ballots: readonly Ballot<V>[], compare: Compare<V>): readonly Ballot<V>[] {
  if (ballots.length < 2) return ballots;
  const sorted = [...ballots].sort((a, b) => compareBallots(a, b, compare));
  return sorted.filter((ballot, i) => {
    const previous = sorted[i - 1];
    return previous === undefined || compareBallots(previous, ballot, compare) !== 0;
  });
}

/** Returns the next counter, saturating at infinity. */
export function incremented(counter: number): number {
  return Math.min(counter + 1, MAX_COUNTER);
}
