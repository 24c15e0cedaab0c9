import { boolOf, type Queries } from "./sql.ts";

/** The explanation that every command prints for a partly loaded dump. */
export const PARTIAL_DUMP = {
  problem: "Fog's tables lack some of their keys, so a dump was loaded only in part",
  fix: "wait if the dump is still loading; otherwise, load a complete dump into a new database (see docs/operators/fog-restore-database.md#restore-without-an-archive)",
};

// A dump starts with the types, and ends with the foreign keys, sorted by table, so those of `user_events` come last.
// A migration creates all of them in one transaction.
const FIND_OBJECTS = `SELECT
  pg_catalog.to_regtype('user_event_type') IS NOT NULL OR pg_catalog.to_regclass('ingress_keys') IS NOT NULL AS has_first,
  (SELECT count(*) >= 2 FROM pg_catalog.pg_constraint
    WHERE conrelid = pg_catalog.to_regclass('user_events') AND contype = 'f') AS has_last`;

/** Returns how much of Fog's schema a database has. It is `partial` only if a dump is still loading or was truncated. */
export async function readSchemaState(queries: Queries): Promise<"absent" | "partial" | "complete"> {
  const [row = {}] = await queries.query(FIND_OBJECTS);
  if (boolOf(row, "has_last")) return "complete";
  return boolOf(row, "has_first") ? "partial" : "absent";
}
