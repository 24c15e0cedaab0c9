import type { Clock } from "@mobilecoin-ts/runtime";
import type { FuzzRandom } from "../../fuzz/random.ts";

export const START_DATE = Date.UTC(2026, 0, 1);

/**
 * Replaces the platform's clocks and random sources until the result is disposed. This is necessary because some SDK
 * code has no option to inject them. For example, the scanner yields to a real timer after 20 ms of real time, which
 * would reorder events on a slow machine.
 */
export function useDeterministicGlobals(clock: Clock, random: FuzzRandom): Disposable {
  const restorers = [
    replace(performance, "now", () => 0),
    replace(Date, "now", () => START_DATE + Math.floor(clock.now())),
    replace(Math, "random", () => random.u32() / 2 ** 32),
    replace(crypto, "getRandomValues", (view: ArrayBufferView) => {
      new Uint8Array(view.buffer, view.byteOffset, view.byteLength).set(random.bytes(view.byteLength));
      return view;
    }),
  ];
  return {
    [Symbol.dispose]() {
      for (const restore of restorers) restore();
    },
  };
}

/** Runs `setTimeout` on the clock until the result is disposed, for page code that has no option to inject a clock. */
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
