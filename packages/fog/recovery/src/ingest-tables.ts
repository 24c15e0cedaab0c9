/**
 * The tables that only our ingest servers use. They are not recorded as a migration, because older releases reject a
 * database with an unknown one. Any database may therefore lack them, even one that was restored under a running server.
 *
 * The migration command creates them, and so does an ingest server that finds them missing. A server whose role cannot use
 * them compares only output counts with its ledger, and cannot use `--automatic-failover`.
 */
import { boolOf, type Queries } from "./sql.ts";

const TABLES = {
  ingest_leases: `ingress_public_key BYTEA PRIMARY KEY,
    epoch BIGINT NOT NULL,
    holder TEXT NOT NULL,
    state TEXT NOT NULL,
    heartbeat BIGINT NOT NULL DEFAULT 0,
    next_block BIGINT NOT NULL,
    takeovers TIMESTAMPTZ[] NOT NULL DEFAULT '{}'`,
  ingest_standbys:
    "server TEXT PRIMARY KEY, ingress_public_key BYTEA NOT NULL, checked_at TIMESTAMPTZ NOT NULL",
  ingest_chain_marks: `ingress_public_key BYTEA PRIMARY KEY,
    origin_id BYTEA NOT NULL,
    block_number BIGINT NOT NULL,
    block_id BYTEA NOT NULL,
    table_oid OID NOT NULL`,
};

/** Creates any missing table within a transaction if the role may do so. Returns whether the role can use all of them. */
export async function ensureIngestTables(queries: Queries): Promise<boolean> {
  const [row = {}] = await queries.query(
    `SELECT bool_and(id IS NOT NULL) AS present, has_schema_privilege(current_schema(), 'CREATE') AS creatable,
       bool_and(id IS NULL OR (has_table_privilege(id, 'SELECT') AND has_table_privilege(id, 'INSERT')
         AND has_table_privilege(id, 'UPDATE'))) AS usable
     FROM unnest(string_to_array($1, ',')) AS name, to_regclass(name) AS id`,
    Object.keys(TABLES).join(","),
  );
  if (boolOf(row, "present")) return boolOf(row, "usable");
  if (!boolOf(row, "creatable")) return false;
  await queries.query("SELECT pg_advisory_xact_lock(hashtext('migrations'))");
  for (const [name, columns] of Object.entries(TABLES)) {
    await queries.query(`CREATE TABLE IF NOT EXISTS ${name} (${columns})`);
  }
  return boolOf(row, "usable");
}
