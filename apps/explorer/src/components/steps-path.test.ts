import { expect, test } from "vitest";
import { extentOf, stepAt, stepsPath } from "./steps-path.ts";

const steps = [
  { at: 0n, value: 0n },
  { at: 50n, value: 2n ** 80n },
  { at: 75n, value: 2n ** 79n },
];

test("steps rise from the lower left to the maximum, and the last step extends to the end", () => {
  const extent = extentOf(steps, 100n);
  expect(stepsPath(steps, extent, 200, 10)).toBe("M0 10H100V0H150V5H200");
  expect(stepAt(steps, extent, 0.6)?.at).toBe(50n);
  expect(stepAt(steps, extent, 1)?.at).toBe(75n);
});

test("draws a flat line for one value and nothing for no values", () => {
  const one = [{ at: 7n, value: 3n }];
  expect(stepsPath(one, extentOf(one, 7n), 200, 10)).toBe("M0 0H200");
  expect(stepsPath([], extentOf([], 7n), 200, 10)).toBe("");
});
