import { mkdirSync } from "node:fs";
import { resolve } from "node:path";
import { readU64be, u64be } from "@mobilecoin-ts/crypto";
import { LedgerError } from "@mobilecoin-ts/ledger";
import type { Codec } from "@mobilecoin-ts/wire";
import type { Database, Transaction } from "lmdb";
import { explainFailedWrite } from "./disk-space.ts";
import { type Environment, type EnvironmentOptions, openEnvironment } from "./environment.ts";
import {
  decodeFormatVersion,
  encodeFormatVersion,
  type FormatVersion,
  LATEST_FORMAT,
  VERSION_KEY,
} from "./format-version.ts";
import { type RowVisitor, scanRows } from "./scan-rows.ts";
import { storeError } from "./store-error.ts";
import { hasReaderTable, UnlockedReadGuard } from "./unlocked-read-guard.ts";
import { type BLOCK_TABLES, VisibleRows } from "./visible-rows.ts";
import { WriterLock } from "./writer-lock.ts";

const NAMES = {
  metadata: "ledger_db_metadata",
  counts: "ledger_db:counts",
  blocks: "ledger_db:blocks",
  blockSignatures: "ledger_db:block_signatures",
  blockMetadata: "ledger_db:block_metadata",
  keyImages: "ledger_db:key_images",
  keyImagesByBlock: "ledger_db:key_images_by_block",
  txOutsByBlock: "ledger_db:tx_outs_by_block",
  blockNumberByTxOutIndex: "ledger_db:block_number_by_tx_out_index",
  txOutCounts: "tx_out_store:counts",
  txOutByIndex: "tx_out_store:tx_out_by_index",
  txOutIndexByHash: "tx_out_store:tx_out_index_by_hash",
  txOutIndexByPublicKey: "tx_out_store:tx_out_index_by_public_key",
  merkleHashByRange: "tx_out_store:merkle_hash_by_range",
  activeMintConfigs: "mint_config_store:active_mint_configs_by_token_id",
  mintConfigNonces: "mint_config_store:block_index_by_mint_config_tx_nonce_and_token_id",
  mintConfigTxsByBlock: "mint_config_store:validated_mint_config_txs_by_block",
  mintTxsByBlock: "mint_tx_store:set_txs_by_block",
  mintTxNonces: "mint_tx_store:block_index_by_mint_tx_nonce_and_token_id",
} as const;

/**
 * The tables that only version 2 has. It also keeps every table above, because releases up to 0.5 create missing tables
 * before they check the version.
 */
const VERSION_2_NAMES = {
  metadataParts: "ledger_db:metadata_parts",
} as const;

export type TableName = keyof typeof NAMES | keyof typeof VERSION_2_NAMES;

/** Each of the reference's tables, which both versions have, with its LMDB database name. */
export const TABLE_NAMES = Object.entries(NAMES) as readonly [TableName, string][];

const VERSION_2_TABLE_NAMES = Object.entries(VERSION_2_NAMES) as readonly [TableName, string][];

const MAX_TABLES = TABLE_NAMES.length + VERSION_2_TABLE_NAMES.length;

const NO_OVERWRITE = { noOverwrite: true };

const BYTES = { keyEncoding: "binary", encoding: "binary" } as const;

/**
 * Views of one buffer, by length. The library needs a value's address, and getting that of a small array first moves it off
 * the JavaScript heap, which takes longer than storing it.
 */
const SCRATCH_BY_LENGTH = ((buffer) =>
  Array.from({ length: 65 }, (_, length) => new Uint8Array(buffer, 0, length)))(new ArrayBuffer(64));

/** The library accepts a transaction here as it does in `get`, but its types omit that parameter. */
interface SharedBufferReader {
  getBinaryFast(key: Uint8Array, options?: { readonly transaction: Transaction }): Uint8Array | undefined;
}

interface TablesOptions extends Pick<EnvironmentOptions, "readAhead"> {
  /** Whether another thread of this process has the tables open for writing, and holds the writer lock for this one. */
  readonly isWriterThread?: boolean;
  /** The format of the ledger if it has to be created. Defaults to the latest. */
  readonly newFormat?: FormatVersion;
}

/** The named tables of a ledger (03 section 2.9) in one LMDB environment. */
export class LedgerTables {
  readonly formatVersion: FormatVersion;
  readonly absoluteDirectory: string;
  readonly visible: VisibleRows = new VisibleRows((name, key) => this.#getStored(name, key));
  #isFiltered = true;
  readonly #directory: string;
  readonly #root: Environment;
  readonly #tables = new Map<TableName, Database<Uint8Array, Uint8Array>>();
  readonly #writerLock: WriterLock | undefined;
  readonly #unlocked: UnlockedReadGuard | undefined;
  #snapshot: { readonly transaction: Transaction } | undefined;

  /**
   * @throws LedgerError area `store`: `InUse` if there is already a writer, `CannotLock` if LMDB cannot protect this
   * reader from a writer, `NotFound`, `VersionIncompatible` or `IO`.
   */
  constructor(
    directory: string,
    readOnly: boolean,
    { readAhead = readOnly, isWriterThread = false, newFormat = LATEST_FORMAT }: TablesOptions = {},
  ) {
    this.#directory = directory;
    this.absoluteDirectory = resolve(directory);
    const needsLock = !readOnly && !isWriterThread;
    if (needsLock) createDirectory(directory);
    this.#writerLock = needsLock ? WriterLock.take(directory) : undefined;
    let root: Environment | undefined;
    try {
      root = openEnvironment(directory, { readOnly, maxTables: MAX_TABLES, mark: NAMES.metadata, readAhead });
      this.#root = root;
      this.#unlocked = hasReaderTable(root) ? undefined : UnlockedReadGuard.begin(directory);
      this.formatVersion = this.#openFormat(readOnly, newFormat);
    } catch (cause) {
      this.#unlocked?.end();
      void root?.close();
      this.#writerLock?.release();
      throw cause;
    }
  }

  /** Opens the tables of the ledger's format and returns its version. An unsupported ledger is not written to. */
  #openFormat(readOnly: boolean, newFormat: FormatVersion): FormatVersion {
    this.#openTables([["metadata", NAMES.metadata]]);
    const record = this.get("metadata", VERSION_KEY);
    if (record === undefined && readOnly)
      throw storeError("NotFound", `there is no ledger in ${this.#directory} yet`);
    const version = record === undefined ? newFormat : decodeFormatVersion(record);
    this.#openTables(TABLE_NAMES);
    if (record === undefined && this.entryCount("blocks") > 0)
      throw storeError("VersionIncompatible", "the ledger has no format version");
    if (version === 2) this.#openTables(VERSION_2_TABLE_NAMES);
    // The version is written last, so a reader that finds it also finds every table.
    if (record === undefined)
      this.write(() => this.put("metadata", VERSION_KEY, encodeFormatVersion(version)));
    return version;
  }

  #openTables(names: typeof TABLE_NAMES): void {
    for (const [key, name] of names) {
      // Contrary to its type declarations, the library returns undefined for a missing table in read-only mode.
      const table: Database<Uint8Array, Uint8Array> | undefined =
        this.#tables.get(key) ?? this.#root.openDB({ name, ...BYTES });
      if (table === undefined) throw storeError("NotFound", `there is no ledger in ${this.#directory}`);
      this.#tables.set(key, table);
    }
  }

  /** Returns a value. Like `entries`, it omits the rows of deferred blocks, except inside `write` and `unfiltered`. */
  get(name: TableName, key: Uint8Array): Uint8Array | undefined {
    const value = this.#getStored(name, key);
    return value !== undefined && this.#isFiltered ? this.visible.filter(name, key, value) : value;
  }

  /**
   * Returns the decoded row of a block. It is faster than `get` for long scans, because it decodes from the library's shared
   * buffer. `codec` must copy every byte string that it returns.
   */
  decodeBlockRow<T>(name: (typeof BLOCK_TABLES)[number], key: Uint8Array, codec: Codec<T>): T | undefined {
    // This check can read another row, which would overwrite the shared buffer.
    if (this.#isFiltered && this.visible.isBlockHidden(key)) return undefined;
    const value = this.#getShared(this.#tables.get(name)!, key);
    // The library overrides `length` on its buffer, but not `byteLength`.
    return value && codec.decode(new Uint8Array(value.buffer, value.byteOffset, value.length));
  }

  /** Visits the rows with the integer keys [`start`, `end`). The caller must limit `end` to the visible count. */
  scanUnfiltered(name: TableName, start: number, end: number, visit: RowVisitor): void {
    const table = this.#tables.get(name)!;
    scanRows((key) => this.#getShared(table, key), start, end, visit);
  }

  #getShared(table: SharedBufferReader, key: Uint8Array): Uint8Array | undefined {
    this.#unlocked?.requireUnchanged();
    const value = table.getBinaryFast(key, this.#snapshot);
    this.#unlocked?.requireUnchanged();
    return value;
  }

  /** Returns the result of a synchronous function whose reads include the rows of deferred blocks. */
  unfiltered<T>(read: () => T): T {
    const wasFiltered = this.#isFiltered;
    this.#isFiltered = false;
    try {
      return read();
    } finally {
      this.#isFiltered = wasFiltered;
    }
  }

  #getStored(name: TableName, key: Uint8Array): Uint8Array | undefined {
    // Check before the read, because LMDB can crash on overwritten pages. Check again afterward, because a write may
    // have raced with the read.
    this.#unlocked?.requireUnchanged();
    const value = this.#tables.get(name)!.get(key, this.#snapshot);
    this.#unlocked?.requireUnchanged();
    // The library returns Node.js Buffers. A plain Uint8Array view keeps them out of decoded records.
    return value === undefined ? undefined : new Uint8Array(value.buffer, value.byteOffset, value.byteLength);
  }

  /** Returns whether `get` would return a value. */
  has(name: TableName, key: Uint8Array): boolean {
    return this.#isFiltered ? this.get(name, key) !== undefined : this.#tables.get(name)!.doesExist(key);
  }

  /** Stores a value. Must be called inside `write`. */
  put(name: TableName, key: Uint8Array, value: Uint8Array): void {
    const scratch = SCRATCH_BY_LENGTH[value.length];
    scratch?.set(value);
    this.#tables.get(name)!.putSync(key, scratch ?? value);
  }

  /** Stores a value unless its key exists, and returns whether it did. Must be called inside `write`. */
  putIfAbsent(name: TableName, key: Uint8Array, value: Uint8Array): boolean {
    // The library documents this result, but its types omit it.
    const isStored: unknown = this.#tables.get(name)!.putSync(key, value, NO_OVERWRITE);
    return isStored === true;
  }

  /** Deletes a row. Must be called inside `write`. */
  remove(name: TableName, key: Uint8Array): void {
    this.#tables.get(name)!.removeSync(key);
  }

  /** Yields the entries of a table in ascending key order, optionally limited to the range [`start`, `end`). */
  *entries(
    name: TableName,
    range: {
      readonly start?: Uint8Array;
      readonly end?: Uint8Array;
    } = {},
  ): Iterable<{ readonly key: Uint8Array; readonly value: Uint8Array }> {
    this.#unlocked?.requireUnchanged();
    for (const { key, value } of this.#tables.get(name)!.getRange({ ...range, ...this.#snapshot })) {
      const entry = { key: Uint8Array.from(key), value: Uint8Array.from(value) };
      this.#unlocked?.requireUnchanged();
      const seen = this.#isFiltered ? this.visible.filter(name, entry.key, entry.value) : entry.value;
      if (seen !== undefined) yield { key: entry.key, value: seen };
    }
  }

  /** Returns the number of entries in a table, including those of deferred blocks, without reading them. */
  entryCount(name: TableName): number {
    const stats = this.#tables.get(name)!.getStats();
    return "entryCount" in stats ? Number(stats.entryCount) : 0;
  }

  /**
   * Runs `change` in one transaction, which is rolled back if `change` throws.
   *
   * @throws LedgerError `IO` (area `store`) if the disk is full. The transaction can be repeated once there is space.
   */
  write<T>(change: () => T): T {
    try {
      return this.unfiltered(() => this.#root.transactionSync(change));
    } catch (error) {
      explainFailedWrite(this.#directory, error);
      throw error;
    }
  }

  /** Makes `get` and `entries` read the current snapshot until the tables are closed. Only a reader may call it. */
  holdSnapshot(): void {
    this.#snapshot ??= { transaction: this.#root.useReadTransaction() };
  }

  /** Makes the next read see what another thread has committed. */
  renewSnapshot(): void {
    this.#root.resetReadTxn();
  }

  /** Resolves once all writes are on disk. */
  async flush(): Promise<void> {
    await this.#root.flushed;
  }

  /** Copies a snapshot of all tables into an empty directory. */
  async copyTo(directory: string): Promise<void> {
    await this.#root.backup(directory, false);
    this.#unlocked?.requireUnchanged();
  }

  async close(): Promise<void> {
    this.#snapshot?.transaction.done();
    this.#snapshot = undefined;
    await this.#root.close();
    this.#unlocked?.end();
    this.#writerLock?.release();
  }
}

function createDirectory(directory: string): void {
  try {
    mkdirSync(directory, { recursive: true });
  } catch (cause) {
    throw new LedgerError("store", "IO", `cannot create directory ${directory}; choose a different path`, {
      cause,
      data: { folder: directory },
    });
  }
}

/** Encodes a u64 as eight big-endian bytes, the format of integer keys and counts. */
export const integerKey = u64be;

/** The inverse of `integerKey`. */
export const readIntegerKey = readU64be;
