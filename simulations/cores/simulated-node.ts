/**
 * Simulates one node of a symmetric network. Every node gets an equal share of the clients and has the same costs, so a
 * batch that this node forwards to a peer also stands for the batch that it receives from that peer.
 */
import { Gathering } from "../../packages/node/consensus/src/node/worker/gathering.ts";
import { SeededRandom } from "../../packages/protocol/scp/src/simulator/random.ts";
import { sum } from "../../testkit/runs/process-tree.ts";
import { Batches } from "./batches.ts";
import { Machine, type SimulatedThread } from "./machine.ts";
import type { NodeLimits } from "./node-limits.ts";
import type { ConsensusModel } from "./scp-network.ts";

/** The CPU time on the node's main thread and on the enclave's main thread. */
export type ThreadCosts = Readonly<Record<"main" | "enclave", number>>;

/** CPU times per payment, in milliseconds. */
export interface NodeCosts {
  /** Handling a payment from a client: RPC, encryption and enclave calls. */
  readonly client: ThreadCosts;
  /** Sending a payment to one peer, plus handling it there. */
  readonly peer: ThreadCosts;
  /** Decoding and hashing, on a worker if there are several. */
  readonly intake: number;
  /** Validation, on the workers. */
  readonly validation: number;
  /** The ledger lookups for a value during consensus, on the main thread. */
  readonly checks: number;
  /** Block formation, apart from the fee outputs. */
  readonly form: ThreadCosts;
  /** The fee outputs' hash, which is one task per block, on a worker if there are several. */
  readonly fees: number;
  /** Appending to the ledger, on the main thread. */
  readonly append: number;
  /** V8's garbage collection and compiler threads. */
  readonly helpers: number;
}

export interface SimulatedNodeOptions {
  readonly costs: NodeCosts;
  readonly limits: NodeLimits;
  readonly consensus: ConsensusModel;
  readonly cores: number;
  readonly seed: number;
  /** The number of payments to confirm. The first third fills the queues and is not measured. */
  readonly payments: number;
  /** The number of client connections to each node. Each submits payments sequentially. */
  readonly connections: number;
  /** The CPU time per payment that clients use on the node's machine. */
  readonly clientMs: number;
}

/** The size of a block, and the duration of each part of its slot in milliseconds. */
interface SlotCycle {
  readonly payments: number;
  /** The wait for pending payments, and for the peers to have validated the proposed ones. */
  readonly waitMs: number;
  readonly consensusMs: number;
  /** The part of block formation that remains after the slot is externalized. */
  readonly formMs: number;
  readonly appendMs: number;
}

export interface SimulatedLoad {
  readonly perSecond: number;
  readonly meanSlot: SlotCycle;
  /** The utilization of the cores and threads, from 0 to 1. */
  readonly busy: ReadonlyMap<string, number>;
  /** The share of time in which each batch limit holds payments back. */
  readonly saturated: ReadonlyMap<string, number>;
}

/** A payment from a client. It is `everywhere` once every peer has validated it. */
interface Payment {
  readonly everywhere: Promise<unknown>;
}

const V8_HELPERS = 4;
const RETRY_MS = 100;
/** The interval at which an idle node checks for pending payments, and at which the queues are sampled. */
const POLL_MS = 5;
/** The minimum number of blocks to measure. */
const MIN_BLOCKS = 10;

/** Simulates the flow of payments through a saturated node, and returns the steady throughput and utilization. */
export function simulateNode(options: SimulatedNodeOptions): Promise<SimulatedLoad> {
  return new SimulatedNode(options).run();
}

class SimulatedNode {
  readonly #options: SimulatedNodeOptions;
  readonly #random: SeededRandom;
  readonly #machine: Machine;
  readonly #clients: SimulatedThread;
  readonly #main: SimulatedThread;
  readonly #enclave: SimulatedThread;
  readonly #workers: readonly SimulatedThread[];
  readonly #helpers: readonly SimulatedThread[];
  readonly #validation: Batches<void>;
  /** The forwarding queue of each peer. An item is called with the peer's validation of the payment. */
  readonly #forwarding: readonly Batches<(validated: Promise<void>) => void>[];
  readonly #gathering = new Gathering();
  readonly #pending: Payment[] = [];
  #saturatedMs = { validation: 0, forwarding: 0 };
  #validating = 0;
  #isDone = false;

  constructor(options: SimulatedNodeOptions) {
    const { limits, consensus } = options;
    const machine = new Machine(options.cores);
    this.#options = options;
    this.#random = new SeededRandom(options.seed);
    this.#machine = machine;
    this.#clients = machine.thread("clients");
    this.#main = machine.thread("main");
    this.#enclave = machine.thread("enclave");
    this.#workers = Array.from({ length: limits.workers }, () => machine.thread("worker"));
    this.#helpers = Array.from({ length: V8_HELPERS }, () => machine.thread("helper"));
    this.#validation = new Batches(limits.validation, ({ length }) => this.#validateBatch(length));
    this.#forwarding = consensus.peerRttsMs.map(
      (rttMs) => new Batches(limits.forwarding, (batch) => this.#forward(batch, rttMs)),
    );
  }

  async run(): Promise<SimulatedLoad> {
    for (let i = 0; i < this.#options.connections; i++) void this.#submitPayments();
    void this.#sampleQueues();
    const [load] = await Promise.all([this.#measureSlots(), this.#machine.run(() => this.#isDone)]);
    return load;
  }

  async #measureSlots(): Promise<SimulatedLoad> {
    const { payments } = this.#options;
    let slot = 0;
    const runSlots = async (goal: number, minBlocks: number): Promise<SlotCycle[]> => {
      const cycles: SlotCycle[] = [];
      for (
        let confirmed = 0;
        confirmed < goal || cycles.length < minBlocks;
        confirmed += cycles.at(-1)!.payments
      ) {
        cycles.push(await this.#runSlot(slot++));
      }
      return cycles;
    };
    await runSlots(payments / 3, 1);
    this.#saturatedMs = { validation: 0, forwarding: 0 };
    const before = { at: this.#machine.now, busyMs: this.#readBusyMs() };
    const cycles = await runSlots((2 * payments) / 3, MIN_BLOCKS);
    this.#isDone = true;
    const elapsedMs = this.#machine.now - before.at;
    const mean = (key: keyof SlotCycle): number => sum(cycles.map((cycle) => cycle[key])) / cycles.length;
    return {
      perSecond: (1000 * mean("payments") * cycles.length) / elapsedMs,
      meanSlot: {
        payments: mean("payments"),
        waitMs: mean("waitMs"),
        consensusMs: mean("consensusMs"),
        formMs: mean("formMs"),
        appendMs: mean("appendMs"),
      },
      saturated: new Map([
        ["validation batches", this.#saturatedMs.validation / elapsedMs],
        ["forwarding batches", this.#saturatedMs.forwarding / elapsedMs],
      ]),
      busy: new Map(
        [...this.#readBusyMs()].map(([name, ms]) => [name, (ms - before.busyMs.get(name)!) / elapsedMs]),
      ),
    };
  }

  #readBusyMs(): ReadonlyMap<string, number> {
    const total = (threads: readonly SimulatedThread[]): number => sum(threads.map(({ busyMs }) => busyMs));
    return new Map([
      ["all cores", total(this.#machine.threads) / this.#options.cores],
      ["the main thread", this.#main.busyMs],
      ["the enclave's main thread", this.#enclave.busyMs],
      ["the workers", total(this.#workers) / Math.max(1, this.#workers.length)],
    ]);
  }

  async #sampleQueues(): Promise<void> {
    while (!this.#isDone) {
      await this.#machine.sleep(POLL_MS);
      if (this.#validation.isSaturated) this.#saturatedMs.validation += POLL_MS;
      if (this.#forwarding.some(({ isSaturated }) => isSaturated)) this.#saturatedMs.forwarding += POLL_MS;
    }
  }

  /** Runs a task for `count` payments. One payment takes 0.5 to 1.5 times `msEach`, and larger batches vary less. */
  #work(thread: SimulatedThread, msEach: number, count = 1): Promise<void> {
    return thread.work(msEach * count * (1 + (this.#random.unit() - 0.5) / Math.sqrt(count)));
  }

  async #workOnBoth({ main, enclave }: ThreadCosts, count: number): Promise<void> {
    await this.#work(this.#main, main, count);
    await this.#work(this.#enclave, enclave, count);
  }

  /** Runs a task on the least busy worker, whose reply the enclave's main thread must take, or else on that thread. */
  async #runBesideValidation(msEach: number, count: number): Promise<void> {
    if (this.#workers.length < 2) return this.#work(this.#enclave, msEach, count);
    await this.#work(this.#findLeastBusy(), msEach, count);
    await this.#enclave.work(0);
  }

  #findLeastBusy(): SimulatedThread {
    return this.#workers.toSorted((a, b) => a.pendingMs - b.pendingMs)[0] ?? this.#enclave;
  }

  async #submitPayments(): Promise<void> {
    const { costs, limits, clientMs } = this.#options;
    while (!this.#isDone) {
      if (this.#pending.length >= limits.pending) {
        await this.#machine.sleep(RETRY_MS);
        continue;
      }
      await this.#work(this.#clients, clientMs);
      await this.#workOnBoth(costs.client, 1);
      await this.#runBesideValidation(costs.intake, 1);
      await this.#validate();
      const copies = this.#forwarding.map((queue) => new Promise<void>((resolve) => void queue.add(resolve)));
      const payment = { everywhere: Promise.all(copies) };
      this.#addPending(payment);
      for (const copy of copies) void copy.then(() => this.#addPending(payment));
    }
  }

  #addPending(payment: Payment): void {
    this.#pending.push(payment);
    this.#gathering.recordValue(this.#machine.now);
  }

  async #validate(): Promise<void> {
    this.#validating++;
    await this.#validation.add();
    this.#validating--;
  }

  async #validateBatch(count: number): Promise<void> {
    const { costs, limits } = this.#options;
    for (const helper of this.#helpers) void this.#work(helper, costs.helpers / V8_HELPERS, count);
    // The CPU time of the call is part of the handling costs, but the call and its result wait for both threads.
    await this.#workOnBoth({ main: 0, enclave: 0 }, count);
    const chunks = limits.countChunks(count);
    await Promise.all(
      Array.from({ length: chunks }, () =>
        this.#work(this.#findLeastBusy(), costs.validation, count / chunks),
      ),
    );
    await this.#enclave.work(0);
    await this.#main.work(0);
  }

  /** Sends a batch to a peer, which responds before it validates the payments. */
  async #forward(batch: readonly ((validated: Promise<void>) => void)[], rttMs: number): Promise<void> {
    const { peer, intake } = this.#options.costs;
    const half = { main: peer.main / 2, enclave: peer.enclave / 2 };
    await this.#workOnBoth(half, batch.length);
    await this.#machine.sleep(rttMs / 2);
    await this.#workOnBoth(half, batch.length);
    await this.#runBesideValidation(intake, batch.length);
    for (const report of batch) report(this.#validate());
    await this.#machine.sleep(rttMs / 2);
  }

  #isWaitingToPropose(): boolean {
    if (this.#pending.length === 0) return true;
    return (
      this.#forwarding.length === 0 &&
      this.#gathering.shouldWait(this.#pending.length, this.#validating, this.#machine.now)
    );
  }

  async #runSlot(slot: number): Promise<SlotCycle> {
    const { costs, limits, consensus } = this.#options;
    const measure = async (part: () => Promise<unknown>): Promise<number> => {
      const start = this.#machine.now;
      await part();
      return this.#machine.now - start;
    };
    let payments = 0;
    const waitMs = await measure(async () => {
      while (this.#isWaitingToPropose()) await this.#machine.sleep(POLL_MS);
      payments = Math.min(limits.proposal, this.#pending.length);
      await Promise.all(this.#pending.slice(0, payments).map(({ everywhere }) => everywhere));
    });
    const { waitsMs, preparedAfter } = consensus.slots[slot % consensus.slots.length]!;
    const cpuMs = consensus.cpuMs.perSlot + payments * (consensus.cpuMs.perValue + costs.checks);
    let formed = Promise.resolve();
    const consensusMs = await measure(async () => {
      for (const [i, ms] of waitsMs.entries()) {
        await this.#machine.sleep(ms);
        await this.#main.work(cpuMs / waitsMs.length);
        if (i + 1 === preparedAfter) formed = this.#formBlock(payments);
      }
    });
    const formMs = await measure(() => formed);
    const appendMs = await measure(() => this.#work(this.#main, costs.append, payments));
    this.#pending.splice(0, payments);
    return { payments, waitMs, consensusMs, formMs, appendMs };
  }

  async #formBlock(payments: number): Promise<void> {
    await this.#workOnBoth(this.#options.costs.form, payments);
    await this.#runBesideValidation(this.#options.costs.fees, payments);
  }
}
