import { rm } from "node:fs/promises";
import { join } from "node:path";
import { setImmediate as endOfTurn } from "node:timers/promises";
import { utf8 } from "@mobilecoin-ts/crypto";
import { LedgerError } from "@mobilecoin-ts/ledger";
import { DATA_FILE } from "./data-file.ts";
import { LEDGER_FORMAT_VERSION, LedgerStore } from "./ledger-store.ts";
import { OldDataFile } from "./old-data-file.ts";
import { metadataVersionCodec } from "./stored-records.ts";
import { LedgerTables, TABLE_NAMES } from "./tables.ts";

type Entry = readonly [key: Uint8Array, value: Uint8Array];

/** The number of entries written per transaction. */
const BATCH = 20_000;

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
  const tables = new LedgerTables(directory, false);
  try {
    for (const [table, name] of TABLE_NAMES) {
      for (const batch of batches(old.table(name))) {
        tables.write(() => {
          for (const [key, value] of batch) tables.put(table, key, value);
        });
        await endOfTurn();
        signal?.throwIfAborted();
      }
    }
    old.requireUnchanged();
    await tables.flush();
  } catch (error) {
    // Apparent corruption may just be a page that another process overwrote.
    old.requireUnchanged();
    throw error;
  } finally {
    await tables.close();
  }
  await using store = LedgerStore.open(directory, { readOnly: true });
  if (store.blockCount() > 0n) store.blockData(store.blockCount() - 1n);
}

function requireKnownTables(old: OldDataFile, origin: string): void {
  const [version] = [...old.table("ledger_db_metadata")].filter(([key]) => isVersionKey(key));
  if (version === undefined) {
    throw new LedgerError("store", "NotFound", `${origin} does not contain a ledger`, {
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

function* batches(entries: Iterable<Entry>): Generator<readonly Entry[]> {
  let batch: Entry[] = [];
  for (const entry of entries) {
    batch.push(entry);
    if (batch.length < BATCH) continue;
    yield batch;
    batch = [];
  }
  if (batch.length > 0) yield batch;
}
