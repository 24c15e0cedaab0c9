import type { BlockRange } from "@mobilecoin-ts/fog";
import { ShardError } from "./error.ts";

const MOST = 2n ** 64n - 1n;

/** The default block range for a store, which covers all current and future blocks. */
export const ALL_BLOCKS: BlockRange = { startBlock: 0n, endBlock: MOST };

/**
 * Parses a store's block range: `default` for all blocks, or `A-B` for blocks from A up to but not including B (06
 * section 2.17.1).
 *
 * @throws ShardError `ShardBlocks`
 */
export function parseShardBlocks(text: string): BlockRange {
  if (text.trim() === "default") return ALL_BLOCKS;
  const [, start, end] = /^\s*(\d{1,20})\s*-\s*(\d{1,20})\s*$/.exec(text) ?? [];
  if (start !== undefined && end !== undefined) {
    const blocks = { startBlock: BigInt(start), endBlock: BigInt(end) };
    if (blocks.startBlock < blocks.endBlock && blocks.endBlock <= MOST) return blocks;
  }
  throw new ShardError(
    "ShardBlocks",
    `invalid block range ${JSON.stringify(text.slice(0, 100))}; use default, or START-END with an exclusive end, such as 0-100000`,
  );
}

/** Formats a block range in the syntax that `parseShardBlocks` accepts. */
export function formatShardBlocks({ startBlock, endBlock }: BlockRange): string {
  return startBlock === 0n && endBlock === MOST ? "default" : `${startBlock}-${endBlock}`;
}
