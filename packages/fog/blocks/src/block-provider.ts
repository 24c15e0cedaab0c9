import type { Block } from "@mobilecoin-ts/ledger";
import type { TxOutFormat } from "@mobilecoin-ts/ledger-store/internal";
import type { BlockIndex, TxOut, TxOutMembershipProof } from "@mobilecoin-ts/transaction";
import type { TimestampResultCode } from "@mobilecoin-ts/wire/gen/watcher_pb";

/** The result of looking up a block's timestamp. */
export interface BlockTimestamp {
  readonly code: TimestampResultCode;
  /** The Unix time in seconds, or 2^64−1 unless `code` is `TimestampFound`. */
  readonly timestamp: bigint;
  /** @internal The nearest earlier block's time, or 0. It is set only if the block will never have a timestamp. */
  readonly earlierTime?: bigint;
}

/** The parts of a block that Fog services need. */
export interface ProvidedBlock {
  readonly block: Block;
  /** The block's encoded outputs. They are passed to an enclave or a wallet without being decoded. */
  readonly txOuts: readonly Uint8Array[];
  /** The block's key images, 32 bytes each. */
  readonly keyImages: readonly Uint8Array[];
  readonly timestamp: BlockTimestamp;
}

export interface ProvidedBlocks {
  /** The blocks in request order, with undefined for each block that the ledger does not have. */
  readonly blocks: readonly (ProvidedBlock | undefined)[];
  /** The latest block, read before the requested blocks. */
  readonly latestBlock: Block;
}

/** The parts of a block that a key image store needs. */
export type BlockKeyImages = Pick<ProvidedBlock, "keyImages" | "timestamp">;

export interface ProvidedKeyImages {
  /** The blocks in request order, with undefined for each block that the ledger does not have. */
  readonly blocks: readonly (BlockKeyImages | undefined)[];
  /** The latest block, read before the requested blocks. */
  readonly latestBlock: Block;
}

/** @internal The key images and times of consecutive blocks. */
export interface KeyImageRange {
  /** The concatenated key images, 32 bytes each. */
  readonly keyImages: Uint8Array;
  /** For each block, the number of key images in it and in the blocks before it. */
  readonly ends: Uint32Array;
  /** For each block, the result of its timestamp lookup. A number is a time that was found, in Unix seconds. */
  readonly times: readonly (number | BlockTimestamp)[];
  /** The latest block, read before the requested blocks. */
  readonly latestBlock: Block;
}

/** @internal The outputs of consecutive whole blocks. */
export interface TxOutRange {
  /** One record per output, in the requested format. */
  readonly records: Uint8Array;
  /** The index after the last block. */
  readonly endBlock: bigint;
  /** The latest block, read before the requested blocks. */
  readonly latestBlock: Block;
}

export interface ProvenTxOut {
  readonly txOut: TxOut;
  readonly proof: TxOutMembershipProof;
}

/** An output's location in the ledger. */
export type TxOutLocation =
  | {
      readonly kind: "found";
      /** The output's index among all outputs in the ledger. */
      readonly globalIndex: bigint;
      readonly blockIndex: BlockIndex;
      readonly timestamp: BlockTimestamp;
    }
  | { readonly kind: "notFound" }
  /** The ledger contains the output but cannot find its block. */
  | { readonly kind: "databaseError"; readonly globalIndex: bigint };

export interface TxOutLocations {
  /** The locations in request order. */
  readonly locations: readonly TxOutLocation[];
  /** The latest block, read before the lookup. An output that was not found is not in this block or any earlier one. */
  readonly latestBlock: Block;
}

/** Read access to the ledger for Fog services (06 section 2.10). Methods throw BlockProviderError on failure. */
export interface BlockProvider extends AsyncDisposable {
  /** Returns the number of blocks, which is also the index of the next block. */
  blockCount(): Promise<bigint>;
  /** @internal Returns the number of blocks that an unfinished sync has downloaded, but not made visible. */
  deferredBlockCount?(): Promise<bigint>;
  /** @internal Returns the number of blocks that a long sync has yet to make visible, whether or not it has downloaded them. */
  pendingBlockCount?(): Promise<bigint>;
  latestBlock(): Promise<Block>;
  blocks(indices: readonly bigint[]): Promise<ProvidedBlocks>;
  /** @internal Returns the total number of outputs in existing blocks, without reading those outputs. */
  countTxOuts?(indices: readonly bigint[]): Promise<number>;
  /** Returns only the key images and timestamps of blocks. Implement it if that is faster than `blocks`. */
  keyImages?(indices: readonly bigint[]): Promise<ProvidedKeyImages>;
  /** @internal Implements `readKeyImageRange` without an object per block. */
  keyImageRange?(start: bigint, count: number): Promise<KeyImageRange>;
  /** @internal Returns the outputs of at most `targetCount` blocks from `start`, and stops once it has `targetCount` outputs. */
  txOutRange?(start: bigint, targetCount: number, format: TxOutFormat): Promise<TxOutRange>;
  timestamp(blockIndex: BlockIndex): Promise<BlockTimestamp>;
  /** Returns outputs by global index, with proofs that share one root. Unknown indices yield undefined. */
  provenTxOuts(indices: readonly bigint[]): Promise<readonly (ProvenTxOut | undefined)[]>;
  /** Looks up outputs by their 32-byte public keys. */
  txOutLocations(publicKeys: readonly Uint8Array[]): Promise<TxOutLocations>;
  close(): Promise<void>;
}
