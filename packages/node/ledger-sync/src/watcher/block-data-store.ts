import { concat, u64be, utf8 } from "@mobilecoin-ts/crypto";
import {
  type BlockData,
  type BlockMetadata,
  type BlockSignature,
  blockCodec,
  blockContentsCodec,
  blockDigest,
  blockMetadataCodec,
  blockSignatureCodec,
} from "@mobilecoin-ts/ledger";
import type { Environment } from "@mobilecoin-ts/ledger-store";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import { openTable, TABLES, type Table } from "./watcher-tables.ts";

/**
 * One source's record of a block. The header and contents are referenced by hash, so identical copies are stored once.
 */
interface BlockDataEntry {
  readonly blockHash: Uint8Array;
  readonly contentsHash: Uint8Array;
  readonly signature: BlockSignature | undefined;
  readonly metadata: BlockMetadata | undefined;
}

const entryCodec: Codec<BlockDataEntry> = message<BlockDataEntry>("BlockDataEntry", {
  blockHash: f.bytes(1),
  contentsHash: f.bytes(2),
  signature: f.message(3, blockSignatureCodec, { optional: true }),
  metadata: f.message(4, blockMetadataCodec, { optional: true }),
});

/**
 * Stores the full blocks fetched from each source (03 section 2.13.1). The caller must wrap writes in a transaction.
 */
export class BlockDataStore {
  readonly #entries: Table;
  readonly #blocks: Table;
  readonly #contents: Table;

  constructor(root: Environment) {
    this.#entries = openTable(root, TABLES.blockEntries);
    this.#blocks = openTable(root, TABLES.blocks);
    this.#contents = openTable(root, TABLES.blockContents);
  }

  put(sourceUrl: string, { block, contents, signature, metadata }: BlockData): void {
    const blockHash = blockDigest(block);
    const { contentsHash } = block;
    this.#blocks.putSync(blockHash, blockCodec.encode(block));
    this.#contents.putSync(contentsHash, blockContentsCodec.encode(contents));
    const entry = entryCodec.encode({ blockHash, contentsHash, signature, metadata });
    this.#entries.putSync(keyOf(block.index, sourceUrl), entry);
  }

  get(sourceUrl: string, blockIndex: BlockIndex): BlockData | undefined {
    const stored = this.#entries.get(keyOf(blockIndex, sourceUrl));
    if (stored === undefined) return undefined;
    const { blockHash, contentsHash, signature, metadata } = entryCodec.decode(Uint8Array.from(stored));
    const block = this.#blocks.get(blockHash);
    const contents = this.#contents.get(contentsHash);
    if (block === undefined || contents === undefined) return undefined;
    return {
      block: blockCodec.decode(Uint8Array.from(block)),
      contents: blockContentsCodec.decode(Uint8Array.from(contents)),
      signature,
      metadata,
    };
  }
}

function keyOf(blockIndex: BlockIndex, sourceUrl: string): Uint8Array {
  return concat(u64be(blockIndex), utf8(sourceUrl));
}
