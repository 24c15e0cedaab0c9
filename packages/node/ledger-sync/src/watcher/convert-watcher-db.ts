import { join } from "node:path";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { type ConversionOptions, createDatabase, OldDataFile } from "@mobilecoin-ts/ledger-store";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { LedgerSyncError } from "../error.ts";
import {
  FORMAT_VERSION,
  openTable,
  openWatcherEnvironment,
  TABLES,
  VERSION_KEY,
  versionCodec,
} from "./watcher-tables.ts";

/** The format versions that the reference has written. Each one only added tables to the previous one. */
const REFERENCE_VERSIONS: readonly bigint[] = [20_200_805n, 20_210_121n, FORMAT_VERSION];

/**
 * Copies a watcher database written by the reference implementation, which uses an older LMDB data format, to a new
 * directory. The source is not modified, and the destination ends up with either the complete database or none.
 *
 * @throws LedgerSyncError area `watcher`: `NotFound` if the source is not such a database, or `VersionIncompatible`;
 * LedgerError area `store`: `InUse` if a process is writing to the source or the destination already contains a
 * database, or `Corrupt`.
 */
export async function convertWatcherDb(
  source: string,
  directory: string,
  { signal, onProgress }: ConversionOptions = {},
): Promise<void> {
  using old = openSource(source);
  requireKnownVersion(old, source);
  const copiedTables = Object.values(TABLES).filter((table) => table !== TABLES.metadata);
  const total = copiedTables.reduce((sum, { name }) => sum + old.entryCount(name), 0);
  let copied = 0;
  await createDatabase(directory, async (unfinished) => {
    const root = openWatcherEnvironment(unfinished);
    try {
      openTable(root, TABLES.metadata).putSync(VERSION_KEY, versionCodec.encode({ version: FORMAT_VERSION }));
      for (const description of copiedTables) {
        const table = openTable(root, description);
        await old.copyTable(
          description.name,
          (batch) => {
            root.transactionSync(() => {
              for (const [key, value] of batch) table.putSync(key, value);
            });
            copied += batch.length;
            onProgress?.(copied / total);
          },
          signal,
        );
      }
      await root.flushed;
    } finally {
      await root.close();
    }
  });
}

function openSource(source: string): OldDataFile {
  try {
    return new OldDataFile(join(source, "data.mdb"));
  } catch (error) {
    throw notFound(source, reasonOf(error));
  }
}

function requireKnownVersion(old: OldDataFile, source: string): void {
  const stored = [...old.table(TABLES.metadata.name)].find(([key]) => equalBytes(key, VERSION_KEY));
  if (stored === undefined) throw notFound(source, `it has no ${TABLES.metadata.name} table`);
  const { version } = versionCodec.decode(stored[1]);
  if (REFERENCE_VERSIONS.includes(version)) return;
  throw new LedgerSyncError(
    "watcher",
    "VersionIncompatible",
    `the watcher database in ${source} has format ${version}, expected one of ${REFERENCE_VERSIONS.join(", ")}; upgrade this program`,
  );
}

function notFound(source: string, reason: string): LedgerSyncError<"watcher"> {
  return new LedgerSyncError(
    "watcher",
    "NotFound",
    `${source} does not contain a watcher database written by the reference (${reason}); specify its --watcher-db directory`,
  );
}
