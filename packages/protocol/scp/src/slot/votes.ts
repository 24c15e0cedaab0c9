import { type Ballot, ballotSet, isZeroBallot } from "../ballot.ts";
import type { CounterRange } from "../message.ts";
import type { BallotRange } from "../narrowing.ts";
import type { PreparePayload } from "../topic.ts";
import { type Compare, compareSequences } from "../value-set.ts";
import type { BallotState } from "./state.ts";

/**
 * Federated voting on ballots, based on the received messages and the local state (04 section 2.4.5). `ReferenceVotes`
 * counts votes as the reference does, and `StrictVotes` follows the definitions exactly.
 */
export interface Votes<V> {
  /** Returns the ballots accepted as prepared, in ascending order (AP). */
  acceptedPrepared(own: BallotState<V>): readonly Ballot<V>[];
  /** Returns the accepted ballots that are confirmed as prepared, in ascending order (CP). */
  confirmedPrepared(accepted: readonly Ballot<V>[]): readonly Ballot<V>[];
  /** Returns the counters accepted as committed, as one range per list of values (AC). */
  acceptedCommitted(own: BallotState<V>): readonly BallotRange<V>[];
  /** Returns the part of an accepted range that is confirmed as committed. */
  confirmedCommitted(accepted: BallotRange<V>): CounterRange | undefined;
  /**
   * Returns the new P and PP when every ballot that other nodes still support is lower than P. Returns undefined if the
   * slot must wait instead.
   */
  fallbackPrepared(own: BallotState<V>): Prepared<V> | undefined;
}

/** The two highest incompatible ballots accepted as prepared. */
export type Prepared<V> = Pick<PreparePayload<V>, "p" | "pp">;

/** Returns the ballots that the local node votes for or accepts as prepared, in ascending order. */
export function ownPrepared<V>({ b, p, pp }: BallotState<V>, compare: Compare<V>): readonly Ballot<V>[] {
  const accepted = p === undefined ? [] : pp === undefined ? [p] : [p, pp];
  return ballotSet([...accepted, b], compare).filter((ballot) => !isZeroBallot(ballot));
}

/** Returns the range for a list of values, or undefined if there is none. */
export function rangeOf<V>(
  ranges: readonly BallotRange<V>[],
  values: readonly V[],
  compare: Compare<V>,
): BallotRange<V> | undefined {
  return ranges.find((range) => compareSequences(range.values, values, compare) === 0);
}
