import { expect, test } from "vitest";
import { pause, systemClock } from "./clock.ts";
import { sleep } from "./sleep.ts";

test("a very long sleep does not resolve early, and can be aborted", async () => {
  for (const delayMs of [2 ** 31, Number.POSITIVE_INFINITY]) {
    const stop = new AbortController();
    const sleeping = sleep(delayMs, stop.signal);
    // A timer whose delay overflowed would have fired by now.
    await sleep(20);
    stop.abort(new Error("stopped"));
    await expect(sleeping).rejects.toThrow("stopped");
    await expect(sleep(delayMs, stop.signal)).rejects.toThrow("stopped");
    await pause(systemClock, delayMs, stop.signal);
  }
});
