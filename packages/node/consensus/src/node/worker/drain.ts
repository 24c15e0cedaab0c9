import type { Clock } from "@mobilecoin-ts/runtime";

/**
 * The time for which a stopping node still expects transactions from its peers, in milliseconds. If all nodes stop
 * together, each must also finish those that the others accepted just before.
 */
const SETTLE_MS = 1_000;

/** The time without work after which a node is idle, and does not wait for its peers' transactions, in milliseconds. */
const IDLE_MS = 2_000;

/** Tracks a shutdown in which the node finishes its work. */
export class Drain {
  readonly #clock: Clock;
  readonly #hasPeers: boolean;
  readonly #finished = Promise.withResolvers<void>();
  #workedAt = Number.NEGATIVE_INFINITY;
  #startedAt: number | undefined;
  #isFinished = false;

  constructor(clock: Clock, hasPeers: boolean) {
    this.#clock = clock;
    this.#hasPeers = hasPeers;
  }

  get hasStarted(): boolean {
    return this.#startedAt !== undefined;
  }

  /** Whether the node has finished its work, after which it must not vote. */
  get isFinished(): boolean {
    return this.#isFinished;
  }

  /** Whether the node proposes its peers' values. They would otherwise delay a shutdown for as long as they arrive. */
  get takesPeerValues(): boolean {
    return this.#startedAt === undefined || this.#clock.now() < this.#startedAt + SETTLE_MS;
  }

  recordWork(): void {
    this.#workedAt = this.#clock.now();
  }

  /** Starts the shutdown, and resolves when it is finished. */
  start(): Promise<void> {
    this.#startedAt ??= this.#clock.now();
    return this.#finished.promise;
  }

  /** Finishes a shutdown that has started, unless more work may be on its way. Call it whenever no work remains. */
  finishIfSettled(): void {
    if (this.#startedAt === undefined) return;
    const wasBusy = this.#hasPeers && this.#workedAt > this.#startedAt - IDLE_MS;
    if (!wasBusy || !this.takesPeerValues) this.finish();
  }

  finish(): void {
    this.#isFinished = true;
    this.#finished.resolve();
  }
}
