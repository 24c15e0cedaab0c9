import { setTimeout as sleep } from "node:timers/promises";
import { readCpuMs, readThreadTimes, sum } from "../../testkit/runs/process-tree.ts";
import { LedgerWatcher } from "./ledger-watcher.ts";
import { NodeClient } from "./node-client.ts";
import type { RunningNode } from "./start-network.ts";

/** The number of client connections, which are spread evenly over the nodes. Each submits payments sequentially. */
const CONNECTIONS = 32;
/** The maximum number of unconfirmed payments. The reference turns clients away at 500. */
const WINDOW = 450;

const SINGLE_POLL_MS = 1;
const LOAD_POLL_MS = 20;
/** The pause after a single payment, which lets the nodes become idle. */
const PAUSE_MS = 20;
/** The time allowed between two blocks while payments are pending. */
const STALL_MS = 120_000;

export interface LoadResult {
  readonly perSecond: number;
  /** The CPU time per payment and node, in milliseconds. */
  readonly cpuMs: number;
  /** The part of `cpuMs` that is spent on the node's main thread. */
  readonly mainThreadMs: number;
  /** The CPU time per payment of this process, which runs the clients and the delayed links. */
  readonly clientCpuMs: number;
  /** The number of payments in each block. */
  readonly blockSizes: readonly number[];
  /** The number of submissions that were repeated because a node was unavailable. */
  readonly retries: number;
}

/** Submits payments to a network, and checks that all nodes put them into the same blocks. */
export class LoadGenerator implements Disposable {
  readonly #resources = new DisposableStack();
  readonly #nodes: readonly RunningNode[];
  readonly #ledgers: readonly LedgerWatcher[];
  /** Client `i` is connected to node `i % nodes.length`. */
  readonly #clients: readonly NodeClient[];
  #submitted = 0;

  constructor(nodes: readonly RunningNode[]) {
    this.#nodes = nodes;
    this.#ledgers = nodes.map((node) => this.#resources.use(new LedgerWatcher(node)));
    this.#clients = Array.from({ length: CONNECTIONS }, (_, i) =>
      this.#resources.use(new NodeClient(nodes[i % nodes.length]!.address)),
    );
  }

  /**
   * Submits payments one at a time, to each node in turn. Returns the milliseconds until each payment was in the ledger
   * of the node that received it.
   */
  async payOneByOne(payments: readonly Uint8Array[]): Promise<number[]> {
    await this.#prepare(this.#nodes.length);
    const times: number[] = [];
    for (const payment of payments) {
      const node = this.#submitted++ % this.#nodes.length;
      const start = performance.now();
      await Promise.all([
        this.#clients[node]!.propose(payment),
        this.#waitFor(this.#submitted, SINGLE_POLL_MS),
      ]);
      times.push(this.#ledgers[node]!.blocks.at(-1)!.seenAt - start);
      await sleep(PAUSE_MS);
    }
    return times;
  }

  /** Submits payments as fast as the network accepts them, and waits until they are in every ledger. */
  async payUnderLoad(payments: readonly Uint8Array[]): Promise<LoadResult> {
    await this.#prepare(CONNECTIONS);
    const { blocks } = this.#ledgers[0]!;
    const before = {
      blocks: blocks.length,
      cpuMs: this.#readCpuMs(),
      mainThreadMs: this.#readMainThreadMs(),
      client: process.cpuUsage(),
      at: performance.now(),
    };
    const queue = [...payments];
    let retries = 0;
    const submit = async (client: NodeClient): Promise<void> => {
      while (queue.length > 0 && !this.#resources.disposed) {
        if (this.#submitted - this.#confirmed >= WINDOW) {
          await sleep(LOAD_POLL_MS);
          continue;
        }
        this.#submitted++;
        const needed = await client.propose(queue.shift()!);
        retries += needed;
      }
    };
    await Promise.all([
      this.#waitFor(this.#submitted + payments.length, LOAD_POLL_MS),
      ...this.#clients.map(submit),
    ]);
    const seconds = (performance.now() - before.at) / 1000;
    const { user, system } = process.cpuUsage(before.client);
    return {
      perSecond: payments.length / seconds,
      cpuMs: (this.#readCpuMs() - before.cpuMs) / payments.length / this.#nodes.length,
      mainThreadMs: (this.#readMainThreadMs() - before.mainThreadMs) / payments.length / this.#nodes.length,
      clientCpuMs: (user + system) / 1000 / payments.length,
      blockSizes: blocks.slice(before.blocks).map((block) => block.payments),
      retries,
    };
  }

  [Symbol.dispose](): void {
    this.#resources.dispose();
  }

  /** The number of payments that are in every ledger. */
  get #confirmed(): number {
    return Math.min(...this.#ledgers.map(({ payments }) => payments));
  }

  #readCpuMs(): number {
    return sum(this.#nodes.map(({ pid }) => readCpuMs(pid)));
  }

  #readMainThreadMs(): number {
    const threads = this.#nodes.flatMap(({ pid }) => readThreadTimes(pid).filter(({ id }) => id === pid));
    return sum(threads.map(({ cpuMs }) => cpuMs));
  }

  /** Opens the sessions of the first `count` clients, so that handshakes are not measured. */
  async #prepare(count: number): Promise<void> {
    for (const client of this.#clients.slice(0, count)) await client.attest();
    await this.#waitFor(this.#submitted, LOAD_POLL_MS);
  }

  /** Waits until every ledger has `goal` payments. @throws Error if the network stalls or the ledgers differ. */
  async #waitFor(goal: number, pollMs: number): Promise<void> {
    let progress = { confirmed: this.#confirmed, at: performance.now() };
    while (!this.#resources.disposed) {
      await Promise.all(this.#ledgers.map((ledger) => ledger.refresh()));
      if (this.#confirmed >= goal) return this.#assertEqualBlocks();
      if (this.#confirmed > progress.confirmed)
        progress = { confirmed: this.#confirmed, at: performance.now() };
      if (performance.now() - progress.at > STALL_MS) {
        const counts = this.#ledgers.map(({ payments }) => payments).join(", ");
        throw new Error(`the network stalled: expected ${goal} payments in every ledger, got ${counts}`);
      }
      await sleep(pollMs);
    }
  }

  /** Compares the last block's id, which commits to the contents of all blocks. */
  #assertEqualBlocks(): void {
    const ids = this.#ledgers.map(({ blocks }) => blocks.at(-1)?.id);
    if (new Set(ids).size > 1)
      throw new Error(`the nodes built different blocks: their last ids are ${ids.join(", ")}`);
  }
}
