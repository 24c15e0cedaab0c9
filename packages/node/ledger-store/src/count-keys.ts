import { readU64be, utf8 } from "@mobilecoin-ts/crypto";
import type { LedgerTables } from "./tables.ts";

/** The keys of the two count tables (03 section 2.9). */
export const BLOCK_COUNT_KEY: Uint8Array = utf8("num_blocks");
export const TX_OUT_COUNT_KEY: Uint8Array = utf8("num_tx_outs");

export function readBlockCount(tables: LedgerTables): bigint {
  const value = tables.get("counts", BLOCK_COUNT_KEY);
  return value === undefined ? 0n : readU64be(value);
}
