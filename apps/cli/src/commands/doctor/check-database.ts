import { findAwaitedStandbys, findReplicationRisks, readReplication } from "@mobilecoin-ts/recovery";
import { abortable, reasonOf, sleep } from "@mobilecoin-ts/runtime";
import { PostgresError, type PostgresRow, PostgresServer } from "@mobilecoin-ts/service/postgres";
import type { Findings } from "./findings.ts";

/** The commands that only read the database. */
const READERS = new Set(["fog-report-server", "fog-view", "fog-view-store"]);
/** The commands that create their own tables. */
const CREATORS = new Set(["fog-sql-recovery-db-migrations", "wallet-service"]);
const SELECTS_STANDBY = /target_session_attrs\s*=\s*'?(?:read-only|standby)/;

const REPLICATION_POLL_MS = 100;

// A dump ends with the foreign keys, sorted by table, so the two of `user_events` are its last statements.
const FIND_TABLES = `SELECT pg_catalog.to_regclass('ingress_keys') IS NOT NULL AS has_fog_tables,
  (SELECT count(*) >= 2 FROM pg_catalog.pg_constraint WHERE conrelid = pg_catalog.to_regclass('user_events') AND contype = 'f') AS has_last_keys,
  EXISTS (SELECT FROM pg_catalog.pg_tables WHERE schemaname = ANY (pg_catalog.current_schemas(false))) AS has_tables`;

/**
 * Connects to a PostgreSQL database as a server does, and checks that it has tables and accepts writes. Findings never
 * include the password.
 *
 * @param command The command that uses the database, if it is known.
 */
export async function checkDatabase(
  findings: Findings,
  url: string,
  timeoutMs: number,
  command?: string,
): Promise<void> {
  const open = (writable: boolean) => new PostgresServer(url, { writable, connectTimeoutMs: timeoutMs });
  const server = findings.trying("database URL", () => open(false), "see docs/operators/postgresql.md");
  if (server === undefined) return;
  const about = `database ${server.description}`;
  findings.checked(about);
  let tables: PostgresRow | undefined;
  try {
    tables = await findTables(server, timeoutMs);
  } catch (error) {
    reportConnectionFailure(findings, about, error);
    return;
  }
  if (tables?.has_fog_tables !== true && !CREATORS.has(command ?? "")) {
    if (command === undefined && tables?.has_tables === true) {
      findings.skip(`the tables of ${about}, because it is not a Fog recovery database`);
    } else {
      findings.problem(
        about,
        "the database has no Fog tables",
        "check the database name, load your backup, or for a new Fog, run mobilecoin fog-sql-recovery-db-migrations; a wallet service creates its own tables when it starts",
      );
    }
  }
  if (tables?.has_fog_tables === true) {
    if (tables.has_last_keys !== true) {
      findings.problem(
        about,
        "Fog's tables lack some of their keys, so a dump was loaded only in part",
        "wait if the dump is still loading; otherwise, load a complete dump into a new database (see docs/operators/fog-recovery.md)",
      );
    }
    await checkReplication(findings, about, server, timeoutMs).catch((error: unknown) => {
      findings.problem(
        about,
        `cannot read the replication state: ${reasonOf(error)}`,
        "check that the role may read pg_stat_replication and pg_replication_slots",
      );
    });
  }
  const mayBeReadOnly = command === undefined ? SELECTS_STANDBY.test(url) : READERS.has(command);
  await findTables(open(true), timeoutMs).catch((error: unknown) => {
    findings[mayBeReadOnly ? "warning" : "problem"](
      about,
      `the database does not accept writes: ${reasonOf(error)}`,
      "ingest servers, the overseer and the wallet service need the primary; add its host to the URL, promote the replica, or reset default_transaction_read_only on the primary",
    );
  });
}

/** Checks that a failover cannot lose what Fog serves, and that the standbys catch up within the timeout. */
async function checkReplication(
  findings: Findings,
  about: string,
  server: PostgresServer,
  timeoutMs: number,
): Promise<void> {
  await using session = await server.connect();
  const read = () =>
    abortable(
      readReplication({ query: (statement) => session.query(statement) }),
      AbortSignal.timeout(timeoutMs),
    );
  const seen = await read();
  for (const { problem, fix } of findReplicationRisks(seen)) {
    findings[seen.isStandby ? "warning" : "problem"](
      about,
      `a failover could make phones count a payment twice: ${problem}`,
      `${fix}; see Replication in docs/operators/postgresql.md`,
    );
  }
  const deadline = AbortSignal.timeout(timeoutMs);
  let awaited = findAwaitedStandbys(seen, seen.position);
  while (awaited !== undefined && !deadline.aborted) {
    await sleep(REPLICATION_POLL_MS);
    awaited = findAwaitedStandbys(await read(), seen.position);
  }
  if (awaited === undefined) return;
  findings.problem(
    about,
    `Fog withholds new records and reports, because it is waiting for ${awaited}`,
    "start the standby, or remove it as described under Replication in docs/operators/postgresql.md",
  );
}

/** Checks only that a database accepts a new connection for writing. */
export async function checkDatabaseLogin(findings: Findings, url: string, timeoutMs: number): Promise<void> {
  try {
    await findTables(new PostgresServer(url, { writable: true, connectTimeoutMs: timeoutMs }), timeoutMs);
  } catch (error) {
    reportConnectionFailure(findings, "database", error);
  }
}

function reportConnectionFailure(findings: Findings, about: string, error: unknown): void {
  const isRejected = error instanceof PostgresError && error.code === "Rejected";
  findings.problem(
    about,
    `the database ${isRejected ? "rejected the connection" : "is not responding"}: ${reasonOf(error)}`,
    isRejected
      ? "correct the user, password, database name or sslmode in the URL, or the server's pg_hba.conf; if the database is lost, restore it from a backup"
      : "check that PostgreSQL and any connection pooler are running, and that no firewall blocks them",
  );
}

async function findTables(server: PostgresServer, timeoutMs: number): Promise<PostgresRow | undefined> {
  await using session = await server.connect();
  return (await abortable(session.query(FIND_TABLES), AbortSignal.timeout(timeoutMs)))[0];
}
