/**
 * Held requests are only a hint. A wallet stops polling once every service has completed one, and resumes after any
 * failure, so a server or proxy that does not support them causes no delay and no error.
 */
import { abortable, type Clock, growingPause, withTimeLimit } from "@mobilecoin-ts/runtime";
import type { BlockCount } from "@mobilecoin-ts/transaction";
import { withConnectionSlot } from "./http/connection-slot.ts";

/** Servers respond after 25 seconds at the latest. The remainder allows for a slow link. */
export const HOLD_TIMEOUT_MS = 35_000;
/** A server that responds sooner without a new block does not hold requests. */
const MIN_HOLD_MS = 5_000;
const FIRST_RETRY_MS = 15_000;
const MAX_RETRY_MS = 600_000;

/** Returns a service's block count once it exceeds `blockCount`, or when the server stops holding the request. */
export type HeldRequest = (blockCount: BlockCount, signal: AbortSignal) => Promise<BlockCount>;

/** Waits until all of a wallet's Fog services have a new block. Its subscribers share one request per service. */
export class BlockWatcher {
  readonly #services: readonly HeldRequest[];
  readonly #clock: Clock;
  readonly #listeners = new Set<() => void>();
  /** The services that have completed a held request since the last failure. */
  readonly #working = new Set<HeldRequest>();
  #wait: { readonly ended: AbortController; heldCount: number } | undefined;
  #announced = 0n;
  #failures = 0;
  #retryAt = Number.NEGATIVE_INFINITY;

  constructor(services: readonly HeldRequest[], clock: Clock) {
    this.#services = services;
    this.#clock = clock;
  }

  /** A block count that all services claim to have reached. */
  get announced(): BlockCount {
    return this.#announced;
  }

  /** Whether every service can be expected to announce the next block, so that polling is unnecessary. */
  get isHolding(): boolean {
    const { length } = this.#services;
    return this.#working.size === length && this.#wait?.heldCount === length;
  }

  /** Waits for a block beyond `blockCount`, unless a wait is running or has failed recently, and notifies `listener`. */
  watch(blockCount: BlockCount, listener: () => void): void {
    this.#listeners.add(listener);
    if (this.#services.length === 0 || this.#wait !== undefined) return;
    if (this.#announced > blockCount || this.#clock.now() < this.#retryAt) return;
    void this.#waitForAll(blockCount);
  }

  /** Removes a listener, and cancels the requests if it was the last one. */
  unwatch(listener: () => void): void {
    this.#listeners.delete(listener);
    if (this.#listeners.size === 0) this.#endWait();
  }

  /** Records whether a sync reached the announced block count. */
  recordResult(isConfirmed: boolean): void {
    if (isConfirmed) this.#failures = 0;
    else this.#backOff();
  }

  async #waitForAll(blockCount: BlockCount): Promise<void> {
    const wait = { ended: new AbortController(), heldCount: 0 };
    const { signal } = wait.ended;
    this.#wait = wait;
    const hold = async (service: HeldRequest) => {
      wait.heldCount++;
      await this.#waitForOne(service, blockCount, signal);
      wait.heldCount--;
    };
    const [result] = await Promise.allSettled([
      withConnectionSlot(() => Promise.all(this.#services.map(hold))),
    ]);
    if (signal.aborted) return;

    this.#endWait();
    // If the server is really down, the next poll reports it.
    if (result.status === "rejected") this.#backOff();
    else if (result.value) {
      this.#announced = blockCount + 1n;
      for (const listener of this.#listeners) listener();
    }
  }

  async #waitForOne(service: HeldRequest, blockCount: BlockCount, signal: AbortSignal): Promise<void> {
    for (;;) {
      signal.throwIfAborted();
      const startedAt = this.#clock.now();
      const count = await withTimeLimit(
        this.#clock,
        HOLD_TIMEOUT_MS,
        signal,
        "the held request timed out",
        (limit) => abortable(service(blockCount, limit), limit),
      );
      if (count < blockCount) throw new Error("the server is behind the wallet");
      if (count === blockCount && this.#clock.now() - startedAt < MIN_HOLD_MS)
        throw new Error("the server did not hold the request");
      this.#working.add(service);
      if (count > blockCount) return;
      if (this.isHolding) this.#failures = 0;
    }
  }

  #endWait(): void {
    this.#wait?.ended.abort();
    this.#wait = undefined;
  }

  #backOff(): void {
    this.#endWait();
    this.#working.clear();
    this.#announced = 0n;
    this.#retryAt = this.#clock.now() + growingPause(++this.#failures, FIRST_RETRY_MS, MAX_RETRY_MS);
  }
}
