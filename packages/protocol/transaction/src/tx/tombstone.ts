import type { BlockIndex } from "../tx-out/block-position.ts";
import { MAX_TOMBSTONE_BLOCKS } from "../tx-out/constants.ts";

/** A violation of the tombstone rule, with the fields needed to create an error. */
export interface TombstoneBreach {
  readonly code: "TombstoneBlockExceeded" | "TombstoneBlockTooFar";
  readonly message: string;
  readonly data: { readonly tombstoneBlock: bigint; readonly blockIndex: BlockIndex };
}

/**
 * Checks that a tombstone block is in the future, by at most 20,160 blocks. This applies to every kind of transaction
 * that has a tombstone block (02 sections 2.15 and 2.21).
 *
 * @param blockIndex The index of the block that would include the transaction.
 * @returns The violation, or undefined if the tombstone block is valid.
 */
export function tombstoneBreach(tombstoneBlock: bigint, blockIndex: BlockIndex): TombstoneBreach | undefined {
  const data = { tombstoneBlock, blockIndex };
  if (blockIndex >= tombstoneBlock) {
    const message = `the transaction expired at block ${tombstoneBlock}`;
    return { code: "TombstoneBlockExceeded", message, data };
  }
  if (tombstoneBlock > blockIndex + MAX_TOMBSTONE_BLOCKS) {
    const message = `the tombstone block is more than ${MAX_TOMBSTONE_BLOCKS} blocks ahead`;
    return { code: "TombstoneBlockTooFar", message, data };
  }
  return undefined;
}
