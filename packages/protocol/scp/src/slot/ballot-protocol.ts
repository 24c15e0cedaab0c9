import {
  aborts,
  type Ballot,
  ballotSet,
  compareBallots,
  compatible,
  incremented,
  isZeroBallot,
  MAX_COUNTER,
  movedOnto,
} from "../ballot.ts";
import { ballotCounter, type CounterRange, confirmsPrepared, type Message } from "../message.ts";
import { type BallotRange, when } from "../narrowing.ts";
import type { Topic } from "../topic.ts";
import { type Compare, compareSequences, valueSet } from "../value-set.ts";
import type { SlotConfig, ValueRules } from "./config.ts";
import type { HeardMessages } from "./heard-messages.ts";
import type { Nomination } from "./nomination.ts";
import { ReferenceVotes } from "./reference-votes.ts";
import type { BallotState, Phase, SlotState } from "./state.ts";
import { updateAnnounced } from "./statement.ts";
import { StrictVotes } from "./strict-votes.ts";
import { BASE_INTERVAL_MS, type SlotTimers } from "./timers.ts";
import { rangeOf, type Votes } from "./votes.ts";

/**
 * The ballot protocol, which prepares a ballot, commits it and externalizes its values. Step numbers match 04 sections
 * 2.4.6 to 2.4.8.
 */
export class BallotProtocol<V> {
  readonly #rules: ValueRules<V>;
  readonly #compare: Compare<V>;
  readonly #heard: HeardMessages<V>;
  readonly #timers: SlotTimers;
  readonly #nomination: Pick<Nomination<V>, "combined" | "isConfirmed">;
  readonly #canFormBlock: (values: readonly V[]) => boolean;
  readonly #isResumed: boolean;
  readonly #isStrict: boolean;
  readonly #votes: Votes<V>;
  #phase: Phase;
  #b: Ballot<V>;
  #p: Ballot<V> | undefined;
  #pp: Ballot<V> | undefined;
  #h: Ballot<V> | undefined;
  #c: Ballot<V> | undefined;
  #ballotTimeouts: number;
  #announced: readonly Ballot<V>[];

  /** @param canFormBlock Returns whether the host can produce the block for a list of values. */
  constructor(
    { rules, countsAsReference = false }: SlotConfig<V>,
    heard: HeardMessages<V>,
    timers: SlotTimers,
    nomination: Pick<Nomination<V>, "combined" | "isConfirmed">,
    {
      phase,
      b,
      p,
      pp,
      h,
      c,
      ballotTimeouts,
      told,
      isResumed = false,
    }: BallotState<V> & Pick<SlotState<V>, "isResumed">,
    canFormBlock: (values: readonly V[]) => boolean = () => true,
  ) {
    const { compare } = rules;
    this.#rules = rules;
    this.#compare = compare;
    this.#heard = heard;
    this.#timers = timers;
    this.#nomination = nomination;
    this.#canFormBlock = canFormBlock;
    this.#isResumed = isResumed;
    this.#isStrict = !countsAsReference;
    this.#votes = countsAsReference ? new ReferenceVotes(heard, compare) : new StrictVotes(heard, compare);
    this.#phase = phase;
    this.#b = b;
    this.#p = p;
    this.#pp = pp;
    this.#h = h;
    this.#c = c;
    this.#ballotTimeouts = ballotTimeouts;
    this.#announced = told;
  }

  get state(): BallotState<V> {
    return {
      phase: this.#phase,
      b: this.#b,
      p: this.#p,
      pp: this.#pp,
      h: this.#h,
      c: this.#c,
      ballotTimeouts: this.#ballotTimeouts,
      told: this.#announced,
    };
  }

  get phase(): Phase {
    return this.#phase;
  }

  /** The ballot timeout, in milliseconds (04 section 2.4.2). */
  get timeoutMs(): number {
    return BASE_INTERVAL_MS * incremented(this.#b.counter);
  }

  /** Whether the slot was resumed, and has confirmed neither a ballot nor new values for one. */
  get isAwaitingValues(): boolean {
    return this.#isResumed && this.#phase === "nominatePrepare" && !this.#nomination.isConfirmed;
  }

  /** Whether B is only a lower bound, because its stored values became invalid. Such a ballot is never sent. */
  get isVacant(): boolean {
    return this.#isResumed && this.#phase === "nominatePrepare" && this.#b.values.length === 0;
  }

  /**
   * Starts a ballot once nomination has produced values (04 section 2.4.4, step 5).
   *
   * @param wasAwaitingValues Whether the current ballot predates a restart, in which case the next one replaces it.
   */
  begin(wasAwaitingValues = false): void {
    if (!isZeroBallot(this.#b) && (!wasAwaitingValues || this.#b.counter === MAX_COUNTER)) return;
    const values = this.#nomination.combined();
    if (values !== undefined) this.#b = { counter: this.#b.counter + 1, values };
  }

  /** Handles a ballot timeout by moving to the next counter (04 section 2.4.2). */
  timeout(): void {
    this.#timers.expire("ballot");
    this.#ballotTimeouts += 1;
    this.#bumpTo(incremented(this.#b.counter));
  }

  /** Arms the timer once a quorum has reached the local node's counter (04 section 2.4.2). */
  maybeArmTimer(): void {
    if (this.#phase === "externalize" || this.#timers.isArmed("ballot")) return;
    // An idle network would otherwise raise its counters, and with them its timeouts, without limit.
    if (this.isAwaitingValues) return;
    const { counter } = this.#b;
    const reached = when<V>((message) => ballotCounter(message) >= counter);
    if (this.#heard.quorum(reached, true) !== undefined) this.#timers.arm("ballot", this.timeoutMs);
  }

  /** Runs the "nominatePrepare" and "prepare" phases (04 section 2.4.6). Moves to "commit" if a commit is accepted. */
  prepare(): void {
    for (;;) {
      const accepted = this.acceptedPrepared();
      if (!this.#acceptPrepared(accepted)) return; // 1
      if (this.isVacant) this.#bumpTo(this.#b.counter);
      const hadConfirmed = this.#h !== undefined;
      this.#confirmPrepared(accepted); // 2
      this.#voteToCommit(); // 3
      if (this.#acceptCommit()) return; // 4
      this.#followConfirmed(hadConfirmed); // 8
      if (!this.#catchUp()) return; // 9
      this.maybeArmTimer();
    }
  }

  /** Runs the "commit" phase (04 section 2.4.7). Moves to "externalize" if a commit is confirmed. */
  commit(): void {
    do {
      this.#raisePrepared(); // 5
      this.#extendCommit(); // 6
      if (this.#confirmCommit()) return; // 7
      this.#raiseCounter(); // 8
    } while (this.#catchUp()); // 9
  }

  /** Runs the "externalize" phase (04 section 2.4.8), in which the range confirmed as committed can still grow. */
  externalize(): void {
    const accepted = this.#acceptedCommitted();
    const confirmed = accepted && this.#votes.confirmedCommitted(accepted);
    if (confirmed !== undefined && this.#h !== undefined && confirmed.high >= this.#h.counter) {
      this.#h = { counter: confirmed.high, values: this.#h.values };
    }
  }

  /** Records a statement that was sent to peers. */
  remember(topic: Topic<V>): void {
    this.#announced = updateAnnounced(this.#announced, topic, this.#compare);
  }

  /**
   * Returns the ballots accepted as prepared, in ascending order (04 section 2.4.5). The node accepts only ballots whose
   * block it can produce, so a quorum has the block of every ballot that is confirmed.
   */
  acceptedPrepared(): readonly Ballot<V>[] {
    return this.#votes.acceptedPrepared(this.state).filter(({ values }) => this.#canFormBlock(values));
  }

  /**
   * Step 1: sets P and PP to the highest ballots accepted as prepared. Returns false if they would decrease and that is
   * not allowed.
   */
  #acceptPrepared(accepted: readonly Ballot<V>[]): boolean {
    const compare = this.#compare;
    const highest = accepted.at(-1);
    if (highest === undefined) return true;
    if (this.#p !== undefined && compareBallots(highest, this.#p, compare) < 0) {
      const left = this.#votes.fallbackPrepared(this.state);
      if (left === undefined) return false;
      this.#p = left.p;
      this.#pp = left.pp;
    } else {
      this.#p = highest;
      this.#pp = accepted.findLast((ballot) => !compatible(ballot, highest, compare));
    }
    if (this.#c !== undefined && this.#isAborted(this.#c)) this.#c = undefined;
    return true;
  }

  /** Step 2: sets H to the highest ballot confirmed as prepared. The first such ballot ends nomination. */
  #confirmPrepared(accepted: readonly Ballot<V>[]): void {
    const highest = this.#votes.confirmedPrepared(accepted).at(-1);
    if (highest === undefined) return;
    if (this.#phase === "nominatePrepare") {
      this.#timers.cancel("nomination");
      this.#phase = "prepare";
    }
    if (this.#h === undefined || compareBallots(this.#h, highest, this.#compare) < 0) this.#h = highest;
  }

  /**
   * Step 3: once H is confirmed as prepared and has not been aborted, sets C to the lowest ballot to vote to commit.
   */
  #voteToCommit(): void {
    const [compare, b, h] = [this.#compare, this.#b, this.#h];
    if (this.#c !== undefined || h === undefined) return;
    if (compareBallots(b, h, compare) > 0 || this.#isAborted(h)) return;
    const isAbove = compareSequences(h.values, b.values, compare) >= 0;
    let c: Ballot<V> = { counter: isAbove ? b.counter : incremented(b.counter), values: h.values };
    for (const q of [this.#p, this.#pp]) {
      if (q === undefined || !aborts(q, c, compare)) continue;
      const above = compareSequences(c.values, q.values, compare) > 0;
      c = { counter: above ? q.counter : incremented(q.counter), values: c.values };
    }
    this.#c = c;
  }

  /** Step 4: sets C and H to the lowest and highest ballots accepted as committed. Returns false if there are none. */
  #acceptCommit(): boolean {
    const compare = this.#compare;
    const [first, ...others] = this.#votes.acceptedCommitted(this.state);
    if (first === undefined) return false;
    let lowest = first;
    for (const range of others) {
      if ((range.low - lowest.low || compareSequences(range.values, lowest.values, compare)) < 0)
        lowest = range;
    }
    this.#c = { counter: lowest.low, values: lowest.values };
    this.#h = { counter: lowest.high, values: lowest.values };
    this.#b = movedOnto(this.#b, this.#h, compare);
    this.#phase = "commit";
    this.#timers.cancel("nomination");
    // Accepting a commit implies accepting the ballot as prepared, even if Byzantine nodes never stated that.
    this.#p = this.#acceptedAsB() ?? this.#h;
    this.#pp = undefined;
    return true;
  }

  /** Step 5: raises P if a higher ballot is accepted as prepared. */
  #raisePrepared(): void {
    const prepared = this.#acceptedAsB();
    if (prepared === undefined) return;
    if (this.#p === undefined || compareBallots(prepared, this.#p, this.#compare) >= 0) this.#p = prepared;
  }

  /** Step 6: updates C and H to the range that is now accepted as committed. */
  #extendCommit(): void {
    const accepted = this.#acceptedCommitted();
    if (accepted !== undefined) this.#setCommitted(accepted);
  }

  /**
   * Step 7: sets C and H to the lowest and highest ballots confirmed as committed, which decides the slot. Returns
   * false if there are none.
   */
  #confirmCommit(): boolean {
    if (this.#c === undefined || this.#h === undefined) return false;
    const accepted = { values: this.#b.values, low: this.#c.counter, high: this.#h.counter };
    const confirmed = this.#votes.confirmedCommitted(accepted);
    if (confirmed === undefined) return false;
    this.#setCommitted(confirmed);
    this.#timers.cancel("nomination");
    this.#timers.cancel("ballot");
    this.#phase = "externalize";
    return true;
  }

  /**
   * Step 8 of the prepare phase: moves B onto H. Only the first H makes B skip to the next counter, and afterwards a higher B
   * waits for its timeout. The reference always skips, so two nodes can exchange their values with every message.
   */
  #followConfirmed(hadConfirmed: boolean): void {
    if (this.#h === undefined) return;
    if (!this.#isStrict || !hadConfirmed) this.#b = movedOnto(this.#b, this.#h, this.#compare);
    else if (compareBallots(this.#b, this.#h, this.#compare) < 0) this.#b = this.#h;
  }

  /** Step 8 of the commit phase: raises B's counter to at least that of H, which has the same values. */
  #raiseCounter(): void {
    if (this.#h !== undefined && this.#b.counter < this.#h.counter) {
      this.#b = { counter: this.#h.counter, values: this.#b.values };
    }
  }

  /**
   * Step 9: raises B's counter until no blocking set is ahead. Returns false if it is already high enough or there are
   * no values for the ballot.
   */
  #catchUp(): boolean {
    const counter = this.#heard.unblockingCounter(this.#b.counter);
    if (this.#b.counter >= counter || !this.#bumpTo(counter)) return false;
    this.#timers.cancel("ballot");
    return true;
  }

  /** Moves B to the specified counter. Returns false if there are no values for the ballot. */
  #bumpTo(counter: number): boolean {
    const values = this.#nextValues();
    if (values !== undefined) this.#b = { counter, values };
    return values !== undefined;
  }

  /** Returns the values for the next ballot (04 section 2.4.5). They are fixed from the "commit" phase onward. */
  #nextValues(): readonly V[] | undefined {
    if (this.#phase === "commit") return this.#b.values;
    if (this.#phase === "externalize") return undefined;
    // The peers' messages may no longer show that H is confirmed, but other values would abort the votes to commit it.
    if (this.#isStrict && this.#h !== undefined) return this.#h.values;
    const accepted = this.acceptedPrepared();
    const confirmed = this.#votes.confirmedPrepared(accepted).at(-1) ?? this.#findConfirmedByPeers(accepted);
    if (confirmed !== undefined) return confirmed.values;
    const values = this.#nomination.combined() ?? accepted.at(-1)?.values;
    return values ?? (isZeroBallot(this.#b) ? undefined : this.#b.values);
  }

  /**
   * Returns a ballot whose values are confirmed by peers without which no quorum has reached B's counter. Those peers cannot
   * change their values, and a crash or a restart can hide the statements that convinced them. The local node has no H, so
   * it may vote to prepare any well-formed values. A faulty peer has no influence while the others are a quorum.
   */
  #findConfirmedByPeers(accepted: readonly Ballot<V>[]): Ballot<V> | undefined {
    if (!this.#isStrict) return undefined;
    const compare = this.#compare;
    const isCurrent = (message: Message<V>) => ballotCounter(message) >= this.#b.counter;
    const claimed = this.#heard.ofPeers
      .filter(isCurrent)
      .flatMap((message) => confirmsPrepared(message) ?? []);
    return ballotSet(claimed, compare).findLast((ballot) => {
      const matches = (other: Ballot<V> | undefined) =>
        other !== undefined && compatible(other, ballot, compare);
      const differs = when<V>((message) => isCurrent(message) && !matches(confirmsPrepared(message)));
      if (this.#heard.quorum(differs, true) !== undefined) return false;
      return accepted.some(matches) || this.#isWellFormed(ballot.values);
    });
  }

  /** Returns whether nomination could have produced these values, which rules out values that conflict with each other. */
  #isWellFormed(values: readonly V[]): boolean {
    if (values.length === 0 || !this.#canFormBlock(values)) return false;
    const combined = this.#rules.combine(valueSet(values, this.#compare));
    return combined !== undefined && compareSequences(combined, values, this.#compare) === 0;
  }

  /** Returns the highest ballot accepted as prepared that has the same values as B. */
  #acceptedAsB(): Ballot<V> | undefined {
    return this.acceptedPrepared().findLast((ballot) => compatible(ballot, this.#b, this.#compare));
  }

  /** Returns the counters accepted as committed for the values of B. */
  #acceptedCommitted(): BallotRange<V> | undefined {
    return rangeOf(this.#votes.acceptedCommitted(this.state), this.#b.values, this.#compare);
  }

  #setCommitted({ low, high }: CounterRange): void {
    this.#c = { counter: low, values: this.#b.values };
    this.#h = { counter: high, values: this.#b.values };
  }

  #isAborted(c: Ballot<V>): boolean {
    return aborts(this.#p, c, this.#compare) || aborts(this.#pp, c, this.#compare);
  }
}
