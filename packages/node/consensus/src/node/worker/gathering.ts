/** The number of values at which the fixed cost of a block no longer matters. */
const ENOUGH_VALUES = 100;

/** The number of pending values that indicates load. */
const LOADED_VALUES = 4;

/** The maximum delay of a proposal with and without load, in milliseconds. */
const MAX_LOADED_MS = 400;
const MAX_UNLOADED_MS = 100;

/** The time without a new value after which the load is considered over, in milliseconds. */
const QUIET_MS = 20;

/**
 * Delays the proposals of a node with an empty quorum set while more transactions are arriving, since fuller blocks cost
 * less per transaction. A single payment is never delayed.
 */
export class Gathering {
  #startedAt: number | undefined;
  #lastValueAt = 0;
  #nextCheckAt: number | undefined;

  /** The time at which to call `shouldWait` again, or undefined if no proposal is being delayed. */
  get nextCheckAt(): number | undefined {
    return this.#nextCheckAt;
  }

  /** Records the arrival of a new value. */
  recordValue(now: number): void {
    this.#lastValueAt = now;
  }

  /**
   * Returns whether to delay the proposal. A result of false ends the current wait.
   *
   * @param pending The number of pending values.
   * @param validating The number of transactions being validated.
   */
  shouldWait(pending: number, validating: number, now: number): boolean {
    const isLoaded = pending >= LOADED_VALUES;
    const expectsMore = validating > 0 || (isLoaded && now < this.#lastValueAt + QUIET_MS);
    const startedAt = this.#startedAt ?? now;
    const latest = startedAt + (isLoaded ? MAX_LOADED_MS : MAX_UNLOADED_MS);
    const waits = expectsMore && pending < ENOUGH_VALUES && now < latest;
    this.#startedAt = waits ? startedAt : undefined;
    this.#nextCheckAt = waits ? Math.min(latest, now + QUIET_MS) : undefined;
    return waits;
  }
}
