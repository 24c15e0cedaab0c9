import { type Clock, growingPause } from "@mobilecoin-ts/runtime";

/** The weight given to the latest call when updating the moving averages for latency and failure rate. */
const WEIGHT = 0.3;
/** The latency penalty for a failed call. */
const FAILURE_COST_MS = 10_000;
/** The number of consecutive failures after which a server is marked unhealthy and other servers are preferred. */
const UNHEALTHY_THRESHOLD = 3;
const INITIAL_BACKOFF_MS = 1_000;
const MAX_BACKOFF_MS = 60_000;

/** Tracks a server's latency and failures. */
export class ServerHealth {
  readonly #clock: Clock;
  readonly #onChange: (healthy: boolean) => void;
  #latencyMs: number | undefined;
  /** The server's failure rate, as a moving average from 0 to 1. */
  #failureRate = 0;
  #consecutiveFailures = 0;
  #backoffUntil = Number.NEGATIVE_INFINITY;
  #busyUntil = Number.NEGATIVE_INFINITY;

  /** @param onChange Called when the server is marked unhealthy, and when it recovers. */
  constructor(clock: Clock, onChange: (healthy: boolean) => void) {
    this.#clock = clock;
    this.#onChange = onChange;
  }

  answered(latencyMs: number): void {
    this.#latencyMs = averaged(this.#latencyMs ?? latencyMs, latencyMs);
    this.#failureRate = averaged(this.#failureRate, 0);
    const wasUnhealthy = this.#consecutiveFailures >= UNHEALTHY_THRESHOLD;
    this.#consecutiveFailures = 0;
    this.#backoffUntil = Number.NEGATIVE_INFINITY;
    if (wasUnhealthy) this.#onChange(true);
  }

  /** Records a failed call. `retryAfterMs` is the delay that the server requested. */
  failed(retryAfterMs = 0): void {
    const now = this.#clock.now();
    this.#failureRate = averaged(this.#failureRate, 1);
    this.#consecutiveFailures++;
    this.#busyUntil = Math.max(this.#busyUntil, now + retryAfterMs);
    if (this.#consecutiveFailures < UNHEALTHY_THRESHOLD) return;
    this.#backoffUntil =
      now +
      growingPause(this.#consecutiveFailures - UNHEALTHY_THRESHOLD + 1, INITIAL_BACKOFF_MS, MAX_BACKOFF_MS);
    if (this.#consecutiveFailures === UNHEALTHY_THRESHOLD) this.#onChange(false);
  }

  /** Whether the last call succeeded and the server is not rate limiting the client. */
  get isGood(): boolean {
    return this.#consecutiveFailures === 0 && this.busyMs === 0;
  }

  /** The time remaining in the retry delay that the server requested, in milliseconds. */
  get busyMs(): number {
    return Math.max(0, this.#busyUntil - this.#clock.now());
  }

  /**
   * A score for ranking servers: the expected duration of a call in milliseconds, including penalties. It is 0 for a
   * server that has not been used yet, and highest while the server is in backoff.
   */
  get expectedMs(): number {
    const restMs = Math.max(0, this.#backoffUntil - this.#clock.now());
    const callMs = (this.#latencyMs ?? 0) + this.#failureRate * FAILURE_COST_MS;
    return callMs + this.busyMs + (restMs > 0 ? MAX_BACKOFF_MS + restMs : 0);
  }
}

function averaged(average: number, latest: number): number {
  return average + WEIGHT * (latest - average);
}
