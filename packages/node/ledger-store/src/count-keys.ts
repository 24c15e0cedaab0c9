import { readU64be, utf8 } from "@mobilecoin-ts/crypto";

/** The keys of the two count tables (03 section 2.9). */
export const BLOCK_COUNT_KEY: Uint8Array = utf8("num_blocks");
export const TX_OUT_COUNT_KEY: Uint8Array = utf8("num_tx_outs");
/** The key of the block count that includes deferred blocks. It exists only while the tables have rows of such blocks. */
export const STORED_COUNT_KEY: Uint8Array = utf8("num_stored_blocks");

export function readBlockCount(tables: {
  get(name: "counts", key: Uint8Array): Uint8Array | undefined;
}): bigint {
  const value = tables.get("counts", BLOCK_COUNT_KEY);
  return value === undefined ? 0n : readU64be(value);
}
