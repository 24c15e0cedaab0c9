import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import {
  type BlockContents,
  type BlockData,
  blockCodec,
  blockContentsHash,
  blockMetadataCodec,
  blockSignatureCodec,
  isBlockIdValid,
} from "@mobilecoin-ts/ledger";
import { type BlockIndex, merkleLeafOfHash, txOutCodec, txOutHash } from "@mobilecoin-ts/transaction";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import type { SplitMetadata } from "../split-metadata.ts";
import { keyImageListCodec } from "../stored-records.ts";

/**
 * A block with all the hashes and encodings that appending it needs. They do not depend on the ledger, so blocks can be
 * prepared concurrently. A prepared block has few objects, because threads pass thousands of them to each other.
 */
export interface PreparedBlock extends Pick<BlockContents, "mintTxs" | "validatedMintConfigTxs"> {
  readonly index: BlockIndex;
  readonly id: Uint8Array;
  readonly version: number;
  /** The encoded `BlockRows`. */
  readonly rows: Uint8Array;
  /** The signature and the metadata in their stored encodings. Metadata is split before it passes between threads. */
  readonly signature: Uint8Array | undefined;
  readonly metadata: Uint8Array | SplitMetadata | undefined;
  /** The number of key images and output keys to index. */
  readonly keyCount: number;
  readonly faults: readonly BlockFault[];
}

/** The faults that a block can have regardless of the ledger. The ledger itself tolerates the last two. */
type BlockFault = "contentsHash" | "id" | "missingAmount" | "foreignMetadata" | "repeatedKeyImage";

/** The keys and the stored encodings of a block's header and contents. The last four lists have one entry per output. */
export interface BlockRows {
  readonly header: Uint8Array;
  readonly parentId: Uint8Array;
  readonly keyImageList: Uint8Array;
  readonly keyImages: readonly Uint8Array[];
  readonly outputs: readonly Uint8Array[];
  readonly publicKeys: readonly Uint8Array[];
  readonly hashes: readonly Uint8Array[];
  readonly merkleLeaves: readonly Uint8Array[];
}

export const blockRowsCodec: Codec<BlockRows> = message<BlockRows>("BlockRows", {
  header: f.bytesView(1),
  parentId: f.bytesView(2),
  keyImageList: f.bytesView(3),
  keyImages: f.repeatedBytesViews(4),
  outputs: f.repeatedBytesViews(5),
  publicKeys: f.repeatedBytesViews(6),
  hashes: f.repeatedBytesViews(7),
  merkleLeaves: f.repeatedBytesViews(8),
});

/** The size of a database page. */
const PAGE_BYTES = 4_096;

/** Hashes and encodes a block, and checks its id and contents hash. */
export function prepareBlock(data: BlockData): PreparedBlock {
  const { block, contents, metadata } = data;
  const prepared = prepareVerifiedBlock(data, metadata && blockMetadataCodec.encode(metadata));
  const faults = [...prepared.faults];
  if (!equalBytes(block.contentsHash, blockContentsHash(contents))) faults.push("contentsHash");
  if (!isBlockIdValid(block)) faults.push("id");
  return { ...prepared, faults };
}

/** Hashes and encodes a block whose id and contents hash an archive decoder has checked. */
export function prepareVerifiedBlock(
  { block, contents, signature, metadata }: BlockData,
  storedMetadata: Uint8Array | undefined,
): PreparedBlock {
  const { keyImages, outputs, mintTxs, validatedMintConfigTxs } = contents;
  const faults: BlockFault[] = [];
  if (outputs.some(({ maskedAmount }) => maskedAmount === undefined)) faults.push("missingAmount");
  if (metadata !== undefined && !equalBytes(metadata.contents.blockId, block.id))
    faults.push("foreignMetadata");
  if (new Set(keyImages.map((keyImage) => bytesToHex(keyImage))).size < keyImages.length)
    faults.push("repeatedKeyImage");
  const hashes = outputs.map(txOutHash);
  return {
    index: block.index,
    id: block.id,
    version: block.version,
    rows: blockRowsCodec.encode({
      header: blockCodec.encode(block),
      parentId: block.parentId,
      keyImageList: keyImageListCodec.encode({ keyImages }),
      keyImages,
      outputs: outputs.map((txOut) => txOutCodec.encode(txOut)),
      publicKeys: outputs.map(({ publicKey }) => publicKey),
      hashes,
      merkleLeaves: hashes.map(merkleLeafOfHash),
    }),
    signature: signature && blockSignatureCodec.encode(signature),
    metadata: storedMetadata,
    mintTxs,
    validatedMintConfigTxs,
    keyCount: keyImages.length + 2 * outputs.length,
    faults,
  };
}

/**
 * Returns an estimate of the bytes that appending a block writes, which the database holds in memory until the commit. In
 * a large ledger, each indexed key changes a different page.
 */
export function estimateWrittenBytes({ keyCount, rows, metadata }: PreparedBlock): number {
  return PAGE_BYTES * keyCount + rows.length + (metadata?.length ?? 0);
}
