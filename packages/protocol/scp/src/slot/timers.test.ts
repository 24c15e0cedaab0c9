import { expect, test } from "vitest";
import { SlotTimers } from "./timers.ts";

test("reports only the last change to each timer, once", () => {
  const timers = new SlotTimers(["ballot"]);
  timers.arm("nomination", 1000);
  timers.cancel("ballot");
  timers.arm("ballot", 3000);
  expect(timers.takeChanges()).toEqual([
    { kind: "set", timer: "nomination", delayMs: 1000 },
    { kind: "set", timer: "ballot", delayMs: 3000 },
  ]);
  expect(timers.takeChanges()).toEqual([]);
  expect(timers.armed).toEqual(["nomination", "ballot"]);
});

test("reports nothing for an expired timer or for canceling a timer that is not armed", () => {
  const timers = new SlotTimers(["nomination"]);
  timers.cancel("ballot");
  timers.expire("nomination");
  timers.cancel("nomination");
  expect(timers.takeChanges()).toEqual([]);
  expect(timers.isArmed("nomination")).toBe(false);
});
