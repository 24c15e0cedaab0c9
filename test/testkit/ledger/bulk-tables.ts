import { closeSync, fsyncSync, openSync } from "node:fs";
import { join } from "node:path";
import { type Database, open, type RootDatabase } from "lmdb";
import { DATA_FILE } from "../../../packages/node/ledger-store/src/data-file.ts";
import { TABLE_NAMES, type TableName } from "../../../packages/node/ledger-store/src/tables.ts";

const BYTES = { keyEncoding: "binary", encoding: "binary" } as const;

/** A bulk writer for a ledger's tables. Writes are not durable until `close` resolves. */
export class BulkTables {
  readonly #directory: string;
  readonly #root: RootDatabase<Uint8Array, Uint8Array>;
  /**
   * A reusable buffer for values. The lmdb library takes longer to resolve a new buffer's address than to store its
   * contents.
   */
  readonly #value = new Uint8Array(65_536);
  readonly #tables: ReadonlyMap<TableName, Database<Uint8Array, Uint8Array>>;

  constructor(directory: string) {
    this.#directory = directory;
    const root = open<Uint8Array, Uint8Array>({
      ...BYTES,
      path: directory,
      noSubdir: false,
      maxDbs: TABLE_NAMES.length,
      noSync: true,
    });
    this.#root = root;
    this.#tables = new Map(TABLE_NAMES.map(([key, name]) => [key, root.openDB({ name, ...BYTES })]));
  }

  write(change: () => void): void {
    this.#root.transactionSync(change);
  }

  /** Stores an entry. Must be called inside `write`. */
  put(name: TableName, key: Uint8Array, value: Uint8Array): void {
    this.#value.set(value);
    this.#tables.get(name)!.putSync(key, this.#value.subarray(0, value.length));
  }

  async close(): Promise<void> {
    await this.#root.close();
    const file = openSync(join(this.#directory, DATA_FILE), "r+");
    fsyncSync(file);
    closeSync(file);
  }
}
