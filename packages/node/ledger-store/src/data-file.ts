import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { dirname } from "node:path";
import { LedgerError } from "@mobilecoin-ts/ledger";
import { pathExists } from "@mobilecoin-ts/runtime/files";
import { OldDataFile } from "./old-data-file.ts";

/** The name of an LMDB environment's data file. */
export const DATA_FILE = "data.mdb";

/** Offsets of the little-endian fields in an LMDB format 2 meta page. They follow a 24-byte page header. */
const META = {
  magic: 24,
  version: 28,
  pageSize: 48,
  flags: 52,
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
/** The flag of a commit whose meta page was written before its data was flushed. */
const OVERLAPPING_SYNC = 0x1000;
const MIN_PAGE_SIZE = 4096;
/** The most that a new file holds before its first flush: two meta pages and the list of tables, but no record. */
const MAX_UNFLUSHED_SIZE = 3 * MIN_PAGE_SIZE;

/**
 * - `empty`: The file is missing or empty.
 * - `unfinished`: A power cut interrupted the file's creation, so it has no header and no data.
 * - `interrupted`: A power cut interrupted the last commit, which a writer can roll back.
 */
type DataFileState = "empty" | "unfinished" | "interrupted" | "ready";

/**
 * Validates the header of an LMDB data file before the library maps it. The library aborts the process, without a
 * catchable error, if the file is not an LMDB file or is truncated before its root pages. Truncation after the root
 * pages is not detected.
 *
 * @throws LedgerError area `store`: `Corrupt`, `VersionIncompatible` for any LMDB data format other than 2, or `IO`.
 */
export function inspectDataFile(path: string): DataFileState {
  const { size, read } = readHead(path);
  if (size === 0) return "empty";
  const first = read(0, META.end);
  if (first !== undefined && isUnfinished(first, size)) return "unfinished";
  if (first === undefined || first.getUint32(META.magic, true) !== MAGIC) {
    // Format 1 has a shorter page header, so its magic number appears 8 bytes earlier.
    if (first?.getUint32(META.magic - 8, true) === MAGIC) throw olderFormat(path);
    throw corrupt(path, "it is not an LMDB data file");
  }
  if (first.getUint32(META.version, true) !== DATA_FORMAT) throw otherFormat(path);
  const pageSize = first.getUint32(META.pageSize, true);
  const second = pageSize < META.end ? undefined : read(pageSize, META.end);
  if (second === undefined) throw corrupt(path, "it is truncated");
  const hasRoots = (meta: DataView) =>
    [META.freeRoot, META.mainRoot]
      .map((offset) => meta.getBigUint64(offset, true))
      .every((root) => root === NO_PAGE || (root + 1n) * BigInt(pageSize) <= BigInt(size));
  const newest = newerOf(first, second);
  if (hasRoots(newest)) return "ready";
  // After each flush, the library copies the meta page to the middle of the first page.
  const flushed = read(pageSize >>> 1, META.end)!;
  const wasUnflushed =
    (newest.getUint16(META.flags, true) & OVERLAPPING_SYNC) !== 0 &&
    transactionOf(flushed) < transactionOf(newest);
  if (wasUnflushed && hasRoots(flushed) && hasRoots(newest === first ? second : first)) return "interrupted";
  throw corrupt(path, "it is truncated");
}

/** Returns whether only a part of a new file's first writes reached the disk. Unwritten pages read as zeros. */
function isUnfinished(first: DataView, size: number): boolean {
  if (size > MAX_UNFLUSHED_SIZE || transactionOf(first) !== 0n) return false;
  if (first.getUint32(META.magic, true) === MAGIC) return size === MIN_PAGE_SIZE;
  return new Uint8Array(first.buffer, first.byteOffset, first.byteLength).every((byte) => byte === 0);
}

/**
 * Returns whether a writer must roll back the last commit when it opens a data file.
 *
 * @throws LedgerError area `store`: `Corrupt` if the file cannot be opened as it is, or any error of `inspectDataFile`.
 */
export function needsRollback(path: string, readOnly: boolean): boolean {
  const state = inspectDataFile(path);
  if (state === "unfinished")
    throw corrupt(path, "its creation was interrupted", "delete it, because it holds no data");
  if (state === "interrupted" && readOnly)
    throw corrupt(
      path,
      "its last write was interrupted",
      "start the program that writes to it, which repairs it",
    );
  return state === "interrupted";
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

const NO_HEAD: Head = { size: 0, read: () => undefined };

/** Reads the start of a file. A missing file has the size 0. */
function readHead(path: string): Head {
  try {
    if (!pathExists(path)) return NO_HEAD;
    const file = openSync(path, "r");
    try {
      const head = new Uint8Array(2 * MAX_PAGE_SIZE);
      const available = readSync(file, head, 0, head.length, 0);
      return {
        // Another process may have created the file since the read.
        size: available === 0 ? 0 : fstatSync(file).size,
        read: (position, length) =>
          position + length > available ? undefined : new DataView(head.buffer, position, length),
      };
    } finally {
      closeSync(file);
    }
  } catch (cause) {
    // A file in place of the directory holds no database, and the caller reports that more clearly.
    if (cause instanceof Error && "code" in cause && cause.code === "ENOTDIR") return NO_HEAD;
    throw new LedgerError("store", "IO", `cannot read ${path}`, { cause, data: { file: path } });
  }
}

function corrupt(
  path: string,
  reason: string,
  advice = "restore it from a backup or import an archive",
): LedgerError<"store"> {
  return new LedgerError("store", "Corrupt", `${path} is corrupt: ${reason}; ${advice}`, {
    data: { file: path },
  });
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
