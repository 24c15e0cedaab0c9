import { createHook } from "node:async_hooks";
import { existsSync, truncateSync, writeSync } from "node:fs";
import { join } from "node:path";
import { LedgerError } from "@mobilecoin-ts/ledger";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { FileLock } from "@mobilecoin-ts/runtime/files";
import { open, type RootDatabase, type RootDatabaseOptionsWithPath } from "lmdb";
import { DATA_FILE, inspectDataFile, needsRollback } from "./data-file.ts";
import { requireRoomForLockFile } from "./disk-space.ts";
import { hasReaderTable } from "./unlocked-read-guard.ts";

/** An LMDB environment with binary keys and values. The keys of the root database are the table names. */
export type Environment = RootDatabase<Uint8Array, Uint8Array>;

/** The text that LMDB adds to an error if it has also printed the failure. */
const FAILED_PAGE_WRITE = "Attempting to write page";
const REPAIR_LOCK_FILE = "repair.lock";
const REPAIR_TIMEOUT_MS = 5_000;

export interface EnvironmentOptions {
  readonly readOnly: boolean;
  readonly maxTables: number;
  /** The name of the table whose presence shows that the environment belongs to the caller. */
  readonly mark: string;
  /** Whether a page fault also reads the neighboring pages. Defaults to true. */
  readonly readAhead?: boolean | undefined;
}

/**
 * Returns whether a directory contains an LMDB environment, regardless of which application created it.
 *
 * @throws LedgerError area `store`: `Corrupt`, `VersionIncompatible` or `IO`.
 */
export function hasEnvironment(directory: string): boolean {
  const state = inspectDataFile(join(directory, DATA_FILE));
  return state === "ready" || state === "interrupted";
}

/**
 * Opens the environment in a directory. The environment must be empty or belong to the caller. A writer repairs an
 * environment whose creation or last commit a power cut interrupted.
 *
 * @throws LedgerError area `store`: `ForeignDatabase` if it contains another application's tables, `CannotLock` if it
 * is in use by a process in another container that has the same process id, `Corrupt`, `VersionIncompatible` or `IO`.
 */
export function openEnvironment(directory: string, options: EnvironmentOptions): Environment {
  if (!options.readOnly || existsSync(directory)) requireRoomForLockFile(directory);
  using _lock = options.readOnly ? undefined : discardUnfinishedFile(directory);
  return openChecked(directory, options);
}

/**
 * Empties a data file whose creation a power cut interrupted. The returned lock must be held until the file has been
 * created again, because another writer would otherwise empty it once more.
 */
function discardUnfinishedFile(directory: string): Disposable | undefined {
  const file = join(directory, DATA_FILE);
  if (inspectDataFile(file) !== "unfinished") return undefined;
  using cleanup = new DisposableStack();
  try {
    const lock = new FileLock(join(directory, REPAIR_LOCK_FILE), REPAIR_TIMEOUT_MS);
    cleanup.defer(() => lock.close());
    if (lock.take() && inspectDataFile(file) === "unfinished") truncateSync(file);
  } catch (cause) {
    const reason = `cannot repair ${file} (${reasonOf(cause)}); check that you have write permission for its directory`;
    throw new LedgerError("store", "IO", reason, { cause, data: { file } });
  }
  return cleanup.move();
}

function openChecked(
  directory: string,
  { readOnly, maxTables: maxDbs, mark, readAhead = true }: EnvironmentOptions,
): Environment {
  const root = openWithReaderSlot(directory, {
    path: directory,
    // Without this, the library treats a directory name that contains a dot as a file name.
    noSubdir: false,
    readOnly,
    maxDbs,
    // The library documents these options, but its types omit them.
    ...{ noReadAhead: !readAhead },
    ...(needsRollback(join(directory, DATA_FILE), readOnly) && { safeRestore: true }),
    keyEncoding: "binary",
    encoding: "binary",
  });
  if (!readOnly) {
    clearStaleReadersBeforeWrites(root);
    endLineAfterFailedWrites(root);
  }
  // Without locks, nothing may be read until the caller has checked that there is no writer.
  if (!hasReaderTable(root)) return root;
  const tables = [...root.getKeys()].map((name) => new TextDecoder().decode(name));
  if (tables.length === 0 || tables.some((name) => name.startsWith(mark))) return root;
  void root.close();
  throw new LedgerError(
    "store",
    "ForeignDatabase",
    `${directory} contains another application's database; choose a different directory`,
    {
      data: { folder: directory },
    },
  );
}

/**
 * Releases the snapshots of killed readers before each transaction. LMDB reuses no page that was freed after the oldest
 * snapshot, so every write would otherwise grow the file. The check takes one system call per reading process.
 */
function clearStaleReadersBeforeWrites(root: Environment): void {
  const transact = root.transactionSync.bind(root);
  root.transactionSync = (action, flags) => {
    root.readerCheck();
    return transact(action, flags);
  };
}

/**
 * Keeps LMDB's own text out of the next log line. If a page cannot be written, the native library prints the reason to
 * standard error without a line break, and it has no option to prevent that.
 */
function endLineAfterFailedWrites(root: Environment): void {
  const transact = root.transactionSync.bind(root);
  root.transactionSync = (action, flags) => {
    try {
      return transact(action, flags);
    } catch (error) {
      if (error instanceof Error && error.message.includes(FAILED_PAGE_WRITE)) endErrorLine();
      throw error;
    }
  };
}

function endErrorLine(): void {
  try {
    // `process.stderr` would be too late in a worker thread, where it is asynchronous.
    writeSync(2, "\n");
  } catch {
    // Standard error is closed or on the same full disk, so LMDB's text was not written either.
  }
}

/** Opens the environment and reads once, because the first read is what acquires a slot in the reader table. */
function openWithReaderSlot(directory: string, options: RootDatabaseOptionsWithPath): Environment {
  const timers: NodeJS.Timeout[] = [];
  const watch = createHook({
    init(_id, type, _trigger, resource: NodeJS.Timeout) {
      if (type === "Timeout") timers.push(resource);
    },
  }).enable();
  try {
    const root = open<Uint8Array, Uint8Array>(options);
    root.get(Uint8Array.of(0));
    return root;
  } catch (cause) {
    // If the library cannot get a reader slot, it retries for ten seconds and then reads from a transaction that does
    // not exist.
    const hasNoReaderSlot = cause instanceof TypeError || String(cause).includes("No transaction to renew");
    if (!hasNoReaderSlot) {
      const reason = `cannot open the database in ${directory}; check that you have read and write permission`;
      throw new LedgerError("store", "IO", reason, { cause, data: { folder: directory } });
    }
    // Clear the timer that the library set to end that transaction, because it would crash the process.
    for (const timer of timers) clearTimeout(timer);
    throw new LedgerError(
      "store",
      "CannotLock",
      `the database in ${directory} is in use by a process in another container with the same process id (${process.pid}), and LMDB identifies processes by id; share the PID namespace between the containers (docker run --pid container:NAME, or shareProcessNamespace in Kubernetes), or read from an archive (mobilecoin ledger export)`,
      { data: { folder: directory } },
    );
  } finally {
    watch.disable();
  }
}
