import { pause, systemClock } from "@mobilecoin-ts/runtime";

/** Waits for a promise for at most `maxWaitMs` milliseconds. Rejects if the promise rejects within that time. */
export async function soon(awaited: Promise<unknown>, maxWaitMs: number): Promise<void> {
  const waiting = new AbortController();
  try {
    await Promise.race([awaited, pause(systemClock, maxWaitMs, waiting.signal)]);
  } finally {
    waiting.abort();
  }
}
