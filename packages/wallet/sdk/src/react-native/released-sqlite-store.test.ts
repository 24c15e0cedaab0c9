import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { sqliteStore } from "./sqlite-store.ts";
import { nodeSqlite } from "./testing/native-libraries.ts";

/** Format version 1, as releases 0.3 and 0.4 write it. Never edit it. */
const VERSION_1 = `PRAGMA journal_mode = WAL;
CREATE TABLE records (name TEXT PRIMARY KEY NOT NULL, value BLOB NOT NULL);
INSERT INTO records VALUES ('a-empty', x'00'), ('a-full', x'00010203');
PRAGMA user_version = 1;`;

test("opens a phone's database in format version 1", async () => {
  const directory = mkdtempSync(join(tmpdir(), "sqlite-store-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const library = nodeSqlite(directory);
  const database = await library.openDatabaseAsync("wallet", { useNewConnection: true });
  await database.execAsync(VERSION_1);
  await database.closeAsync();

  const store = sqliteStore("wallet", library);
  expect(await store.names("a-")).toEqual(["a-empty", "a-full"]);
  expect(await store.get("a-empty")).toEqual(new Uint8Array());
  expect(await store.get("a-full")).toEqual(Uint8Array.of(1, 2, 3));
  await store.close();
});
