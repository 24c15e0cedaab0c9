import { randomInt } from "node:crypto";

/** The longest wait for a block. It is below the 30 seconds after which many proxies give up. */
const HOLD_MS = 25_000;
/** The interval at which the server's block count is read from memory, while any request is waiting. */
const TICK_MS = 20;
/** The number of requests that a block releases per tick, which is 2,000 per second. Each one causes a wallet to sync. */
const WAKE_UPS_PER_TICK = 40;

interface Waiter {
  readonly blockCount: bigint;
  readonly release: () => void;
}

/** The requests that are waiting for a block. They wake in random order, so that no wallet is always last. */
export class BlockWaiters {
  readonly #readCount: () => bigint;
  readonly #waiters = new Set<Waiter>();
  /** The waiters for which `#count` is new. Some may have been released already. */
  #due: Waiter[] = [];
  #count = 0n;
  #timer: NodeJS.Timeout | undefined;

  /** @param readCount Returns the number of blocks that the server's queries can serve. It must not throw. */
  constructor(readCount: () => bigint) {
    this.#readCount = readCount;
  }

  /** Resolves once the server has more than `blockCount` blocks, or after 25 seconds. @throws the signal's reason */
  async wait(blockCount: bigint, signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    this.#refresh();
    if (this.#count > blockCount) return;

    const { promise, resolve } = Promise.withResolvers<void>();
    const waiter = { blockCount, release: () => resolve() };
    const timeout = setTimeout(waiter.release, HOLD_MS);
    signal.addEventListener("abort", waiter.release);
    this.#waiters.add(waiter);
    this.#timer ??= setInterval(() => this.#wakeSome(), TICK_MS);
    await promise;

    clearTimeout(timeout);
    signal.removeEventListener("abort", waiter.release);
    this.#waiters.delete(waiter);
    if (this.#waiters.size === 0) {
      clearInterval(this.#timer);
      this.#timer = undefined;
      this.#due = [];
    }
    signal.throwIfAborted();
  }

  #refresh(): void {
    const count = this.#readCount();
    if (count === this.#count) return;
    this.#count = count;
    this.#due = [...this.#waiters].filter(({ blockCount }) => blockCount < count);
  }

  #wakeSome(): void {
    this.#refresh();
    for (let left = Math.min(WAKE_UPS_PER_TICK, this.#due.length); left > 0; left--) {
      this.#due.splice(randomInt(this.#due.length), 1)[0]?.release();
    }
  }
}
