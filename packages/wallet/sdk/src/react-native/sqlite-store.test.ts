import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { storeChecks } from "../store/testing/store-checks.ts";
import type { SqliteLibrary } from "./peer-types.ts";
import { sqliteStore } from "./sqlite-store.ts";
import { nodeSqlite } from "./testing/native-libraries.ts";

let directory: string;
let library: SqliteLibrary;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "sqlite-store-"));
  library = nodeSqlite(directory);
});
afterEach(() => rmSync(directory, { recursive: true }));

test.each(storeChecks)("$name", ({ run }) => run(() => sqliteStore("wallet", library)));

test("rejects a database from a newer version, and leaves it unchanged", async () => {
  const database = await library.openDatabaseAsync("wallet", { useNewConnection: true });
  await database.execAsync("PRAGMA user_version = 2");
  await expect(sqliteStore("wallet", library).get("a")).rejects.toMatchObject({ code: "StoreTooNew" });
  expect(await database.getAllAsync("SELECT name FROM sqlite_master", [])).toEqual([]);
  await database.closeAsync();
});

test("reports a file that is not a database", async () => {
  writeFileSync(join(directory, "wallet"), "x".repeat(4096));
  await expect(sqliteStore("wallet", library).get("a")).rejects.toMatchObject({ code: "StoreDamaged" });
});

test("reports a full disk, and keeps the previous value", async () => {
  const store = sqliteStore("wallet", {
    async openDatabaseAsync(...args) {
      const database = await library.openDatabaseAsync(...args);
      await database.execAsync("PRAGMA max_page_count = 8");
      return database;
    },
  });
  await store.update("a", () => Uint8Array.of(1));
  await expect(store.update("a", () => new Uint8Array(100_000))).rejects.toMatchObject({ code: "StoreFull" });
  expect(await store.get("a")).toEqual(Uint8Array.of(1));
  await store.close();
});

test("names the library if it is not installed", async () => {
  await expect(sqliteStore("wallet").get("a")).rejects.toThrow("expo-sqlite is not available");
});
