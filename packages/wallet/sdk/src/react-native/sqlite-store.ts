import { reasonOf, TaskQueue } from "@mobilecoin-ts/runtime";
import { isBytes } from "@mobilecoin-ts/runtime/internal";
import { requireType } from "../check-options.ts";
import { SdkError } from "../error.ts";
import { rejectExtraArguments } from "../known-fields.ts";
import { makeDisposable } from "../store/disposable-store.ts";
import { requireStoreName, type Store } from "../store/store.ts";
import { swappingUpdate } from "../store/swapping-update.ts";
import type { SqliteDatabase, SqliteLibrary } from "./peer-types.ts";
import { peers } from "./peers.ts";

const VERSION = 1;

/** `fullfsync` makes commits durable on iOS, where a plain `fsync` does not flush the drive's cache. */
const SETUP = `PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA fullfsync = ON;
CREATE TABLE IF NOT EXISTS records (name TEXT PRIMARY KEY NOT NULL, value BLOB NOT NULL);
PRAGMA user_version = ${VERSION};`;

/**
 * Returns a store in the SQLite database `name`, which must not be used for anything else.
 *
 * It is created on first use.
 *
 * @param name The database's name. Use a separate one for each network.
 * @param library The SQLite module. Defaults to expo-sqlite.
 * @returns The store to pass to `openWallet`. Close it after the wallet, or declare it with `await using`.
 * @example
 * ```ts
 * import { openWallet, sqliteStore, testnet } from "@mobilecoin-ts/client/react-native";
 *
 * declare const mnemonic: string; // The recovery phrase.
 *
 * const wallet = await openWallet({ network: testnet, account: mnemonic, store: sqliteStore("wallet") });
 * ```
 */
export function sqliteStore(name: string, library?: SqliteLibrary): Store & AsyncDisposable;
export function sqliteStore(
  name: string,
  library?: SqliteLibrary,
  ...extra: unknown[]
): Store & AsyncDisposable {
  rejectExtraArguments("sqliteStore(name, library)", extra);
  requireType("sqliteStore", "name", "string", name);
  const queue = new TaskQueue();
  let database: SqliteDatabase | undefined;
  const withDatabase = async <T>(work: (database: SqliteDatabase) => Promise<T>): Promise<T> => {
    try {
      database ??= await open(name, library);
      return await work(database);
    } catch (error) {
      throw error instanceof SdkError ? error : storeError(name, error);
    }
  };
  const read = (record: string) =>
    withDatabase(async (opened) => {
      const [row] = await opened.getAllAsync("SELECT value FROM records WHERE name = ?", [record]);
      if (row === undefined) return undefined;
      const value = columnOf(row, "value");
      if (isBytes(value)) return value.slice(1);
      throw new Error("a record is malformed");
    });
  const update = swappingUpdate({
    get: read,
    swap: (record, seen, next) =>
      withDatabase(async (opened) => {
        const changesOne = async (sql: string, ...values: Uint8Array[]) =>
          (await opened.runAsync(sql, [...values.map(padded), record])).changes === 1;
        if (seen === undefined)
          return (
            next === undefined ||
            changesOne("INSERT OR IGNORE INTO records (value, name) VALUES (?, ?)", next)
          );
        if (next === undefined) return changesOne("DELETE FROM records WHERE value = ? AND name = ?", seen);
        return changesOne("UPDATE records SET value = ? WHERE value = ? AND name = ?", next, seen);
      }),
  });
  return makeDisposable({
    async get(record) {
      requireStoreName(record);
      return queue.run(() => read(record));
    },
    async update(record, change) {
      requireStoreName(record);
      return queue.run(() => update(record, change));
    },
    names: (prefix) =>
      queue.run(() =>
        withDatabase(async (opened) => {
          // "~" sorts after every character that a name can contain.
          const sql = "SELECT name FROM records WHERE name >= ? AND name < ? ORDER BY name";
          const rows = await opened.getAllAsync(sql, [prefix, `${prefix}~`]);
          return rows.map((row) => String(columnOf(row, "name")));
        }),
      ),
    close: () =>
      queue.run(async () => {
        const opened = database;
        database = undefined;
        await opened?.closeAsync();
      }),
  });
}

async function open(name: string, library = peers["expo-sqlite"]?.()): Promise<SqliteDatabase> {
  if (library === undefined)
    throw new SdkError(
      "StoreUnavailable",
      "expo-sqlite is not available: install it, or pass a custom store",
    );
  // The library shares connections by default, so closing one store would close the others.
  const database = await library.openDatabaseAsync(name, { useNewConnection: true });
  try {
    await database.execAsync("PRAGMA busy_timeout = 10000");
    const [row] = await database.getAllAsync("PRAGMA user_version", []);
    if (Number(columnOf(row, "user_version")) > VERSION)
      throw new SdkError(
        "StoreTooNew",
        `a newer version of the app wrote the database "${name}": update the app`,
      );
    await database.execAsync(SETUP);
    return database;
  } catch (error) {
    await database.closeAsync();
    throw error;
  }
}

/** Prepends a zero byte, because some SQLite bindings turn an empty blob into NULL. */
function padded(value: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(value.length + 1);
  bytes.set(value, 1);
  return bytes;
}

function columnOf(row: unknown, name: string): unknown {
  return Reflect.get(Object(row), name);
}

function storeError(name: string, cause: unknown): SdkError {
  const reason = reasonOf(cause);
  const problem = `cannot use the database "${name}" (${reason})`;
  if (/disk is full/.test(reason))
    return new SdkError("StoreFull", `${problem}: free some space`, { cause, retryable: true });
  if (/malformed|not a database/.test(reason))
    return new SdkError("StoreDamaged", `${problem}: open the wallet with a new store`, { cause });
  return new SdkError("StoreUnavailable", problem, { cause, retryable: true });
}
