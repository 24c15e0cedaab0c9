import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { utf8 } from "@mobilecoin-ts/crypto";
import { LedgerError } from "@mobilecoin-ts/ledger";

/**
 * The magic number of an LMDB format 1 data file, which the reference writes with LMDB 0.9 on 64-bit machines. All
 * numbers in the file are little-endian.
 */
const MAGIC = 0xbeefc0de;
const DATA_FORMAT = 1;
const PAGE_HEADER = 16;
const MIN_PAGE_SIZE = 256;
const MAX_PAGE_SIZE = 65_536;

/** Offsets in a meta page. There are two meta pages, and the one with the newer transaction is current. */
const META = { magic: 16, version: 20, pageSize: 40, mainRoot: 128, transaction: 144, end: 152 };

/** Offsets in a 48-byte table descriptor. */
const TABLE = { root: 40, length: 48 };
/** The root page number of an empty table. */
const NO_PAGE = 0xffff_ffff_ffff_ffffn;

const PAGE_FLAGS = { branch: 0x01, leaf: 0x02, overflow: 0x04 };
/** Node flags: `big` means that the data is on overflow pages, and `table` means that it is a table descriptor. */
const NODE_FLAGS = { big: 0x01, table: 0x02 };
const NODE_HEADER = 8;

/** The maximum tree depth. LMDB never builds deeper trees, so a greater depth indicates a cycle. */
const MAX_DEPTH = 32;

interface Entry {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly isTable: boolean;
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
    this.#mainRoot = meta.getBigUint64(META.mainRoot, true);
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

  /**
   * Yields the entries of a table in key order, or nothing if the table does not exist.
   *
   * @throws LedgerError `Corrupt` (area `store`)
   */
  *table(name: string): Generator<readonly [key: Uint8Array, value: Uint8Array]> {
    const wanted = Buffer.from(utf8(name));
    for (const { key, value, isTable } of this.#entries(this.#mainRoot)) {
      if (!isTable || !wanted.equals(key)) continue;
      if (value.length !== TABLE.length) throw this.#corrupt();
      for (const entry of this.#entries(viewOf(value).getBigUint64(TABLE.root, true))) {
        yield [entry.key, entry.value];
      }
    }
  }

  [Symbol.dispose](): void {
    closeSync(this.#file);
  }

  *#entries(root: bigint, depth = 0): Generator<Entry> {
    if (root === NO_PAGE) return;
    if (depth > MAX_DEPTH) throw this.#corrupt();
    const page = this.#page(root, 1);
    const flags = page.getUint16(10, true);
    if ((flags & (PAGE_FLAGS.branch | PAGE_FLAGS.leaf)) === 0) throw this.#corrupt();
    const count = (page.getUint16(12, true) - PAGE_HEADER) / 2;
    for (let i = 0; i < count; i++) {
      const node = this.#within(page, this.#within(page, PAGE_HEADER + 2 * i, 2).getUint16(0, true));
      const [low, high, nodeFlags, keyLength] = [0, 2, 4, 6].map((at) => node.getUint16(at, true));
      if (flags & PAGE_FLAGS.branch) {
        const child = BigInt(low!) | (BigInt(high!) << 16n) | (BigInt(nodeFlags!) << 32n);
        yield* this.#entries(child, depth + 1);
      } else {
        const length = low! + high! * 0x1_0000;
        const start = NODE_HEADER + keyLength!;
        const isBig = (nodeFlags! & NODE_FLAGS.big) !== 0;
        const value = isBig
          ? this.#overflow(this.#within(node, start, 8).getBigUint64(0, true), length)
          : this.#within(node, start, length);
        yield {
          key: bytesOf(this.#within(node, NODE_HEADER, keyLength)),
          value: bytesOf(value),
          isTable: (nodeFlags! & NODE_FLAGS.table) !== 0,
        };
      }
    }
  }

  #overflow(number: bigint, length: number): DataView {
    const page = this.#page(number, Math.ceil((PAGE_HEADER + length) / this.#pageSize));
    if ((page.getUint16(10, true) & PAGE_FLAGS.overflow) === 0) throw this.#corrupt();
    return this.#within(page, PAGE_HEADER, length);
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

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

function bytesOf(view: DataView): Uint8Array {
  return new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
}
