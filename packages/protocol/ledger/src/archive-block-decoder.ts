import { equalBytes } from "@mobilecoin-ts/crypto";
import { f, message } from "@mobilecoin-ts/wire";
import { checkArchiveBlockFields, decodeArchiveBlock } from "./archive-block.ts";
import { BLOCK_ID_LENGTH } from "./block.ts";
import type { BlockData } from "./block-data.ts";
import { type BlockMetadata, blockMetadataCodec, isBlockMetadataSignatureValid } from "./block-metadata.ts";

const SIGNATURE_LENGTH = 64;

/** The outer two messages of an archive file, whose fields stay encoded. */
const envelopeCodec = message<{ readonly v1: readonly Uint8Array[] }>("ArchiveBlock", {
  v1: f.repeatedBytesViews(1),
});
type Parts = Readonly<Record<"block" | "contents" | "signature" | "metadata", readonly Uint8Array[]>>;
const partsCodec = message<Parts>("ArchiveBlockV1", {
  block: f.repeatedBytesViews(1),
  contents: f.repeatedBytesViews(2),
  signature: f.repeatedBytesViews(3),
  metadata: f.repeatedBytesViews(4),
});

/** A validated block, and its metadata in the stored encoding. Blocks may share objects, so they must not be modified. */
export interface DecodedBlock {
  readonly data: BlockData;
  readonly storedMetadata: Uint8Array | undefined;
}

/**
 * Decodes a sequence of archive files, with the same results and errors as `decodeArchiveBlock`. Most of a file is metadata,
 * in which only the block id and the signature change from one block to the next. If nothing else has changed, the decoder
 * verifies the signature, but does not decode, validate or encode the rest again.
 */
export class ArchiveBlockDecoder {
  #previous: MetadataPattern | undefined;

  decode(file: Uint8Array): DecodedBlock {
    const repeated = this.#decodeRepeated(file);
    if (repeated !== undefined) return repeated;
    const data = decodeArchiveBlock(file);
    this.#previous = data.metadata && new MetadataPattern(data.metadata);
    return { data, storedMetadata: data.metadata && this.#previous?.store(data.metadata) };
  }

  /** Returns undefined unless the file is valid, is encoded canonically and repeats the previous metadata. */
  #decodeRepeated(file: Uint8Array): DecodedBlock | undefined {
    const pattern = this.#previous;
    if (pattern === undefined) return undefined;
    try {
      checkArchiveBlockFields(file);
      const [v1, ...others] = envelopeCodec.decode(file, { form: "wire" }).v1;
      if (v1 === undefined || others.length > 0) return undefined;
      const parts = partsCodec.decode(v1, { form: "wire" });
      const metadata = parts.metadata.length === 1 ? pattern.match(parts.metadata[0]!) : undefined;
      if (metadata === undefined || !isBlockMetadataSignatureValid(metadata)) return undefined;
      const rest = envelopeCodec.encode({ v1: [partsCodec.encode({ ...parts, metadata: [] })] });
      return { data: { ...decodeArchiveBlock(rest), metadata }, storedMetadata: pattern.store(metadata) };
    } catch {
      // Decoding the whole file reports the error.
      return undefined;
    }
  }
}

/** The encodings of valid metadata, with gaps for the block id and the signature. */
class MetadataPattern {
  readonly #metadata: BlockMetadata;
  readonly #wire: Layout;
  readonly #stored: Layout;

  constructor(metadata: BlockMetadata) {
    this.#metadata = metadata;
    this.#wire = findLayout(metadata, "wire");
    this.#stored = findLayout(metadata, "store");
  }

  /** Returns the metadata that has this wire encoding, if it differs only in the gaps. */
  match(wire: Uint8Array): BlockMetadata | undefined {
    const { bytes, idAt, signatureAt } = this.#wire;
    const isEqual = (from: number, to: number) =>
      equalBytes(wire.subarray(from, to), bytes.subarray(from, to));
    const idEnd = idAt + BLOCK_ID_LENGTH;
    if (wire.length !== bytes.length || !isEqual(0, idAt) || !isEqual(idEnd, signatureAt)) return undefined;
    const contents = { ...this.#metadata.contents, blockId: wire.slice(idAt, idEnd) };
    return { ...this.#metadata, contents, signature: wire.slice(signatureAt) };
  }

  /** Returns the stored encoding of a result of `match`. */
  store({ contents, signature }: BlockMetadata): Uint8Array {
    const { bytes, idAt, signatureAt } = this.#stored;
    const stored = bytes.slice();
    stored.set(contents.blockId, idAt);
    stored.set(signature, signatureAt);
    return stored;
  }
}

interface Layout {
  readonly bytes: Uint8Array;
  readonly idAt: number;
  readonly signatureAt: number;
}

/** Encodes metadata. In both forms, the block id is the first field of the contents, and the signature is the last field. */
function findLayout(metadata: BlockMetadata, form: "wire" | "store"): Layout {
  const bytes = blockMetadataCodec.encode(metadata, form);
  // The id follows the tag and the length of the contents, and two pairs of a tag and a one-byte length.
  const lengthEnd = 1 + bytes.findIndex((byte, i) => i > 0 && byte < 0x80);
  return { bytes, idAt: lengthEnd + 4, signatureAt: bytes.length - SIGNATURE_LENGTH };
}
