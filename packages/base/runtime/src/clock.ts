import { type Sleep, sleep } from "./sleep.ts";

/** A source of time. Tests and simulations inject their own. */
export interface Clock {
  /** Returns the time in milliseconds. Only differences are meaningful, unless the clock is documented as Unix time. */
  now(): number;
  readonly sleep: Sleep;
}

/** The platform's monotonic clock. */
export const systemClock: Clock = { now: () => performance.now(), sleep };

/** The wall clock, in milliseconds since the Unix epoch. It can step, so use it only for timestamps. */
export const wallClock: Clock = { now: () => Date.now(), sleep };

/** A clock for code that needs both intervals and timestamps. Its `now` is monotonic. */
export interface SteadyClock extends Clock {
  /** Returns the wall time in milliseconds since the Unix epoch. Never subtract two timestamps to measure an interval. */
  timestamp(): number;
}

/**
 * Returns a monotonic clock that starts at the current time of a Unix clock. For the platform's wall clock, it ignores
 * steps in both directions. A custom clock also drives the intervals, so only its backward steps are ignored.
 */
export function createSteadyClock(wall: Clock = wallClock): SteadyClock {
  const isPlatform = wall.now === wallClock.now || wall.now === Date.now;
  const read = () => (isPlatform ? Math.floor(systemClock.now()) : wall.now());
  let previous = read();
  let offset = wall.now() - previous;
  return {
    now() {
      const current = read();
      offset += Math.max(0, previous - current);
      previous = current;
      return current + offset;
    },
    timestamp: () => wall.now(),
    sleep: (delayMs, signal) => wall.sleep(delayMs, signal),
  };
}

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
