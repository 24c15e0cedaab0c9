import { type Codec, f, message } from "@mobilecoin-ts/wire";

/** A store's progress through the ledger. */
export interface StoreStanding {
  /** The index of the store's first block. */
  readonly start: bigint;
  /** The index of the first block that the store has not read. */
  readonly end: bigint;
  /** The number of TxOuts in the ledger when the store read its last block. */
  readonly txOutCount: bigint;
  readonly latestBlockVersion: number;
}

export const storeStandingCodec: Codec<StoreStanding> = message<StoreStanding>("StoreStanding", {
  start: f.uint64(1),
  end: f.uint64(2),
  txOutCount: f.uint64(3),
  latestBlockVersion: f.uint32(4),
});

/** The progress of a store that has no blocks yet, regardless of its start block. */
export const NOTHING_READ: StoreStanding = { start: 0n, end: 0n, txOutCount: 0n, latestBlockVersion: 0 };

/**
 * Returns the stores' combined progress, counting contiguous blocks from block 0 (07 section 2.9.3). Blocks after a gap
 * are excluded, because no store has checked the key images in the gap.
 */
export function mergeStandings(standings: readonly StoreStanding[]): StoreStanding {
  const inOrder = [...standings].sort((a, b) => order(a.start, b.start) || order(a.end, b.end));
  let merged = NOTHING_READ;
  for (const next of inOrder) {
    if (next.end <= merged.end) continue;
    if (next.start > merged.end) break;
    merged = { ...next, start: 0n };
  }
  return merged;
}

function order(a: bigint, b: bigint): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}
