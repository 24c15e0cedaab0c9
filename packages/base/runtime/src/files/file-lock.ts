import { existsSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";

/** SQLITE_BUSY, the result code for a lock that another connection holds. */
const BUSY = 5;

/**
 * An operating system lock on an empty file, held by one process, thread or object at a time unless it is shared. It is
 * released when the process exits for any reason, and it works across containers that share the directory. It uses
 * SQLite because Node.js has no other file locking API. Methods throw SQLite's error if the file is unusable.
 */
export class FileLock {
  readonly #database: DatabaseSync;

  /**
   * Opens the lock file, creating it if necessary.
   *
   * @param patienceMs How long `take` may block the thread while waiting for the lock.
   */
  constructor(path: string, patienceMs = 0) {
    this.#database = new DatabaseSync(path, { timeout: patienceMs });
  }

  /** Tries to acquire the lock, and returns whether it succeeded. */
  take(): boolean {
    // This transaction is never committed. Without the write, SQLite would accept a read-only file and take only a
    // shared lock.
    return this.#begin("PRAGMA journal_mode = MEMORY; BEGIN EXCLUSIVE; PRAGMA user_version = 1");
  }

  /** Tries to acquire the lock together with other sharers, which prevents `take`. Returns whether it succeeded. */
  share(): boolean {
    return this.#begin("BEGIN; SELECT 1 FROM sqlite_schema");
  }

  #begin(statements: string): boolean {
    try {
      this.#database.exec(statements);
      return true;
    } catch (error) {
      if (this.#database.isTransaction) this.release();
      if (isBusy(error)) return false;
      throw error;
    }
  }

  /** Releases the lock, which must be held. */
  release(): void {
    this.#database.exec("ROLLBACK");
  }

  /** Closes the file and releases the lock. Calling it again has no effect. */
  close(): void {
    if (this.#database.isOpen) this.#database.close();
  }

  /** Returns whether the lock is held, as far as this process can determine. Requires only read access to the file. */
  static isTaken(path: string): boolean {
    if (!existsSync(path)) return false;
    let database: DatabaseSync | undefined;
    try {
      database = new DatabaseSync(path, { readOnly: true });
      database.exec("SELECT 1 FROM sqlite_schema");
      return false;
    } catch (error) {
      return isBusy(error);
    } finally {
      database?.close();
    }
  }
}

function isBusy(error: unknown): boolean {
  return error instanceof Error && "errcode" in error && error.errcode === BUSY;
}
