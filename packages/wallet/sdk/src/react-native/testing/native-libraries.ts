/** Node.js implementations of the interfaces of expo-sqlite and expo-secure-store. */
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import type { SecureStoreLibrary, SqliteLibrary } from "../peer-types.ts";

/** Returns a library whose databases are real SQLite files in `directory`. */
export function nodeSqlite(directory: string): SqliteLibrary {
  return {
    async openDatabaseAsync(name) {
      const database = new DatabaseSync(join(directory, name));
      return {
        execAsync: async (sql) => database.exec(sql),
        runAsync: async (sql, values) => ({ changes: Number(database.prepare(sql).run(...values).changes) }),
        getAllAsync: async (sql, values) => database.prepare(sql).all(...values),
        closeAsync: async () => database.close(),
      };
    },
  };
}

/** A keychain in memory. */
export class MemoryKeychain implements SecureStoreLibrary {
  readonly WHEN_UNLOCKED_THIS_DEVICE_ONLY = 6;
  readonly entries = new Map<string, { readonly value: string; readonly options: object }>();
  isLocked = false;

  async getItemAsync(key: string): Promise<string | null> {
    return this.#unlocked().get(key)?.value ?? null;
  }

  async setItemAsync(key: string, value: string, options: object): Promise<void> {
    this.#unlocked().set(key, { value, options });
  }

  async deleteItemAsync(key: string): Promise<void> {
    this.#unlocked().delete(key);
  }

  #unlocked(): MemoryKeychain["entries"] {
    if (this.isLocked) throw new Error("User interaction is not allowed.");
    return this.entries;
  }
}
