import {
  copyFileSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { openCopy } from "./database-copy.ts";
import { DatabasePages } from "./database-pages.ts";
import { readFullService } from "./read-full-service.ts";

const ENCRYPTED = join(import.meta.dirname, "../testing/full-service.db");

let directory: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "database-copy-"));
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(directory, { recursive: true });
});

/** Writes the files that a crash leaves: the numbers 1 to 3 are in separate transactions of the log. */
function writeCrashedDatabase(): string {
  const original = join(directory, "original.db");
  const path = join(directory, "wallet.db");
  using database = new DatabaseSync(original);
  database.exec("PRAGMA page_size = 1024; PRAGMA journal_mode = WAL; CREATE TABLE numbers (n, padding)");
  for (const n of [1, 2, 3]) database.exec(`INSERT INTO numbers VALUES (${n}, zeroblob(5000))`);
  for (const suffix of ["", "-wal"]) copyFileSync(original + suffix, path + suffix);
  return path;
}

function readNumbers(path: string, temporary?: string): unknown[] {
  using owner = new DisposableStack();
  using pages = new DatabasePages(path, "");
  const copy = openCopy(pages, owner, temporary);
  copy.exec("PRAGMA journal_mode = MEMORY; CREATE INDEX added ON numbers (n)");
  return copy
    .prepare("SELECT n FROM numbers")
    .all()
    .map(({ n }) => n);
}

test("an encrypted database is read without a temporary directory", () => {
  for (const name of ["TMPDIR", "TEMP"]) vi.stubEnv(name, join(directory, "missing"));
  using wallet = readFullService(ENCRYPTED, "it's a secret");
  expect(wallet.gifts).toHaveLength(2);
});

test("a copy in a directory has no name, so that no signal can leave it behind", ({ skip }) => {
  skip(process.platform === "win32", "Windows cannot remove an open database");
  using wallet = readFullService(ENCRYPTED, "it's a secret", directory);
  expect(readdirSync(directory)).toEqual([]);
  expect(wallet.gifts).toHaveLength(2);
});

test("a copy includes the log's committed transactions, but not a torn one", () => {
  const path = writeCrashedDatabase();
  expect(readNumbers(path)).toEqual([1, 2, 3]);
  expect(readNumbers(path, directory)).toEqual([1, 2, 3]);
  const log = readFileSync(`${path}-wal`);
  writeFileSync(`${path}-wal`, log.fill(7, log.length - 100));
  expect(readNumbers(path)).toEqual([1, 2]);
});

test("a database that is too large for memory needs a directory", () => {
  const path = writeCrashedDatabase();
  rmSync(`${path}-wal`);
  truncateSync(path, 2 ** 30);
  expect(() => readNumbers(path)).toThrow(/has 1024 MiB.*--take-over-temp-dir/);
});
