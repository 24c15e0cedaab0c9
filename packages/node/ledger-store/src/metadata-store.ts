/**
 * Block metadata is returned exactly as it was stored. Version 2 cuts the quorum set and the evidence out of the encoded
 * bytes and stores each of these parts once, under its SHA-256 digest. Nothing is re-encoded, so any bytes are restored.
 *
 * The caches only pair bytes with their digest, which holds whether or not a transaction commits. A writer always checks
 * the table itself to learn whether a part is stored.
 */
import { createHash } from "node:crypto";
import { readU64be } from "@mobilecoin-ts/crypto";
import { type Codec, f, message, WireError } from "@mobilecoin-ts/wire";
import { corruptBlockError } from "./store-error.ts";
import type { LedgerTables } from "./tables.ts";

const DIGEST_BYTES = 32;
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
class PartCache {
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

/** All writers in a thread share this cache, because a writer may exist for only one range. */
const writtenParts = new PartCache();

/** Stores the encoded metadata of blocks in the ledger's format. A key is a block index as an `integerKey`. */
export class MetadataStore {
  readonly #tables: LedgerTables;
  readonly #readParts = new PartCache();

  constructor(tables: LedgerTables) {
    this.#tables = tables;
  }

  /** Stores a block's metadata. Must be called inside a transaction. */
  put(key: Uint8Array, metadata: Uint8Array): void {
    const row = this.#tables.formatVersion === 1 ? metadata : this.#storeParts(metadata);
    this.#tables.put("blockMetadata", key, row);
  }

  /** Returns a block's metadata, if it has any. @throws LedgerError `Corrupt`. */
  get(key: Uint8Array): Uint8Array | undefined {
    const row = this.#tables.get("blockMetadata", key);
    return row && this.restore(key, row);
  }

  /** Returns the metadata that a row of the `blockMetadata` table represents. @throws LedgerError `Corrupt`. */
  restore(key: Uint8Array, row: Uint8Array): Uint8Array {
    if (this.#tables.formatVersion === 1) return row;
    const { literals = [], digests = [] } = tryDecode(rowCodec, row) ?? {};
    if (literals.length !== digests.length + 1)
      throw corruptBlockError(readU64be(key), "its metadata record is malformed");
    const pieces = [literals[0]!];
    for (const [i, digest] of digests.entries()) pieces.push(this.#readPart(key, digest), literals[i + 1]!);
    // `Buffer.concat` saves time by not filling its result with zeros first.
    const { buffer, byteOffset, length } = Buffer.concat(pieces);
    return new Uint8Array(buffer, byteOffset, length);
  }

  /** Stores the parts that the ledger does not have yet, and returns the row that refers to them. */
  #storeParts(metadata: Uint8Array): Uint8Array {
    const literals: Uint8Array[] = [];
    const digests: Uint8Array[] = [];
    let end = 0;
    for (const bytes of findParts(metadata)) {
      const { digest } = writtenParts.find("bytes", bytes) ?? writtenParts.add(bytes);
      if (!this.#tables.has("metadataParts", digest)) this.#tables.put("metadataParts", digest, bytes);
      const start = bytes.byteOffset - metadata.byteOffset;
      literals.push(metadata.subarray(end, start));
      digests.push(digest);
      end = start + bytes.length;
    }
    literals.push(metadata.subarray(end));
    return rowCodec.encode({ literals, digests });
  }

  #readPart(key: Uint8Array, digest: Uint8Array): Uint8Array {
    const cached = this.#readParts.find("digest", digest);
    if (cached !== undefined) return cached.bytes;
    const bytes = digest.length === DIGEST_BYTES ? this.#tables.get("metadataParts", digest) : undefined;
    if (bytes !== undefined && isSame(this.#readParts.add(bytes).digest, digest)) return bytes;
    const fault = bytes === undefined ? "is missing" : "does not match its digest";
    throw corruptBlockError(readU64be(key), `the evidence or quorum set of its metadata ${fault}`);
  }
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
