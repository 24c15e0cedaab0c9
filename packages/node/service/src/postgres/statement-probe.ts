/**
 * Distinguishes a slow statement from a dead connection, by looking for the statement on a second connection.
 * Statements are identified by a leading comment, because PgBouncer hides the server's process ids.
 */
import { abortable, reasonOf } from "@mobilecoin-ts/runtime";
import { isDatabaseError } from "./driver.ts";
import { PostgresError } from "./error.ts";
import { type Connection, logOut } from "./login.ts";
import type { PostgresRow } from "./session-types.ts";

export type ProbeResult =
  /** The server is executing the statement, or the statement is waiting for a lock or a replica. */
  | "running"
  /** The server is unreachable, does not have the statement, or is waiting for the client. */
  | "absent"
  /** The server is up but cannot be queried, for example because all its connections are in use. */
  | "unknown";

const PROBE_TIMEOUT_MS = 3000;

const IS_OURS = "left(query, length($1)) = $1";
const IS_RUNNING = "state = 'active' AND wait_event_type IS DISTINCT FROM 'Client'";

// If the probe cannot even see itself, activity tracking is off or the current role lacks the privilege.
const FIND = `SELECT bool_or(${IS_OURS} AND ${IS_RUNNING}) AS running,
    bool_or(pid = pg_catalog.pg_backend_pid() AND state = 'active') AS is_visible
  FROM pg_catalog.pg_stat_activity WHERE usename = session_user`;

// PgBouncer may have given an idle backend to another client, but never one that is in a transaction.
const TERMINATE = `SELECT pg_catalog.pg_terminate_backend(pid) FROM pg_catalog.pg_stat_activity
  WHERE usename = session_user AND ${IS_OURS} AND state <> 'idle'`;

/**
 * Looks for a statement that starts with `tag`.
 *
 * @param shouldTerminate Called if the statement is absent. If it returns true, the session's backend is terminated,
 *   which releases the locks of its transaction.
 */
export async function probeStatement(
  connect: (signal: AbortSignal) => Promise<Connection>,
  tag: string,
  closed: AbortSignal,
  shouldTerminate: () => boolean,
): Promise<ProbeResult> {
  const timeout = AbortSignal.timeout(PROBE_TIMEOUT_MS);
  let connection: Connection;
  try {
    connection = await connect(AbortSignal.any([closed, timeout]));
  } catch (error) {
    const hasResponded =
      error instanceof PostgresError && (error.is("Rejected") || isDatabaseError(error.cause));
    return hasResponded && !isPoolerDisconnected(error) ? "unknown" : "absent";
  }
  const query = (text: string) => abortable(connection.client.query<PostgresRow>(text, [tag]), timeout);
  try {
    const [found] = (await query(FIND)).rows;
    if (found?.running === true) return "running";
    if (found?.is_visible !== true) return "unknown";
    if (shouldTerminate()) await query(TERMINATE).catch(() => {});
    return "absent";
  } catch (error) {
    return isPoolerDisconnected(error) ? "absent" : "unknown";
  } finally {
    await logOut(connection);
  }
}

/**
 * Returns whether PgBouncer reports that it cannot reach PostgreSQL. It sends this error only while the pool has no
 * server connection, so the statement cannot be running. All of its errors have the same SQLSTATE.
 */
function isPoolerDisconnected(error: unknown): boolean {
  return reasonOf(error).includes("server login has been failing");
}
