import { sleep, wallClock } from "@mobilecoin-ts/runtime";
import { afterEach, expect, test, vi } from "vitest";
import { clockOf, systemClock } from "./clock.ts";

afterEach(() => void vi.useRealTimers());

test.each([-3_600_000, 3_600_000])("a step of %i ms changes timestamps but not intervals", (stepMs) => {
  vi.useFakeTimers();
  for (const source of [undefined, wallClock, systemClock, { now: Date.now, sleep }]) {
    const clock = clockOf(source);
    const start = Date.now();
    vi.setSystemTime(start + stepMs);
    vi.advanceTimersByTime(50);
    expect([clock.now(), clock.timestamp()]).toEqual([start + 50, start + stepMs + 50]);
  }
});

test.each([{ sleep }, { pause: systemClock.pause }])(
  "a custom clock drives intervals, but only forward",
  (waiting) => {
    let time = 1000;
    const clock = clockOf({ ...waiting, now: () => time });
    const readings = [5000, 2000, 2100].map((next) => {
      time = next;
      return clock.now();
    });
    expect(readings).toEqual([5000, 5000, 5100]);
    expect(clock.timestamp()).toBe(2100);
  },
);
