import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import type { SqlValue, System } from "./protocol.ts";

type Databases = Pick<System, "openDatabase" | "execute" | "query" | "closeDatabase"> & Disposable;

/** Returns one app process's SQLite connections. Disposing of them rolls back open transactions, as a kill does. */
export function databasesIn(directory: string): Databases {
  const connections: DatabaseSync[] = [];
  return {
    openDatabase: (name) => connections.push(new DatabaseSync(join(directory, name))) - 1,
    execute: (connection, source) => connections[connection]!.exec(source),
    query(connection, source, parameters, isPositional) {
      const database = connections[connection]!;
      const statement = database.prepare(source);
      const rows = isPositional ? statement.all(...Object.values(parameters)) : statement.all(parameters);
      const totals = database.prepare("SELECT changes() AS changes, last_insert_rowid() AS id").get();
      return {
        columns: statement.columns().map(({ name }) => name),
        rows: rows.map((row) => Object.values(row) as SqlValue[]),
        changes: Number(totals?.changes),
        lastInsertRowId: Number(totals?.id),
      };
    },
    closeDatabase: (connection) => connections[connection]!.close(),
    [Symbol.dispose]() {
      for (const database of connections) if (database.isOpen) database.close();
    },
  };
}
