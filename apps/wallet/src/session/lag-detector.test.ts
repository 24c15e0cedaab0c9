import { expect, test } from "vitest";
import { LagDetector } from "./lag-detector.ts";

const oneBehind = { behind: 1n, isLagging: false };

test("reports a Fog that stays one block behind, until it catches up", () => {
  const detector = new LagDetector();
  expect(detector.update(10n, oneBehind, 0)).toEqual({ state: "current" });
  expect(detector.update(10n, oneBehind, 15_000)).toEqual({ state: "current" });
  expect(detector.update(10n, oneBehind, 15_001)).toEqual({ state: "lagging", behind: 1n });
  expect(detector.update(10n, { behind: 0n, isLagging: false }, 16_000)).toEqual({ state: "current" });
});

test("accepts a Fog that follows a busy network at a distance of one block", () => {
  const detector = new LagDetector();
  for (let block = 0; block < 5; block++)
    expect(detector.update(BigInt(block), oneBehind, block * 20_000)).toEqual({ state: "current" });
});

test("reports a large lag immediately", () => {
  const status = new LagDetector().update(10n, { behind: 3n, isLagging: true }, 0);
  expect(status).toEqual({ state: "lagging", behind: 3n });
});
