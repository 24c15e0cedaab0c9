/**
 * A migration reads a copy of full-service's database, because it adds indexes, and because SQLite would create files next
 * to the original. The copy contains the accounts' keys, so it is written to a disk only if the caller names a directory.
 */

import { closeSync, mkdtempSync, openSync, rmSync, writeSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { WalletServiceError } from "../../../model/error.ts";
import type { DatabasePages } from "./database-pages.ts";

/** SQLite limits a deserialized database to 1 GiB, which must include the migration's indexes. */
const MAX_BYTES_IN_MEMORY = 896 * 2 ** 20;

/** The position of the two header bytes that select a rollback journal (1) or a write-ahead log (2). */
const JOURNAL_VERSIONS = 18;

/**
 * Opens a private copy of a database. Disposing of `owner` discards it.
 *
 * @param directory The directory for the copy. By default, the copy is in memory.
 * @throws WalletServiceError `SourceUnsupported` if the database needs a directory, and the errors of reading its pages.
 */
export function openCopy(pages: DatabasePages, owner: DisposableStack, directory?: string): DatabaseSync {
  return directory === undefined ? copyToMemory(pages, owner) : copyToFile(pages, owner, directory);
}

function copyToMemory(pages: DatabasePages, owner: DisposableStack): DatabaseSync {
  if (pages.byteLength > MAX_BYTES_IN_MEMORY) {
    throw new WalletServiceError(
      "SourceUnsupported",
      `this database has ${Math.ceil(pages.byteLength / 2 ** 20)} MiB, and at most ${MAX_BYTES_IN_MEMORY / 2 ** 20} MiB can be read in memory: ` +
        "pass --take-over-temp-dir with a directory for an unencrypted copy, on an encrypted or in-memory file system",
    );
  }
  const bytes = new Uint8Array(pages.byteLength);
  writePages(pages, (page, position) => bytes.set(page, position));
  const database = owner.use(new DatabaseSync(":memory:"));
  database.deserialize(bytes);
  return database;
}

function copyToFile(pages: DatabasePages, owner: DisposableStack, parent: string): DatabaseSync {
  const directory = mkdtempSync(join(parent, "mobilecoin-take-over-"));
  const remove = () => rmSync(directory, { recursive: true, force: true });
  owner.defer(remove);
  const path = join(directory, "wallet.db");
  const file = owner.adopt(openSync(path, "wx", 0o600), closeSync);
  const database = owner.use(new DatabaseSync(path));
  // The file loses its name while it is empty, so the system frees it however the process ends. Windows does not allow that.
  if (process.platform !== "win32") remove();
  writePages(pages, (page, position) => {
    for (let done = 0; done < page.length;)
      done += writeSync(file, page, done, page.length - done, position + done);
  });
  return database;
}

function writePages(pages: DatabasePages, write: (page: Uint8Array, position: number) => void): void {
  for (const [position, page] of pages.read()) {
    // The pages include the write-ahead log, which SQLite must not look for.
    if (position === 0) page.fill(1, JOURNAL_VERSIONS, JOURNAL_VERSIONS + 2);
    write(page, position);
  }
}
