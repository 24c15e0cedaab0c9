import { ballotCounter, type Message } from "../message.ts";
import { type Narrow, when } from "../narrowing.ts";
import { nodeKey, nodesOf } from "../quorum-set.ts";
import { compareTopics } from "../topic.ts";
import { type Found, TrustGraph } from "../trust-graph.ts";
import type { Compare } from "../value-set.ts";
import type { SlotConfig } from "./config.ts";

/**
 * Stores the latest message from each other node for one slot (M in 04 section 2.4), and searches them for quorums and
 * blocking sets.
 */
export class HeardMessages<V> {
  readonly #compare: Compare<V>;
  readonly #peers: readonly string[];
  readonly #latest = new Map<string, Message<V>>();
  /** An index of the messages for searching. */
  readonly #graph: TrustGraph<V>;
  /** The cached result of `ofPeers`, cleared by each new message. */
  #ofPeers: readonly Message<V>[] | undefined;

  constructor({ local, quorumSet, rules }: SlotConfig<V>, messages: readonly Message<V>[] = []) {
    this.#compare = rules.compare;
    this.#peers = [...nodesOf(quorumSet).keys()];
    this.#graph = new TrustGraph(nodeKey(local), quorumSet);
    for (const message of messages) this.hear(message);
  }

  /** The messages from all nodes, including nodes that appear only in other nodes' quorum sets. */
  get all(): readonly Message<V>[] {
    return [...this.#latest.values()];
  }

  /** The messages from the members of the local quorum set, in configured order. */
  get ofPeers(): readonly Message<V>[] {
    this.#ofPeers ??= this.#peers.flatMap((peer) => this.#latest.get(peer) ?? []);
    return this.#ofPeers;
  }

  /** Returns the latest message from the node with this `nodeKey`. */
  from(key: string): Message<V> | undefined {
    return this.#latest.get(key);
  }

  /** Returns whether a message is newer than the sender's previous one. */
  isNewer(message: Message<V>): boolean {
    const known = this.#latest.get(nodeKey(message.sender));
    return known === undefined || compareTopics(message.topic, known.topic, this.#compare) > 0;
  }

  /** Stores a message, replacing the sender's previous one. */
  hear(message: Message<V>): void {
    this.#latest.set(nodeKey(message.sender), message);
    this.#graph.hear(message);
    this.#ofPeers = undefined;
  }

  /** Finds a quorum, including the local node, whose messages support part of the state (04 section 2.2). */
  quorum<State, Part>(narrow: Narrow<V, State, Part>, state: State): Found<State> | undefined {
    return this.#graph.quorum(narrow, state);
  }

  /** Finds a blocking set whose messages support part of the state (04 section 2.2). */
  blocking<State, Part>(narrow: Narrow<V, State, Part>, state: State): Found<State> | undefined {
    return this.#graph.blocking(narrow, state);
  }

  /** Returns the lowest counter, starting at `from`, that no blocking set exceeds (04 section 2.4.5). */
  unblockingCounter(from: number): number {
    for (let counter = from; ;) {
      const isBeyond = when<V>((message) => ballotCounter(message) > counter);
      const ahead = this.blocking(isBeyond, true);
      if (ahead === undefined) return counter;
      const messages = [...ahead.nodes].flatMap((key) => this.#latest.get(key) ?? []);
      counter = Math.min(...messages.map(ballotCounter));
    }
  }
}
