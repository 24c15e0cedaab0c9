import { systemClock } from "@mobilecoin-ts/runtime";

/** How long a call can be pending before its dependency counts as stalled. */
const STALLED_AFTER_MS = 5_000;

/** Tracks consecutive calls to a dependency, so that a server notices one that hangs as well as one that fails. */
export class DependencyWatch {
  readonly #now: () => number;
  #pendingSince: number | undefined;
  #hasFailed = false;

  /** @param now Returns the current time in milliseconds. */
  constructor(now: () => number = () => systemClock.now()) {
    this.#now = now;
  }

  /** Whether the last call failed, or the current one has been pending for several seconds. */
  get isStalled(): boolean {
    if (this.#hasFailed) return true;
    return this.#pendingSince !== undefined && this.#now() - this.#pendingSince >= STALLED_AFTER_MS;
  }

  /** Runs a call to the dependency, and returns its result or throws its error. */
  async track<T>(call: () => Promise<T>): Promise<T> {
    this.#pendingSince = this.#now();
    try {
      const result = await call();
      this.#hasFailed = false;
      return result;
    } catch (error) {
      this.#hasFailed = true;
      throw error;
    } finally {
      this.#pendingSince = undefined;
    }
  }
}
