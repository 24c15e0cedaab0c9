/**
 * Cuts the quorum set and the evidence, which many blocks share, out of encoded block metadata, and identifies each of these
 * parts by its SHA-256 digest. Nothing is re-encoded, so any bytes are restored.
 */
import { createHash } from "node:crypto";
import { readU64be } from "@mobilecoin-ts/crypto";
import { type Codec, f, message, WireError } from "@mobilecoin-ts/wire";
import { corruptBlockError } from "./store-error.ts";

/** A shorter part stays in the block's row, because its digest would save too little. */
const MIN_PART_BYTES = 64;
/** A cache holds the quorum sets and the evidence of 32 nodes, and at most 8 MiB. */
const MAX_CACHED_PARTS = 64;
const MAX_CACHED_PART_BYTES = 128 * 1024;

type ByteLists<Name extends string> = Readonly<Record<Name, readonly Uint8Array[]>>;

/** A version 2 row. The metadata is `literals[0]`, the part with `digests[0]`, `literals[1]`, and so on to the last literal. */
const rowCodec = message<ByteLists<"literals" | "digests">>("MetadataRow", {
  literals: f.repeatedBytesViews(1),
  digests: f.repeatedBytesViews(2),
});

const outerCodec = message<ByteLists<"contents">>("BlockMetadata", { contents: f.repeatedBytesViews(1) });
const partsCodec = message<ByteLists<"quorumSet" | "ias" | "dcap">>("BlockMetadataContents", {
  quorumSet: f.repeatedBytesViews(2),
  ias: f.repeatedBytesViews(3),
  dcap: f.repeatedBytesViews(5),
});

type Part = Readonly<Record<"bytes" | "digest", Uint8Array>>;

/** The most recently used parts. Comparing a part with all of them takes much less time than hashing it. */
export class PartCache {
  readonly #parts: Part[] = [];

  find(field: keyof Part, value: Uint8Array): Part | undefined {
    const position = this.#parts.findIndex((part) => isSame(part[field], value));
    if (position > 0) this.#parts.unshift(...this.#parts.splice(position, 1));
    return position < 0 ? undefined : this.#parts[0];
  }

  add(bytes: Uint8Array): Part {
    // The caller may free or reuse its buffer.
    const part = { bytes: new Uint8Array(bytes), digest: createHash("sha256").update(bytes).digest() };
    if (bytes.length <= MAX_CACHED_PART_BYTES) this.#parts.unshift(part);
    if (this.#parts.length > MAX_CACHED_PARTS) this.#parts.pop();
    return part;
  }
}

export interface SplitMetadata {
  /** The length of the whole metadata. */
  readonly length: number;
  /** The block's row in a version 2 ledger. */
  readonly row: Uint8Array;
  /** The parts in the row's order. Blocks share these objects, so a message to another thread copies each part only once. */
  readonly parts: readonly Part[];
}

const recentParts = new PartCache();

/** Splits metadata in its stored encoding, unless it is split already. The result does not refer to the argument's buffer. */
export function splitMetadata(metadata: Uint8Array | SplitMetadata): SplitMetadata {
  if ("row" in metadata) return metadata;
  const literals: Uint8Array[] = [];
  const parts: Part[] = [];
  let end = 0;
  for (const bytes of findParts(metadata)) {
    const start = bytes.byteOffset - metadata.byteOffset;
    literals.push(metadata.subarray(end, start));
    parts.push(recentParts.find("bytes", bytes) ?? recentParts.add(bytes));
    end = start + bytes.length;
  }
  literals.push(metadata.subarray(end));
  const row = rowCodec.encode({ literals, digests: parts.map(({ digest }) => digest) });
  return { length: metadata.length, row, parts };
}

/** Returns the metadata that the row with this key represents. @throws LedgerError `Corrupt`. */
export function joinMetadata(
  key: Uint8Array,
  row: Uint8Array,
  readPart: (digest: Uint8Array, position: number) => Uint8Array,
): Uint8Array {
  const { literals = [], digests = [] } = tryDecode(rowCodec, row) ?? {};
  if (literals.length !== digests.length + 1)
    throw corruptBlockError(readU64be(key), "its metadata record is malformed");
  const pieces = [literals[0]!];
  for (const [i, digest] of digests.entries()) pieces.push(readPart(digest, i), literals[i + 1]!);
  // `Buffer.concat` saves time by not filling its result with zeros first.
  const { buffer, byteOffset, length } = Buffer.concat(pieces);
  return new Uint8Array(buffer, byteOffset, length);
}

/** Returns views of the quorum set and the evidence, in their order in `metadata`. Malformed metadata has none. */
function findParts(metadata: Uint8Array): Uint8Array[] {
  const contents = tryDecode(outerCodec, metadata)?.contents[0];
  const fields = contents && tryDecode(partsCodec, contents);
  if (fields === undefined) return [];
  return [fields.quorumSet[0], fields.ias[0], fields.dcap[0]]
    .filter((part): part is Uint8Array => part !== undefined && part.length >= MIN_PART_BYTES)
    .sort((a, b) => a.byteOffset - b.byteOffset);
}

function tryDecode<T>(codec: Codec<T>, bytes: Uint8Array): T | undefined {
  try {
    return codec.decode(bytes);
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}

/** Compares public bytes. Unlike `equalBytes`, it stops at the first difference. */
function isSame(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a[a.length - 1] === b[b.length - 1] && Buffer.compare(a, b) === 0;
}
