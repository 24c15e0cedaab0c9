/**
 * Decides what a node stores before it sends a statement, and how it resumes after a restart (ADR 0017).
 *
 * The invariant is that the disk holds a ballot state at least as high as every statement that has left the node, together
 * with the block for each ballot that the node has accepted. A restart therefore loses only nominations and the content of
 * values, and neither is needed to honor a vote.
 */
import { type Ballot, compareOptionalBallots, compatible, incremented, MAX_COUNTER } from "./ballot.ts";
import type { Message } from "./message.ts";
import { type NodeEffects, ScpNode, type ScpNodeConfig } from "./node.ts";
import { type Ballots, initialSlotState, type SlotState } from "./slot/state.ts";
import { statementOf } from "./slot/statement.ts";
import { compareTopics, type Topic, topicsEqual } from "./topic.ts";
import { compareSequences } from "./value-set.ts";

/** A block that stands in for the content of its values. */
export interface StoredBlock<V, Block> {
  readonly values: readonly V[];
  readonly block: Block;
}

/** Everything that a node stores about one slot. */
export interface SlotVotes<V, Block> {
  readonly slotIndex: bigint;
  /** Identifies everything other than the values that determines a block, such as its parent and the network's rules. */
  readonly basis: string;
  readonly ballots: Ballots<V>;
  /** The blocks in the order in which they were stored. A later write for the slot only adds to them. */
  readonly blocks: readonly StoredBlock<V, Block>[];
}

/** The votes that must be stored before a statement is sent. */
interface PendingVotes<V> {
  readonly slotIndex: bigint;
  readonly ballots: Ballots<V>;
  /** The lists of values for which the host must form blocks. */
  readonly unformed: readonly (readonly V[])[];
}

/** Durable storage for votes. */
export interface VoteDisk<V, Block> {
  read(): readonly SlotVotes<V, Block>[];
  /** Replaces a slot's votes, and deletes the slots before `oldestSlot`, atomically and durably. */
  write(votes: SlotVotes<V, Block>, oldestSlot: bigint): void;
}

/** The reason why a node cannot honor its votes. It must not vote until its ledger has reached the slot `until`. */
export interface VoteWait {
  /** Either the ledger ends before the stored slots, or the slot's blocks were formed on another basis. */
  readonly reason: "ledgerBehind" | "otherBasis";
  readonly until: bigint;
}

export interface StoredVotesOptions<V, Block> {
  readonly config: ScpNodeConfig<V>;
  readonly disk: VoteDisk<V, Block>;
  /** Returns whether the host lacks a value's content. */
  readonly isMissing: (value: V) => boolean;
  /** Returns the current `basis` of a slot whose parent is in the ledger. */
  readonly findBasis: (slotIndex: bigint) => string;
}

/** A node's votes in its latest slot and in the one before it. */
export class StoredVotes<V, Block> {
  readonly #options: StoredVotesOptions<V, Block>;
  readonly #config: ScpNodeConfig<V>;
  readonly #slots: Map<bigint, SlotVotes<V, Block>>;

  constructor(options: StoredVotesOptions<V, Block>) {
    this.#options = options;
    this.#slots = new Map(options.disk.read().map((votes) => [votes.slotIndex, votes]));
    const hasBlock = (slotIndex: bigint, values: readonly V[]) =>
      this.findBlock(slotIndex, values) !== undefined;
    this.#config = { ...options.config, lostValues: { isMissing: options.isMissing, hasBlock } };
  }

  /** Returns whether there are votes for a slot. The host must then enter that slot with `resume`. */
  has(slotIndex: bigint): boolean {
    return this.#slots.has(slotIndex);
  }

  /** Returns the stored block for exactly these values, or undefined if there is none. */
  findBlock(slotIndex: bigint, values: readonly V[]): Block | undefined {
    return this.#slots.get(slotIndex)?.blocks.find((stored) => this.#equals(stored.values, values))?.block;
  }

  /** Returns the reason why the node must not vote in the slot that follows its ledger, or undefined if it may. */
  findWait(slotIndex: bigint): VoteWait | undefined {
    for (const later of this.#slots.keys()) {
      // The node may have voted in this slot, and no longer knows how.
      if (slotIndex < later - 1n) return { reason: "ledgerBehind", until: later - 1n };
    }
    const votes = this.#slots.get(slotIndex);
    if (votes === undefined || votes.basis === this.#options.findBasis(slotIndex)) return undefined;
    // Peers would form another block from the same values.
    return canLeave(votes.ballots) ? undefined : { reason: "otherBasis", until: slotIndex + 1n };
  }

  /**
   * Returns a node for the slot that follows the ledger, and the effects that the host must apply first. They repeat the
   * last Externalize, and may externalize this slot. The host must not call this while `findWait` returns a reason.
   */
  resume(slotIndex: bigint): { readonly node: ScpNode<V>; readonly effects: NodeEffects<V> } {
    const votes = this.#slots.get(slotIndex);
    const node = ScpNode.restore(this.#config, {
      current: votes === undefined ? initialSlotState({ ...this.#config, slotIndex }) : this.#rebuild(votes),
      externalized: this.#rebuildExternalized(slotIndex - 1n),
    });
    return { node, effects: node.resume() };
  }

  /** Returns what the host must pass to `store` before a node's message may leave it, or undefined if there is nothing. */
  findPending(node: ScpNode<V>, { slotIndex, topic }: Message<V>): PendingVotes<V> | undefined {
    if (!this.#needsStorage(topic)) return undefined;
    const stored = this.#slots.get(slotIndex)?.ballots;
    if (stored?.phase === "externalize") return undefined;
    const { current, externalized } = node.state;
    const state = [current, ...externalized].find((slot) => slot.slotIndex === slotIndex);
    if (state === undefined) throw new RangeError(`the node no longer has the state of slot ${slotIndex}`);
    if (stored !== undefined && this.#areEqual(stored, state)) return undefined;
    const { phase, b, p, pp, h, c, told } = state;
    const unformed = listAccepted(state)
      .map(({ values }) => values)
      .filter((values, at, all) => all.findIndex((other) => this.#equals(other, values)) === at)
      .filter((values) => this.findBlock(slotIndex, values) === undefined);
    return { slotIndex, ballots: { phase, b, p, pp, h, c, told }, unformed };
  }

  /**
   * Stores votes durably. Errors from the disk propagate, and the host must then stop.
   *
   * @param formed The blocks for the `unformed` lists. A block may be absent if only other nodes can form it.
   */
  store({ slotIndex, ballots }: PendingVotes<V>, formed: readonly StoredBlock<V, Block>[]): void {
    const blocks = [...(this.#slots.get(slotIndex)?.blocks ?? []), ...formed];
    const votes = { slotIndex, basis: this.#options.findBasis(slotIndex), ballots, blocks };
    const oldestSlot = slotIndex - 1n;
    this.#options.disk.write(votes, oldestSlot);
    for (const older of this.#slots.keys()) if (older < oldestSlot) this.#slots.delete(older);
    this.#slots.set(slotIndex, votes);
  }

  /** Throws unless the stored votes cover a message. The host calls this last before it sends one, and stops if it throws. */
  assertStored({ slotIndex, topic }: Message<V>): void {
    if (!this.#needsStorage(topic)) return;
    const stored = this.#slots.get(slotIndex)?.ballots;
    if (stored !== undefined && this.#covers(stored, topic)) return;
    throw new Error(
      `the stored votes for slot ${slotIndex} do not cover the node's ${topic.kind} statement, so it was not sent; keep the votes, restart the node and report this bug`,
    );
  }

  #needsStorage(topic: Topic<V>): boolean {
    // No other node relies on the votes of a node that decides alone.
    return topic.kind !== "nominate" && this.#config.quorumSet.members.length > 0;
  }

  /** Returns whether these ballots produce the statement, or one that supersedes it. */
  #covers(ballots: Ballots<V>, topic: Topic<V>): boolean {
    const { compare } = this.#config.rules;
    const stored = statementOf(topic.kind === "nominatePrepare" ? topic : { x: [], y: [] }, ballots, compare);
    if (stored === undefined) return false;
    // A decision covers every counter.
    if (stored.kind === "externalize" && topic.kind === "externalize")
      return compatible(stored.c, topic.c, compare);
    return topicsEqual(stored, topic, compare) || compareTopics(stored, topic, compare) > 0;
  }

  #rebuild({ slotIndex, ballots }: SlotVotes<V, Block>): SlotState<V> {
    const { phase, b } = ballots;
    // Peers ignore a statement that is not higher than the last one, and this one has lost its nominations.
    const counter = phase === "nominatePrepare" ? incremented(b.counter) : b.counter;
    // Peers also ignore a statement with an invalid value, such as a mint configuration from a former governor.
    const values = canLeave(ballots) && b.values.some((value) => this.#isInvalid(value)) ? [] : b.values;
    const initial = initialSlotState({ ...this.#config, slotIndex });
    return { ...initial, ...ballots, b: { counter, values }, isResumed: true };
  }

  #isInvalid(value: V): boolean {
    return !this.#options.isMissing(value) && !this.#config.rules.isValid(value);
  }

  #rebuildExternalized(slotIndex: bigint): SlotState<V>[] {
    const votes = this.#slots.get(slotIndex);
    if (votes?.ballots.phase !== "externalize" || votes.basis !== this.#options.findBasis(slotIndex))
      return [];
    const state = this.#rebuild(votes);
    return [{ ...state, lastSent: statementOf(state, state, this.#config.rules.compare) }];
  }

  #areEqual(one: Ballots<V>, other: Ballots<V>): boolean {
    const { compare } = this.#config.rules;
    return (
      one.phase === other.phase &&
      (["b", "p", "pp", "h", "c"] as const).every(
        (name) => one[name] === other[name] || compareOptionalBallots(one[name], other[name], compare) === 0,
      )
    );
  }

  #equals(one: readonly V[], other: readonly V[]): boolean {
    return one === other || compareSequences(one, other, this.#config.rules.compare) === 0;
  }
}

/** Returns whether a node has only voted to prepare B, so that any values with the next counter honor its votes. */
function canLeave<V>(ballots: Ballots<V>): boolean {
  return listAccepted(ballots).length === 0 && ballots.b.counter < MAX_COUNTER;
}

/** Returns every ballot that a node has accepted as prepared or committed. */
function listAccepted<V>({ p, pp, h, c, told }: Ballots<V>): Ballot<V>[] {
  return [p, pp, h, c, ...told].filter((ballot) => ballot !== undefined);
}
