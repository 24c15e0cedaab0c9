import { exportDatabase, importRecords } from "../storage/database/database-copy.ts";
import { type Connection, collect, runSync } from "../storage/database/program.ts";
import { migrate } from "../storage/database/schema.ts";
import { SqliteConnection } from "../storage/database/sqlite.ts";

/** Returns the service's SQLite database, in memory and without a wallet. It outlives the engines that open it. */
export function memoryDatabase(): Connection {
  const database = new SqliteConnection();
  runSync(migrate("sqlite"), (step) => database.execute(step));
  return database;
}

/** Returns a copy of a database, which is not marked as restored. */
export async function copyDatabase(database: Connection): Promise<Connection> {
  const records = await database.transact(() => collect(exportDatabase("sqlite")));
  const copy = memoryDatabase();
  await copy.transact(() => importRecords(records));
  return copy;
}
