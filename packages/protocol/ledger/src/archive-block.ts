import { compareBytes } from "@mobilecoin-ts/crypto";
import { MAX_BLOCK_VERSION } from "@mobilecoin-ts/transaction";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import type * as Api from "@mobilecoin-ts/wire/gen/blockchain_pb";
import { ArchiveBlockSchema, ArchiveBlocksSchema } from "@mobilecoin-ts/wire/gen/blockchain_pb";
import { checkFieldCount, LIST_LIMIT, ORIGIN_LIMIT } from "@mobilecoin-ts/wire/limits";
import { archiveBlockMessage, archiveBlocksMessage } from "./archive-messages.ts";
import { type Block, blockCodec, isBlockIdValid } from "./block.ts";
import { type BlockContents, blockContentsCodec, blockContentsHash } from "./block-contents.ts";
import type { BlockData } from "./block-data.ts";
import { type BlockMetadata, blockMetadataCodec } from "./block-metadata.ts";
import { type BlockSignature, blockSignatureCodec, isBlockSignatureValid } from "./block-signature.ts";
import { LedgerError, type LedgerErrorCodes } from "./error.ts";
import {
  blockContentsFromApi,
  blockFromApi,
  blockMetadataFromApi,
  blockSignatureFromApi,
} from "./from-api.ts";

interface ArchiveBlockV1 {
  readonly block: Block | undefined;
  readonly blockContents: BlockContents | undefined;
  readonly signature: BlockSignature | undefined;
  readonly metadata: BlockMetadata | undefined;
}

interface ArchiveBlock {
  readonly v1: ArchiveBlockV1 | undefined;
}

const archiveBlockV1Codec: Codec<ArchiveBlockV1> = message<ArchiveBlockV1>("ArchiveBlockV1", {
  block: f.message(1, blockCodec, { optional: true }),
  blockContents: f.message(2, blockContentsCodec, { optional: true }),
  signature: f.message(3, blockSignatureCodec, { optional: true }),
  metadata: f.message(4, blockMetadataCodec, { optional: true }),
});

const archiveBlockCodec: Codec<ArchiveBlock> = message<ArchiveBlock>("ArchiveBlock", {
  v1: f.message(1, archiveBlockV1Codec, { optional: true }),
});

const archiveBlocksCodec = message<{ readonly blocks: readonly ArchiveBlock[] }>("ArchiveBlocks", {
  blocks: f.repeated(1, archiveBlockCodec),
});

function toArchiveBlock({ block, contents, signature, metadata }: BlockData): ArchiveBlock {
  return { v1: { block, blockContents: contents, signature, metadata } };
}

/** Encodes a single-block archive file (03 section 2.8). */
export function encodeArchiveBlock(data: BlockData): Uint8Array {
  return archiveBlockCodec.encode(toArchiveBlock(data), "wire");
}

/** Encodes a merged archive file. */
export function encodeArchiveBlocks(blocks: readonly BlockData[]): Uint8Array {
  return archiveBlocksCodec.encode({ blocks: blocks.map(toArchiveBlock) }, "wire");
}

/** Checks the number of fields in a single-block file, which may be an origin block. @throws WireError `Limit` */
export function checkArchiveBlockFields(bytes: Uint8Array): void {
  checkFieldCount(ArchiveBlockSchema, bytes, ORIGIN_LIMIT);
}

/**
 * Decodes and validates a single-block archive file (03 section 2.8.3): all lengths and keys, the id, the contents hash
 * and any signatures. The caller must check that it is the requested block.
 *
 * @throws WireError, or LedgerError (area `conversion`) `ObjectMissing`, `ArrayCastError`, `KeyCastError`, `Other`,
 * `UnsupportedBlockVersion`, `InvalidSignature`, `MissingField` or `InvalidContents`.
 */
export function decodeArchiveBlock(bytes: Uint8Array): BlockData {
  checkArchiveBlockFields(bytes);
  return blockDataFromApi(archiveBlockMessage.decode(bytes, { form: "wire" }));
}

/**
 * Decodes a merged archive file. Each block is validated as in `decodeArchiveBlock` and must be the child of the
 * previous block. If any block is invalid, the whole file is rejected. A file with no blocks is valid.
 *
 * @throws The same errors as `decodeArchiveBlock`, including `InvalidContents` if the blocks do not form a chain.
 */
export function decodeArchiveBlocks(bytes: Uint8Array): BlockData[] {
  checkFieldCount(ArchiveBlocksSchema, bytes, LIST_LIMIT);
  const blocks = archiveBlocksMessage.decode(bytes, { form: "wire" }).blocks.map(blockDataFromApi);
  for (const [i, { block }] of blocks.entries()) {
    const parent = blocks[i - 1];
    if (parent !== undefined && compareBytes(parent.block.id, block.parentId) !== 0) {
      throw conversionError(
        "InvalidContents",
        "the blocks in a merged file do not form a chain",
        block.index,
      );
    }
  }
  return blocks;
}

function conversionError(
  code: LedgerErrorCodes["conversion"],
  reason: string,
  index: bigint,
  data: Readonly<Record<string, number | string>> = {},
): LedgerError<"conversion"> {
  return new LedgerError("conversion", code, reason, { data: { ...data, index } });
}

/** Converts and validates an already decoded archive block. Throws the same LedgerErrors as `decodeArchiveBlock`. */
export function blockDataFromApi({ block: versioned }: Pick<Api.ArchiveBlock, "block">): BlockData {
  if (versioned.case === undefined) {
    throw new LedgerError("conversion", "ObjectMissing", "the archive block has no v1", {
      data: { field: "v1" },
    });
  }
  const message = versioned.value;
  const block = blockFromApi(message.block);
  const { index, version } = block;
  try {
    if (version > MAX_BLOCK_VERSION) {
      throw conversionError("UnsupportedBlockVersion", `block version ${version} is not supported`, index, {
        version,
        newest: MAX_BLOCK_VERSION,
      });
    }
    const contents = blockContentsFromApi(message.blockContents);
    const signature = message.signature && blockSignatureFromApi(message.signature);
    if (signature !== undefined && !isBlockSignatureValid(block, signature)) {
      throw conversionError("InvalidSignature", "the block signature is invalid", index);
    }
    const metadata = message.metadata && blockMetadataFromApi(message.metadata);
    if (compareBytes(block.contentsHash, blockContentsHash(contents)) !== 0) {
      throw conversionError("InvalidContents", "the contents do not match the block's contents hash", index);
    }
    if (!isBlockIdValid(block))
      throw conversionError("InvalidContents", "the block id does not match the header", index);
    return { block, contents, signature, metadata };
  } catch (cause) {
    if (!(cause instanceof LedgerError) || "index" in cause.data) throw cause;
    throw new LedgerError(cause.area, cause.code, cause.message, { cause, data: { ...cause.data, index } });
  }
}
