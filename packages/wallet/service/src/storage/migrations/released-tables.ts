/**
 * Moves the tables of releases 0.2 and 0.3, which are pages in the record store, to SQL. A marker record is written after
 * every row has been read back and compared. Until then, the pages are intact and the move starts over. Afterwards, they
 * are deleted.
 */
import { equalBytes } from "@mobilecoin-ts/crypto";
import type { Logger } from "@mobilecoin-ts/service";
import { type Codec, f, message, WireError } from "@mobilecoin-ts/wire";
import { WalletServiceError } from "../../model/error.ts";
import { Progress } from "../../model/progress.ts";
import { accountRecordCodec } from "../../model/records/account-record.ts";
import { type DepositRecord, depositRecordCodec } from "../../model/records/deposit-record.ts";
import { logRecordCodec } from "../../model/records/log-record.ts";
import { accountIdOf } from "../../model/txo-id.ts";
import { toAuditEntry } from "../audit-entries.ts";
import { type Connection, read, type Write } from "../database/program.ts";
import type { Entry, Table } from "../database/table.ts";
import { appendDeposits, hashDeposit } from "../deposit-entries.ts";
import type { EngineRecords } from "../stored-value.ts";
import { addressRecordCodec, type Tables, toAddressEntry } from "../tables.ts";

const MARKER = ["format", "tables"] as const;
const [ACCOUNTS, LOGS, DEPOSITS, AUDIT] = ["accounts", "transaction logs", "deposits", "audit-log"];
const PAGE_VERSION = 1;

/** A database whose keyring has been unlocked. */
export interface OpenedStore {
  readonly records: EngineRecords;
  readonly connection: Connection;
  readonly tables: Tables;
  readonly logger: Logger;
}

/** A page's rows with their positions in the table. Removed rows are omitted. */
type Rows<T> = readonly { readonly position: number; readonly row: T }[];

/** Migrates a released store, and does nothing for any other. @throws WalletServiceError `StoreTooNew`, `StoreDamaged` */
export async function migrateReleasedTables(options: OpenedStore): Promise<void> {
  const { records } = options;
  if ((await records.get(...MARKER)) === undefined) {
    await new TableMove(options).run();
    await records.update(...MARKER, () => Uint8Array.of(1));
  }
  // The accounts name the tables of addresses, so they are deleted last.
  for await (const rows of readTable(records, ACCOUNTS, accountRecordCodec))
    for (const { row } of rows) await deletePages(records, `addresses of ${accountIdOf(row.mainAddress)}`);
  for (const kind of [LOGS, DEPOSITS, AUDIT, ACCOUNTS]) await deletePages(records, kind);
}

class TableMove {
  readonly #options: OpenedStore;
  readonly #progress: Progress;

  constructor(options: OpenedStore) {
    this.#options = options;
    this.#progress = new Progress(options.logger, "moving the wallet's history to tables");
  }

  async run(): Promise<void> {
    const { records, tables } = this.#options;
    const accountIds = new Set<string>();
    for await (const rows of readTable(records, ACCOUNTS, accountRecordCodec)) {
      const entries = rows.map(({ position: seq, row: value }) => {
        const id = accountIdOf(value.mainAddress);
        accountIds.add(id);
        return { key: tables.hash("account", id), seq, value };
      });
      await this.#copy(tables.accounts, entries);
    }
    for (const id of accountIds) {
      for await (const rows of readTable(records, `addresses of ${id}`, addressRecordCodec)) {
        const account = tables.hash("account", id);
        await this.#copy(
          tables.addresses,
          rows.map(({ position, row }) => toAddressEntry(tables, account, position, row)),
        );
      }
    }
    for await (const rows of readTable(records, LOGS, logRecordCodec)) {
      const entries = rows.map(({ position: seq, row }) => ({
        key: tables.hash("payment", row.accountId, row.idempotencyKey),
        account: tables.hash("account", row.accountId),
        seq,
        value: { ...row, declared: { ...row, isMerge: /^merge [0-9a-f]{32}$/.test(row.idempotencyKey) } },
      }));
      await this.#copy(tables.payments, entries);
    }
    for await (const rows of readTable(records, DEPOSITS, depositRecordCodec)) await this.#copyDeposits(rows);
    let position = 0;
    for await (const page of readPages(records, AUDIT)) {
      const lines = new TextDecoder().decode(page).split("\n").slice(0, -1);
      await this.#copy(
        tables.audit,
        lines.map((line) => toAuditEntry(position++, line)),
      );
    }
  }

  #copy<T>(table: Table<T>, entries: readonly Entry<T>[]): Promise<void> {
    return this.#write(
      table,
      entries,
      () => table.put(entries),
      (value) => table.codec.encode(value),
    );
  }

  #copyDeposits(rows: Rows<DepositRecord>): Promise<void> {
    const { tables } = this.#options;
    const entries = rows.map(({ position: seq, row: record }) => ({
      key: hashDeposit(tables, record.publicKey),
      seq,
      value: { record, cursor: "" },
    }));
    const append = () =>
      appendDeposits(
        tables,
        rows.map(({ row }) => row),
      );
    return this.#write(tables.deposits, entries, append, ({ record }) => depositRecordCodec.encode(record));
  }

  /** Runs `write`, and checks that the table then has these entries at their positions. */
  async #write<T>(
    table: Table<T>,
    entries: readonly Entry<T>[],
    write: () => Write<unknown>,
    encode: (value: T) => Uint8Array,
  ): Promise<void> {
    const { connection } = this.#options;
    await connection.transact(write);
    const stored = await read(connection, table.find({ key: entries.map(({ key }) => key) }));
    for (const { key, account = "", seq, value } of entries) {
      const copy = stored.find((one) => one.key === key && one.account === account);
      if (copy === undefined || copy.seq !== seq || !equalBytes(encode(copy.value), encode(value)))
        throw damaged(`row ${seq} of the ${table.name} differs after it was copied`);
    }
    this.#progress.add(entries.length);
  }
}

async function* readTable<T>(records: EngineRecords, kind: string, row: Codec<T>): AsyncGenerator<Rows<T>> {
  const codec: Codec<{
    readonly version: number;
    readonly rows: readonly { readonly row: T | undefined }[];
  }> = message("Page", {
    version: f.uint32(1),
    rows: f.repeated(2, message("Row", { row: f.message(1, row, { optional: true }) })),
  });
  let start = 0;
  for await (const bytes of readPages(records, kind)) {
    try {
      const { version, rows } = codec.decode(bytes);
      if (version !== PAGE_VERSION)
        throw damaged(`the stored records for ${kind} have the unknown format ${version}`);
      yield rows.flatMap(({ row }, i) => (row === undefined ? [] : { position: start + i, row }));
      start += rows.length;
    } catch (cause) {
      throw cause instanceof WireError
        ? damaged(`cannot decode the stored records for ${kind}`, cause)
        : cause;
    }
  }
}

async function* readPages(records: EngineRecords, kind: string): AsyncGenerator<Uint8Array> {
  for (let page = 0; ; page++) {
    const bytes = await records.get(kind, String(page));
    if (bytes === undefined) return;
    yield bytes;
  }
}

/** Deletes from the last page to the first, so that an interrupted call leaves a table that the next one can find. */
async function deletePages(records: EngineRecords, kind: string): Promise<void> {
  let count = 0;
  for await (const _ of readPages(records, kind)) count++;
  while (count > 0) await records.update(kind, String(--count), () => undefined);
}

function damaged(problem: string, cause?: unknown): WalletServiceError {
  return new WalletServiceError("StoreDamaged", `${problem}: restore the store from a backup`, { cause });
}
