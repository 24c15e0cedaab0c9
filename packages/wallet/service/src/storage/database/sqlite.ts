import { closeSync, existsSync, openSync, rmSync, statfsSync } from "node:fs";
import { dirname } from "node:path";
import { DatabaseSync, type StatementSync } from "node:sqlite";
import { LruMap, reasonOf } from "@mobilecoin-ts/runtime";
import { syncDirectory } from "@mobilecoin-ts/runtime/files";
import { renameWithRetry } from "@mobilecoin-ts/runtime/internal/rename";
import { SdkError } from "@mobilecoin-ts/sdk";
import type { StoredRecord } from "@mobilecoin-ts/sdk/files";
import { z } from "zod";
import type { Change } from "./change.ts";
import { batchRecords, importRecords } from "./database-copy.ts";
import { type Connection, compile, type Query, type Row, runSync, type Write } from "./program.ts";
import { migrate } from "./schema.ts";

const CACHED_STATEMENTS = 128;

/** How long a statement waits for a write by another process, such as a change of passphrase. */
const BUSY_TIMEOUT_MS = 5_000;

/** The free disk space below which the service is not ready. A payment writes about 200 KB. */
const MIN_FREE_BYTES = 16 * 2 ** 20;

/** SQLite's primary result codes for a full disk, a damaged file and a file that is not a database. */
const [FULL, CORRUPT, NOT_A_DATABASE] = [13, 11, 26];

const SqliteError = z.object({ errcode: z.number() });

/** A connection to an SQLite file, or to a database in memory. */
export class SqliteConnection implements Connection, Disposable {
  readonly dialect = "sqlite";
  readonly #path: string | undefined;
  readonly #database: DatabaseSync;
  readonly #statements = new LruMap<StatementSync>(CACHED_STATEMENTS);
  #writeFailure: SdkError | undefined;

  /** Opens or creates the file. Without a path, the database is in memory. Throws the same errors as a `Store`. */
  constructor(path?: string) {
    this.#path = path;
    this.#database = this.#explainErrors(() => {
      // SQLite gives its other files the permissions of this one.
      if (path !== undefined && !existsSync(path)) closeSync(openSync(path, "a", 0o600));
      const database = new DatabaseSync(path ?? ":memory:", { timeout: BUSY_TIMEOUT_MS });
      // On macOS, a plain `fsync` leaves the data in the drive's cache, where a power failure loses it.
      database.exec("PRAGMA fullfsync = ON");
      // `secure_delete` erases the keys of a removed account.
      database.exec("PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA secure_delete = FAST");
      return database;
    });
  }

  async read(query: Query): Promise<readonly Row[]> {
    return this.execute(query);
  }

  async transact<T>(program: () => Write<T>): Promise<T> {
    return this.#runTransaction(() => runSync(program(), (step) => this.execute(step)));
  }

  /** Makes all later reads see the current state, regardless of what other processes write. */
  freeze(): void {
    this.#exec("BEGIN; SELECT count(*) FROM sqlite_schema");
  }

  /** Moves all committed changes into the main file. Closing does that too, but ignores a failure. */
  checkpoint(): void {
    this.#exec("PRAGMA wal_checkpoint(TRUNCATE)");
  }

  execute(step: Query | Change): readonly Row[] {
    const { sql, parameters } = compile(this.dialect, step);
    return this.#explainErrors(() => {
      const statement = this.#statements.get(sql) ?? this.#database.prepare(sql);
      this.#statements.set(sql, statement);
      return statement.all(...parameters);
    });
  }

  findProblem(): string | undefined {
    if (this.#path === undefined) return undefined;
    try {
      const { bavail, bsize } = statfsSync(dirname(this.#path));
      if (bavail * bsize < MIN_FREE_BYTES) return "the disk that holds the wallet store is full";
      // An idle service would otherwise never notice that writes work again.
      if (this.#writeFailure) this.#runTransaction(() => this.#exec("PRAGMA user_version = 0"));
      return undefined;
    } catch {
      return "the wallet store cannot be written; check its disk";
    }
  }

  [Symbol.dispose](): void {
    if (this.#database.isOpen) this.#database.close();
  }

  /** Runs `work` in a write transaction, which is rolled back if `work` throws. */
  #runTransaction<T>(work: () => T): T {
    try {
      this.#exec("BEGIN IMMEDIATE");
      const result = work();
      this.#exec("COMMIT");
      this.#writeFailure = undefined;
      return result;
    } catch (error) {
      if (error instanceof SdkError) this.#writeFailure = error;
      if (this.#database.isTransaction) this.#exec("ROLLBACK");
      throw error;
    }
  }

  #exec(sql: string): void {
    this.#explainErrors(() => this.#database.exec(sql));
  }

  #explainErrors<T>(work: () => T): T {
    try {
      return work();
    } catch (cause) {
      const code = (SqliteError.safeParse(cause).data?.errcode ?? 0) & 0xff;
      const store = `the wallet store in ${this.#path ?? "memory"}`;
      if (code === FULL) {
        const message = `no space left for ${store}: free some disk space and retry`;
        throw new SdkError("StoreFull", message, { cause, retryable: true });
      }
      if (code === CORRUPT || code === NOT_A_DATABASE)
        throw new SdkError("StoreDamaged", `${store} is damaged: restore it from a backup`, { cause });
      throw new SdkError(
        "StoreUnavailable",
        `cannot access ${store} (${reasonOf(cause)}): check that the disk is healthy and has free space, and that this process can read and write the directory`,
        { cause },
      );
    }
  }
}

/** Creates a database from exported records. The file appears only once it is complete and `verify` has accepted it. */
export async function createSqliteFile(
  path: string,
  records: AsyncIterable<StoredRecord>,
  verify?: (copy: SqliteConnection) => Promise<void>,
): Promise<void> {
  const partial = `${path}.partial`;
  for (const suffix of ["", "-wal", "-shm"]) rmSync(partial + suffix, { force: true });
  {
    using copy = new SqliteConnection(partial);
    await copy.transact(() => migrate("sqlite"));
    for await (const batch of batchRecords(records)) await copy.transact(() => importRecords(batch));
    await verify?.(copy);
    copy.checkpoint();
  }
  await renameWithRetry(partial, path);
  await syncDirectory(dirname(path));
}
