import { join } from "node:path";
import { setImmediate as endOfTurn } from "node:timers/promises";
import { type ConversionOptions, createDatabase } from "./create-database.ts";
import { DATA_FILE } from "./data-file.ts";
import { encodeFormatVersion } from "./format-version.ts";
import { LedgerStore } from "./ledger-store.ts";
import { OldDataWriter } from "./old-data-writer.ts";
import { LedgerTables, TABLE_NAMES } from "./tables.ts";

/** The number of entries between progress reports and checks for cancellation. */
const BATCH = 5_000;

/**
 * Copies a ledger to a new directory, in the LMDB data format that the reference implementation reads. The source is
 * not modified, and the destination ends up with either the complete ledger or none.
 *
 * @throws LedgerError area `store`: `InUse` if a process is writing to the source or the destination already contains
 * a database, and any error from `LedgerStore.open`.
 */
export async function convertLedgerToReference(
  source: string,
  directory: string,
  { signal, onProgress }: ConversionOptions = {},
): Promise<void> {
  await LedgerStore.open(source, { readOnly: true }).close();
  // Opening the tables for writing takes the writer lock, so no block can be appended between two tables.
  const tables = new LedgerTables(source, false);
  try {
    await createDatabase(directory, async (unfinished) => {
      using writer = new OldDataWriter(join(unfinished, DATA_FILE));
      const total = TABLE_NAMES.reduce((sum, [table]) => sum + tables.entryCount(table), 0);
      let copied = 0;
      for (const [table, name] of TABLE_NAMES) {
        const add = writer.createTable(name);
        for (const { key, value } of tables.entries(table)) {
          add(key, table === "metadata" ? encodeFormatVersion(1) : value);
          if (copied++ % BATCH !== 0) continue;
          onProgress?.(copied / total);
          await endOfTurn();
          signal?.throwIfAborted();
        }
      }
      writer.finish();
    });
  } finally {
    await tables.close();
  }
}
