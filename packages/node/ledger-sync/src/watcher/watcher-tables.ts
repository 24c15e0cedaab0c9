import { utf8 } from "@mobilecoin-ts/crypto";
import { type Environment, openEnvironment } from "@mobilecoin-ts/ledger-store";
import { f, message } from "@mobilecoin-ts/wire";
import type { Database } from "lmdb";

export type Table = Database<Uint8Array, Uint8Array>;

/** The tables of a watcher database (03 section 2.13.1). `dupSort` allows several values for one key. */
export const TABLES = {
  metadata: { name: "watcher_db_metadata", dupSort: false },
  config: { name: "watcher_db:config", dupSort: true },
  lastSynced: { name: "watcher_db:last_synced", dupSort: false },
  signatures: { name: "watcher_db:block_signatures", dupSort: true },
  evidenceBySigner: { name: "watcher_db:verification_reports_by_block_signer", dupSort: true },
  evidenceByHash: { name: "watcher_db:verification_reports_by_hash", dupSort: false },
  pollQueue: { name: "watcher_db:verification_reports_poll_queue", dupSort: true },
  blockEntries: { name: "watcher_db:block_data:blocks_datas_by_index", dupSort: false },
  blocks: { name: "watcher_db:block_data:blocks_by_hash", dupSort: false },
  blockContents: { name: "watcher_db:block_data:block_contents_by_hash", dupSort: false },
  // The reference does not have these two tables.
  violations: { name: "watcher_db:violations", dupSort: true },
  blockIds: { name: "watcher_db:block_ids", dupSort: false },
} as const;

export const FORMAT_VERSION = 20_210_127n;
/** The key of the format version in the metadata table. */
export const VERSION_KEY = utf8("version");
export const versionCodec = message<{ readonly version: bigint }>("MetadataVersion", {
  version: f.uint64(1),
});

/** Opens or creates the environment of a watcher database. Throws the errors of `openEnvironment`. */
export function openWatcherEnvironment(directory: string): Environment {
  return openEnvironment(directory, { readOnly: false, maxTables: 16, mark: TABLES.metadata.name });
}

/** Opens or creates one of `TABLES`. */
export function openTable(
  root: Environment,
  table: { readonly name: string; readonly dupSort: boolean },
): Table {
  return root.openDB<Uint8Array, Uint8Array>({ ...table, keyEncoding: "binary", encoding: "binary" });
}
