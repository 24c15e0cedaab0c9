/**
 * Converts the records of earlier releases when the engine opens a store. Every step can be repeated after an interruption,
 * and writes only formats that the previous release reads.
 */
import { MAX_TOMBSTONE_BLOCKS } from "@mobilecoin-ts/transaction";
import { Progress } from "../../model/progress.ts";
import { read } from "../database/program.ts";
import { RecordStore } from "../database/record-store.ts";
import { BATCH_SIZE } from "../database/table.ts";
import { InvoiceIndex } from "../invoice-index.ts";
import { ALL_PAYMENTS, RESTORE_MARK } from "../restore-mark.ts";
import { openNumbers } from "../stored-value.ts";
import { migrateReleasedTables, type OpenedStore } from "./released-tables.ts";

/** Brings a store's records and rows to the current format. @throws WalletServiceError `StoreTooNew`, `StoreDamaged` */
export async function upgradeStore(store: OpenedStore): Promise<void> {
  await migrateReleasedTables(store);
  await startRestoreCount(store);
  await indexInvoices(store);
}

/** Release 0.4 recorded neither restores nor lifetimes, so a store that it has used is assumed to have the longest one. */
async function startRestoreCount({ records, connection, tables }: OpenedStore): Promise<void> {
  const restores = openNumbers(records, "restores");
  if ((await restores.get())?.has("count")) return;

  const horizons = await openNumbers(records, "failure-horizons").get();
  const hasAccounts = (await read(connection, tables.accounts.take({}, 1, "desc"))).length > 0;
  const isMarked = (await new RecordStore(connection).get(RESTORE_MARK)) !== undefined;
  await restores.update((current) => {
    const values = new Map(current).set("count", horizons?.has(ALL_PAYMENTS) ? 1n : 0n);
    return hasAccounts || isMarked ? values.set("assumed", MAX_TOMBSTONE_BLOCKS) : values;
  });
}

/** Fills in the index columns of the invoices that release 0.4 stored. */
async function indexInvoices({ connection, tables, logger }: OpenedStore): Promise<void> {
  const progress = new Progress(logger, "indexing invoices");
  for (;;) {
    const rows = await read(connection, tables.invoices.take({ funding: "" }, BATCH_SIZE));
    if (rows.length === 0) return;
    await connection.transact(() => new InvoiceIndex(tables).put(rows));
    progress.add(rows.length);
  }
}
