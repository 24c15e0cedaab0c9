import type { NodeId } from "@mobilecoin-ts/wire";
import { type Message, mentionedValues } from "../message.ts";
import type { NodeEffects, ScpNode, ScpNodeConfig } from "../node.ts";
import { isSatisfied } from "../quorum-search.ts";
import { nodeKey } from "../quorum-set.ts";
import type { TimerChange, TimerName } from "../slot/timers.ts";
import { StoredVotes } from "../stored-votes.ts";
import { compareTopics } from "../topic.ts";
import type { MemoryDisk } from "./memory-disk.ts";
import type { SeededRandom } from "./random.ts";
import type { VirtualClock } from "./virtual-clock.ts";

/** A packet between simulated nodes: an SCP statement, or a catch-up request or response for past slots. */
export type Packet =
  | {
      readonly kind: "statement";
      readonly from: number;
      readonly message: Message<number>;
      /** The message's values whose transactions can be fetched from the node that delivers it. */
      readonly fetchable: readonly number[];
    }
  | { readonly kind: "ask"; readonly from: number; readonly slotIndex: bigint }
  | {
      readonly kind: "tell";
      readonly from: number;
      readonly slotIndex: bigint;
      readonly values: readonly number[];
    };

export interface HostOptions {
  readonly index: number;
  readonly config: ScpNodeConfig<number>;
  readonly clock: VirtualClock;
  readonly random: SeededRandom;
  readonly disk: MemoryDisk;
  /** The indices of the peers to which the host sends statements. */
  readonly peers: readonly number[];
  /** The indices of the nodes whose ledgers the host can read. */
  readonly archives: readonly number[];
  /** Whether the host relays the statements that it receives. */
  readonly relays: boolean;
  nodeIdOf(peer: number): NodeId;
  send(to: number, packet: Packet): void;
  /** Returns the values to propose for a slot. */
  valuesFor(slotIndex: bigint): readonly number[];
  /** Called after each block is appended. It may crash the host. */
  onExternalized(slotIndex: bigint, values: readonly number[]): void;
  /** Called with each of the node's own statements that is sent to a peer. */
  onSent(message: Message<number>): void;
  /** Called before each write, and before each new statement is sent to each peer. It may crash the host. */
  onStep(): void;
}

/** The parts of a host that a crash destroys. */
interface Process {
  node: ScpNode<number>;
  readonly votes: StoredVotes<number, true>;
  /** The values whose transactions the host has. */
  readonly txs: Set<number>;
}

const FIRST_SLOT = 1n;
const REPEAT_MS = 1000;
const SOON_MS = 200;
const SLOW_TO_PROPOSE_MS = 8000;
/** How long a real node tries to externalize a slot itself after its peers have, before it fetches the block. */
const BEHIND_GRACE_MS = 10_000;
const MAX_SLOTS_PER_RESPONSE = 10;
/** The number of relayed statements to remember. */
const MAX_RELAYED = 10_000;
/** The maximum number of statements buffered for future slots. */
const MAX_EARLY = 200;

/**
 * Simulates the server around an SCP node. It runs the timers, stores its votes and their blocks with the code that the
 * real node uses, rebroadcasts its last messages in case peers missed them, and catches up from peers when it falls behind.
 * A crash loses everything except the votes and the ledger, including all transactions.
 */
export class Host {
  readonly #options: HostOptions;
  #process: Process;
  /** The persisted values of every slot that was externalized or fetched. */
  readonly #ledger: (readonly number[])[] = [];
  #up = true;
  /** A generation counter that invalidates events scheduled before a crash. */
  #generation = 0;
  readonly #timers = new Map<TimerName, object>();
  #inbox: Message<number>[] = [];
  #highestSeen = 0n;
  /** The values that each peer reports for the next slot, by node key. */
  readonly #catchUpResponses = new Map<string, string>();
  #early: Message<number>[] = [];
  readonly #relayed = new Set<string>();
  /** The latest statement from each other node for each retained slot. It is used only in networks that relay. */
  readonly #received = new Map<string, Message<number>>();

  constructor(options: HostOptions) {
    this.#options = options;
    this.#process = this.#boot();
    this.#start();
  }

  get up(): boolean {
    return this.#up;
  }

  /** The number of slots in the ledger. */
  get height(): number {
    return this.#ledger.length;
  }

  get #node(): ScpNode<number> {
    return this.#process.node;
  }

  /** The slot that follows the ledger. The node is further ahead if it has externalized a block that it cannot form. */
  get #nextSlot(): bigint {
    return FIRST_SLOT + BigInt(this.#ledger.length);
  }

  crash(): void {
    this.#up = false;
    this.#generation += 1;
    this.#timers.clear();
    this.#inbox = [];
    this.#catchUpResponses.clear();
    this.#early = [];
    this.#relayed.clear();
    this.#received.clear();
  }

  restart(): void {
    if (this.#up) return;
    this.#up = true;
    this.#process = this.#boot();
    this.#start();
  }

  receive(packet: Packet): void {
    if (!this.#up) return;
    switch (packet.kind) {
      case "statement":
        for (const value of packet.fetchable) this.#process.txs.add(value);
        this.#receive(packet.from, packet.message);
        break;
      case "ask":
        this.#sendPastSlots(packet.from, packet.slotIndex);
        break;
      case "tell":
        this.#learn(packet.from, packet.slotIndex, packet.values);
        break;
    }
  }

  #boot(): Process {
    const { config, disk } = this.#options;
    const txs = new Set<number>();
    const isValid = (value: number) => txs.has(value) && config.rules.isValid(value);
    const votes = new StoredVotes({
      config: { ...config, rules: { ...config.rules, isValid } },
      disk,
      isMissing: (value) => !txs.has(value),
      findBasis: () => "",
    });
    const { node, effects } = votes.resume(this.#nextSlot);
    this.#later(0, () => this.#applyEffects(effects));
    return { node, votes, txs };
  }

  #start(): void {
    this.#later(REPEAT_MS * this.#options.random.unit(), () => this.#repeat());
    this.#proposeSoon();
  }

  #receive(from: number, message: Message<number>): void {
    const { slotIndex, topic } = message;
    this.#observeSlot(slotIndex);
    // The sender has this slot's block, although its statements for the next slot may never arrive.
    if (topic.kind === "externalize") this.#later(BEHIND_GRACE_MS, () => this.#observeSlot(slotIndex + 1n));
    if (slotIndex > this.#nextSlot) {
      if (this.#early.length < MAX_EARLY) this.#early.push(message);
      return;
    }
    if (this.#options.relays) this.#relay(from, message);
    this.#inbox.push(message);
    if (this.#inbox.length === 1) this.#later(5 * this.#options.random.unit(), () => this.#readInbox());
  }

  /** Records that a peer has reached a slot. The host requests the earlier slots that it lacks. */
  #observeSlot(slotIndex: bigint): void {
    if (slotIndex > this.#highestSeen) this.#highestSeen = slotIndex;
  }

  /**
   * Relays a statement once to all peers except the node that issued it and the node that delivered it (04 section
   * 2.8).
   */
  #relay(from: number, message: Message<number>): void {
    const { compare } = this.#options.config.rules;
    const sender = nodeKey(message.sender);
    if (
      message.slotIndex + 1n < this.#node.currentSlotIndex ||
      sender === nodeKey(this.#options.config.local)
    )
      return;
    const digest = `${sender} ${message.slotIndex} ${JSON.stringify(message.topic)}`;
    if (this.#relayed.has(digest)) return;
    if (this.#relayed.size >= MAX_RELAYED) {
      for (const oldest of this.#relayed) {
        this.#relayed.delete(oldest);
        break;
      }
    }
    this.#relayed.add(digest);
    const key = `${sender} ${message.slotIndex}`;
    const known = this.#received.get(key);
    if (known === undefined || compareTopics(message.topic, known.topic, compare) > 0)
      this.#received.set(key, message);
    this.#offer(message, from);
  }

  /** Sends another node's statement to the peers that may not have it. */
  #offer(message: Message<number>, from: number | undefined): void {
    const { peers, nodeIdOf } = this.#options;
    const issuer = nodeKey(message.sender);
    for (const peer of peers) {
      if (peer !== from && nodeKey(nodeIdOf(peer)) !== issuer) this.#send(peer, message);
    }
  }

  #readInbox(): void {
    const messages = this.#inbox;
    this.#inbox = [];
    this.#applyEffects(this.#node.handle(messages));
  }

  #repeat(): void {
    const { archives, peers, index, send, onSent } = this.#options;
    for (const message of this.#node.lastMessages) {
      onSent(message);
      for (const peer of peers) this.#send(peer, message);
    }
    // Each statement is relayed only once, so this is the only way to recover one that was lost in transit.
    for (const message of this.#received.values()) this.#offer(message, undefined);
    const slotIndex = this.#nextSlot;
    if (this.#highestSeen > slotIndex)
      for (const to of archives) send(to, { kind: "ask", from: index, slotIndex });
    this.#later(REPEAT_MS, () => this.#repeat());
  }

  #proposeSoon(): void {
    const slotIndex = this.#nextSlot;
    const { random } = this.#options;
    this.#later((random.chance(0.1) ? SLOW_TO_PROPOSE_MS : SOON_MS) * random.unit(), () => {
      if (this.#node.currentSlotIndex !== slotIndex) return;
      const values = this.#options.valuesFor(slotIndex);
      for (const value of values) this.#process.txs.add(value);
      this.#applyEffects(this.#node.propose(values));
    });
  }

  #applyEffects({ messages, timers, externalized }: NodeEffects<number>): void {
    this.#setTimers(timers);
    for (const message of messages) {
      if (!this.#storeVotes(message)) return;
      this.#process.votes.assertStored(message);
      for (const peer of this.#options.peers) {
        if (!this.#survivesStep()) return;
        this.#options.onSent(message);
        this.#send(peer, message);
      }
    }
    for (const { slotIndex, values } of externalized) {
      const hasBlock =
        this.#process.votes.findBlock(slotIndex, values) !== undefined || this.#canForm(values);
      if (hasBlock && this.#append(slotIndex, values)) this.#startSlot();
    }
  }

  /** Stores the votes behind a message. Returns false if the host crashed first. */
  #storeVotes(message: Message<number>): boolean {
    const { node, votes } = this.#process;
    const pending = votes.findPending(node, message);
    if (pending === undefined) return true;
    if (!this.#survivesStep()) return false;
    const formed = pending.unformed.filter((values) => this.#canForm(values));
    votes.store(
      pending,
      formed.map((values) => ({ values, block: true })),
    );
    return true;
  }

  #canForm(values: readonly number[]): boolean {
    return values.every((value) => this.#process.txs.has(value));
  }

  #survivesStep(): boolean {
    this.#options.onStep();
    return this.#up;
  }

  /** Appends a block. Returns false if the host crashed just before or after that. */
  #append(slotIndex: bigint, values: readonly number[]): boolean {
    if (!this.#survivesStep()) return false;
    this.#ledger.push(values);
    this.#catchUpResponses.clear();
    this.#options.onExternalized(slotIndex, values);
    return this.#up;
  }

  #setTimers(changes: readonly TimerChange[]): void {
    for (const change of changes) {
      if (change.kind === "cancel") {
        this.#timers.delete(change.timer);
        continue;
      }
      const ticket = {};
      this.#timers.set(change.timer, ticket);
      this.#later(change.delayMs, () => {
        if (this.#timers.get(change.timer) !== ticket) return;
        this.#timers.delete(change.timer);
        this.#applyEffects(this.#node.timeout(new Set([change.timer])));
      });
    }
  }

  #sendPastSlots(to: number, slotIndex: bigint): void {
    const first = Number(slotIndex - FIRST_SLOT);
    for (const [i, values] of this.#ledger.slice(first, first + MAX_SLOTS_PER_RESPONSE).entries()) {
      const pastSlot = slotIndex + BigInt(i);
      this.#options.send(to, { kind: "tell", from: this.#options.index, slotIndex: pastSlot, values });
    }
  }

  /**
   * Accepts a past slot's values once the nodes that report them are a blocking set and satisfy the quorum set, as the real
   * node does. This is safe because at least one node in a blocking set is honest.
   */
  #learn(from: number, slotIndex: bigint, values: readonly number[]): void {
    const { config, nodeIdOf } = this.#options;
    if (slotIndex !== this.#nextSlot) return;
    const text = values.join();
    this.#catchUpResponses.set(nodeKey(nodeIdOf(from)), text);
    const agrees = (key: string) => this.#catchUpResponses.get(key) === text;
    if (isSatisfied(config.quorumSet, (key) => !agrees(key)) || !isSatisfied(config.quorumSet, agrees))
      return;
    if (!this.#append(slotIndex, values)) return;
    this.#timers.clear();
    const { node, effects } = this.#process.votes.resume(this.#nextSlot);
    this.#process.node = node;
    this.#applyEffects(effects);
    if (this.#up) this.#startSlot();
  }

  #startSlot(): void {
    for (const [key, { slotIndex }] of this.#received) {
      if (slotIndex + 1n < this.#node.currentSlotIndex) this.#received.delete(key);
    }
    const early = this.#early;
    this.#early = [];
    for (const message of early) this.#receive(this.#options.index, message);
    this.#proposeSoon();
  }

  #send(peer: number, message: Message<number>): void {
    const { index, send } = this.#options;
    const fetchable = mentionedValues(message).filter((value) => this.#process.txs.has(value));
    send(peer, { kind: "statement", from: index, message, fetchable });
  }

  #later(delayMs: number, run: () => void): void {
    const life = this.#generation;
    this.#options.clock.after(delayMs, () => {
      if (this.#generation === life) run();
    });
  }
}
