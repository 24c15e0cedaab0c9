import { join } from "node:path";
import { copyTables, openSource } from "./conversion-source.ts";
import { type ConversionOptions, createDatabase } from "./create-database.ts";
import { DATA_FILE } from "./data-file.ts";
import { LedgerStore } from "./ledger-store.ts";
import { OldDataWriter } from "./old-data-writer.ts";
import { WriterLock } from "./writer-lock.ts";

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
  options: ConversionOptions = {},
): Promise<void> {
  await LedgerStore.open(source, { readOnly: true }).close();
  // The reference continues from the copy, so a node that is still running must not add blocks that the copy lacks.
  const lock = WriterLock.take(source);
  try {
    await using ledger = openSource(source);
    await createDatabase(directory, async (unfinished) => {
      using writer = new OldDataWriter(join(unfinished, DATA_FILE));
      await copyTables(ledger, 1, options, (_table, name) => {
        const add = writer.createTable(name);
        return (batch) => {
          for (const [key, value] of batch) add(key, value);
        };
      });
      writer.finish();
    });
  } finally {
    lock.release();
  }
}
