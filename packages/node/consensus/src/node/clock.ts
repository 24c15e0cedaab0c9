import * as runtime from "@mobilecoin-ts/runtime";

/**
 * The clock interface that this package's options originally accepted.
 *
 * @deprecated Pass a `Clock` from `@mobilecoin-ts/runtime`, which has `now` and `sleep`.
 */
export interface Clock {
  /** Returns the time in milliseconds since the Unix epoch. */
  now(): number;
  /** Starts a pause. Call `end` to finish it early. */
  pause(milliseconds: number): { readonly ended: Promise<void>; readonly end: () => void };
}

export const systemClock: Clock = {
  now: runtime.wallClock.now,
  pause(milliseconds) {
    const ending = new AbortController();
    return {
      ended: runtime.pause(runtime.wallClock, milliseconds, ending.signal),
      end: () => ending.abort(),
    };
  },
};

/** Converts either accepted clock type to the node's clock. */
export function clockOf(source: Clock | runtime.Clock = runtime.wallClock): runtime.SteadyClock {
  if (!("pause" in source)) return runtime.createSteadyClock(source);
  return runtime.createSteadyClock({
    // The platform's clock is recognized by its function, so that function must not be wrapped.
    now: source.now === systemClock.now ? source.now : () => source.now(),
    async sleep(milliseconds, signal) {
      signal?.throwIfAborted();
      const { ended, end } = source.pause(milliseconds);
      signal?.addEventListener("abort", end, { once: true });
      await ended;
      signal?.removeEventListener("abort", end);
      signal?.throwIfAborted();
    },
  });
}
