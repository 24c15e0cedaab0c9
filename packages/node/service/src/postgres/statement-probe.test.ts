import { expect, test } from "vitest";
import { loadDriver } from "./driver.ts";
import { PostgresError } from "./error.ts";
import { probeStatement } from "./statement-probe.ts";

const pg = await loadDriver();

test.for([
  ["server login has been failing, try again later (server_login_retry)", "absent"],
  ["no more connections allowed (max_client_conn)", "unknown"],
] as const)("interprets PgBouncer's error %j as %s", async ([message, result]) => {
  const cause = new pg.DatabaseError(message, 0, "error");
  const connect = () => Promise.reject(new PostgresError("CannotConnect", message, { cause }));
  expect(await probeStatement(connect, "", new AbortController().signal, () => false)).toBe(result);
});
