import { expect, test } from "vitest";
import { ALL_BLOCKS, formatShardBlocks, parseShardBlocks } from "./index.ts";

test("parses a store's blocks as either all blocks or a range", () => {
  expect(parseShardBlocks("default")).toEqual({ startBlock: 0n, endBlock: 2n ** 64n - 1n });
  expect(parseShardBlocks("100-250")).toEqual({ startBlock: 100n, endBlock: 250n });
  expect(parseShardBlocks(" 0 - 18446744073709551615 ")).toEqual(ALL_BLOCKS);
  expect(formatShardBlocks(ALL_BLOCKS)).toBe("default");
  expect(formatShardBlocks(parseShardBlocks("100 -250"))).toBe("100-250");
});

test("parses a range without an end", () => {
  expect(parseShardBlocks("100-")).toEqual({ startBlock: 100n, endBlock: ALL_BLOCKS.endBlock });
  expect(parseShardBlocks(" 0 - ")).toEqual(ALL_BLOCKS);
});

test.each([
  "",
  "all",
  "5",
  "-",
  "18446744073709551615-",
  "-5",
  "5-5",
  "9-5",
  "0x1-5",
  "0-18446744073709551616",
  "1-2-3",
])("rejects %j as a block range", (text) => {
  expect(() => parseShardBlocks(text)).toThrow(expect.objectContaining({ code: "ShardBlocks" }));
});
