import { type Ballot, ballotSet, compatible } from "./ballot.ts";
import type { CounterRange, Message } from "./message.ts";
import { type Compare, groupByMembership, hasValue, intersection, type ValueSet } from "./value-set.ts";

/**
 * A stateful predicate. Each message that satisfies it narrows its state (04 section 2.2).
 *
 * A state consists of parts. A message supports a state if and only if it supports at least one part, and the narrowed
 * state consists of the supported parts. This property keeps searches bounded.
 */
export interface Narrow<V, State, Part = State> {
  /** Returns the remaining state, or undefined if the message supports none of it. */
  narrow(message: Message<V>, state: State): State | undefined;
  /** Splits a state into the parts that `messages` can distinguish. */
  parts(state: State, messages: readonly Message<V>[]): readonly Part[];
  accepts(message: Message<V>, part: Part): boolean;
}

// The predicate kinds of 04 section 2.2.

/** Returns a stateless predicate that accepts the messages that pass `test`. */
export function when<V>(test: (message: Message<V>) => boolean): Narrow<V, true> {
  return {
    narrow: (message) => (test(message) ? true : undefined),
    parts: () => [true],
    accepts: (message) => test(message),
  };
}

/** Returns a predicate that narrows a value set to the values that each message also states. */
export function valuesIn<V>(
  stated: (message: Message<V>) => ValueSet<V>,
  compare: Compare<V>,
): Narrow<V, ValueSet<V>, V> {
  return {
    narrow: (message, state) => {
      const left = intersection(state, stated(message), compare);
      return left.length === 0 ? undefined : left;
    },
    // One value represents all the values that the same messages state.
    parts: (state, messages) =>
      groupByMembership(state, messages.map(stated), compare)
        .map((group) => group[0] as V)
        .sort(compare),
    accepts: (message, value) => hasValue(stated(message), value, compare),
  };
}

/**
 * Returns a predicate that narrows a ballot set to the values that each message also states, at the lower of the two
 * counters.
 */
export function ballotsIn<V>(
  stated: (message: Message<V>) => readonly Ballot<V>[],
  compare: Compare<V>,
): Narrow<V, readonly Ballot<V>[], Ballot<V>> {
  return {
    narrow: (message, state) => {
      const left: Ballot<V>[] = [];
      for (const theirs of stated(message)) {
        for (const ours of state) {
          if (compatible(theirs, ours, compare)) {
            left.push(theirs.counter < ours.counter ? { ...ours, counter: theirs.counter } : ours);
          }
        }
      }
      return left.length === 0 ? undefined : ballotSet(left, compare);
    },
    parts: (state) =>
      state.filter((ballot, i) => state.findIndex((other) => compatible(ballot, other, compare)) === i),
    // Counters do not matter here, because both sides always support the lower of the two counters.
    accepts: (message, ballot) => stated(message).some((theirs) => compatible(theirs, ballot, compare)),
  };
}

/** The range of counters at which a list of values is committed, or voted to be committed. */
export interface BallotRange<V> extends CounterRange {
  readonly values: readonly V[];
}

/** Returns a predicate that narrows a range to its intersection with the range that each message states. */
export function rangeIn<V>(
  stated: (message: Message<V>, values: readonly V[]) => CounterRange | undefined,
): Narrow<V, BallotRange<V>> {
  return {
    narrow: (message, state) => {
      const theirs = stated(message, state.values);
      if (theirs === undefined) return undefined;
      const low = Math.max(theirs.low, state.low);
      const high = Math.min(theirs.high, state.high);
      return low <= high ? { values: state.values, low, high } : undefined;
    },
    // If ranges overlap, the highest of their lower bounds is in all of them.
    parts: ({ values, low, high }, messages) => {
      const points = new Set([low]);
      for (const message of messages) {
        const theirs = stated(message, values)?.low ?? low;
        if (theirs > low && theirs <= high) points.add(theirs);
      }
      return Array.from(points, (point) => ({ values, low: point, high: point }));
    },
    accepts: (message, { values, low }) => {
      const theirs = stated(message, values);
      return theirs !== undefined && theirs.low <= low && low <= theirs.high;
    },
  };
}
