/** Waits for `delayMs` milliseconds. Rejects with the abort reason if `signal` aborts. */
export type Sleep = (delayMs: number, signal?: AbortSignal) => Promise<void>;

/** The longest delay that `setTimeout` supports, about 24 days. A longer delay fires immediately. */
const MAX_DELAY_MS = 2 ** 31 - 1;

/** Sleeps using the platform's timer. Delays are capped at about 24 days. */
export const sleep: Sleep = (delayMs, signal) =>
  new Promise((resolve, reject) => {
    if (signal?.aborted) return reject(signal.reason);
    const onAbort = () => {
      clearTimeout(timer);
      reject(signal?.reason);
    };
    const timer = setTimeout(
      () => {
        signal?.removeEventListener("abort", onAbort);
        resolve();
      },
      Math.min(delayMs, MAX_DELAY_MS),
    );
    signal?.addEventListener("abort", onAbort, { once: true });
  });
