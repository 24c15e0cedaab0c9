import type { Clock } from "@mobilecoin-ts/runtime";
import { replace } from "../../../testkit/time/virtual-timers.ts";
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
