import { type Ballot, ballotSet, compatible, MAX_COUNTER } from "../ballot.ts";
import {
  acceptsCommit,
  acceptsPrepared,
  type CounterRange,
  committedValues,
  type Message,
  votesOrAcceptsCommit,
  votesOrAcceptsPrepared,
} from "../message.ts";
import { type BallotRange, when } from "../narrowing.ts";
import { type Compare, compareSequences } from "../value-set.ts";
import type { HeardMessages } from "./heard-messages.ts";
import type { BallotState } from "./state.ts";
import { clampedPrepared } from "./statement.ts";
import { ownPrepared, type Prepared, type Votes } from "./votes.ts";

type StatedBallots<V> = (message: Message<V>) => readonly Ballot<V>[];
type StatedCounters<V> = (message: Message<V>, values: readonly V[]) => CounterRange | undefined;

/**
 * Strict federated voting, which counts one statement at a time. A quorum or blocking set supports a ballot only if
 * each of its nodes has made that exact statement.
 *
 * The reference instead uses a single greedy search that narrows at each node. A Byzantine node early in that search
 * can narrow it to a useless result, or make a counter appear to be shared although no other node has reached it.
 * Strict voting is equally safe and less prone to stalls (ADR 0005).
 */
export class StrictVotes<V> implements Votes<V> {
  readonly #heard: HeardMessages<V>;
  readonly #compare: Compare<V>;
  readonly #accepts: StatedCounters<V>;
  readonly #votes: StatedCounters<V>;

  constructor(heard: HeardMessages<V>, compare: Compare<V>) {
    this.#heard = heard;
    this.#compare = compare;
    this.#accepts = (message, values) => acceptsCommit(message, values, compare);
    this.#votes = (message, values) => votesOrAcceptsCommit(message, values, compare);
  }

  /**
   * Returns the ballots accepted as prepared, including those already announced as accepted. The reference forgets
   * announced ballots once the supporting nodes move on to other statements.
   */
  acceptedPrepared(own: BallotState<V>): readonly Ballot<V>[] {
    const compare = this.#compare;
    const claimed = ballotSet(this.#heard.all.flatMap(acceptsPrepared<V>), compare);
    const blocked = claimed.filter(
      (ballot) => this.#heard.blocking(this.#atLeast(acceptsPrepared, ballot), true) !== undefined,
    );
    const voted = this.#inQuorum(votesOrAcceptsPrepared, ownPrepared(own, compare));
    return ballotSet([...blocked, ...voted, ...own.told], compare);
  }

  confirmedPrepared(accepted: readonly Ballot<V>[]): readonly Ballot<V>[] {
    return this.#inQuorum(acceptsPrepared, accepted);
  }

  acceptedCommitted(own: BallotState<V>): readonly BallotRange<V>[] {
    const voted = votedCommit(own);
    const sequences = voted === undefined ? [] : [voted.values];
    for (const message of this.#heard.all) {
      const values = committedValues(message);
      if (values === undefined) continue;
      if (!sequences.some((known) => compareSequences(known, values, this.#compare) === 0))
        sequences.push(values);
    }
    return sequences.flatMap((values) => {
      const mine = voted?.values === values ? voted : undefined;
      const points = this.#pointsOf(this.#votes, { values, low: 0, high: MAX_COUNTER }, mine);
      const isAccepted = (point: number) =>
        this.#heard.blocking(containing(this.#accepts, values, point), true) !== undefined ||
        (mine !== undefined &&
          mine.low <= point &&
          point <= mine.high &&
          this.#heard.quorum(containing(this.#votes, values, point), true) !== undefined);
      return highestRun(values, points, isAccepted) ?? [];
    });
  }

  confirmedCommitted(accepted: BallotRange<V>): CounterRange | undefined {
    const { values } = accepted;
    return highestRun(
      values,
      this.#pointsOf(this.#accepts, accepted, accepted),
      (point) => this.#heard.quorum(containing(this.#accepts, values, point), true) !== undefined,
    );
  }

  /**
   * Returns the clamped P as the fallback. That ballot was announced to peers, and the announcement remains true. This
   * lets the slot recover if a Byzantine node gets an infinite counter accepted and then retracts it, leaving a P that
   * can never be reached.
   */
  fallbackPrepared(own: BallotState<V>): Prepared<V> {
    return clampedPrepared(own, this.#compare);
  }

  /**
   * Returns the ballots that a quorum also states. The candidates are each of `ballots` and the compatible ballots with
   * lower counters that other nodes state.
   */
  #inQuorum(stated: StatedBallots<V>, ballots: readonly Ballot<V>[]): readonly Ballot<V>[] {
    const compare = this.#compare;
    const theirs = this.#heard.all.flatMap(stated);
    const candidates = ballots.flatMap((ballot) => [
      ballot,
      ...theirs.filter((other) => other.counter < ballot.counter && compatible(other, ballot, compare)),
    ]);
    return ballotSet(candidates, compare).filter(
      (ballot) => this.#heard.quorum(this.#atLeast(stated, ballot), true) !== undefined,
    );
  }

  #atLeast(stated: StatedBallots<V>, ballot: Ballot<V>) {
    return when<V>((message) =>
      stated(message).some(
        (other) => other.counter >= ballot.counter && compatible(other, ballot, this.#compare),
      ),
    );
  }

  /** Returns the counters at which any node's support can change, in ascending order. */
  #pointsOf(
    stated: StatedCounters<V>,
    within: BallotRange<V>,
    own: CounterRange | undefined,
  ): readonly number[] {
    const points = new Set<number>(own === undefined ? [] : [own.low, own.high]);
    for (const message of this.#heard.all) {
      const range = stated(message, within.values);
      if (range !== undefined) points.add(range.low).add(range.high);
    }
    return [...points].filter((point) => within.low <= point && point <= within.high).sort((a, b) => a - b);
  }
}

/**
 * Returns the range that the local node votes to commit. In the "commit" phase, its messages vote for every counter
 * from C upward. B may still have other values, because it moves onto H only after the votes are counted.
 */
function votedCommit<V>({ phase, c, h }: BallotState<V>): BallotRange<V> | undefined {
  if (c === undefined || h === undefined) return undefined;
  return { values: c.values, low: c.counter, high: phase === "commit" ? MAX_COUNTER : h.counter };
}

function containing<V>(stated: StatedCounters<V>, values: readonly V[], point: number) {
  return when<V>((message) => {
    const range = stated(message, values);
    return range !== undefined && range.low <= point && point <= range.high;
  });
}

/** Returns the highest run of consecutive points that satisfy `holds`. */
function highestRun<V>(
  values: readonly V[],
  points: readonly number[],
  holds: (point: number) => boolean,
): BallotRange<V> | undefined {
  let run: BallotRange<V> | undefined;
  for (const point of points.toReversed()) {
    if (holds(point)) run = { values, low: point, high: run?.high ?? point };
    else if (run !== undefined) break;
  }
  return run;
}
