import { type Sleep, sleep } from "./sleep.ts";

/** A source of time. Tests and simulations inject their own. */
export interface Clock {
  /** Returns the time in milliseconds. Only differences are meaningful, unless the clock is documented as Unix time. */
  now(): number;
  readonly sleep: Sleep;
}

/** The platform's monotonic clock. */
export const systemClock: Clock = { now: () => performance.now(), sleep };

/** The wall clock, in milliseconds since the Unix epoch. */
export const wallClock: Clock = { now: () => Date.now(), sleep };

/** Waits for `delayMs` milliseconds. Resolves early, without throwing, if `signal` aborts. */
export async function pause(clock: Clock, delayMs: number, signal?: AbortSignal): Promise<void> {
  try {
    await clock.sleep(delayMs, signal);
  } catch (error) {
    if (signal?.aborted !== true) throw error;
  }
}

/**
 * Returns the exponential backoff delay after `failures` consecutive failures (1 or more). The delay starts at
 * `firstMs` and doubles with each failure, up to `mostMs`.
 */
export function growingPause(failures: number, firstMs: number, mostMs = Number.POSITIVE_INFINITY): number {
  return Math.min(firstMs * 2 ** (failures - 1), mostMs);
}
