import { sql } from "kysely";
import { expect, test } from "vitest";
import { qualify } from "./builder.ts";
import { migrate } from "./schema.ts";
import { SqliteConnection } from "./sqlite.ts";

test.each([
  ["outputs", "state = '' AND token = ''", "(state=? AND token=?)"],
  ["outputs", "account = '' AND key IN ('a', 'b')", "(key=? AND account=?)"],
  [
    "outputs",
    "state = '' AND token = '' AND subaddress = '' AND seq > 0 AND seq < 9",
    "(subaddress=? AND state=?",
  ],
  ["outputs", "state = '' AND subaddress = '' AND received_in = ''", "(received_in=?)"],
  ["logs", "account = '' AND state = '' AND seq > 0 AND seq < 9", "(account=? AND state=?"],
] as const)("SQLite finds %s where %s through the most selective index", async (table, where, index) => {
  using connection = new SqliteConnection();
  await connection.transact(() => migrate("sqlite"));
  const query = `SELECT * FROM ${qualify(table)} WHERE ${where} ORDER BY seq DESC LIMIT 200`;
  const [plan] = await connection.read(sql.raw(`EXPLAIN QUERY PLAN ${query}`));
  expect(plan?.detail).toContain(index);
});
