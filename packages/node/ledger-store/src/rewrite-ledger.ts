import { rm } from "node:fs/promises";
import { copyTables, openSource } from "./conversion-source.ts";
import type { ConversionOptions } from "./create-database.ts";
import { LATEST_FORMAT } from "./format-version.ts";
import { LedgerStore } from "./ledger-store.ts";
import { MetadataStore } from "./metadata-store.ts";
import { LedgerTables } from "./tables.ts";

/**
 * Writes the entries of a ledger in any format to a new ledger, which replaces `directory`. Each table is written in key
 * order, which fills its pages. The source is not modified.
 *
 * @throws the same errors as `openSource` and `copyTables`.
 */
export async function rewriteLedger(
  origin: string,
  directory: string,
  options: ConversionOptions,
): Promise<void> {
  await using source = openSource(origin);
  await rm(directory, { recursive: true, force: true });
  const tables = new LedgerTables(directory, false, { newFormat: LATEST_FORMAT });
  try {
    const metadata = new MetadataStore(tables);
    await copyTables(
      source,
      LATEST_FORMAT,
      options,
      (table) => (batch) =>
        tables.write(() => {
          for (const [key, value] of batch) {
            if (table === "blockMetadata") metadata.put(key, value);
            else tables.put(table, key, value);
          }
        }),
    );
    await tables.flush();
  } finally {
    await tables.close();
  }
  await using store = LedgerStore.open(directory, { readOnly: true });
  if (store.blockCount() > 0n) store.blockData(store.blockCount() - 1n);
}
