import { expect, test } from "vitest";
import { dateError, diagnoseRejection, findClockError } from "./clock.ts";

/** Returns the clock error's data for evidence whose parts have these validity periods. */
function diagnose(now: number, ...periods: readonly (readonly [number, number])[]) {
  const verifyAt = (time: Date) => {
    for (const [from, until] of periods) {
      if (time.getTime() < from) throw dateError(from, "CrlNotYetValid", "step", "found", "wanted");
      if (time.getTime() > until) throw dateError(until, "CrlExpired", "step", "found", "wanted");
    }
  };
  try {
    verifyAt(new Date(now));
  } catch (rejection) {
    return findClockError(diagnoseRejection(rejection, new Date(now), verifyAt))?.data;
  }
  throw new Error("expected a rejection");
}

test("names the clock and the closest time at which all parts are valid", () => {
  expect(diagnose(0, [10, 50], [20, 40])).toMatchObject({ clock: "behind", nearestValidTime: 20 });
  expect(diagnose(60, [10, 50], [20, 40])).toMatchObject({ clock: "ahead", nearestValidTime: 40 });
});

test.each([0, 15, 25, 35, 50])(
  "does not name the clock at %i if the parts are never valid together",
  (now) => {
    expect(diagnose(now, [10, 20], [30, 40])).toBeUndefined();
  },
);
