import { type Clock, growingPause } from "@mobilecoin-ts/runtime";

/** What the latest call counts for in the averages. */
const WEIGHT = 0.3;
/** What a failed call costs a user, in place of its time. */
const FAILURE_COST_MS = 10_000;
/** Failures in a row after which a server is left alone while there are others. */
const PATIENCE = 3;
const FIRST_REST_MS = 1_000;
const LONGEST_REST_MS = 60_000;

/** How well a server answers. */
export class ServerHealth {
  readonly #clock: Clock;
  readonly #onChange: (healthy: boolean) => void;
  #latencyMs: number | undefined;
  /** Of calls, from 0 to 1. */
  #failureRate = 0;
  #failuresInARow = 0;
  #restsUntil = Number.NEGATIVE_INFINITY;
  #busyUntil = Number.NEGATIVE_INFINITY;

  /** @param onChange told when the server is given up for a while, and when it answers again */
  constructor(clock: Clock, onChange: (healthy: boolean) => void) {
    this.#clock = clock;
    this.#onChange = onChange;
  }

  answered(latencyMs: number): void {
    this.#latencyMs = averaged(this.#latencyMs ?? latencyMs, latencyMs);
    this.#failureRate = averaged(this.#failureRate, 0);
    const wasGivenUp = this.#failuresInARow >= PATIENCE;
    this.#failuresInARow = 0;
    this.#restsUntil = Number.NEGATIVE_INFINITY;
    if (wasGivenUp) this.#onChange(true);
  }

  /** @param retryAfterMs for how long the server itself wants to be left alone */
  failed(retryAfterMs = 0): void {
    const now = this.#clock.now();
    this.#failureRate = averaged(this.#failureRate, 1);
    this.#failuresInARow++;
    this.#busyUntil = Math.max(this.#busyUntil, now + retryAfterMs);
    if (this.#failuresInARow < PATIENCE) return;
    this.#restsUntil =
      now + growingPause(this.#failuresInARow - PATIENCE + 1, FIRST_REST_MS, LONGEST_REST_MS);
    if (this.#failuresInARow === PATIENCE) this.#onChange(false);
  }

  /** Whether there is no reason to look for another server. */
  get isGood(): boolean {
    return this.#failuresInARow === 0 && this.busyMs === 0;
  }

  /** How long the server is still to be left alone, by its own wish. */
  get busyMs(): number {
    return Math.max(0, this.#busyUntil - this.#clock.now());
  }

  /** What a call is likely to cost, milliseconds; nothing where none was made yet, and most while the server is given up. */
  get expectedMs(): number {
    const restMs = Math.max(0, this.#restsUntil - this.#clock.now());
    const callMs = (this.#latencyMs ?? 0) + this.#failureRate * FAILURE_COST_MS;
    return callMs + this.busyMs + (restMs > 0 ? LONGEST_REST_MS + restMs : 0);
  }
}

function averaged(average: number, latest: number): number {
  return average + WEIGHT * (latest - average);
}
