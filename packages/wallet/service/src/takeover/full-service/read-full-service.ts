import { realpathSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";
import { WalletServiceError } from "../../engine/error.ts";
import type { StoredGift } from "../../json-rpc/v1/gift-store.ts";
import { PrivateCopy } from "../private-copy.ts";
import type { ForeignWallet } from "../source-wallet.ts";
import { readAccount } from "./read-account.ts";
import { Row } from "./row.ts";
import { decryptDatabase, isPlainDatabase } from "./sqlcipher.ts";

/**
 * Reads a full-service 2 database. full-service must not be running. This function reads a copy in the temporary
 * directory, because SQLite would otherwise create files next to the original. Disposing of the result deletes the
 * copy.
 *
 * @param path The file that `MC_WALLET_DB` specifies.
 * @param passphrase The value of `MC_PASSWORD`, if the database is encrypted.
 * @throws WalletServiceError `WrongPassphrase`, `SourceUnsupported`, `SourceDamaged`
 */
export function readFullService(path: string, passphrase = ""): ForeignWallet {
  using parts = new DisposableStack();
  const copy = parts.use(new PrivateCopy());
  const file = `${copy.directory}/wallet.db`;
  // SQLite resolves symbolic links, so the write-ahead log is next to the target.
  const source = realpathSync(path);
  if (isPlainDatabase(source)) {
    copy.add(source, "wallet.db");
    copy.add(`${source}-wal`, "wallet.db-wal");
  } else {
    decryptDatabase(source, file, passphrase);
  }
  const database = parts.adopt(new DatabaseSync(file), (opened) => opened.close());
  requireKnownTables(database);
  const accounts = rowsOf(database, "SELECT * FROM accounts ORDER BY rowid").map((row) =>
    readAccount(database, row),
  );
  const gifts = rowsOf(database, "SELECT gift_code_b58, value FROM gift_codes ORDER BY id").map(
    (row): StoredGift => ({ code: row.text("gift_code_b58"), value: row.u64("value") }),
  );
  const opened = parts.move();
  return { accounts, gifts, monitors: [], attempts: [], [Symbol.dispose]: () => opened.dispose() };
}

/** Checks that the database has full-service 2's schema. @throws WalletServiceError `SourceUnsupported` */
function requireKnownTables(database: DatabaseSync): void {
  const columns = new Set(
    rowsOf(database, "SELECT name FROM pragma_table_info('accounts')").map((row) => row.text("name")),
  );
  if (columns.has("id") && columns.has("view_only")) return;
  throw new WalletServiceError(
    "SourceUnsupported",
    columns.size === 0
      ? "this file is not a full-service database"
      : "this database was written by full-service 1: start full-service 2 once on a copy of it to upgrade it",
  );
}

function rowsOf(database: DatabaseSync, query: string): readonly Row[] {
  const statement = database.prepare(query);
  statement.setReadBigInts(true);
  return statement.all().map((values) => new Row(values));
}
