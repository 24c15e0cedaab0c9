/** The tables, which are the same in SQLite and PostgreSQL. `Tables` describes their contents. */
import { sql } from "kysely";
import { z } from "zod";
import { WalletServiceError } from "../../model/error.ts";
import { builder, DERIVED_TABLES, qualify, type TableName } from "./builder.ts";
import type { Dialect, Read, Write } from "./program.ts";

/** The schema changes, oldest first. A released entry never changes. */
const MIGRATIONS: readonly (() => Write<void>)[] = [
  function* () {
    yield builder.schema
      .createTable(qualify("records"))
      .ifNotExists()
      .addColumn("name", "text", (column) => column.primaryKey())
      .addColumn("bytes", "bytea", (column) => column.notNull());
    yield* createTable("accounts", ["seq"]);
    yield* createTable("addresses", ["account seq"]);
    yield* createTable("payments", ["seq", "account seq"]);
    yield* createTable("deposits", ["seq"]);
    yield* createTable("audit", ["seq"]);
    yield* createTable("migrated", ["account", "state"]);
  },
  function* () {
    yield* createTable("invoices", ["seq", "account seq", "id"]);
    yield* createTable("invoice_clock", []);
    yield builder.schema.alterTable(qualify("deposits")).addColumn("invoice", "text");
    yield builder.schema
      .createIndex(nameIndex("deposits", "invoice seq"))
      .on(qualify("deposits"))
      .columns(["invoice", "seq"]);
  },
  function* () {
    yield* createTable("withdrawals", ["seq", "id"]);
    yield* createTable("withdrawal_queue", ["seq"]);
    // The columns need the store's key, so `upgradeStore` fills them in.
    for (const name of ["address", "expiry", "funding", "watch"]) {
      yield builder.schema
        .alterTable(qualify("invoices"))
        .addColumn(name, "text", (column) => column.notNull().defaultTo(""));
    }
    for (const index of ["address", "expiry", "funding expiry", "funding seq", "watch expiry", "watch seq"])
      yield createIndex("invoices", index);
  },
];

/** The indexes of the derived tables. A migration that changes them drops those tables. */
const DERIVED_INDEXES: Record<(typeof DERIVED_TABLES)[number], readonly string[]> = {
  totals: ["account"],
  outputs: [
    ...["account seq", "state seq", "token seq", "state token seq", "subaddress seq", "subaddress state seq"],
    ...["received_in seq", "spent_in seq", "id", "key_image"],
  ],
  unclassified: ["account seq"],
  logs: ["seq listed", "account seq", "state seq", "account state seq", "merges seq"],
  log_names: ["account", "name"],
};

/** The number of rows that SQLite assumes each derived table to have. */
const ASSUMED_ROWS = 1_000_000;

/** The number of distinct values that SQLite assumes an index column to have. Other columns count as unique. */
const ASSUMED_VALUES: Readonly<Record<string, number>> = {
  account: 2,
  token: 2,
  state: 4,
  subaddress: 1_000,
};

/** Creates a table with the standard columns, and with a keyed hash column for each other name in its indexes. */
function* createTable(table: TableName, indexes: readonly string[]): Write<void> {
  const hashes = new Set(indexes.flatMap((index) => index.split(" ")));
  for (const standard of ["account", "seq"]) hashes.delete(standard);
  yield [...hashes]
    .reduce(
      (created, name) => created.addColumn(name, "text"),
      builder.schema
        .createTable(qualify(table))
        .addColumn<string>("key", "text", (column) => column.notNull())
        .addColumn("account", "text", (column) => column.notNull())
        .addColumn("seq", "bigint", (column) => column.notNull()),
    )
    .addColumn("data", "bytea", (column) => column.notNull())
    .addPrimaryKeyConstraint(`${qualify(table)}_key`, ["key", "account"]);
  for (const index of indexes) yield createIndex(table, index);
}

function createIndex(table: TableName, index: string) {
  return builder.schema.createIndex(nameIndex(table, index)).on(qualify(table)).columns(index.split(" "));
}

function nameIndex(table: TableName, index: string): string {
  return `${qualify(table)}_by_${index.replaceAll(" ", "_")}`;
}

/**
 * Gives SQLite fixed statistics for the derived tables. Without any, it considers all indexes equally selective, and can
 * read a whole history in one statement to find a few rows. PostgreSQL collects its own statistics.
 */
function* declareStatistics(): Write<void> {
  // This statement creates the table of statistics if necessary, and loads it.
  const load = sql`ANALYZE sqlite_schema`;
  yield load;
  for (const table of DERIVED_TABLES) {
    for (const index of DERIVED_INDEXES[table]) {
      // The numbers are the table's size, and the rows that remain after each column of the index.
      const rows = [ASSUMED_ROWS];
      for (const column of index.split(" "))
        rows.push(Math.ceil(rows.at(-1)! / (ASSUMED_VALUES[column] ?? ASSUMED_ROWS)));
      const stat = `${rows.join(" ")} noskipscan`;
      yield builder
        .insertInto("sqlite_stat1")
        .values({ tbl: qualify(table), idx: nameIndex(table, index), stat });
    }
  }
  yield load;
}

/** Creates or upgrades the tables. @throws WalletServiceError `StoreTooNew` */
export function* migrate(dialect: Dialect): Write<void> {
  yield builder.schema
    .createTable(qualify("migrations"))
    .ifNotExists()
    .addColumn("version", "integer", (column) => column.primaryKey());
  const version = yield* readVersion(dialect);
  for (const [index, migration] of MIGRATIONS.entries()) {
    if (index < version) continue;
    yield* migration();
    yield builder.insertInto(qualify("migrations")).values({ version: index + 1 });
  }
  const existing = yield* listTables(dialect);
  if (DERIVED_TABLES.every((table) => existing.has(qualify(table)))) return;
  for (const table of DERIVED_TABLES) {
    yield builder.schema.dropTable(qualify(table)).ifExists();
    yield* createTable(table, DERIVED_INDEXES[table]);
  }
  if (dialect === "sqlite") yield* declareStatistics();
}

/** Returns the number of migrations that have been applied. @throws WalletServiceError `StoreTooNew` */
export function* readVersion(dialect: Dialect): Read<number> {
  if (!(yield* listTables(dialect)).has(qualify("migrations"))) return 0;
  const { length } = yield builder.selectFrom(qualify("migrations")).select("version");
  if (length <= MIGRATIONS.length) return length;
  throw new WalletServiceError(
    "StoreTooNew",
    `the store was written by a newer version of the service (found schema ${length}, expected ${MIGRATIONS.length}): upgrade the service; nothing was changed`,
  );
}

export function* listTables(dialect: Dialect): Read<ReadonlySet<string>> {
  const rows = yield dialect === "sqlite"
    ? sql`SELECT name FROM sqlite_schema WHERE type = 'table'`
    : sql`SELECT relname AS name FROM pg_class WHERE relkind = 'r' AND pg_table_is_visible(oid)`;
  return new Set(rows.map(({ name }) => z.string().parse(name)));
}
