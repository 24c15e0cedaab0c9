import type { BlockCount, BlockIndex, TxOut, TxOutMembershipElement } from "@mobilecoin-ts/transaction";

/** The size of a ledger. */
export interface LedgerHeights {
  /** The number of blocks in the ledger, which is also the index of the next block. */
  readonly blockCount: BlockCount;
  /** The number of outputs in the ledger. */
  readonly txOutCount: bigint;
  /** An upper bound on the token ids of all outputs. If it is set, wallets scan about 25% faster. */
  readonly highestTokenId?: bigint;
  /** @internal The block count including downloaded blocks that cannot be read yet. It is set only if there are any. */
  readonly storedBlockCount?: BlockCount;
  /** @internal The Merkle root in the last block's header, which covers the outputs before that block. */
  readonly rootElement?: TxOutMembershipElement | undefined;
}

/** Synchronous lookups in a ledger on this machine, which no server can observe. */
export interface LocalLedger {
  /** Returns a block, or undefined if the ledger does not have it yet. */
  findBlock(index: BlockIndex): ScannedBlock | undefined;
  /** Returns the index of the block that spent a key image. It must cover every block that `findBlock` returns. */
  findSpend(keyImage: Uint8Array): BlockIndex | undefined;
}

/** The public part of a block that a wallet scans. */
export interface ScannedBlock {
  readonly index: bigint;
  /** The global index of the first element of `outputs`. */
  readonly firstTxOutIndex: bigint;
  readonly outputs: readonly TxOut[];
  /**
   * The serialized outputs, if the source provides them. With these, a wallet can skip decoding the fields that it does
   * not need.
   */
  readonly encodedOutputs?: readonly Uint8Array[];
  /** The key images spent in this block, 32 bytes each. */
  readonly keyImages: readonly Uint8Array[];
  /** The time at which the block was signed, in Unix seconds, if known. */
  readonly signedAt: bigint | undefined;
  /** @internal Whether the source may take long to supply the next block, so that a scan should not wait to fill its batch. */
  readonly endsRun?: boolean;
}

/** The outputs of one block. */
export type BlockOutputs = Pick<ScannedBlock, "firstTxOutIndex" | "outputs">;
