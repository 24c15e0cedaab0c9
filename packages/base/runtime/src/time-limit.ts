import type { Clock } from "./clock.ts";

export interface TimeLimit {
  /** The maximum time without progress, in milliseconds. */
  readonly idleMs: number;
  /** The maximum total time, in milliseconds. Unlimited by default. */
  readonly totalMs?: number;
}

/**
 * Runs `work` with a signal that aborts when the time limit expires or `signal` aborts. `work` decides how to handle
 * the abort, and its outcome is returned unchanged.
 *
 * @param limit The idle timeout in milliseconds, or a `TimeLimit`.
 * @param work The operation, which calls `onProgress` to reset the idle timeout.
 */
export async function withTimeLimit<T>(
  clock: Clock,
  limit: number | TimeLimit,
  signal: AbortSignal | undefined,
  reason: string,
  work: (limited: AbortSignal, onProgress: () => void) => Promise<T>,
): Promise<T> {
  const { idleMs, totalMs = Number.POSITIVE_INFINITY } =
    typeof limit === "number" ? { idleMs: limit } : limit;
  const controller = new AbortController();
  const finished = new AbortController();
  const startedAt = clock.now();
  let progressAt = startedAt;
  const watch = async (): Promise<void> => {
    for (;;) {
      const leftMs = Math.min(progressAt + idleMs, startedAt + totalMs) - clock.now();
      if (leftMs <= 0) return controller.abort(new DOMException(reason, "TimeoutError"));
      await clock.sleep(leftMs, finished.signal);
    }
  };
  watch().catch(() => {});
  const limited = signal === undefined ? controller.signal : AbortSignal.any([controller.signal, signal]);
  try {
    return await work(limited, () => {
      progressAt = clock.now();
    });
  } finally {
    finished.abort();
  }
}
