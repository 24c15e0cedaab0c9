import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { dirname } from "node:path";
import { LedgerError } from "@mobilecoin-ts/ledger";
import { OldDataFile } from "./old-data-file.ts";

/** The name of an LMDB environment's data file. */
export const DATA_FILE = "data.mdb";

/** Offsets of the little-endian fields in an LMDB format 2 meta page. They follow a 24-byte page header. */
const META = {
  magic: 24,
  version: 28,
  pageSize: 48,
  freeRoot: 88,
  mainRoot: 136,
  transaction: 152,
  end: 160,
};
const MAGIC = 0xbeefc0de;
const DATA_FORMAT = 2;
const MAX_PAGE_SIZE = 65_536;
/** The root page number of an empty table. */
const NO_PAGE = 0xffff_ffff_ffff_ffffn;

/**
 * Validates the header of an LMDB data file before the library maps it. The library aborts the process, without a
 * catchable error, if the file is not an LMDB file or is truncated before its root pages. Truncation after the root
 * pages is not detected.
 *
 * @returns false if the file is empty, which means that the environment was never initialized.
 * @throws LedgerError area `store`: `Corrupt`, `VersionIncompatible` for any LMDB data format other than 2, or `IO`.
 */
export function isDataFileInitialized(path: string): boolean {
  const { size, read } = readHead(path);
  if (size === 0) return false;
  const first = read(0, META.end);
  if (first === undefined || first.getUint32(META.magic, true) !== MAGIC) {
    // Format 1 has a shorter page header, so its magic number appears 8 bytes earlier.
    if (first?.getUint32(META.magic - 8, true) === MAGIC) throw olderFormat(path);
    throw corrupt(path, "it is not an LMDB data file");
  }
  if (first.getUint32(META.version, true) !== DATA_FORMAT) throw otherFormat(path);
  const pageSize = first.getUint32(META.pageSize, true);
  const second = pageSize < META.end ? undefined : read(pageSize, META.end);
  if (second === undefined) throw corrupt(path, "it is truncated");
  const newest = newerOf(first, second);
  for (const offset of [META.freeRoot, META.mainRoot]) {
    const root = newest.getBigUint64(offset, true);
    if (root !== NO_PAGE && (root + 1n) * BigInt(pageSize) > BigInt(size))
      throw corrupt(path, "it is truncated");
  }
  return true;
}

function transactionOf(meta: DataView): bigint {
  return meta.getBigUint64(META.transaction, true);
}

function newerOf(a: DataView, b: DataView): DataView {
  return transactionOf(a) > transactionOf(b) ? a : b;
}

/** Returns the id of the newest transaction in an open data file whose header has already been validated. */
export function newestTransaction(file: number): bigint {
  const first = readMeta(file, 0);
  const second = readMeta(file, first.getUint32(META.pageSize, true));
  return transactionOf(newerOf(first, second));
}

function readMeta(file: number, position: number): DataView {
  const meta = new DataView(new ArrayBuffer(META.end));
  readSync(file, meta, 0, META.end, position);
  return meta;
}

interface Head {
  readonly size: number;
  /** Returns a view of the given range, or undefined if the file is too short. */
  readonly read: (position: number, length: number) => DataView | undefined;
}

function readHead(path: string): Head {
  try {
    const file = openSync(path, "r");
    try {
      const head = new Uint8Array(2 * MAX_PAGE_SIZE);
      const available = readSync(file, head, 0, head.length, 0);
      return {
        size: fstatSync(file).size,
        read: (position, length) =>
          position + length > available ? undefined : new DataView(head.buffer, position, length),
      };
    } finally {
      closeSync(file);
    }
  } catch (cause) {
    throw new LedgerError("store", "IO", `cannot read ${path}`, { cause, data: { file: path } });
  }
}

function corrupt(path: string, reason: string): LedgerError<"store"> {
  return new LedgerError(
    "store",
    "Corrupt",
    `${path} is corrupt: ${reason}; restore it from a backup or import an archive`,
    {
      data: { file: path },
    },
  );
}

function olderFormat(path: string): LedgerError<"store"> {
  const directory = dirname(path);
  return new LedgerError(
    "store",
    "VersionIncompatible",
    `${path} uses LMDB data format 1, which the reference implementation writes; convert it into a new directory with: mobilecoin ${isOldWatcherDatabase(path) ? "watcher" : "ledger"} convert ${directory} ${directory}-converted`,
    { data: { file: path, required: DATA_FORMAT } },
  );
}

/** Returns whether a file is a watcher database in LMDB format 1. Returns false if it cannot be read. */
export function isOldWatcherDatabase(path: string): boolean {
  try {
    using file = new OldDataFile(path);
    return file.entryCount("watcher_db_metadata") > 0;
  } catch {
    return false;
  }
}

function otherFormat(path: string): LedgerError<"store"> {
  return new LedgerError(
    "store",
    "VersionIncompatible",
    `${path} does not use LMDB data format ${DATA_FORMAT}; transfer the ledger as an archive instead`,
    { data: { file: path, required: DATA_FORMAT } },
  );
}
