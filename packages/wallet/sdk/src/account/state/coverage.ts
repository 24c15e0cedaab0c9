import type { BlockCount, BlockIndex } from "@mobilecoin-ts/transaction";

/** Describes which of the account's incoming payments a snapshot covers. */
export type Coverage = {
  /**
   * Set if Fog has lost or withheld one of the account's records, or the store has moved to another Fog, so that the balance
   * may be too low. A recovery scan that covers the payment, or follows the move, clears it. Let the user start that scan: an automatic one shows Fog whose record it was.
   */
  readonly hasMissingRecords?: true;
} & (
  | {
      /** The wallet has scanned every block. */
      readonly kind: "allBlocks";
    }
  /** The wallet has scanned the blocks from `firstBlock` on. Earlier payments are not included. */
  | { readonly kind: "fromBlock"; readonly firstBlock: BlockIndex }
  /**
   * Only payments to the account's Fog addresses are included. Funds received by a non-Fog wallet with the same
   * recovery phrase are missing until `OpenWallet.recover` finds them.
   */
  | { readonly kind: "fogOnly" }
  /** A recovery scan has covered blocks `firstBlock` to `blockCount - 1`. Other blocks are covered by Fog only. */
  | { readonly kind: "recovered"; readonly firstBlock: BlockIndex; readonly blockCount: BlockCount }
);

/** Returns the part of a coverage that applies to the first `blockCount` blocks. */
export function limitCoverage(coverage: Coverage, blockCount: BlockCount): Coverage {
  return coverage.kind === "recovered" && coverage.blockCount > blockCount
    ? { ...coverage, blockCount }
    : coverage;
}

/** Returns whether the wallet has found every output that the account received up to and including a block. */
export function coversAllBlocksThrough(coverage: Coverage, blockIndex: BlockIndex): boolean {
  if (coverage.kind !== "recovered") return coverage.kind === "allBlocks";
  return coverage.firstBlock === 0n && blockIndex < coverage.blockCount;
}
