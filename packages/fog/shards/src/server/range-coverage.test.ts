import { expect, test } from "vitest";
import { isCovered } from "./range-coverage.ts";

test("uses the highest height among the replicas of a range, regardless of their order", () => {
  const replica = (blockCount: bigint) => ({ blocks: { startBlock: 0n, endBlock: 5n }, blockCount });
  const next = { startBlock: 5n, endBlock: 9n };
  expect(isCovered([replica(3n), replica(5n)], next)).toBe(false);
  expect(isCovered([replica(5n), replica(3n)], next)).toBe(false);
  expect(isCovered([replica(3n), replica(4n)], next)).toBe(true);
});
