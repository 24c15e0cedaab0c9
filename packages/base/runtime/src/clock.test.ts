import { afterEach, expect, test, vi } from "vitest";
import { createSteadyClock, wallClock } from "./clock.ts";
import { sleep } from "./sleep.ts";

afterEach(() => void vi.useRealTimers());

test.each([-3_600_000, 3_600_000])("a step of %i ms changes timestamps but not intervals", (stepMs) => {
  vi.useFakeTimers();
  for (const source of [undefined, wallClock, { now: Date.now, sleep }]) {
    const clock = createSteadyClock(source);
    const start = Date.now();
    vi.setSystemTime(start + stepMs);
    vi.advanceTimersByTime(50);
    expect([clock.now(), clock.timestamp()]).toEqual([start + 50, start + stepMs + 50]);
  }
});

test("a custom clock drives intervals, but only forward", () => {
  let time = 1000;
  const clock = createSteadyClock({ sleep, now: () => time });
  const readings = [5000, 2000, 2100].map((next) => {
    time = next;
    return clock.now();
  });
  expect(readings).toEqual([5000, 5000, 5100]);
  expect(clock.timestamp()).toBe(2100);
});
