import { pause, systemClock } from "@mobilecoin-ts/runtime";

const MIN_PAUSE_MS = 15;
const MAX_PAUSE_MS = 1_000;

/**
 * Calls `read` until it returns a value other than undefined. Each pause is a tenth of the wait so far, so short waits
 * are measured precisely and long ones cause few requests.
 *
 * @throws The signal's reason, or any error from `read`.
 */
export async function poll<T>(read: () => Promise<T | undefined>, signal: AbortSignal): Promise<T> {
  const startedAt = performance.now();
  for (;;) {
    signal.throwIfAborted();
    const value = await read();
    if (value !== undefined) return value;
    const tenth = (performance.now() - startedAt) / 10;
    await pause(systemClock, Math.min(Math.max(tenth, MIN_PAUSE_MS), MAX_PAUSE_MS), signal);
  }
}
