/** Helpers for the tests that open released wallet service stores. */
import { randomBytes } from "node:crypto";
import { PostgresServer } from "@mobilecoin-ts/service/postgres";
import { type EngineOptions, openEngineOn } from "../../../packages/wallet/service/src/engine/open-engine.ts";
import type { Connection } from "../../../packages/wallet/service/src/storage/database/program.ts";
import { copyDatabase } from "../../../packages/wallet/service/src/testing/test-database.ts";

/** Creates a database on a server, runs `dump` in it, and returns its URL. `cleanup` drops the database. */
export async function createDatabase(
  server: string,
  cleanup: AsyncDisposableStack,
  dump?: string,
): Promise<string> {
  const execute = async (url: string, sql: string) => {
    await using session = await new PostgresServer(url).connect();
    await session.query(sql);
  };
  const name = `released_${randomBytes(6).toString("hex")}`;
  await execute(server, `CREATE DATABASE ${name}`);
  cleanup.defer(() => execute(server, `DROP DATABASE ${name} WITH (FORCE)`));
  const url = new URL(server);
  url.pathname = name;
  if (dump !== undefined) await execute(url.href, dump);
  return url.href;
}

/** Opens and closes an engine on copies of a database, and yields each copy. The first is cut off after one write, the next after two, and so on. */
export async function* killAtEachWrite(
  original: Connection,
  options: EngineOptions,
): AsyncGenerator<Connection> {
  for (let limit = 1; ; limit++) {
    const copy = await copyDatabase(original);
    let writes = 0;
    const dying: Connection = {
      dialect: copy.dialect,
      read: (query) => copy.read(query),
      transact: (program) =>
        writes++ < limit ? copy.transact(program) : Promise.reject(new Error("killed")),
    };
    try {
      await (await openEngineOn(dying, options)).close();
    } catch (error) {
      if (writes <= limit) throw error;
    }
    yield copy;
    if (writes <= limit) return;
  }
}
