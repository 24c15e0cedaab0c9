import { setTimeout as sleep } from "node:timers/promises";

interface WaitOptions {
  /** The pause between checks. Default: 20 ms. */
  readonly intervalMs?: number;
  /** The time after which a failed check ends the wait. Default: no limit. */
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal;
}

/**
 * Polls until `check` returns a value other than undefined or false, and returns that value.
 *
 * @param goal Completes the error message "timed out waiting for".
 * @throws Error if the timeout passes, `signal` aborts or `check` throws.
 */
export async function waitUntil<T>(
  goal: string,
  check: () => T | undefined | false | Promise<T | undefined | false>,
  { intervalMs = 20, timeoutMs = Number.POSITIVE_INFINITY, signal }: WaitOptions = {},
): Promise<T> {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    const result = await check();
    if (result !== undefined && result !== false) return result;
    if (performance.now() > deadline) throw new Error(`timed out waiting for ${goal}`);
    await sleep(intervalMs, undefined, { signal });
  }
}

/**
 * Retries `attempt` until it no longer throws, and returns its result.
 *
 * @throws The last attempt's error if the timeout passes or `signal` aborts.
 */
export async function eventually<T>(attempt: () => T | Promise<T>, options?: WaitOptions): Promise<T> {
  let failure: unknown;
  const check = async () => {
    try {
      return { result: await attempt() };
    } catch (error) {
      failure = error;
      return undefined;
    }
  };
  const { result } = await waitUntil("a successful attempt", check, options).catch(() => {
    throw failure;
  });
  return result;
}
