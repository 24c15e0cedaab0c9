import type { Clock } from "@mobilecoin-ts/runtime";

/**
 * The time for which a stopping node still proposes its peers' transactions, in milliseconds. If all nodes stop together,
 * each must also finish those that the others accepted just before. It is half of the time that a shutdown may take.
 */
const PEER_VALUES_MS = 5_000;

/** The time for which a node that was busy waits for such transactions if it has no other work, in milliseconds. */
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
    return this.#startedAt === undefined || this.#clock.now() < this.#startedAt + PEER_VALUES_MS;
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
    if (!wasBusy || this.#clock.now() >= this.#startedAt + SETTLE_MS) this.finish();
  }

  finish(): void {
    this.#isFinished = true;
    this.#finished.resolve();
  }
}
