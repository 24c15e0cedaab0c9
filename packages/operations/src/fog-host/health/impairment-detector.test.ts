import { expect, test } from "vitest";
import type { PartState } from "../parts/part-state.ts";
import { ImpairmentDetector } from "./impairment-detector.ts";

const heights = (downloadedBlocks: number, networkBlocks?: number, isStalled = false): PartState => ({
  isReady: true,
  sync: { downloadedBlocks, networkBlocks, isStalled },
});

test.for<[string, (step: number) => PartState, string]>([
  ["an idle chain", () => heights(5, 5), "none"],
  ["a new block after a long pause", (step) => heights(5, step === 5 ? 6 : 5), "none"],
  ["a lagging ledger that advances", (step) => heights(step, 50 + step), "none"],
  ["a hanging download", () => heights(5, 6), "chain"],
  ["a dead sync", () => ({ isReady: false }), "chain"],
  ["nodes that have never responded", () => heights(5), "chain"],
  ["silent nodes", () => heights(5, 5, true), "chain"],
  ["another chain", () => ({ ...heights(5, 5, true), isOnWrongChain: true }), "wrongChain"],
  ["a lost database", () => ({ ...heights(5, 5, true), isDatabaseUnreachable: true }), "database"],
])("the impairment with %s", ([, readState, expected]) => {
  const detector = new ImpairmentDetector();
  const results = [0, 1, 2, 3, 4, 5].map((step) =>
    detector.observe([{ isReady: true }, readState(step)], step * 10_000),
  );
  expect(results.at(-1)).toBe(expected);
});

test.for([
  [5, "none"],
  [6, "chain"],
] as const)("the impairment if the nodes stay at 5 blocks and the database has %i", ([scanned, expected]) => {
  const detector = new ImpairmentDetector();
  const results = [0, 20_000].map((now) => detector.observe([heights(5, 5)], now, scanned));
  expect(results).toEqual(["none", expected]);
});
