import { join } from "node:path";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { LedgerError } from "@mobilecoin-ts/ledger";
import type { ConversionOptions } from "./create-database.ts";
import { DATA_FILE, isOldWatcherDatabase } from "./data-file.ts";
import { hasEnvironment } from "./environment.ts";
import {
  encodeFormatVersion,
  type FormatVersion,
  LEDGER_FORMAT_VERSION,
  VERSION_KEY,
} from "./format-version.ts";
import { MetadataStore } from "./metadata-store.ts";
import { copyInBatches, OldDataFile } from "./old-data-file.ts";
import type { TableEntry } from "./old-data-format.ts";
import { storeError } from "./store-error.ts";
import { metadataVersionCodec } from "./stored-records.ts";
import { LedgerTables, TABLE_NAMES, type TableName } from "./tables.ts";

type WriteBatch = (batch: readonly TableEntry[]) => void;

/** One state of a ledger in any format, presented as the reference's tables. */
interface ConversionSource extends AsyncDisposable {
  readonly entryCount: number;
  copyTable(table: TableName, name: string, write: WriteBatch, signal?: AbortSignal): Promise<void>;
}

/** The block count comes last, so that a copy that was killed cannot be mistaken for a ledger with blocks. */
const COPY_ORDER = TABLE_NAMES.toSorted(([a], [b]) => Number(a === "counts") - Number(b === "counts"));

/**
 * Passes all entries of a source to the writers that `createTable` returns, with the version record of `format`.
 *
 * @throws LedgerError area `store`: `InUse` if the reference is writing to the source, or `Corrupt`; the signal's reason.
 */
export async function copyTables(
  source: ConversionSource,
  format: FormatVersion,
  { signal, onProgress }: ConversionOptions,
  createTable: (table: TableName, name: string) => WriteBatch,
): Promise<void> {
  const setVersion = ([key, value]: TableEntry): TableEntry => [
    key,
    equalBytes(key, VERSION_KEY)
      ? encodeFormatVersion(format, metadataVersionCodec.decode(value).createdByCrateVersion)
      : value,
  ];
  let copied = 0;
  for (const [table, name] of COPY_ORDER) {
    const write = createTable(table, name);
    const copy: WriteBatch = (batch) => {
      write(table === "metadata" ? batch.map(setVersion) : batch);
      copied += batch.length;
      onProgress?.(copied / source.entryCount);
    };
    await source.copyTable(table, name, copy, signal);
  }
}

/** Opens a ledger of this project or of the reference for reading. @throws the same errors as `LedgerStore.open`. */
export function openSource(directory: string): ConversionSource {
  if (OldDataFile.is(join(directory, DATA_FILE))) return openReferenceLedger(directory);
  if (!hasEnvironment(directory))
    throw storeError("NotFound", `there is no ledger in ${directory}`, { folder: directory });
  const tables = new LedgerTables(directory, true);
  tables.holdSnapshot();
  const metadata = new MetadataStore(tables);
  function* readEntries(table: TableName): Generator<TableEntry> {
    for (const { key, value } of tables.entries(table))
      yield [key, table === "blockMetadata" ? metadata.restore(key, value) : value];
  }
  return {
    entryCount: TABLE_NAMES.reduce((sum, [table]) => sum + tables.entryCount(table), 0),
    copyTable: (table, _name, write, signal) => copyInBatches(readEntries(table), write, signal),
    [Symbol.asyncDispose]: () => tables.close(),
  };
}

function openReferenceLedger(directory: string): ConversionSource {
  const old = new OldDataFile(join(directory, DATA_FILE));
  try {
    requireKnownTables(old, directory);
    return {
      entryCount: TABLE_NAMES.reduce((sum, [, name]) => sum + old.entryCount(name), 0),
      copyTable: (_table, name, write, signal) => old.copyTable(name, write, signal),
      [Symbol.asyncDispose]: async () => old[Symbol.dispose](),
    };
  } catch (error) {
    old[Symbol.dispose]();
    throw error;
  }
}

function requireKnownTables(old: OldDataFile, origin: string): void {
  const [version] = [...old.table("ledger_db_metadata")].filter(([key]) => equalBytes(key, VERSION_KEY));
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
