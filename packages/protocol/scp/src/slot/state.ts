import type { Ballot } from "../ballot.ts";
import type { Message } from "../message.ts";
import type { Topic } from "../topic.ts";
import type { ValueSet } from "../value-set.ts";
import type { SlotConfig } from "./config.ts";
import { nextLeader } from "./leader-election.ts";
import type { TimerName } from "./timers.ts";

// The state of a slot (04 section 2.4). Single-letter fields are the protocol's variable names in lowercase.

export type Phase = "nominatePrepare" | "prepare" | "commit" | "externalize";

export interface NominationState<V> {
  /** The values proposed locally. */
  readonly w: ValueSet<V>;
  /** The values that the node has voted to nominate but has not accepted. */
  readonly x: ValueSet<V>;
  /** The values accepted as nominated. */
  readonly y: ValueSet<V>;
  /** The values confirmed as nominated. */
  readonly z: ValueSet<V>;
  /** The `nodeKey` of each leader so far. */
  readonly leaders: readonly string[];
  /** The nomination round, starting at 1. */
  readonly round: number;
}

export interface BallotState<V> {
  readonly phase: Phase;
  /** The current ballot, which is initially the zero ballot. */
  readonly b: Ballot<V>;
  /** The highest ballot accepted as prepared. */
  readonly p: Ballot<V> | undefined;
  /** The highest ballot accepted as prepared that is incompatible with `p`. */
  readonly pp: Ballot<V> | undefined;
  /**
   * The highest ballot confirmed as prepared. In the "commit" phase, it is the highest ballot accepted as committed. In
   * the "externalize" phase, it is the highest ballot confirmed as committed.
   */
  readonly h: Ballot<V> | undefined;
  /**
   * The lowest ballot that the node has voted to commit. In the "commit" phase, it is the lowest ballot accepted as
   * committed. In the "externalize" phase, it is the lowest ballot confirmed as committed.
   */
  readonly c: Ballot<V> | undefined;
  /** The number of ballot timeouts. */
  readonly ballotTimeouts: number;
  /**
   * For each list of values, the highest ballot that the node has accepted as prepared and announced to peers. The
   * ballots are in ascending order.
   */
  readonly told: readonly Ballot<V>[];
}

/** The part of the ballot state that determines a node's statements, and that it stores. */
export type Ballots<V> = Omit<BallotState<V>, "ballotTimeouts">;

/**
 * A slot's complete state. A host must persist at least its ballot state before sending, so that the node cannot
 * contradict itself after a restart.
 */
export interface SlotState<V> extends NominationState<V>, BallotState<V> {
  readonly slotIndex: bigint;
  /** The latest message from each other node. */
  readonly messages: readonly Message<V>[];
  readonly lastSent: Topic<V> | undefined;
  readonly armed: readonly TimerName[];
  /** @internal Whether the slot was rebuilt from stored votes, without its nominations and the peers' messages. */
  readonly isResumed?: boolean;
}

/** Returns the initial state of a slot, with the leader for round 1. */
export function initialSlotState<V>(config: SlotConfig<V>): SlotState<V> {
  return {
    slotIndex: config.slotIndex,
    phase: "nominatePrepare",
    messages: [],
    w: [],
    x: [],
    y: [],
    z: [],
    b: { counter: 0, values: [] },
    p: undefined,
    pp: undefined,
    h: undefined,
    c: undefined,
    lastSent: undefined,
    leaders: [nextLeader(config.local, config.quorumSet, config.slotIndex, 1, new Set())],
    round: 1,
    armed: [],
    ballotTimeouts: 0,
    told: [],
  };
}
