/** Breaks connections to a real server, directly and through PgBouncer. */
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { promisify } from "node:util";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { sleep } from "@mobilecoin-ts/runtime";
import { MetricsRegistry } from "@mobilecoin-ts/service";
import { PostgresServer, type PostgresServerOptions } from "@mobilecoin-ts/service/postgres";
import { selfSigned } from "@mobilecoin-ts/service/testing";
import { afterAll, beforeAll, describe, test } from "vitest";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { startRelay } from "../../testkit/network/relay.ts";
import {
  hasPostgres,
  type TemporaryPostgres,
  temporaryPostgres,
} from "../../testkit/postgres/temporary-postgres.ts";
import { hasPgBouncer, startPgBouncer } from "./pgbouncer.ts";

const LOST = { code: "ConnectionLost", retryable: true };
const SILENT = { ...LOST, cause: { message: "the server stopped responding" } };
const NO_PGBOUNCER = "PgBouncer is not installed";

/** Returns the PgBouncer settings that the manual recommends. */
function manualSettings(): string[] {
  const manual = readFileSync(new URL("../../../docs/operators/postgresql.md", import.meta.url), "utf8");
  const settings = /^\[pgbouncer\]\n([^`]+)/m.exec(manual)?.[1];
  if (settings === undefined) throw new Error("the manual has no PgBouncer settings");
  // The TCP settings are specific to Linux.
  return process.platform === "linux" ? settings.split("\n") : [];
}

/** TLS is off by default, so that the relay can recognize statements. */
const urlOf = (port: number) => `postgres://postgres@127.0.0.1:${port}/postgres?sslmode=disable`;
const open = (port: number, options?: PostgresServerOptions) =>
  new PostgresServer(urlOf(port), options).connect();
const randomKey = () => crypto.getRandomValues(new Uint8Array(32));

describe.skipIf(!hasPostgres())("PostgreSQL", () => {
  let postgres: TemporaryPostgres;
  let serverPort = 0;
  let nextLock = 0;

  beforeAll(async () => {
    [serverPort = 0] = await freePorts(1);
    const { cert, key } = selfSigned("localhost");
    postgres = temporaryPostgres(undefined, {
      port: serverPort,
      settings: ["fsync = off", "ssl = on"],
      files: { "server.crt": cert, "server.key": key },
    });
    await using database = RecoveryDatabase.onServer({ url: postgres.url });
    await database.migrate();
  });
  afterAll(() => postgres[Symbol.dispose]());

  describe.concurrent.each(["directly", "through PgBouncer"])("%s", (route) => {
    const resources = new AsyncDisposableStack();
    const isPooled = route !== "directly";
    const check = test.skipIf(isPooled && !hasPgBouncer());
    let port = 0;

    beforeAll(async () => {
      port =
        isPooled && hasPgBouncer()
          ? resources.use(await startPgBouncer(serverPort, ...manualSettings())).port
          : serverPort;
    });
    afterAll(() => resources.disposeAsync());

    check("waits for a slow statement and for a lock", async ({ expect }) => {
      const lock = `SELECT pg_advisory_xact_lock(${nextLock++})`;
      await using slow = await open(port);
      await using blocked = await open(port);
      let waiting: Promise<unknown> = Promise.resolve();
      await slow.transaction(async (queries) => {
        await queries.query(lock);
        waiting = blocked.query(lock);
        await queries.query("SELECT pg_sleep($1)", [6]);
      });
      await expect(waiting).resolves.toHaveLength(1);
    });

    check("drops a silent connection and releases its locks", async ({ expect }) => {
      const lock = `SELECT pg_advisory_xact_lock(${nextLock++})`;
      using relay = await startRelay(port);
      await using session = await open(relay.port, { idleInTransactionMs: 3_600_000 });
      relay.silenceAfter(lock);
      await expect(session.transaction((queries) => queries.query(lock))).rejects.toMatchObject(SILENT);
      expect(await session.closed).toMatchObject(SILENT);
      await using other = await open(port);
      await other.query(lock);
    });

    check(
      "drops the connection to a host that has vanished, which then ends the transaction",
      async ({ expect }) => {
        const lock = `SELECT pg_advisory_xact_lock(${nextLock++})`;
        using relay = await startRelay(port);
        await using session = await open(relay.port, { idleInTransactionMs: 5000 });
        const abandoned = session.transaction(async (queries) => {
          await queries.query(lock);
          relay.silenceAll();
        });
        await expect(abandoned).rejects.toMatchObject(SILENT);
        await using other = await open(port);
        await other.query(lock);
      },
    );

    check("stores a block once if the response to its commit is lost", async ({ expect }) => {
      using relay = await startRelay(port);
      await using database = RecoveryDatabase.onServer({ url: urlOf(relay.port) });
      const ingressPublicKey = randomKey();
      relay.silenceAfter("COMMIT");
      const startBlock = await database.newIngressKey(ingressPublicKey, 0n);
      const invocation = { ingressPublicKey, egressPublicKey: randomKey(), rngVersion: 0, startBlock };
      const block = { blockIndex: startBlock, cumulativeTxoCount: 1n, signatureTimestamp: 1n, records: [] };
      relay.silenceAfter("COMMIT");
      expect(await database.addBlock(invocation, block)).toMatchObject({ kind: "added" });
      expect(await database.blocksOfKey(ingressPublicKey, startBlock, 10)).toEqual([block]);
    });

    check("keeps the session after a statement error", async ({ expect }) => {
      await using session = await open(port);
      await expect(session.query("SELECT 1 / 0")).rejects.toMatchObject({
        code: "Statement",
        data: { sqlState: "22012" },
        retryable: false,
      });
      const swallowed = session.transaction((queries) => queries.query("SELECT 1 / 0").catch(() => {}));
      await expect(swallowed).rejects.toMatchObject({ code: "Statement", data: { sqlState: "25P02" } });
      const [row] = await session.query("SELECT $1::bytea AS bytes, $2::int8 AS n", [
        Uint8Array.of(1, 2),
        2n ** 60n,
      ]);
      expect(row).toEqual({ bytes: Buffer.of(1, 2), n: String(2n ** 60n) });
    });

    check("treats a terminated backend and a demoted primary as lost connections", async ({ expect }) => {
      for (const statement of [
        "SELECT pg_terminate_backend(pg_backend_pid())",
        "SET TRANSACTION READ ONLY; CREATE TABLE rejected ()",
      ]) {
        await using session = await open(port);
        await expect(session.transaction((queries) => queries.query(statement))).rejects.toMatchObject(LOST);
        expect(session.isOpen).toBe(false);
      }
    });

    check("closes a silent session and fails its statement", async ({ expect }) => {
      using relay = await startRelay(port);
      const [busy, idle] = await Promise.all([open(relay.port), open(relay.port)]);
      relay.silenceAll();
      const pending = expect(busy.query("SELECT 1")).rejects.toMatchObject(LOST);
      await sleep(0);
      await Promise.all([busy.close(), idle.close(), pending]);
      expect(await busy.closed).toBeUndefined();
    });

    check("shares few connections between many callers", async ({ expect }) => {
      const name = `pool${nextLock++}`;
      const url = `${urlOf(port)}&application_name=${name}`;
      await using database = RecoveryDatabase.onServer({ url, maxConnections: 2, idleTimeout: 3 });
      await Promise.all(Array.from({ length: 20 }, () => database.reports()));
      if (isPooled) return;
      await using session = await open(port);
      const connections = () =>
        session.query("SELECT 1 FROM pg_stat_activity WHERE application_name = $1", [name]);
      expect((await connections()).length).toBeLessThanOrEqual(2);
      await expect.poll(connections).toEqual([]);
    });
  });

  test.concurrent.for(["track_activities%3Doff", "role%3Dpg_read_all_data"])(
    "waits for a slow statement that %s hides",
    async (setting, { expect }) => {
      await using session = await new PostgresServer(`${urlOf(serverPort)}&options=-c${setting}`).connect();
      await expect(session.query("SELECT pg_sleep(6)")).resolves.toHaveLength(1);
    },
  );

  test.concurrent.for([
    ["TLS", (port: number) => `${urlOf(port)}&sslmode=require`],
    ["plain", urlOf],
  ] as const)(
    "drops a %s connection that goes silent after it has been idle",
    async ([, url], { expect }) => {
      using relay = await startRelay(serverPort);
      await using session = await new PostgresServer(url(relay.port)).connect();
      await session.query("SELECT repeat('x', 4000000), pg_sleep(4)");
      await sleep(2500);
      relay.silence();
      await expect(session.query("SELECT 1")).rejects.toMatchObject(SILENT);
    },
  );

  test.concurrent("treats PgBouncer's 08P01 as a lost connection", async ({ expect, skip }) => {
    skip(!hasPgBouncer(), NO_PGBOUNCER);
    await using pooler = await startPgBouncer(serverPort, "query_timeout = 0.1");
    await using session = await open(pooler.port);
    await expect(session.query("SELECT pg_sleep(60)")).rejects.toMatchObject({
      ...LOST,
      cause: { code: "08P01" },
    });
  });

  test.concurrent("waits for a slow statement that occupies PgBouncer's only connection", async ({
    expect,
    skip,
  }) => {
    skip(!hasPgBouncer(), NO_PGBOUNCER);
    await using pooler = await startPgBouncer(serverPort, "default_pool_size = 1");
    await using session = await open(pooler.port);
    await expect(session.query("SELECT pg_sleep(11)")).resolves.toHaveLength(1);
  });

  test.concurrent("reports a server that is frozen behind PgBouncer", async ({ expect, skip }) => {
    skip(!hasPgBouncer(), NO_PGBOUNCER);
    using relay = await startRelay(serverPort);
    await using resources = new AsyncDisposableStack();
    // PgBouncer stops first, which fails the pending statement that the database client would wait for.
    await using pooler = await startPgBouncer(relay.port, ...manualSettings());
    const options = { url: urlOf(pooler.port), metrics: new MetricsRegistry() };
    const database = resources.use(RecoveryDatabase.onServer(options));
    await database.reports();
    relay.silenceAll();
    // The statement itself is only abandoned after 60 seconds.
    await expect.poll(() => database.isReachable, { timeout: 40_000 }).toBe(false);
  });

  test.concurrent("an empty parameter overrides the process's environment", async ({ expect }) => {
    const script = `
      const { PostgresServer } = await import(${JSON.stringify(import.meta.resolve("@mobilecoin-ts/service/postgres"))});
      await using session = await new PostgresServer("${urlOf(serverPort)}&options=&application_name=").connect();
      const [row] = await session.query("SELECT current_setting('search_path') || current_setting('application_name') AS settings");
      console.log(row.settings);`;
    const env = { PGOPTIONS: "-c search_path=other", PGAPPNAME: "other" };
    const { stdout } = await promisify(execFile)(
      process.execPath,
      ["--input-type=module", "--eval", script],
      { env },
    );
    expect(stdout).toBe('"$user", public\n');
  });

  test("a writer follows a failover to another of the URL's hosts", async ({ expect }) => {
    const [standbyPort = 0] = await freePorts(1);
    const standby = postgres.startStandby(standbyPort);
    const url = `postgres://postgres@127.0.0.1:${standbyPort},127.0.0.1:${serverPort}/postgres`;
    await using database = RecoveryDatabase.onServer({ url, writable: true });
    await database.newIngressKey(randomKey(), 0n);
    postgres.stop();
    await expect(database.reports()).rejects.toMatchObject({ code: "Connection", retryable: true });
    expect(database.isReachable).toBe(false);
    standby.promote();
    await database.newIngressKey(randomKey(), 0n);
    expect(database.isReachable).toBe(true);
  });
});
