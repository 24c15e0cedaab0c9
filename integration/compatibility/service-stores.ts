/** Helpers for the tests that open released wallet service stores. */
import crypto, { randomBytes } from "node:crypto";
import { syncBuiltinESMExports } from "node:module";
import { PostgresServer } from "@mobilecoin-ts/service/postgres";
import { vi } from "vitest";
import { type EngineOptions, openEngineOn } from "../../packages/wallet/service/src/engine/open-engine.ts";
import type { Connection } from "../../packages/wallet/service/src/storage/database/program.ts";
import { copyDatabase } from "../../packages/wallet/service/src/testing/test-database.ts";

/** Hashes identical inputs only once, because deriving a store's key takes half a second. Returns a function that undoes this. */
export function cacheScrypt(): () => void {
  const { scrypt } = crypto;
  const keys = new Map<string, Buffer>();
  const spy = vi.spyOn(crypto, "scrypt").mockImplementation((password, salt, length, options, done) => {
    const inputs = JSON.stringify([password, salt, length, options]);
    const known = keys.get(inputs);
    if (known !== undefined) {
      setImmediate(() => done(null, Buffer.from(known)));
      return;
    }
    scrypt(password, salt, length, options, (error, key) => {
      if (error === null) keys.set(inputs, Buffer.from(key));
      done(error, key);
    });
  });
  syncBuiltinESMExports();
  return () => {
    spy.mockRestore();
    syncBuiltinESMExports();
  };
}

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
