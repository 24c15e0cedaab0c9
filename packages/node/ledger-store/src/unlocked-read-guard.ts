import { closeSync, openSync } from "node:fs";
import { join } from "node:path";
import { LedgerError } from "@mobilecoin-ts/ledger";
import type { RootDatabase } from "lmdb";
import { DATA_FILE, newestTransaction } from "./data-file.ts";
import { WriterLock } from "./writer-lock.ts";

/**
 * Returns whether writers can see this environment's readers. If its lock file is not writable, LMDB silently runs
 * without a reader table, and writers may then reuse pages that are still being read.
 */
export function hasReaderTable(root: Pick<RootDatabase, "readerList">): boolean {
  return !root.readerList().startsWith("(no reader locks)");
}

/**
 * Guards reads that run without LMDB's locks. Such reads are safe only while the ledger has no writer, for example if
 * it is a copy, a backup or the ledger of a stopped node.
 */
export class UnlockedReadGuard {
  readonly #directory: string;
  readonly #file: number;
  #hasEnded = false;
  readonly #transaction: bigint;

  private constructor(directory: string) {
    this.#directory = directory;
    this.#file = openSync(join(directory, DATA_FILE), "r");
    this.#transaction = newestTransaction(this.#file);
  }

  /** @throws LedgerError `CannotLock` (area `store`) if a process has the ledger open for writing. */
  static begin(directory: string): UnlockedReadGuard {
    if (WriterLock.isTaken(directory)) throw cannotLock(directory);
    return new UnlockedReadGuard(directory);
  }

  /** @throws LedgerError `CannotLock` (area `store`) if the ledger has been written to since `begin`. */
  requireUnchanged(): void {
    if (newestTransaction(this.#file) !== this.#transaction) throw cannotLock(this.#directory);
  }

  /** Closes the file. Calling it again has no effect. */
  end(): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    closeSync(this.#file);
  }
}

function cannotLock(directory: string): LedgerError<"store"> {
  return new LedgerError(
    "store",
    "CannotLock",
    `the ledger in ${directory} is being written to, and this process cannot read it safely without write permission for lock.mdb; mount the directory read-write and make lock.mdb writable, or read from a copy or an archive (mobilecoin ledger export)`,
    { data: { folder: directory } },
  );
}
