import { sql } from "kysely";
import { expect, test } from "vitest";
import { SqliteConnection } from "./sqlite.ts";

test("a connection has the settings that commits need to survive a power failure, also on macOS", () => {
  using connection = new SqliteConnection();
  const FULL = 2;
  expect(Number(connection.execute(sql`PRAGMA synchronous`)[0]?.synchronous)).toBe(FULL);
  expect(Number(connection.execute(sql`PRAGMA fullfsync`)[0]?.fullfsync)).toBe(1);
});
