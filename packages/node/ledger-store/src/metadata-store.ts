/**
 * Block metadata is returned exactly as it was stored. Version 2 stores each of its shared parts once.
 * A part is written in the transaction of the first block that uses it, and is never changed or removed. Readers check it
 * against its digest.
 *
 * The caches only pair bytes with their digest, which holds whether or not a transaction commits. A writer always checks
 * the table itself to learn whether a part is stored.
 */
import { equalBytes, readU64be } from "@mobilecoin-ts/crypto";
import { joinMetadata, PartCache, type SplitMetadata, splitMetadata } from "./split-metadata.ts";
import { corruptBlockError } from "./store-error.ts";
import type { LedgerTables } from "./tables.ts";

const DIGEST_BYTES = 32;

/** Stores the encoded metadata of blocks in the ledger's format. A key is a block index as an `integerKey`. */
export class MetadataStore {
  readonly #tables: LedgerTables;
  readonly #readParts = new PartCache();

  constructor(tables: LedgerTables) {
    this.#tables = tables;
  }

  /** Stores a block's metadata. Must be called inside a transaction. */
  put(key: Uint8Array, metadata: Uint8Array | SplitMetadata): void {
    const tables = this.#tables;
    if (tables.formatVersion === 1) {
      const whole =
        "row" in metadata ? joinMetadata(key, metadata.row, (_, i) => metadata.parts[i]!.bytes) : metadata;
      tables.put("blockMetadata", key, whole);
      return;
    }
    const { row, parts } = splitMetadata(metadata);
    for (const { bytes, digest } of parts)
      if (!tables.has("metadataParts", digest)) tables.put("metadataParts", digest, bytes);
    tables.put("blockMetadata", key, row);
  }

  /** Returns a block's metadata, if it has any. @throws LedgerError `Corrupt`. */
  get(key: Uint8Array): Uint8Array | undefined {
    const row = this.#tables.get("blockMetadata", key);
    return row && this.restore(key, row);
  }

  /** Returns the metadata that a row of the `blockMetadata` table represents. @throws LedgerError `Corrupt`. */
  restore(key: Uint8Array, row: Uint8Array): Uint8Array {
    if (this.#tables.formatVersion === 1) return row;
    return joinMetadata(key, row, (digest) => this.#readPart(key, digest));
  }

  #readPart(key: Uint8Array, digest: Uint8Array): Uint8Array {
    const cached = this.#readParts.find("digest", digest);
    if (cached !== undefined) return cached.bytes;
    const bytes = digest.length === DIGEST_BYTES ? this.#tables.get("metadataParts", digest) : undefined;
    if (bytes !== undefined && equalBytes(this.#readParts.add(bytes).digest, digest)) return bytes;
    const fault = bytes === undefined ? "is missing" : "does not match its digest";
    throw corruptBlockError(readU64be(key), `the evidence or quorum set of its metadata ${fault}`);
  }
}
