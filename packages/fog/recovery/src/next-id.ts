import { RecoveryError } from "./error.ts";
import { boolOf, i64Of, type Queries } from "./sql.ts";

/**
 * Returns a new event or invocation id within a transaction.
 *
 * Transactions that take an id are serialized, so that events become visible in id order. A wallet that has seen event
 * 9 requests only later events, so it would miss event 8 if that became visible afterwards.
 *
 * An id is at least the current time in milliseconds. A restore or a failover moves the sequence back, and wallets
 * would ignore an id that they have already seen. The sequence is advanced too, for servers that use it directly.
 */
export async function nextId(queries: Queries, table: "user_events" | "ingest_invocations"): Promise<bigint> {
  await queries.query("SELECT pg_advisory_xact_lock(hashtext('user_events'))");
  const [row] = await queries.query(
    `SELECT setval(sequence, greatest(nextval(sequence), (extract(epoch FROM clock_timestamp()) * 1000)::bigint))::text AS id
     FROM pg_get_serial_sequence($1, 'id') AS sequence`,
    table,
  );
  return i64Of(row ?? {}, "id");
}

/** Checks that the role can call `nextId`. @throws RecoveryError `Schema` if it may not advance both sequences. */
export async function requireSequenceAccess(queries: Queries): Promise<void> {
  const [row = {}] = await queries.query(
    `SELECT bool_and(has_sequence_privilege(pg_get_serial_sequence(name, 'id'), 'UPDATE')) AS is_allowed
     FROM unnest(ARRAY['user_events', 'ingest_invocations']) AS name`,
  );
  if (boolOf(row, "is_allowed")) return;
  throw new RecoveryError(
    "Schema",
    "this role cannot advance Fog's sequences, so wallets could miss payments after a restore; grant it UPDATE on user_events_id_seq and ingest_invocations_id_seq",
  );
}
