import { execFileSync } from "node:child_process";
import { postgresProgram } from "../../testkit/postgres/temporary-postgres.ts";

/** Returns a PostgreSQL database as SQL that any client can run. */
export function dumpDatabase(url: string): string {
  const flags = ["--inserts", "--no-owner", "--no-privileges"];
  const dump = execFileSync(postgresProgram("pg_dump"), [...flags, url], { encoding: "utf8" });
  // Session settings differ between server versions, and only psql understands backslash commands.
  return dump.replace(/^(--.*|\\.*|SET .*|SELECT pg_catalog\.set_config.*|)\n/gm, "");
}
