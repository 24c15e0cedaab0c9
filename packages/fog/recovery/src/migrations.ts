import { RecoveryError } from "./error.ts";
import { ensureIngestTables } from "./ingest-tables.ts";
import { PARTIAL_DUMP, readSchemaState } from "./schema-state.ts";
import { type Queries, type Sql, textOf } from "./sql.ts";

interface Migration {
  /**
   * The version in the format that the reference's migration tool records, so that a database migrated by either tool
   * can be upgraded by the other.
   */
  readonly version: string;
  readonly statements: readonly string[];
}

/** The recovery database schema (06 section 2.11.1), split into the same two migrations as the reference. */
const MIGRATIONS: readonly Migration[] = [
  {
    version: "00000000000000",
    statements: [
      `CREATE OR REPLACE FUNCTION diesel_manage_updated_at(_tbl regclass) RETURNS VOID AS $$
       BEGIN
         EXECUTE format('CREATE TRIGGER set_updated_at BEFORE UPDATE ON %s FOR EACH ROW EXECUTE PROCEDURE diesel_set_updated_at()', _tbl);
       END; $$ LANGUAGE plpgsql`,
      `CREATE OR REPLACE FUNCTION diesel_set_updated_at() RETURNS trigger AS $$
       BEGIN
         IF NEW IS DISTINCT FROM OLD AND NEW.updated_at IS NOT DISTINCT FROM OLD.updated_at THEN
           NEW.updated_at := current_timestamp;
         END IF;
         RETURN NEW;
       END; $$ LANGUAGE plpgsql`,
    ],
  },
  {
    version: "20201103203017",
    statements: [
      `CREATE TABLE ingress_keys (
         ingress_public_key BYTEA PRIMARY KEY,
         start_block BIGINT NOT NULL,
         pubkey_expiry BIGINT NOT NULL DEFAULT 0,
         retired BOOLEAN NOT NULL DEFAULT false,
         lost BOOLEAN NOT NULL DEFAULT false
       )`,
      `CREATE TABLE ingest_invocations (
         id BIGSERIAL PRIMARY KEY,
         ingress_public_key BYTEA NOT NULL,
         egress_public_key BYTEA NOT NULL UNIQUE,
         last_active_at TIMESTAMP NOT NULL,
         start_block BIGINT NOT NULL,
         decommissioned BOOLEAN NOT NULL DEFAULT false,
         rng_version INT NOT NULL,
         CONSTRAINT ingest_invocations__fk_ingress_keys
           FOREIGN KEY (ingress_public_key) REFERENCES ingress_keys (ingress_public_key)
       )`,
      `CREATE TABLE ingested_blocks (
         id BIGSERIAL PRIMARY KEY,
         ingest_invocation_id BIGINT NOT NULL,
         ingress_public_key BYTEA NOT NULL,
         block_number BIGINT NOT NULL,
         cumulative_txo_count BIGINT NOT NULL,
         block_signature_timestamp BIGINT NOT NULL,
         proto_ingested_block_data BYTEA NOT NULL,
         CONSTRAINT ingested_blocks__fk_ingest_invocation
           FOREIGN KEY (ingest_invocation_id) REFERENCES ingest_invocations (id),
         CONSTRAINT ingest_invocations__fk_ingress_keys
           FOREIGN KEY (ingress_public_key) REFERENCES ingress_keys (ingress_public_key),
         UNIQUE (ingest_invocation_id, block_number),
         UNIQUE (ingress_public_key, block_number)
       )`,
      "CREATE INDEX idx_ingested_blocks__block_number ON ingested_blocks (block_number)",
      `CREATE TYPE user_event_type AS ENUM
         ('new_ingest_invocation', 'decommission_ingest_invocation', 'missing_blocks')`,
      `CREATE TABLE user_events (
         id BIGSERIAL PRIMARY KEY,
         event_type user_event_type NOT NULL,
         new_ingest_invocation_id BIGINT NULL UNIQUE,
         decommission_ingest_invocation_id BIGINT NULL UNIQUE,
         missing_blocks_start BIGINT NULL,
         missing_blocks_end BIGINT NULL,
         CONSTRAINT user_events__fk_new_ingest_invocation
           FOREIGN KEY (new_ingest_invocation_id) REFERENCES ingest_invocations (id),
         CONSTRAINT user_events__fk_decommissioned_ingest_invocation
           FOREIGN KEY (decommission_ingest_invocation_id) REFERENCES ingest_invocations (id),
         UNIQUE (missing_blocks_start, missing_blocks_end)
       )`,
      "CREATE INDEX idx_user_events__event_type__id ON user_events (event_type, id)",
      `CREATE TABLE reports (
         id BIGSERIAL PRIMARY KEY,
         ingress_public_key BYTEA NOT NULL,
         ingest_invocation_id BIGINT,
         fog_report_id VARCHAR(64) NOT NULL UNIQUE,
         report BYTEA NOT NULL,
         pubkey_expiry BIGINT NOT NULL,
         CONSTRAINT reports__fk_ingress_key
           FOREIGN KEY (ingress_public_key) REFERENCES ingress_keys (ingress_public_key),
         CONSTRAINT reports__fk_ingest_invocation
           FOREIGN KEY (ingest_invocation_id) REFERENCES ingest_invocations (id)
       )`,
      "ALTER TABLE user_events SET (autovacuum_enabled = false, toast.autovacuum_enabled = false)",
      "ALTER TABLE ingested_blocks SET (autovacuum_enabled = false, toast.autovacuum_enabled = false)",
    ],
  },
];

const KNOWN = new Set(MIGRATIONS.map(({ version }) => version));

/**
 * Applies pending migrations and returns how many were applied. Concurrent callers wait for each other.
 *
 * @throws RecoveryError `Schema` if a dump was loaded only in part, or the schema is newer than this software supports;
 *   `Connection`
 */
export function migrate(sql: Sql): Promise<number> {
  return sql.transaction(async (queries) => {
    await queries.query("SELECT pg_advisory_xact_lock(hashtext('migrations'))");
    await queries.query(
      `CREATE TABLE IF NOT EXISTS __diesel_schema_migrations
         (version VARCHAR(50) PRIMARY KEY NOT NULL, run_on TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP)`,
    );
    const applied = await appliedVersions(queries);
    const unknown = [...applied].find((version) => !KNOWN.has(version));
    if (unknown !== undefined) {
      throw new RecoveryError(
        "Schema",
        `the recovery database has a newer schema version (${unknown}); upgrade this software`,
      );
    }
    if ((await readSchemaState(queries)) === "partial")
      throw new RecoveryError("Schema", `${PARTIAL_DUMP.problem}; ${PARTIAL_DUMP.fix}`);
    const pending = MIGRATIONS.filter(({ version }) => !applied.has(version));
    for (const { version, statements } of pending) {
      for (const statement of statements) await queries.query(statement);
      await queries.query("INSERT INTO __diesel_schema_migrations (version) VALUES ($1)", version);
    }
    await ensureIngestTables(queries);
    return pending.length;
  });
}

async function appliedVersions(queries: Queries): Promise<ReadonlySet<string>> {
  const rows = await queries.query("SELECT version FROM __diesel_schema_migrations");
  return new Set(rows.map((row) => textOf(row, "version")));
}
