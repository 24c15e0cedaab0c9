import { type Ballot, ballotSet } from "../ballot.ts";
import {
  acceptsCommit,
  acceptsPrepared,
  type CounterRange,
  committedValues,
  votesOrAcceptsCommit,
  votesOrAcceptsPrepared,
} from "../message.ts";
import { type BallotRange, ballotsIn, type Narrow, rangeIn } from "../narrowing.ts";
import type { Compare } from "../value-set.ts";
import type { HeardMessages } from "./heard-messages.ts";
import type { BallotState } from "./state.ts";
import { ownPrepared, rangeOf, type Votes } from "./votes.ts";

/**
 * Counts votes as the reference does, with a single greedy search that starts from all candidates and narrows them at
 * each node. The whole quorum supports the result, but it is not always the largest possible result.
 */
export class ReferenceVotes<V> implements Votes<V> {
  readonly #heard: HeardMessages<V>;
  readonly #compare: Compare<V>;
  readonly #acceptPrepared: Narrow<V, readonly Ballot<V>[], Ballot<V>>;
  readonly #votePrepared: Narrow<V, readonly Ballot<V>[], Ballot<V>>;
  readonly #acceptCommit: Narrow<V, BallotRange<V>>;
  readonly #voteCommit: Narrow<V, BallotRange<V>>;

  constructor(heard: HeardMessages<V>, compare: Compare<V>) {
    this.#heard = heard;
    this.#compare = compare;
    this.#acceptPrepared = ballotsIn(acceptsPrepared, compare);
    this.#votePrepared = ballotsIn(votesOrAcceptsPrepared, compare);
    this.#acceptCommit = rangeIn((message, values) => acceptsCommit(message, values, compare));
    this.#voteCommit = rangeIn((message, values) => votesOrAcceptsCommit(message, values, compare));
  }

  acceptedPrepared(own: BallotState<V>): readonly Ballot<V>[] {
    const compare = this.#compare;
    const claimed = ballotSet(this.#heard.ofPeers.flatMap(acceptsPrepared<V>), compare);
    const blocked = claimed.filter(
      (ballot) => this.#heard.blocking(this.#acceptPrepared, [ballot]) !== undefined,
    );
    const voted = this.#heard.quorum(this.#votePrepared, ownPrepared(own, compare));
    return ballotSet([...blocked, ...(voted?.state ?? [])], compare);
  }

  confirmedPrepared(accepted: readonly Ballot<V>[]): readonly Ballot<V>[] {
    return this.#heard.quorum(this.#acceptPrepared, accepted)?.state ?? [];
  }

  acceptedCommitted({ b, c, h }: BallotState<V>): readonly BallotRange<V>[] {
    const blocked = this.#blockedCommits();
    if (c === undefined || h === undefined) return blocked;
    const own = { values: b.values, low: c.counter, high: h.counter };
    const voted = this.#heard.quorum(this.#voteCommit, own)?.state;
    if (voted === undefined) return blocked;
    const same = rangeOf(blocked, voted.values, this.#compare);
    if (same === undefined) return [...blocked, voted];
    const merged = {
      values: voted.values,
      low: Math.min(same.low, voted.low),
      high: Math.max(same.high, voted.high),
    };
    return blocked.map((range) => (range === same ? merged : range));
  }

  confirmedCommitted(accepted: BallotRange<V>): CounterRange | undefined {
    return this.#heard.quorum(this.#acceptCommit, accepted)?.state;
  }

  /** Returns undefined, so the slot waits until other nodes support the highest ballot again. */
  fallbackPrepared(): undefined {
    return undefined;
  }

  /** Returns the ranges that a blocking set accepts as committed. */
  #blockedCommits(): readonly BallotRange<V>[] {
    const compare = this.#compare;
    const ranges: BallotRange<V>[] = [];
    // A single node represents all nodes that accept the same values, and the reference does not specify which node.
    // Use the last node in configured order that a blocking set agrees with, so that an accepted range is never missed.
    for (const message of this.#heard.ofPeers.toReversed()) {
      const values = committedValues(message);
      if (values === undefined || rangeOf(ranges, values, compare) !== undefined) continue;
      const stated = acceptsCommit(message, values, compare);
      if (stated === undefined) continue;
      const range = { values, ...stated };
      if (this.#heard.blocking(this.#acceptCommit, range) !== undefined) ranges.unshift(range);
    }
    return ranges;
  }
}
