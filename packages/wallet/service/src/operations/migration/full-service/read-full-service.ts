import { realpathSync } from "node:fs";
import type { StoredGift } from "../../../api/json-rpc/v1/gift-store.ts";
import { WalletServiceError } from "../../../model/error.ts";
import { explainDamage } from "../damage.ts";
import type { ForeignWallet } from "../source-wallet.ts";
import { openCopy } from "./database-copy.ts";
import { DatabasePages } from "./database-pages.ts";
import { readAccount } from "./read-account.ts";
import { SourceDatabase } from "./row.ts";

/** The columns by which a migration finds rows. Most versions of full-service index few of them. */
const LOOKUPS = [
  "assigned_subaddresses (account_id)",
  "txos (id)",
  "txos (account_id)",
  "transaction_logs (account_id, submitted_block_index)",
  "transaction_input_txos (transaction_log_id)",
  "transaction_input_txos (txo_id)",
  "transaction_output_txos (transaction_log_id)",
];

/**
 * Reads a full-service 2 database. full-service must not be running. This function reads an unencrypted copy, which is in
 * memory by default. Disposing of the result discards the copy.
 *
 * @param path The file that `MC_WALLET_DB` specifies.
 * @param passphrase The value of `MC_PASSWORD`, if the database is encrypted.
 * @param temporaryDirectory The directory for the copy. A database of more than 896 MiB needs one.
 * @throws WalletServiceError `WrongPassphrase`, `SourceUnsupported`, `SourceDamaged`
 */
export function readFullService(path: string, passphrase = "", temporaryDirectory?: string): ForeignWallet {
  using parts = new DisposableStack();
  // SQLite resolves symbolic links, so the write-ahead log is next to the target.
  using pages = new DatabasePages(realpathSync(path), passphrase);
  const database = new SourceDatabase(openCopy(pages, parts, temporaryDirectory));
  const contents = explainDamage("full-service's database", () => {
    prepareCopy(database);
    const accounts = database
      .all("SELECT * FROM accounts ORDER BY rowid")
      .map((row) => explainDamage(`account ${row.id("id")}`, () => readAccount(database, row)));
    const gifts = database
      .all("SELECT gift_code_b58, value FROM gift_codes ORDER BY id")
      .map((row): StoredGift => ({ code: row.text("gift_code_b58"), value: row.u64("value") }));
    return { accounts, gifts };
  });
  const opened = parts.move();
  return { ...contents, monitors: [], attempts: [], [Symbol.dispose]: () => opened.dispose() };
}

/**
 * Gives the copy the same column names for all versions of full-service 2, and indexes it.
 *
 * @throws WalletServiceError `SourceUnsupported`
 */
function prepareCopy(database: SourceDatabase): void {
  const listColumns = (table: string) =>
    database.all("SELECT name FROM pragma_table_info(?)", table).map((row) => row.text("name"));
  const columns = listColumns("accounts");
  if (!columns.includes("view_only")) {
    throw new WalletServiceError(
      "SourceUnsupported",
      columns.includes("account_id_hex")
        ? "this database was written by full-service 1: start full-service 2 once on a copy of it to upgrade it, which deletes its view-only accounts"
        : "this file is not a full-service database",
    );
  }
  if (database.all("SELECT 1 FROM accounts LIMIT 1").length === 0) return;
  // SQLite must not write any part of the copy to another file.
  for (const pragma of ["synchronous = OFF", "journal_mode = MEMORY", "temp_store = MEMORY"])
    database.all(`PRAGMA ${pragma}`);
  // Version 2.0 stored confirmation numbers under this name, which later versions use for the actual shared secret.
  if (!listColumns("txos").includes("confirmation"))
    database.all("ALTER TABLE txos RENAME COLUMN shared_secret TO confirmation");
  for (const [i, lookup] of LOOKUPS.entries()) database.all(`CREATE INDEX migration_${i} ON ${lookup}`);
}
