import { findAwaitedStandbys, findReplicationRisks, readReplication } from "@mobilecoin-ts/recovery";
import { PARTIAL_DUMP, readSchemaState } from "@mobilecoin-ts/recovery/internal";
import { abortable, reasonOf, sleep } from "@mobilecoin-ts/runtime";
import { PostgresError, PostgresServer } from "@mobilecoin-ts/service/postgres";
import type { Findings } from "./findings.ts";

/** The commands that only read the database. */
const READERS = new Set(["fog-report-server", "fog-view", "fog-view-store"]);
/** The commands that create their own tables. */
const CREATORS = new Set(["fog-sql-recovery-db-migrations", "wallet-service"]);
/** Matches a connection string that requests a standby, for which a read-only database is only a warning. */
const SELECTS_STANDBY = /target_session_attrs\s*=\s*'?(?:read-only|standby)/;

const REPLICATION_POLL_MS = 100;

const FIND_TABLE =
  "SELECT FROM pg_catalog.pg_tables WHERE schemaname = ANY (pg_catalog.current_schemas(false)) LIMIT 1";

interface Tables {
  readonly fog: Awaited<ReturnType<typeof readSchemaState>>;
  readonly hasAny: boolean;
}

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
  let tables: Tables;
  try {
    tables = await findTables(server, timeoutMs);
  } catch (error) {
    reportConnectionFailure(findings, about, error);
    return;
  }
  if (tables.fog === "absent" && !CREATORS.has(command ?? "")) {
    if (command === undefined && tables.hasAny) {
      findings.skip(`the tables of ${about}, because it is not a Fog recovery database`);
    } else {
      findings.problem(
        about,
        "the database has no Fog tables",
        "check the database name, load your backup, or for a new Fog, run mobilecoin fog-sql-recovery-db-migrations; a wallet service creates its own tables when it starts",
      );
    }
  }
  if (tables.fog === "partial") findings.problem(about, PARTIAL_DUMP.problem, PARTIAL_DUMP.fix);
  if (tables.fog !== "absent") {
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

/** Checks only that a database accepts a new connection for writing, and is not a partly loaded dump. */
export async function checkDatabaseLogin(findings: Findings, url: string, timeoutMs: number): Promise<void> {
  try {
    if (await isPartialDump(url, timeoutMs))
      findings.problem("database", PARTIAL_DUMP.problem, PARTIAL_DUMP.fix);
  } catch (error) {
    reportConnectionFailure(findings, "database", error);
  }
}

/** Returns whether a dump was loaded only in part. Throws if the database does not accept a connection for writing. */
export async function isPartialDump(url: string, timeoutMs: number): Promise<boolean> {
  const server = new PostgresServer(url, { writable: true, connectTimeoutMs: timeoutMs });
  return (await findTables(server, timeoutMs)).fog === "partial";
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

async function findTables(server: PostgresServer, timeoutMs: number): Promise<Tables> {
  await using session = await server.connect();
  const deadline = AbortSignal.timeout(timeoutMs);
  const query = (statement: string) => abortable(session.query(statement), deadline);
  return { fog: await readSchemaState({ query }), hasAny: (await query(FIND_TABLE)).length > 0 };
}
