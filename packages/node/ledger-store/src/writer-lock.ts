import { join } from "node:path";
import { LedgerError } from "@mobilecoin-ts/ledger";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { FileLock } from "@mobilecoin-ts/runtime/files";

const LOCK_FILE = "writer.lock";

/** How long a writer waits for the lock, in milliseconds. `isTaken` may hold it briefly. */
const LOCK_TIMEOUT_MS = 500;

/**
 * An exclusive lock on writing to a ledger directory. LMDB itself allows multiple writers to take turns, but two nodes
 * sharing a ledger would each append blocks that the other does not expect.
 */
export class WriterLock {
  readonly #lock: FileLock;

  private constructor(lock: FileLock) {
    this.#lock = lock;
  }

  /**
   * Acquires the lock.
   *
   * @throws LedgerError area `store`: `InUse` if another process holds it, or `IO` if the lock file cannot be created
   * or written.
   */
  static take(directory: string): WriterLock {
    const file = join(directory, LOCK_FILE);
    let lock: FileLock | undefined;
    try {
      lock = new FileLock(file, LOCK_TIMEOUT_MS);
      if (lock.take()) return new WriterLock(lock);
    } catch (cause) {
      lock?.close();
      throw new LedgerError(
        "store",
        "IO",
        `cannot lock ${file} (${reasonOf(cause)}); writing to a ledger requires write permission for its directory`,
        { cause, data: { file } },
      );
    }
    lock.close();
    throw new LedgerError(
      "store",
      "InUse",
      `the ledger in ${directory} is in use by another writer, and only one is allowed; stop that process or choose a different directory`,
      { data: { folder: directory } },
    );
  }

  /**
   * Returns whether any process holds the lock on a directory, as far as this process can detect. Requires only read
   * access to the lock file.
   */
  static isTaken(directory: string): boolean {
    return FileLock.isTaken(join(directory, LOCK_FILE));
  }

  /** Releases the lock. Calling it again has no effect. */
  release(): void {
    this.#lock.close();
  }
}

/** Returns whether a process, such as a running node, has the ledger in a directory open for writing. */
export function isLedgerInUse(directory: string): boolean {
  return WriterLock.isTaken(directory);
}
