import type { NodeId } from "@mobilecoin-ts/wire";
import type { Message } from "./message.ts";
import { nodeKey, type QuorumSet } from "./quorum-set.ts";
import type { LostValueRules, ValueRules } from "./slot/config.ts";
import { Slot, type SlotEffects } from "./slot/slot.ts";
import type { SlotState } from "./slot/state.ts";
import type { TimerChange, TimerName } from "./slot/timers.ts";

export interface ScpNodeConfig<V> {
  readonly local: NodeId;
  readonly quorumSet: QuorumSet;
  readonly rules: ValueRules<V>;
  /**
   * The number of externalized slots retained in order to respond to late messages. Defaults to 1, as in production.
   */
  readonly maxExternalizedSlots?: number;
  /** @internal By default, no content is ever lost. */
  readonly lostValues?: LostValueRules<V>;
  /** @internal See `SlotConfig`. */
  readonly countsAsReference?: boolean;
}

export interface ExternalizedValues<V> {
  readonly slotIndex: bigint;
  /** The values, in the order that the combine function returned them. */
  readonly values: readonly V[];
}

/**
 * The effects of an input. The host must persist the state, set the timers, broadcast the messages and apply the
 * externalized values, in that order.
 */
export interface NodeEffects<V> {
  readonly messages: readonly Message<V>[];
  /** The changes to the current slot's timers. Externalized slots have no timers. */
  readonly timers: readonly TimerChange[];
  readonly externalized: readonly ExternalizedValues<V>[];
}

/** A node's complete state, as plain data. */
export interface ScpNodeState<V> {
  readonly current: SlotState<V>;
  /** The retained externalized slots, oldest first. */
  readonly externalized: readonly SlotState<V>[];
}

/** An SCP node, which holds the current slot and the most recently externalized slots (04 section 2.4.10). */
export class ScpNode<V> {
  readonly #config: ScpNodeConfig<V>;
  readonly #localKey: string;
  readonly #maxExternalized: number;
  #current: Slot<V>;
  #externalized: Slot<V>[] = [];

  private constructor(config: ScpNodeConfig<V>, current: Slot<V>) {
    this.#config = config;
    this.#localKey = nodeKey(config.local);
    this.#maxExternalized = config.maxExternalizedSlots ?? 1;
    this.#current = current;
  }

  /**
   * Creates a node that starts at `slotIndex` with no prior state.
   *
   * @throws ScpError `InvalidQuorumSet`
   */
  static start<V>(config: ScpNodeConfig<V>, slotIndex: bigint): ScpNode<V> {
    return new ScpNode(config, new Slot({ ...config, slotIndex }));
  }

  /**
   * Restores a node from a saved `state`. The host must then set the timers that `resumeTimers` returns.
   *
   * @throws ScpError `InvalidQuorumSet`
   */
  static restore<V>(config: ScpNodeConfig<V>, state: ScpNodeState<V>): ScpNode<V> {
    const slotOf = (slot: SlotState<V>) => new Slot({ ...config, slotIndex: slot.slotIndex }, slot);
    const node = new ScpNode(config, slotOf(state.current));
    node.#externalized = state.externalized.map(slotOf);
    return node;
  }

  get currentSlotIndex(): bigint {
    return this.#current.slotIndex;
  }

  get state(): ScpNodeState<V> {
    return { current: this.#current.state, externalized: this.#externalized.map((slot) => slot.state) };
  }

  /** A copy of the current slot's state. It equals `state.current` but avoids copying the externalized slots. */
  get currentState(): SlotState<V> {
    return this.#current.state;
  }

  /** The last message sent for each retained slot, oldest slot first, for peers that request them. */
  get lastMessages(): readonly Message<V>[] {
    return [...this.#externalized, this.#current].flatMap((slot) => slot.lastMessage ?? []);
  }

  /** Returns the current slot's running timers with their full delays, to be set after `restore`. */
  resumeTimers(): readonly TimerChange[] {
    return this.#current.resumeTimers();
  }

  /** @internal Returns the first effects of a node that was rebuilt from stored votes, which repeat its statements. */
  resume(): NodeEffects<V> {
    const late = this.#externalized.flatMap((slot) => slot.lastMessage ?? []);
    return this.#advance(this.#current.resume(), late);
  }

  /** Proposes values for the current slot and returns the effects. */
  propose(values: readonly V[]): NodeEffects<V> {
    if (values.length === 0) return { messages: [], timers: [], externalized: [] };
    return this.#advance(this.#current.propose(values), []);
  }

  /**
   * Handles messages from other nodes and returns the effects. The node's own messages, and messages for future or
   * discarded slots, are ignored.
   */
  handle(messages: readonly Message<V>[]): NodeEffects<V> {
    const relevant = messages.filter(
      (message) => nodeKey(message.sender) !== this.#localKey && message.slotIndex <= this.#current.slotIndex,
    );
    const late: Message<V>[] = [];
    for (const slot of this.#externalized) {
      const own = relevant.filter((message) => message.slotIndex === slot.slotIndex);
      const { message } = slot.handle(own);
      if (message !== undefined) late.push(message);
    }
    const current = relevant.filter((message) => message.slotIndex === this.#current.slotIndex);
    return this.#advance(this.#current.handle(current), late);
  }

  /** Handles expired timers of the current slot and returns the effects. */
  timeout(timers: ReadonlySet<TimerName>): NodeEffects<V> {
    return this.#advance(this.#current.timeout(timers), []);
  }

  #advance({ message, timers }: SlotEffects<V>, late: readonly Message<V>[]): NodeEffects<V> {
    const messages = message === undefined ? late : [...late, message];
    if (message?.topic.kind !== "externalize") return { messages, timers, externalized: [] };
    const slotIndex = this.#current.slotIndex;
    this.#externalized = [...this.#externalized, this.#current].slice(-this.#maxExternalized);
    this.#current = new Slot({ ...this.#config, slotIndex: slotIndex + 1n });
    return { messages, timers, externalized: [{ slotIndex, values: message.topic.c.values }] };
  }
}
