import type { Clock } from "@mobilecoin-ts/runtime";

/** Runs `setTimeout` on the clock until the result is disposed, for code that has no option to inject a clock. */
export function useVirtualTimers(clock: Clock): Disposable {
  const clearRealTimeout = clearTimeout;
  const restorers = [
    replace(globalThis, "setTimeout", (callback: () => void, ms = 0) => {
      const timer = new AbortController();
      // The sleep rejects only if the timer is cleared.
      clock.sleep(ms, timer.signal).then(callback, () => {});
      return timer;
    }),
    replace(globalThis, "clearTimeout", (timer: AbortController | Parameters<typeof clearTimeout>[0]) =>
      timer instanceof AbortController ? timer.abort() : clearRealTimeout(timer),
    ),
  ];
  return {
    [Symbol.dispose]() {
      for (const restore of restorers) restore();
    },
  };
}

/** Replaces a property, and returns a function that restores it. */
export function replace(target: object, name: string, value: unknown): () => void {
  const original = Object.getOwnPropertyDescriptor(target, name);
  Object.defineProperty(target, name, { value, configurable: true, writable: true });
  return () => {
    if (original === undefined) Reflect.deleteProperty(target, name);
    else Object.defineProperty(target, name, original);
  };
}
