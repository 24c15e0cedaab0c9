import { rm } from "node:fs/promises";
import { join } from "node:path";
import { utf8 } from "@mobilecoin-ts/crypto";
import { LedgerError } from "@mobilecoin-ts/ledger";
import { DATA_FILE, isOldWatcherDatabase } from "./data-file.ts";
import { LEDGER_FORMAT_VERSION } from "./format-version.ts";
import { LedgerStore } from "./ledger-store.ts";
import { OldDataFile } from "./old-data-file.ts";
import { metadataVersionCodec } from "./stored-records.ts";
import { LedgerTables, TABLE_NAMES } from "./tables.ts";

/**
 * Converts a ledger written by the reference implementation, which uses an older LMDB data format, and writes it to
 * `directory`, replacing that directory. Tables, keys and values are identical in both formats. The source is not
 * modified.
 *
 * @throws LedgerError area `store`: `VersionIncompatible` if the tables have a different format version, `InUse` if a
 * process is writing to the source, `Corrupt`, `NotFound` or `IO`.
 */
export async function convertLedger(origin: string, directory: string, signal?: AbortSignal): Promise<void> {
  using old = new OldDataFile(join(origin, DATA_FILE));
  requireKnownTables(old, origin);
  await rm(directory, { recursive: true, force: true });
  const tables = new LedgerTables(directory, false, { newFormat: 1 });
  try {
    for (const [table, name] of TABLE_NAMES) {
      await old.copyTable(
        name,
        (batch) =>
          tables.write(() => {
            for (const [key, value] of batch) tables.put(table, key, value);
          }),
        signal,
      );
    }
    await tables.flush();
  } finally {
    await tables.close();
  }
  await using store = LedgerStore.open(directory, { readOnly: true });
  if (store.blockCount() > 0n) store.blockData(store.blockCount() - 1n);
}

function requireKnownTables(old: OldDataFile, origin: string): void {
  const [version] = [...old.table("ledger_db_metadata")].filter(([key]) => isVersionKey(key));
  if (version === undefined) {
    const advice = isOldWatcherDatabase(join(origin, DATA_FILE))
      ? "; it contains a watcher database, so convert it with: mobilecoin watcher convert"
      : "";
    throw new LedgerError("store", "NotFound", `${origin} does not contain a ledger${advice}`, {
      data: { folder: origin },
    });
  }
  const { databaseFormatVersion: found } = metadataVersionCodec.decode(version[1]);
  if (found === LEDGER_FORMAT_VERSION) return;
  throw new LedgerError(
    "store",
    "VersionIncompatible",
    `the ledger in ${origin} has table format ${found}, but ${LEDGER_FORMAT_VERSION} is required; upgrade it with the reference's mc-ledger-migration, or import an archive instead`,
    { data: { found, required: LEDGER_FORMAT_VERSION } },
  );
}

const VERSION_KEY = utf8("version").join();

function isVersionKey(key: Uint8Array): boolean {
  return key.join() === VERSION_KEY;
}
