import { commonHeight } from "@mobilecoin-ts/fog-view";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "./vector-sets.ts";

interface ShardsRow {
  readonly name: string;
  readonly shards: readonly {
    readonly processed_block_count: string;
    readonly latest_block_timestamp: string;
    readonly range_start: string;
    readonly range_end: string;
  }[];
  readonly missed_block_ranges: readonly { readonly start: string; readonly end: string }[];
  readonly highest_processed_block_count: string;
  readonly timestamp: string;
}

const range = (start: string, end: string) => ({ startBlock: BigInt(start), endBlock: BigInt(end) });

describe("fog_view: combined height of multiple shards", () => {
  test.each(referenceVectors.rows<ShardsRow>("fog_view/shard_block_data.jsonl"))("$name", (row) => {
    const shards = row.shards.map((shard) => ({
      blocks: range(shard.range_start, shard.range_end),
      blockCount: BigInt(shard.processed_block_count),
      blockTimestamp: BigInt(shard.latest_block_timestamp),
    }));
    const missed = row.missed_block_ranges.map(({ start, end }) => range(start, end));
    expect(commonHeight(shards, missed)).toEqual({
      blockCount: BigInt(row.highest_processed_block_count),
      blockTimestamp: BigInt(row.timestamp),
    });
  });
});
