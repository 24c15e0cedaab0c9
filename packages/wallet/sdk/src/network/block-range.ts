import { MAX_TOMBSTONE_BLOCKS } from "@mobilecoin-ts/transaction";

/** The blocks from `from` to `to - 1`. By default, the range includes the newest block. */
export interface BlockRange {
  readonly from: bigint;
  readonly to?: bigint;
}

/** The range for a lookup that needs no proof of absence, because consensus rejects a duplicate key or key image. */
export const NO_BLOCKS: BlockRange = { from: 0n, to: 0n };

/** Returns the blocks that can contain a transaction with this tombstone block. */
export function findLifetime(tombstone: bigint): BlockRange {
  return { from: tombstone > MAX_TOMBSTONE_BLOCKS ? tombstone - MAX_TOMBSTONE_BLOCKS : 0n, to: tombstone };
}

/** Returns the blocks that can contain a transaction, or a replacement that was built before it expired. */
export function findReplacementRange(tombstone: bigint): BlockRange {
  return { ...findLifetime(tombstone), to: tombstone + MAX_TOMBSTONE_BLOCKS };
}
