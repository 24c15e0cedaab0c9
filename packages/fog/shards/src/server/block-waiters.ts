/**
 * Every announcement makes a wallet sync, so the pace of announcements bounds the load from waiting wallets. No request
 * learns of a block outside that pace, whether it arrives before the block, arrives after it or reaches its time limit.
 */

/** The longest wait for a block. It is below the 30 seconds after which many proxies give up. */
const HOLD_MS = 25_000;
/** The interval at which the server's block count is read from memory, while any request is waiting. */
const TICK_MS = 20;
/** The number of syncs that one server can serve per second, with some headroom. ADR 0025 has the calculation. */
const ANNOUNCEMENTS_PER_SECOND = 500;
/** The number of announcements that need no pause after a quiet period. Their queries fit into a server's queue. */
const MAX_BURST = 50;

interface Waiter {
  readonly blockCount: bigint;
  readonly expiresAt: number;
  readonly release: (isAnnounced: boolean) => void;
}

/** The requests that are waiting for a block, or for their turn to learn of one. */
export class BlockWaiters {
  readonly #readCount: () => bigint;
  /** All waiters, in order of arrival. */
  readonly #waiters = new Set<Waiter>();
  readonly #byCount = new Map<bigint, Set<Waiter>>();
  /** The waiters for which `#count` is new, in order of arrival. */
  #due = new Set<Waiter>();
  #count = 0n;
  #timer: NodeJS.Timeout | undefined;
  /** The number of announcements that the pace allowed at `#allowanceAt`. */
  #allowance = MAX_BURST;
  #allowanceAt = performance.now();
  #isTurnOfOldest = false;

  /** @param readCount Returns the number of blocks that the server's queries can serve. It must not throw. */
  constructor(readCount: () => bigint) {
    this.#readCount = readCount;
  }

  /**
   * Returns true once the server has more than `blockCount` blocks and it is this request's turn, or false after 25 seconds.
   *
   * @throws the signal's reason
   */
  async wait(blockCount: bigint, signal: AbortSignal): Promise<boolean> {
    signal.throwIfAborted();
    const { promise, resolve } = Promise.withResolvers<boolean>();
    const giveUp = (): void => waiter.release(false);
    signal.addEventListener("abort", giveUp);
    const waiter: Waiter = {
      blockCount,
      expiresAt: performance.now() + HOLD_MS,
      release: (isAnnounced) => {
        signal.removeEventListener("abort", giveUp);
        this.#remove(waiter);
        resolve(isAnnounced);
      },
    };
    this.#add(waiter);

    const isAnnounced = await promise;
    signal.throwIfAborted();
    return isAnnounced;
  }

  #add(waiter: Waiter): void {
    this.#waiters.add(waiter);
    this.#byCount.set(waiter.blockCount, (this.#byCount.get(waiter.blockCount) ?? new Set()).add(waiter));
    if (waiter.blockCount < this.#count) this.#due.add(waiter);
    this.#timer ??= setInterval(() => {
      this.#announce();
      this.#expire();
    }, TICK_MS);
    this.#announce();
  }

  #remove(waiter: Waiter): void {
    this.#waiters.delete(waiter);
    this.#due.delete(waiter);
    const group = this.#byCount.get(waiter.blockCount);
    if (group?.delete(waiter) && group.size === 0) this.#byCount.delete(waiter.blockCount);
    if (this.#waiters.size > 0) return;
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  #expire(): void {
    const now = performance.now();
    for (const waiter of this.#waiters) {
      if (waiter.expiresAt > now) return;
      waiter.release(false);
    }
  }

  /** Releases as many due waiters as the pace allows. */
  #announce(): void {
    const count = this.#readCount();
    if (count !== this.#count) {
      this.#count = count;
      this.#due = new Set([...this.#waiters].filter(({ blockCount }) => blockCount < count));
    }

    const now = performance.now();
    const earned = ((now - this.#allowanceAt) * ANNOUNCEMENTS_PER_SECOND) / 1_000;
    this.#allowance = Math.min(this.#allowance + earned, MAX_BURST);
    this.#allowanceAt = now;
    for (; this.#allowance >= 1 && this.#due.size > 0; this.#allowance--) this.#chooseNext()?.release(true);
  }

  /**
   * Alternates between the oldest request and the one that is furthest behind. The second order preserves the position of a
   * wallet that had to renew its request. The first prevents clients that claim a low count from taking every turn.
   */
  #chooseNext(): Waiter | undefined {
    this.#isTurnOfOldest = !this.#isTurnOfOldest;
    if (this.#isTurnOfOldest) return this.#due.values().next().value;
    let lowest = this.#count;
    for (const count of this.#byCount.keys()) if (count < lowest) lowest = count;
    return this.#byCount.get(lowest)?.values().next().value;
  }
}
