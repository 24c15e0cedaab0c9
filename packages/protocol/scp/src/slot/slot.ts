import { ScpError } from "../error.ts";
import { ballotLists, isValidMessage, type Message, nominatedLists } from "../message.ts";
import { isValidQuorumSet, nodeKey } from "../quorum-set.ts";
import { compareTopics, type Topic, topicsEqual } from "../topic.ts";
import { difference, isValueSet, union, type ValueSet, valueSet } from "../value-set.ts";
import { BallotProtocol } from "./ballot-protocol.ts";
import type { SlotConfig } from "./config.ts";
import { HeardMessages } from "./heard-messages.ts";
import { assertBallotChange, assertNominationChange } from "./invariants.ts";
import { Nomination } from "./nomination.ts";
import { SharedLists } from "./shared-lists.ts";
import {
  type BallotState,
  initialSlotState,
  type NominationState,
  type Phase,
  type SlotState,
} from "./state.ts";
import { statementOf, stateNominations } from "./statement.ts";
import { SlotTimers, type TimerChange, type TimerName } from "./timers.ts";

/** The effects of an input: at most one message for the host to broadcast, and the timer changes to apply. */
export interface SlotEffects<V> {
  readonly message: Message<V> | undefined;
  readonly timers: readonly TimerChange[];
}

/**
 * The state machine for one SCP slot (04 section 2.4). Its inputs are proposed values, messages from other nodes and
 * timeouts, and each returns the effects for the host to apply. It uses no clock, network or randomness.
 */
export class Slot<V> {
  readonly slotIndex: bigint;
  readonly #config: SlotConfig<V>;
  readonly #heard: HeardMessages<V>;
  readonly #timers: SlotTimers;
  readonly #nomination: Nomination<V>;
  readonly #ballots: BallotProtocol<V>;
  /** The state after the last input that preserved the invariants. A host can read and store only this state. */
  #checkedNomination: NominationState<V>;
  #checkedBallots: BallotState<V>;
  #lastSent: Topic<V> | undefined;
  /** The values that have already passed validation. */
  #valid: ValueSet<V> = [];
  /** The lists that consist of such values. */
  readonly #validLists = new WeakSet<readonly V[]>();
  readonly #lists: SharedLists<V>;
  readonly #isResumed: boolean;
  /** Whether a ballot has mentioned missing values. If they arrive later, a repeated message can advance the slot. */
  #hasMissedValues: boolean;

  /**
   * @param state The state saved by an earlier run of the slot. Defaults to `initialSlotState`.
   * @throws ScpError `InvalidQuorumSet`
   */
  constructor(config: SlotConfig<V>, state: SlotState<V> = initialSlotState(config)) {
    if (!isValidQuorumSet(config.quorumSet)) {
      throw new ScpError("InvalidQuorumSet", "the local quorum set cannot be satisfied");
    }
    this.slotIndex = config.slotIndex;
    this.#config = config;
    this.#heard = new HeardMessages(config, state.messages);
    this.#timers = new SlotTimers(state.armed);
    this.#lists = new SharedLists(config.rules.compare);
    this.#nomination = new Nomination(config, this.#heard, this.#timers, state, this.#lists);
    this.#ballots = new BallotProtocol(config, this.#heard, this.#timers, this.#nomination, state, (values) =>
      this.#canFormBlock(values),
    );
    this.#checkedNomination = this.#nomination.state;
    this.#checkedBallots = this.#ballots.state;
    this.#lastSent = state.lastSent;
    this.#isResumed = this.#hasMissedValues = state.isResumed === true;
  }

  get phase(): Phase {
    return this.#ballots.phase;
  }

  /** The last message that the slot broadcast, for peers that request it. */
  get lastMessage(): Message<V> | undefined {
    return this.#lastSent === undefined ? undefined : this.#toMessage(this.#lastSent);
  }

  /** A copy of the slot's complete state. */
  get state(): SlotState<V> {
    // List the fields explicitly. Spreading is several times slower, and hosts read the state after every input.
    const { w, x, y, z, leaders, round } = this.#checkedNomination;
    const { phase, b, p, pp, h, c, ballotTimeouts, told } = this.#checkedBallots;
    const state: SlotState<V> = {
      slotIndex: this.slotIndex,
      phase,
      messages: this.#heard.all,
      w,
      x,
      y,
      z,
      b,
      p,
      pp,
      h,
      c,
      lastSent: this.#lastSent,
      leaders,
      round,
      armed: this.#timers.armed,
      ballotTimeouts,
      told,
    };
    return this.#isResumed ? { ...state, isResumed: true } : state;
  }

  /** @internal Returns the first effects of a slot that was rebuilt from stored votes, which include its statement. */
  resume(): SlotEffects<V> {
    this.#ballotStep();
    return this.#effects();
  }

  /** Returns the timers that a restored slot had running, with their full delays. */
  resumeTimers(): readonly TimerChange[] {
    const delays = { nomination: this.#nomination.timeoutMs, ballot: this.#ballots.timeoutMs };
    return this.#timers.armed.map((timer) => ({ kind: "set", timer, delayMs: delays[timer] }));
  }

  /** Proposes values for nomination and returns the effects (04 section 2.4.3). */
  propose(values: Iterable<V>): SlotEffects<V> {
    if (this.phase !== "nominatePrepare" || this.#nomination.isConfirmed) return this.#effects();
    const { rules } = this.#config;
    const proposed = valueSet(values, rules.compare);
    const invalid = difference(proposed, this.#valid, rules.compare).filter((value) => !rules.isValid(value));
    const valid = difference(proposed, invalid, rules.compare);
    this.#valid = union(this.#valid, valid, rules.compare);
    if (valid.length === 0) return { message: undefined, timers: [] };
    this.#nomination.propose(valid);
    this.#nominationStep();
    this.#ballotStep();
    return this.#effects();
  }

  /**
   * Handles messages from other nodes and returns the effects (04 section 2.4.3). Messages that are outdated, malformed
   * or refer to an invalid value are ignored.
   */
  handle(messages: readonly Message<V>[]): SlotEffects<V> {
    const mayAdvance = this.#receive(messages) || (this.#hasMissedValues && messages.length > 0);
    if (!mayAdvance) return { message: undefined, timers: [] };
    this.#nominationStep();
    this.#ballotStep();
    return this.#effects();
  }

  /** Handles expired timers and returns the effects. If both timers expired, pass them together (04 section 2.4.2). */
  timeout(timers: ReadonlySet<TimerName>): SlotEffects<V> {
    if (timers.has("nomination")) {
      this.#nomination.timeout();
      this.#nominationStep();
    }
    if (timers.has("ballot")) {
      this.#ballots.timeout();
      this.#ballotStep();
    }
    return this.#effects();
  }

  /** Stores the messages that are new and valid, and returns whether there were any. */
  #receive(messages: readonly Message<V>[]): boolean {
    const { local, rules } = this.#config;
    const newestFirst = messages
      .filter((message) => message.slotIndex === this.slotIndex && nodeKey(message.sender) !== nodeKey(local))
      .map((message) => this.#lists.shareMessage(message))
      .sort((a, b) => compareTopics(b.topic, a.topic, rules.compare));
    let isAnyNew = false;
    for (const message of newestFirst) {
      if (!this.#heard.isNewer(message) || !isValidMessage(message, rules.compare)) continue;
      if (this.phase !== "externalize" && !this.#hasUsableValues(message)) continue;
      this.#heard.hear(message);
      isAnyNew = true;
    }
    return isAnyNew;
  }

  /**
   * Returns whether a message's values allow it to be counted. A ballot may have missing values, because its sender
   * cannot retract it after a restart, and its other statements may be needed for a quorum.
   */
  #hasUsableValues(message: Message<V>): boolean {
    const { rules, lostValues } = this.#config;
    // A node's decoder sorts nominations, but another host may not, and the set operations depend on the order.
    if (!nominatedLists(message).every((list) => isValueSet(list, rules.compare) && this.#isValid(list)))
      return false;
    const unverified = ballotLists(message).filter((list) => !this.#isValid(list));
    if (!unverified.every((list) => list.some((value) => lostValues?.isMissing(value)))) return false;
    if (unverified.length > 0) this.#hasMissedValues = true;
    return true;
  }

  #canFormBlock(values: readonly V[]): boolean {
    if (!this.#hasMissedValues) return true;
    return this.#config.lostValues?.hasBlock(this.slotIndex, values) === true || this.#isValid(values);
  }

  /** Runs nomination, which selects the values for the first ballot (04 section 2.4.4). */
  #nominationStep(): void {
    if (this.phase !== "nominatePrepare") return;
    const { isAwaitingValues } = this.#ballots;
    this.#nomination.step();
    this.#ballots.begin(isAwaitingValues);
  }

  /** Runs the ballot protocol (04 sections 2.4.6 to 2.4.8). When a phase completes, the next one runs immediately. */
  #ballotStep(): void {
    this.#ballots.maybeArmTimer();
    if (this.phase === "nominatePrepare" || this.phase === "prepare") this.#ballots.prepare();
    if (this.phase === "commit") this.#ballots.commit();
    if (this.phase === "externalize") this.#ballots.externalize();
  }

  /** Returns the slot's current statement if it has changed (04 section 2.4.9), and the timer changes. */
  #effects(): SlotEffects<V> {
    const { compare } = this.#config.rules;
    const nomination = this.#nomination.state;
    const ballots = this.#ballots.state;
    assertNominationChange(this.#checkedNomination, nomination, compare);
    assertBallotChange(this.#checkedBallots, ballots, compare);
    this.#checkedNomination = nomination;
    this.#checkedBallots = ballots;

    const timers = this.#timers.takeChanges();
    const topic = this.#ballots.isVacant
      ? stateNominations(nomination)
      : statementOf(nomination, ballots, compare);
    if (topic === undefined) return { message: undefined, timers };
    if (this.#lastSent !== undefined && topicsEqual(topic, this.#lastSent, compare)) {
      return { message: undefined, timers };
    }
    this.#lastSent = topic;
    this.#ballots.remember(topic);
    this.#checkedBallots = this.#ballots.state;
    return { message: this.#toMessage(topic), timers };
  }

  #toMessage(topic: Topic<V>): Message<V> {
    const { local, quorumSet } = this.#config;
    return { sender: local, slotIndex: this.slotIndex, quorumSet, topic };
  }

  /** Returns whether all values in a list are valid. A value that has passed is not checked again. */
  #isValid(list: readonly V[]): boolean {
    if (list.length === 0 || this.#validLists.has(list)) return true;
    const { rules } = this.#config;
    const unchecked = difference(valueSet(list, rules.compare), this.#valid, rules.compare);
    const firstInvalid = unchecked.findIndex((value) => !rules.isValid(value));
    const passed = firstInvalid === -1 ? unchecked : unchecked.slice(0, firstInvalid);
    this.#valid = union(this.#valid, passed, rules.compare);
    if (firstInvalid === -1) this.#validLists.add(list);
    return firstInvalid === -1;
  }
}
