/** The chat's database on iOS and Android. Browsers use storage.web.ts. */
import { openDatabaseAsync } from "expo-sqlite";

const database = openDatabaseAsync("chat.db").then(async (opened) => {
  await opened.execAsync("CREATE TABLE IF NOT EXISTS items (key TEXT PRIMARY KEY, value TEXT NOT NULL)");
  return opened;
});

export async function writeItem(key: string, value: string): Promise<void> {
  await (await database).runAsync("INSERT OR REPLACE INTO items VALUES (?, ?)", key, value);
}

/** Returns the values whose keys start with `prefix`. */
export async function readItems(prefix: string): Promise<string[]> {
  const query = "SELECT value FROM items WHERE instr(key, ?) = 1";
  const rows = await (await database).getAllAsync<{ value: string }>(query, prefix);
  return rows.map(({ value }) => value);
}
