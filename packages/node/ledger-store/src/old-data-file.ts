import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { setImmediate as endOfTurn } from "node:timers/promises";
import { utf8 } from "@mobilecoin-ts/crypto";
import { LedgerError } from "@mobilecoin-ts/ledger";
import {
  DATA_FORMAT,
  MAGIC,
  META,
  NO_PAGE,
  NODE,
  NODE_FLAGS,
  PAGE,
  PAGE_FLAGS,
  TABLE,
  type TableEntry,
} from "./old-data-format.ts";

const MIN_PAGE_SIZE = 256;
const MAX_PAGE_SIZE = 65_536;

/** A batch ends once its keys and values reach this size, in bytes. */
const BATCH_BYTES = 2 << 20;
/** A small entry takes many times its size in memory, so their number is also limited. */
const BATCH_ENTRIES = 20_000;

/** The maximum tree depth. LMDB never builds deeper trees, so a greater depth indicates a cycle. */
const MAX_DEPTH = 32;

interface LeafNode {
  readonly key: Uint8Array;
  readonly data: DataView;
  readonly flags: number;
}

/**
 * A read-only parser for LMDB format 1 files, which the LMDB library cannot open. No process may write to the file
 * while it is being read.
 */
export class OldDataFile implements Disposable {
  readonly #path: string;
  readonly #file: number;
  readonly #size: number;
  readonly #pageSize: number;
  readonly #mainRoot: bigint;
  readonly #transaction: bigint;

  /** @throws LedgerError area `store`: `VersionIncompatible` if the file is not an LMDB format 1 file. */
  constructor(path: string) {
    this.#path = path;
    this.#file = openSync(path, "r");
    this.#size = fstatSync(this.#file).size;
    const first = this.#read(0, META.end);
    this.#pageSize = isOldMeta(first) ? first.getUint32(META.pageSize, true) : 0;
    if (this.#pageSize < MIN_PAGE_SIZE || this.#pageSize > MAX_PAGE_SIZE) {
      closeSync(this.#file);
      throw new LedgerError("store", "VersionIncompatible", `${path} is not an LMDB format 1 data file`, {
        data: { file: path },
      });
    }
    const meta = this.#newestMeta();
    this.#mainRoot = meta.getBigUint64(META.mainTable + TABLE.root, true);
    this.#transaction = meta.getBigUint64(META.transaction, true);
  }

  /** Returns whether a file is in format 1. Returns false if it cannot be read. */
  static is(path: string): boolean {
    try {
      using _file = new OldDataFile(path);
      return true;
    } catch {
      return false;
    }
  }

  #newestMeta(): DataView {
    const first = this.#read(0, META.end);
    const second = this.#read(this.#pageSize, META.end);
    const isSecondNewer =
      second.byteLength === META.end &&
      second.getBigUint64(META.transaction, true) > first.getBigUint64(META.transaction, true);
    return isSecondNewer ? second : first;
  }

  /** @throws LedgerError `InUse` (area `store`) if the file has been written to since it was opened. */
  requireUnchanged(): void {
    if (this.#newestMeta().getBigUint64(META.transaction, true) === this.#transaction) return;
    throw new LedgerError(
      "store",
      "InUse",
      `another process is writing to ${this.#path}; stop it and run the command again`,
      { data: { file: this.#path } },
    );
  }

  /** Returns the number of entries in a table, or 0 if the table does not exist. */
  entryCount(name: string): number {
    return Number(this.#descriptor(name)?.getBigUint64(TABLE.entries, true) ?? 0n);
  }

  /**
   * Yields the entries of a table in key order, or nothing if the table does not exist. A key with several values
   * appears once for each value.
   *
   * @throws LedgerError `Corrupt` (area `store`)
   */
  *table(name: string): Generator<readonly [key: Uint8Array, value: Uint8Array]> {
    const descriptor = this.#descriptor(name);
    if (descriptor === undefined) return;
    for (const { key, data, flags } of this.#tree(this.#rootOf(descriptor))) {
      if ((flags & NODE_FLAGS.duplicates) === 0) {
        yield [key, bytesOf(data)];
        continue;
      }
      const values = flags & NODE_FLAGS.table ? this.#tree(this.#rootOf(data)) : this.#leavesUnder(data, 0);
      for (const value of values) yield [key, value.key];
    }
  }

  /**
   * Passes the entries of a table to `write` in batches that are small enough for one transaction.
   *
   * @throws LedgerError area `store`: `InUse` if another process writes to the file, or `Corrupt`; the signal's reason
   * if it is aborted.
   */
  async copyTable(
    name: string,
    write: (batch: readonly (readonly [key: Uint8Array, value: Uint8Array])[]) => void,
    signal?: AbortSignal,
  ): Promise<void> {
    try {
      await copyInBatches(this.table(name), write, signal);
    } finally {
      // This also applies after an error, because apparent corruption may be a page that another process overwrote.
      this.requireUnchanged();
    }
  }

  [Symbol.dispose](): void {
    closeSync(this.#file);
  }

  #descriptor(name: string): DataView | undefined {
    const wanted = Buffer.from(utf8(name));
    const found = [...this.#tree(this.#mainRoot)].find(
      ({ key, flags }) => flags & NODE_FLAGS.table && wanted.equals(key),
    );
    return found && this.#within(found.data, 0, TABLE.end);
  }

  #rootOf(descriptor: DataView): bigint {
    return this.#within(descriptor, TABLE.root, 8).getBigUint64(0, true);
  }

  *#tree(root: bigint, depth = 0): Generator<LeafNode> {
    if (root === NO_PAGE) return;
    if (depth > MAX_DEPTH) throw this.#corrupt();
    yield* this.#leavesUnder(this.#page(root, 1), depth);
  }

  *#leavesUnder(page: DataView, depth: number): Generator<LeafNode> {
    const header = this.#within(page, 0, PAGE.end);
    const pageFlags = header.getUint16(PAGE.flags, true);
    if ((pageFlags & (PAGE_FLAGS.branch | PAGE_FLAGS.leaf)) === 0) throw this.#corrupt();
    for (let at = PAGE.end; at < header.getUint16(PAGE.lower, true); at += 2) {
      const node = this.#within(page, this.#within(page, at, 2).getUint16(0, true));
      if (node.byteLength < NODE.end) throw this.#corrupt();
      const length = node.getUint32(NODE.dataLength, true);
      const flags = node.getUint16(NODE.flags, true);
      if (pageFlags & PAGE_FLAGS.branch) {
        yield* this.#tree(BigInt(length) | (BigInt(flags) << 32n), depth + 1);
        continue;
      }
      const key = bytesOf(this.#within(node, NODE.end, node.getUint16(NODE.keyLength, true)));
      const start = NODE.end + key.length;
      const data =
        flags & NODE_FLAGS.big
          ? this.#overflow(this.#within(node, start, 8).getBigUint64(0, true), length)
          : this.#within(node, start, length);
      yield { key, data, flags };
    }
  }

  #overflow(number: bigint, length: number): DataView {
    const page = this.#page(number, Math.ceil((PAGE.end + length) / this.#pageSize));
    if ((page.getUint16(PAGE.flags, true) & PAGE_FLAGS.overflow) === 0) throw this.#corrupt();
    return this.#within(page, PAGE.end, length);
  }

  #page(number: bigint, count: number): DataView {
    const end = (number + BigInt(count)) * BigInt(this.#pageSize);
    if (end > BigInt(this.#size)) throw this.#corrupt();
    return this.#read(Number(number) * this.#pageSize, count * this.#pageSize);
  }

  #within(view: DataView, start: number, length = view.byteLength - start): DataView {
    if (length < 0 || start + length > view.byteLength) throw this.#corrupt();
    return new DataView(view.buffer, view.byteOffset + start, length);
  }

  #read(position: number, length: number): DataView {
    const bytes = new Uint8Array(length);
    return new DataView(bytes.buffer, 0, readSync(this.#file, bytes, 0, length, position));
  }

  #corrupt(): LedgerError<"store"> {
    return new LedgerError(
      "store",
      "Corrupt",
      `${this.#path} is corrupt, or another process is writing to it; stop any writer and retry`,
      { data: { file: this.#path } },
    );
  }
}

function isOldMeta(head: DataView): boolean {
  return (
    head.byteLength === META.end &&
    head.getUint32(META.magic, true) === MAGIC &&
    head.getUint32(META.version, true) === DATA_FORMAT
  );
}

/** Passes entries to `write` in batches that are small enough for one transaction. Throws the signal's reason. */
export async function copyInBatches(
  entries: Iterable<TableEntry>,
  write: (batch: readonly TableEntry[]) => void,
  signal?: AbortSignal,
): Promise<void> {
  for (const batch of batchesOf(entries)) {
    write(batch);
    await endOfTurn();
    signal?.throwIfAborted();
  }
}

function* batchesOf(entries: Iterable<TableEntry>): Generator<readonly TableEntry[]> {
  let batch: TableEntry[] = [];
  let bytes = 0;
  for (const entry of entries) {
    batch.push(entry);
    bytes += entry[0].length + entry[1].length;
    if (bytes < BATCH_BYTES && batch.length < BATCH_ENTRIES) continue;
    yield batch;
    batch = [];
    bytes = 0;
  }
  if (batch.length > 0) yield batch;
}

function bytesOf(view: DataView): Uint8Array {
  return new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
}
