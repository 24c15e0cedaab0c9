import { expect, test } from "vitest";
import { commonHeight } from "./common-height.ts";

const shard = (startBlock: number, endBlock: number, blockCount: number) => ({
  blocks: { startBlock: BigInt(startBlock), endBlock: BigInt(endBlock) },
  blockCount: BigInt(blockCount),
  blockTimestamp: BigInt(blockCount),
});

test.each([
  ["there is a gap between two shards", 50, [shard(0, 50, 50), shard(100, 150, 120)]],
  ["no shard has the first blocks", 0, [shard(10, 20, 20)]],
  ["an overlapping shard covers for a lagging one", 90, [shard(0, 50, 30), shard(20, 90, 90)]],
  ["a shard has not loaded any blocks", 50, [shard(0, 50, 50), shard(50, 99, 0), shard(99, 150, 120)]],
])("%s: %i blocks", (_, blockCount, shards) => {
  for (const order of [shards, shards.toReversed()]) {
    expect(commonHeight(order, [])).toEqual({
      blockCount: BigInt(blockCount),
      blockTimestamp: BigInt(blockCount),
    });
  }
});

test("missed blocks do not hold back the height", () => {
  const missed = [
    { startBlock: 60n, endBlock: 70n },
    { startBlock: 50n, endBlock: 65n },
  ];
  expect(commonHeight([shard(0, 50, 50), shard(70, 99, 80)], missed).blockCount).toBe(80n);
  expect(commonHeight([shard(0, 50, 49), shard(70, 99, 80)], missed).blockCount).toBe(49n);
});
