import { mkdtempDisposableSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { AccountKey } from "@mobilecoin-ts/account";
import { utf8 } from "@mobilecoin-ts/crypto";
import { readLmdbStore } from "@mobilecoin-ts/sdk/files";
import { storeChecks } from "@mobilecoin-ts/sdk/testing";
import { MetricsRegistry } from "@mobilecoin-ts/service";
import { PostgresServer } from "@mobilecoin-ts/service/postgres";
import {
  acceptLostWrites,
  backUpWalletService,
  changeWalletServicePassphrase,
  restoreWalletService,
  startWalletService,
  type WalletServiceOptions,
  walletServiceExists,
} from "@mobilecoin-ts/wallet-service";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { acquireLease } from "../../../packages/wallet/service/src/storage/database/acquire-lease.ts";
import { LastWrite } from "../../../packages/wallet/service/src/storage/database/last-write.ts";
import { LeasedConnection } from "../../../packages/wallet/service/src/storage/database/postgres.ts";
import { RecordStore } from "../../../packages/wallet/service/src/storage/database/record-store.ts";
import { WalletDatabase } from "../../../packages/wallet/service/src/storage/database/wallet-database.ts";
import { ledgerOfStrangers, MOB, synced } from "../../../packages/wallet/service/src/testing/test-engine.ts";
import { startRelay } from "../../testkit/network/relay.ts";
import {
  hasPostgres,
  type TemporaryPostgres,
  temporaryPostgres,
} from "../../testkit/postgres/temporary-postgres.ts";
import { extractArchive } from "../compatibility/released.ts";

/** A lease that does not expire or need renewal during a test. */
const LONG_LEASE_MS = 3_600_000;

describe.skipIf(!hasPostgres())("a wallet service store in PostgreSQL", () => {
  const directory = mkdtempDisposableSync(join(tmpdir(), "wallet-store-"));
  const network = ledgerOfStrangers();
  let postgres: TemporaryPostgres;
  let port = 0;
  let databases = 0;

  beforeAll(async () => {
    [port = 0] = await freePorts(1);
    postgres = temporaryPostgres(undefined, { port, settings: ["fsync = off"] });
  });
  afterAll(() => {
    postgres[Symbol.dispose]();
    directory.remove();
  });

  async function sql(url: string, statement: string): Promise<void> {
    await using session = await new PostgresServer(url).connect();
    await session.query(statement);
  }

  /** Creates a database, and returns a function that returns its URL on the server's port or on a relay's. */
  async function newDatabase(): Promise<(onPort?: number) => string> {
    const name = `wallet_${databases++}`;
    await sql(postgres.url, `CREATE DATABASE ${name}`);
    return (onPort = port) => `postgres://postgres@127.0.0.1:${onPort}/${name}`;
  }

  const newFolder = () => mkdtempSync(join(directory.path, "service-"));

  async function holdLease(url: string, durationMs = LONG_LEASE_MS) {
    await using parts = new AsyncDisposableStack();
    const database = parts.use(new WalletDatabase(url));
    const lease = parts.use(
      await acquireLease(database, { durationMs, isStandby: true, lastWrite: new LastWrite(newFolder()) }),
    );
    const connection = await LeasedConnection.open(lease, async () => {});
    const held = parts.move();
    return {
      lease,
      store: new RecordStore(connection),
      [Symbol.asyncDispose]: () => held.disposeAsync(),
    };
  }

  const start = (url: string | undefined, options: Partial<WalletServiceOptions> = {}) =>
    startWalletService({
      ...{
        folder: newFolder(),
        passphrase: "green cup",
        scryptCostLog2: 4,
        network,
        port: 0,
        noApiKey: true,
      },
      ...(url && { database: { url } }),
      ...options,
    });

  const readReady = async (url: string) => (await fetch(`${url}/ready`)).json();

  test.for(storeChecks)("$name", async ({ run }) => {
    await using held = await holdLease((await newDatabase())());
    await run(() => held.store);
  });

  test.for(["UPDATE counter", "COMMIT"])(
    "applies a transaction once if the response to %s is lost",
    async (statement) => {
      using relay = await startRelay(port);
      await using held = await holdLease((await newDatabase())(relay.port));
      await held.lease.write((queries) => queries.query("CREATE TABLE counter AS SELECT 0 AS n"));
      relay.silenceAfter(statement);
      const increment = () =>
        held.lease.write((queries) => queries.query("UPDATE counter SET n = n + 1 RETURNING n"));
      expect([await increment(), await increment()]).toEqual([[{ n: 1 }], [{ n: 2 }]]);
      expect(held.lease.lost.aborted).toBe(false);
    },
  );

  test.for(["get", "update"] as const)(
    "rejects %s from a holder that has not noticed a takeover",
    async (method) => {
      const url = (await newDatabase())();
      await using paused = await holdLease(url);
      await sql(url, "UPDATE wallet_service_lease SET duration_ms = 0");
      await using successor = await holdLease(url);
      await successor.store.update("a", () => utf8("new"));
      const stale =
        method === "get"
          ? paused.store.get("a")
          : paused.lease.write((queries) => queries.query("DELETE FROM wallet_service_records"));
      await expect(stale).rejects.toThrow(/lease/);
      expect(paused.lease.lost.reason).toMatchObject({ code: "LeaseLost" });
      await paused[Symbol.asyncDispose]();
      expect(await successor.store.get("a")).toEqual(utf8("new"));
    },
  );

  test("keeps the lease if a read times out or a write has an invalid value", async () => {
    const url = (await newDatabase())();
    await using held = await holdLease(url);
    const read = (sql: string) => held.lease.read({ sql, parameters: [] });
    const rejected = { code: "StoreUnavailable" };
    await read("SELECT set_config('statement_timeout', '500', false)");
    await expect(read("SELECT pg_sleep(60)")).rejects.toMatchObject(rejected);
    const invalid = held.lease.write((queries) => queries.query("SELECT $1::text", ["\0"]));
    await expect(invalid).rejects.toMatchObject(rejected);
    await held.store.update("a", () => utf8("written"));
    expect(await held.store.get("a")).toEqual(utf8("written"));
  });

  test("passes the doubt about an old failure to the next service, which can cancel the payment", async () => {
    const network = ledgerOfStrangers();
    const [original, restored] = [(await newDatabase())(), (await newDatabase())()];
    const backup = join(newFolder(), "backup");
    const payees = [{ to: AccountKey.random().defaultSubaddress, amount: { value: MOB, tokenId: 0n } }];
    const order = { payees, idempotencyKey: "old" };
    {
      await using lost = await start(original, { network });
      const account = await lost.engine.createAccount();
      network.fund(account.mainAddress, [5n * MOB]);
      await synced(lost.engine, network);
      const { log } = await account.build({ ...order, tombstoneBlock: account.nextBlockIndex + 1n });
      network.append([]);
      await expect.poll(() => lost.engine.reads.transactionLog(log.id)).toMatchObject({ status: "failed" });
      await backUpWalletService({ databaseUrl: original }, backup);
    }
    await restoreWalletService(backup, { databaseUrl: restored });
    await (await start(restored, { network })).close();
    await using next = await start(restored, { network, standby: {} });
    await synced(next.engine, network);
    const account = next.engine.accounts[0]!;
    const log = await account.pay(order);
    expect([log.doubt?.hadFailedInBackup, next.engine.syncStatus.restoreBlocksRemaining]).toEqual([
      true,
      50n,
    ]);
    expect(network.proposed).toEqual([]);
    await account.cancel("old");
    await expect.poll(() => next.engine.reads.transactionLog(log.id)).toMatchObject({ status: "failed" });
  });

  test("gives up the lease if the database's disk is full", async () => {
    await using held = await holdLease((await newDatabase())());
    const write = held.lease.write((queries) => queries.query("DO 'BEGIN RAISE disk_full; END'"));
    await expect(write).rejects.toMatchObject({ code: "LeaseLost" });
  });

  test("stops a holder that is cut off before its standby starts", async () => {
    const urlOn = await newDatabase();
    using relay = await startRelay(port);
    await using isolated = await holdLease(urlOn(relay.port), 3_000);
    relay.silenceAll();
    await using successor = await holdLease(urlOn());
    expect([isolated.lease.lost.aborted, successor.lease.lost.aborted]).toEqual([true, false]);
  });

  test.for(["within the lease", "after a restart"])(
    "blocks every service if a failover loses writes, and the holder reconnects %s",
    async (moment) => {
      const url = (await newDatabase())();
      const folder = newFolder();
      await using active = await start(url, { folder });
      const account = await active.engine.createAccount();
      const replica = postgres.startLaggingReplica();
      await account.assignAddress("lost");
      if (moment === "after a restart") await active.close();
      replica.promote();
      if (moment === "within the lease") await expect.poll(() => active.leaseLost.aborted).toBe(true);
      await active.close();

      // In the first case, the next service has never seen the database, and relies on the flag that the holder set.
      const metrics = new MetricsRegistry();
      const waiting = start(url, { folder: moment === "after a restart" ? folder : newFolder(), metrics });
      await expect.poll(() => metrics.text()).toMatch(/^wallet_service_database_lost_writes 1$/m);
      expect([await acceptLostWrites(url), await acceptLostWrites(url)]).toEqual([true, false]);
      await using resumed = await waiting;
      expect(resumed.engine.accounts).toMatchObject([{ nextSubaddressIndex: 2n }]);
      const restored = resumed.engine.account(account.id);
      await expect(restored.assignAddress("new")).rejects.toThrow("set_next_subaddress_index");
      await restored.setNextSubaddressIndex(3n);
      expect(await restored.assignAddress("new")).toMatchObject({ subaddressIndex: 3n });
    },
  );

  test.for(["is empty", "has diverged"])(
    "does not use a database that %s since the last run",
    async (state) => {
      const [url, otherUrl] = [(await newDatabase())(), (await newDatabase())()];
      const folder = newFolder();
      await (await start(url, { folder })).close();
      if (state === "has diverged") {
        await using other = await start(otherUrl, { passphrase: "red cup" });
        await other.engine.createAccount();
      }
      const [metrics, stop] = [new MetricsRegistry(), new AbortController()];
      const waiting = start(otherUrl, { folder, metrics, standby: { signal: stop.signal } });
      await expect.poll(() => metrics.text()).toMatch(/^wallet_service_database_lost_writes 1$/m);
      stop.abort();
      await expect(waiting).rejects.toBe(stop.signal.reason);
      await using _ = await start(url, { folder });
    },
  );

  test("serves although connecting takes longer than the lease lasts", async () => {
    using deadHost = await startRelay(port);
    deadHost.silenceAll();
    const url = `${(await newDatabase())().replace("@", `@127.0.0.1:${deadHost.port},`)}?connect_timeout=3`;
    await using held = await holdLease(url, 4_000);
    await held.store.update("a", () => utf8("written"));
    expect(held.lease.lost.aborted).toBe(false);
  });

  test("reports a write that is never confirmed, and can be interrupted", async () => {
    const url = (await newDatabase())();
    await (await start(url)).close();
    await using session = await new PostgresServer(url).connect();
    await session.query("BEGIN; UPDATE wallet_service_lease SET version = version");
    const [metrics, stop] = [new MetricsRegistry(), new AbortController()];
    const waiting = start(url, { metrics, standby: { signal: stop.signal } });
    await expect.poll(() => metrics.text()).toMatch(/^wallet_service_database_up 1$/m);
    await expect.poll(() => metrics.text()).toMatch(/^wallet_service_database_up 0$/m);
    stop.abort();
    await expect(waiting).rejects.toBe(stop.signal.reason);
  });

  test("continues across a database restart", async () => {
    await using held = await holdLease((await newDatabase())());
    await held.store.update("a", () => utf8("before"));
    postgres.stop();
    const updating = held.store.update("a", () => utf8("after"));
    postgres.start();
    await updating;
    expect(await held.store.get("a")).toEqual(utf8("after"));
  });

  test("rejects a second service, and hands over to a standby", async () => {
    const url = (await newDatabase())();
    await using active = await start(url);
    const { id } = await active.engine.createAccount();
    await expect(start(url)).rejects.toMatchObject({ code: "InUse" });
    const waiting = start(url, { standby: {} });
    await active.close();
    await using standby = await waiting;
    expect(standby.engine.accounts).toMatchObject([{ id }]);
  });

  test("creates no table without an API key", async () => {
    const url = (await newDatabase())();
    await expect(start(url, { noApiKey: false, standby: {} })).rejects.toMatchObject({
      code: "ApiKeyRequired",
    });
    await using database = new WalletDatabase(url);
    expect(await database.hasTables()).toBe(false);
  });

  test("stops a standby without MC_API_KEY as soon as the last stored key is revoked", async () => {
    const url = (await newDatabase())();
    await using active = await start(url, { apiKey: "operator" });
    const manage = async (path: string, body: object) => {
      const headers = { "content-type": "application/json", "x-api-key": "operator" };
      return (await fetch(active.url + path, { method: "POST", headers, body: JSON.stringify(body) })).json();
    };
    const { key } = await manage("/keys", { name: "shop", scopes: ["read"] });
    const [standbyPort = 0] = await freePorts(1);
    const standby = start(url, { noApiKey: false, standby: {}, port: standbyPort });
    const rejected = expect(standby).rejects.toMatchObject({ code: "ApiKeyRequired" });
    await expect.poll(() => readReady(`http://127.0.0.1:${standbyPort}`)).toMatchObject({ state: "standby" });
    await manage("/keys/revoke", { id: key.id });
    await rejected;
  });

  test("lets only a standby wait for an unreachable database before it finds the API keys", async () => {
    const [closedPort = 0, standbyPort = 0] = await freePorts(2);
    const url = (await newDatabase())(closedPort);
    await expect(start(url, { noApiKey: false })).rejects.toMatchObject({ name: "PostgresError" });
    const standby = start(url, { noApiKey: false, standby: {}, port: standbyPort });
    const rejected = expect(standby).rejects.toMatchObject({ code: "ApiKeyRequired" });
    await expect
      .poll(() => readReady(`http://127.0.0.1:${standbyPort}`))
      .toMatchObject({ state: "database_unreachable" });
    using _ = await startRelay(port, { port: closedPort });
    await rejected;
  });

  test("reports a failed renewal in /health and /ready, but not in /active", async () => {
    const [relayPort = 0] = await freePorts(1);
    using first = await startRelay(port, { port: relayPort });
    const url = (await newDatabase())(relayPort);
    await using service = await start(url, { database: { url, leaseMs: 60_000 } });
    const readStatuses = () =>
      Promise.all(
        ["health", "ready", "active"].map(async (page) => (await fetch(`${service.url}/${page}`)).status),
      );
    await expect.poll(readStatuses).toEqual([200, 200, 200]);

    first[Symbol.dispose]();
    await expect.poll(readStatuses).toEqual([503, 503, 200]);
    expect(await readReady(service.url)).toMatchObject({ is_ready: false, state: "storeUnavailable" });

    using _ = await startRelay(port, { port: relayPort });
    await expect.poll(readStatuses).toEqual([200, 200, 200]);
    await service.close();
  });

  test("reports the first failed write, long before a renewal is overdue", async () => {
    const [relayPort = 0] = await freePorts(1);
    using first = await startRelay(port, { port: relayPort });
    await using held = await holdLease((await newDatabase())(relayPort));
    first[Symbol.dispose]();
    const write = held.lease.write((queries) => queries.query("SELECT 1"));
    await expect.poll(() => held.lease.findProblem()).toContain("not being renewed");

    using _ = await startRelay(port, { port: relayPort });
    await write;
    expect(held.lease.findProblem()).toBeUndefined();
  });

  test("reports a renewal that gets no response, while the lease is still held", async () => {
    using relay = await startRelay(port);
    await using held = await holdLease((await newDatabase())(relay.port), 15_000);
    await expect.poll(() => held.lease.findProblem()).toBeUndefined();
    relay.silenceAll();
    await expect.poll(() => held.lease.findProblem()).toContain("not being renewed");
    expect(held.lease.lost.aborted).toBe(false);
  });

  test("stops a standby as soon as its passphrase is outdated", async () => {
    const databaseUrl = (await newDatabase())();
    await using active = await start(databaseUrl);
    const waiting = expect(start(databaseUrl, { standby: {} })).rejects.toMatchObject({
      code: "WrongPassphrase",
    });
    await changeWalletServicePassphrase({ databaseUrl }, "green cup", "red cup");
    await waiting;
    await active.close();
    await using _ = await start(databaseUrl, { passphrase: "red cup" });
  });

  test("moves a wallet from a directory to a database and back", async () => {
    const databaseUrl = (await newDatabase())();
    const [folder, back, file] = [
      join(directory.path, "old"),
      join(directory.path, "back"),
      join(directory.path, "file"),
    ];
    await using original = await start(undefined, { folder });
    const { id } = await original.engine.createAccount();
    await original.close();
    await expect(start(databaseUrl, { folder })).rejects.toThrow(/is empty, but .* contains a wallet/);

    const count = await backUpWalletService(folder, file);
    const backup = readFileSync(file);
    writeFileSync(file, backup.subarray(0, -1));
    await expect(restoreWalletService(file, { databaseUrl })).rejects.toMatchObject({
      code: "BackupDamaged",
    });
    expect(await walletServiceExists({ databaseUrl })).toBe(false);
    writeFileSync(file, backup);
    await restoreWalletService(file, { databaseUrl });
    // The restore adds its mark.
    expect(await backUpWalletService({ databaseUrl }, file)).toBe(count + 1);

    await using moved = await start(databaseUrl, { folder });
    await expect(restoreWalletService(file, { databaseUrl })).rejects.toMatchObject({ code: "FolderTaken" });
    const second = await moved.engine.createAccount();
    await backUpWalletService({ databaseUrl }, file);
    await restoreWalletService(file, back);
    await using returned = await start(undefined, { folder: back });
    expect(returned.engine.accounts).toMatchObject([{ id }, { id: second.id }]);
  });

  test("migrates the records of release 0.3, and fences that release out", async () => {
    const url = (await newDatabase())();
    const released = newFolder();
    extractArchive(fileURLToPath(new URL("../releases/0.3", import.meta.url)), "wallet-data.tar", released);
    await using database = new WalletDatabase(url);
    await database.prepare();
    await sql(url, "UPDATE wallet_service_lease SET format = 1");
    for await (const { name, bytes } of readLmdbStore(join(released, "service/wallet")))
      await database.use("write", (session) =>
        session.query("INSERT INTO wallet_service_records VALUES ($1, $2)", [name, bytes]),
      );
    const readFormat = () => database.read("SELECT format FROM wallet_service_lease");
    await expect(start(url)).rejects.toMatchObject({ code: "WrongPassphrase" });
    expect(await readFormat()).toEqual([{ format: 1 }]);

    await using service = await start(url, { passphrase: "released" });
    expect(await readFormat()).toEqual([{ format: 2 }]);
    const { engine } = service;
    const logs = await Array.fromAsync(engine.reads.transactionLogs());
    expect(logs).toMatchObject([{ idempotencyKey: "withdrawal-1", status: "succeeded" }]);
    const addresses = engine.reads.addresses(engine.accounts[0]!.id, { offset: 1, limit: 1 });
    expect(await Array.fromAsync(addresses)).toMatchObject([{ comment: "Legacy Change" }]);
  });

  test("rejects tables from a newer version", async () => {
    const url = (await newDatabase())();
    await (await start(url)).close();
    await sql(url, "UPDATE wallet_service_lease SET format = 3");
    await expect(start(url, { standby: {} })).rejects.toMatchObject({ code: "StoreTooNew" });
  });
});
