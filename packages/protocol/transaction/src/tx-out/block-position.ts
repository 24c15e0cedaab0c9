declare const counted: unique symbol;

/**
 * The index of a block. The origin block has index 0. A plain `bigint` is assignable to this type but a `BlockCount` is
 * not, so the compiler catches mix-ups between the two.
 */
export type BlockIndex = bigint & { readonly [counted]?: "index" };

/** The number of blocks in a ledger, which is one more than the index of the last block. */
export type BlockCount = bigint & { readonly [counted]?: "count" };

/** Returns the index of the next block in a ledger with `blockCount` blocks. */
export function nextBlockIndex(blockCount: BlockCount): BlockIndex {
  const next: bigint = blockCount;
  return next;
}
