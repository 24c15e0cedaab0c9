import { createSteadyClock } from "./clock.ts";
import { sleep as platformSleep, type Sleep } from "./sleep.ts";

/** The delays between attempts, in milliseconds. The sequence may be infinite. */
export type Delays = () => Iterable<number>;

/** Returns delays of 1, 1, 2, 3, 5, … times `unitMs`, capped at `mostMs`. */
export function fibonacciDelays(unitMs: number, mostMs = Number.POSITIVE_INFINITY): Delays {
  return function* () {
    let [current, next] = [unitMs, unitMs];
    for (;;) {
      yield Math.min(current, mostMs);
      [current, next] = [next, Math.min(current + next, Number.MAX_SAFE_INTEGER)];
    }
  };
}

/** Returns delays of 1, 2, 3, … times `unitMs`, capped at `mostMs`. */
export function linearDelays(unitMs: number, mostMs = Number.POSITIVE_INFINITY): Delays {
  return function* () {
    for (let times = 1; ; times++) yield Math.min(times * unitMs, mostMs);
  };
}

/** Returns a constant delay for every attempt. */
export function fixedDelays(delayMs: number): Delays {
  return linearDelays(delayMs, delayMs);
}

/**
 * Randomly shortens a delay, as the reference does (04 section 2.8). The same factor scales the whole seconds and the
 * fractional part separately. Each is rounded up (the fraction to a nanosecond), so a delay of whole seconds remains at
 * least one second.
 * @param random Returns a uniform value in [0, 1).
 */
export function jitter(delayMs: number, random: () => number): number {
  const factor = random();
  const seconds = Math.floor(delayMs / 1000);
  const nanoseconds = Math.round((delayMs - seconds * 1000) * 1e6);
  return Math.ceil(seconds * factor) * 1000 + Math.ceil(nanoseconds * factor) / 1e6;
}

export interface RetryPolicy {
  readonly delays: Delays;
  /** The maximum number of attempts, including the first. */
  readonly maxAttempts: number;
  /** The age of the operation, in milliseconds, after which no new attempt starts. */
  readonly maxAgeMs?: number;
  /** Whether to apply jitter to the delays. Defaults to true. */
  readonly jitter?: boolean;
}

/**
 * The retry policy for peer messages (04 section 2.8): 3 attempts, Fibonacci backoff from 1 s, and a maximum age of 30
 * s.
 */
export const PEER_RETRY_POLICY: RetryPolicy = {
  delays: fibonacciDelays(1_000),
  maxAttempts: 3,
  maxAgeMs: 30_000,
};

export interface RetryOptions {
  readonly signal?: AbortSignal;
  /** Returns whether an error should be retried. By default, all errors are. */
  readonly isRetryable?: (error: unknown) => boolean;
  /** The time at which the operation was requested. Defaults to now. */
  readonly since?: number;
  /** Returns the current time in milliseconds. Defaults to a monotonic clock that starts at the Unix time. */
  readonly now?: () => number;
  /** Returns a uniform value in [0, 1) for jitter. It need not be cryptographically secure. */
  readonly random?: () => number;
  readonly sleep?: Sleep;
}

/**
 * Calls `work` until it succeeds, throws a non-retryable error or exhausts the policy. On failure, rethrows the last
 * error unchanged.
 * @throws A `TimeoutError` if the operation is too old to start, or the abort reason if the signal aborts.
 */
export async function retry<T>(
  work: (attempt: number) => Promise<T>,
  policy: RetryPolicy,
  options: RetryOptions = {},
): Promise<T> {
  const { signal, now = createSteadyClock().now, random = Math.random, sleep = platformSleep } = options;
  const since = options.since ?? now();
  const isOld = () => policy.maxAgeMs !== undefined && now() - since > policy.maxAgeMs;
  if (isOld()) {
    throw new DOMException(`not started: older than ${policy.maxAgeMs} ms`, "TimeoutError");
  }
  const delays = policy.delays()[Symbol.iterator]();
  for (let attempt = 1; ; attempt++) {
    signal?.throwIfAborted();
    try {
      return await work(attempt);
    } catch (error) {
      if (attempt >= policy.maxAttempts || options.isRetryable?.(error) === false || isOld()) throw error;
      const delay = delays.next();
      if (delay.done === true) throw error;
      await sleep(policy.jitter === false ? delay.value : jitter(delay.value, random), signal);
      if (isOld()) throw error;
    }
  }
}
