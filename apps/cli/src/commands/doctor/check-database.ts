import { abortable, reasonOf } from "@mobilecoin-ts/runtime";
import { PostgresError, PostgresServer } from "@mobilecoin-ts/service/postgres";
import type { Findings } from "./findings.ts";

/** Connects to a PostgreSQL database as a server does, and runs a query. Findings never include the password. */
export async function checkDatabase(findings: Findings, url: string, timeoutMs: number): Promise<void> {
  const open = (writable: boolean) => new PostgresServer(url, { writable, connectTimeoutMs: timeoutMs });
  const server = findings.trying("database URL", () => open(false), "see docs/operators/postgresql.md");
  if (server === undefined) return;
  const about = `database ${server.description}`;
  findings.checked(about);
  try {
    await query(server, timeoutMs);
  } catch (error) {
    const isRejected = error instanceof PostgresError && error.code === "Rejected";
    findings.problem(
      about,
      `the database ${isRejected ? "rejected the connection" : "is not responding"}: ${reasonOf(error)}`,
      isRejected
        ? "correct the user, password, database name or sslmode in the URL, or the server's pg_hba.conf"
        : "check that PostgreSQL and any connection pooler are running, and that no firewall blocks them",
    );
    return;
  }
  await query(open(true), timeoutMs).catch((error: unknown) => {
    findings.warning(
      about,
      `the database does not accept writes: ${reasonOf(error)}`,
      "ingest servers, the overseer and the wallet service need the primary; add its host to the URL, or promote the replica",
    );
  });
}

async function query(server: PostgresServer, timeoutMs: number): Promise<void> {
  await using session = await server.connect();
  await abortable(session.query("SELECT 1"), AbortSignal.timeout(timeoutMs));
}
