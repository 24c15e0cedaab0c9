import type { BlockRange } from "@mobilecoin-ts/fog";
import { ShardError } from "../error.ts";
import { ALL_BLOCKS, parseShardBlocks as parseReferenceRange } from "../shard-blocks.ts";

/**
 * Parses the block range that an operator specifies for a store: `default` for all blocks, `A-B` for blocks from A up
 * to but not including B, or `A-` for all blocks from A on. The reference accepts only the first two forms, so servers
 * never send the third.
 *
 * @throws ShardError `ShardBlocks`
 */
export function parseShardBlocks(text: string): BlockRange {
  try {
    return parseReferenceRange(text.trimEnd().endsWith("-") ? `${text}${ALL_BLOCKS.endBlock}` : text);
  } catch (error) {
    if (!(error instanceof ShardError)) throw error;
    throw new ShardError(
      "ShardBlocks",
      `invalid block range ${JSON.stringify(text.slice(0, 100))}; use default, or START-END with an exclusive end, such as 0-100000, or START- for a range without an end`,
    );
  }
}
