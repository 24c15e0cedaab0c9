import { equalBytes } from "@mobilecoin-ts/crypto";
import {
  type Block,
  type BlockContents,
  type BlockData,
  blockContentsHash,
  blockMetadataCodec,
  blockSignatureCodec,
  isBlockIdValid,
} from "@mobilecoin-ts/ledger";
import { merkleLeafOfHash, txOutCodec, txOutHash } from "@mobilecoin-ts/transaction";

/** An output in its stored encoding, with the keys under which it is indexed. */
export interface PreparedOutput {
  readonly encoded: Uint8Array;
  readonly publicKey: Uint8Array;
  readonly hash: Uint8Array;
  readonly merkleLeaf: Uint8Array;
}

/**
 * A block with all the hashes and encodings that appending it needs. They do not depend on the ledger, so blocks can be
 * prepared concurrently, on any thread.
 */
export interface PreparedBlock extends Omit<BlockContents, "outputs"> {
  readonly block: Block;
  readonly outputs: readonly PreparedOutput[];
  /** The signature in its stored encoding. */
  readonly signature: Uint8Array | undefined;
  /** The metadata in its stored encoding. */
  readonly metadata: Uint8Array | undefined;
  /** Whether there is metadata that names a different block. */
  readonly hasForeignMetadata: boolean;
  readonly hasAmounts: boolean;
  readonly hasValidContentsHash: boolean;
  readonly hasValidId: boolean;
}

/** The size of a database page. */
const PAGE_BYTES = 4_096;

/**
 * Hashes and encodes a block.
 *
 * @param isVerified Whether `decodeArchiveBlock` has already checked the block's id and contents hash.
 */
export function prepareBlock(
  { block, contents, signature, metadata }: BlockData,
  isVerified = false,
): PreparedBlock {
  return {
    block,
    keyImages: contents.keyImages,
    outputs: contents.outputs.map((txOut) => {
      const hash = txOutHash(txOut);
      const { publicKey } = txOut;
      return { encoded: txOutCodec.encode(txOut), publicKey, hash, merkleLeaf: merkleLeafOfHash(hash) };
    }),
    validatedMintConfigTxs: contents.validatedMintConfigTxs,
    mintTxs: contents.mintTxs,
    signature: signature && blockSignatureCodec.encode(signature),
    metadata: metadata && blockMetadataCodec.encode(metadata),
    hasForeignMetadata: metadata !== undefined && !equalBytes(metadata.contents.blockId, block.id),
    hasAmounts: contents.outputs.every(({ maskedAmount }) => maskedAmount !== undefined),
    hasValidContentsHash: isVerified || equalBytes(block.contentsHash, blockContentsHash(contents)),
    hasValidId: isVerified || isBlockIdValid(block),
  };
}

/**
 * Returns an estimate of the bytes that appending a block writes, which the database holds in memory until the commit. In
 * a large ledger, each index entry changes a different page.
 */
export function estimateWrittenBytes({ keyImages, outputs, metadata }: PreparedBlock): number {
  return PAGE_BYTES * (keyImages.length + 2 * outputs.length) + (metadata?.length ?? 0);
}
