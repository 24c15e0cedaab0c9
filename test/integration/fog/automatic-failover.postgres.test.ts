/** Ingest servers with leases on a real PostgreSQL server. Each has its own role, so that it can be cut off alone. */

import { execFileSync } from "node:child_process";
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type BlockProvider, ledgerBlocks, signatureTimestamps } from "@mobilecoin-ts/fog-blocks";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { sleep } from "@mobilecoin-ts/runtime";
import { MetricsRegistry } from "@mobilecoin-ts/service";
import { PostgresServer } from "@mobilecoin-ts/service/postgres";
import { TimestampResultCode } from "@mobilecoin-ts/wire/gen/watcher_pb";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import type { IngestServerOptions } from "../../../packages/fog/ingest/src/server/ingest-server-options.ts";
import { FogUser } from "../../../packages/fog/ingest/src/testing/fog-user.ts";
import { TestChain } from "../../../packages/fog/ingest/src/testing/test-chain.ts";
import {
  makePeers,
  TestCluster,
  type TestServer,
} from "../../../packages/fog/ingest/src/testing/test-cluster.ts";
import {
  hasPostgres,
  postgresProgram,
  type TemporaryPostgres,
  temporaryPostgres,
} from "../../testkit/postgres/temporary-postgres.ts";

const LEASE_MS = 2_000;
/** A time in which any takeover that is due would have happened. */
const SETTLE_MS = 2 * LEASE_MS;

let postgres: TemporaryPostgres;
let count = 0;

const urlOf = (database: string, role = "postgres") =>
  postgres.url.replace("postgres@", `${role}@`).replace("/postgres?", `/${database}?`);

async function runSql(database: string, ...statements: string[]): Promise<void> {
  await using session = await new PostgresServer(urlOf(database)).connect();
  for (const statement of statements) await session.query(statement);
}

/** Creates a database and a chain. The servers that it starts use leases by default. */
async function createSite() {
  const resources = new AsyncDisposableStack();
  const name = `site${count++}`;
  const connect = (role?: string, database = name) =>
    resources.use(RecoveryDatabase.onServer({ url: urlOf(database, role), writable: true }));
  await runSql("postgres", `CREATE DATABASE ${name}`);
  const database = RecoveryDatabase.onServer({ url: urlOf(name) });
  await database.migrate();
  const cluster = resources.use(await TestCluster.create(database));
  const user = new FogUser();
  const roles = new Set<string>();
  const paid: bigint[] = [];
  const site = {
    name,
    cluster,
    database,
    connect,
    async start(server: string, options: Partial<IngestServerOptions> = {}) {
      if (!roles.has(server)) await runSql(name, `CREATE ROLE ${name}${server} SUPERUSER LOGIN`);
      roles.add(server);
      const leases = { automaticFailover: true, leaseTimeoutMs: LEASE_MS, database: connect(name + server) };
      return resources.use(await cluster.start(server, { ...leases, ...options }));
    },
    /** Starts an active server `a` with one payment, and its backup `b`. */
    async startPair(active: Partial<IngestServerOptions> = {}, backup: Partial<IngestServerOptions> = {}) {
      const [a, b] = await Promise.all([site.start("a", active), site.start("b", backup)]);
      await makePeers(a, b);
      await a.client.activate();
      site.pay(a);
      await site.expectPayments();
      return { a, b, key: a.server.ingressPublicKey };
    },
    cutOff: (server: string) =>
      runSql(
        name,
        `ALTER ROLE ${name}${server} NOLOGIN`,
        `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '${name}${server}'`,
      ),
    reconnect: (server: string) => runSql(name, `ALTER ROLE ${name}${server} LOGIN`),
    pay({ server }: TestServer) {
      paid.push(BigInt(paid.length + 1));
      cluster.chain.add(user.output(BigInt(paid.length), server.ingressPublicKey, 2));
    },
    /** Waits until a phone has found each payment exactly once. */
    expectPayments: () => expect.poll(() => cluster.valuesOf(user), { timeout: 60_000 }).toEqual(paid),
    listDecommissioned: async () =>
      (await database.ingestableRanges()).map(({ decommissioned }) => decommissioned),
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  };
  return site;
}

const expectActive = ({ server }: TestServer, isActive = true) =>
  expect.poll(() => server.isActive, { timeout: 60_000 }).toBe(isActive);

/** Returns a view of a chain whose watcher stops after the first payment. */
function withStalledWatcher({ ledger }: TestChain): BlockProvider {
  const behind = { code: TimestampResultCode.WatcherBehind, timestamp: 2n ** 64n - 1n };
  return ledgerBlocks({
    ledger,
    timestamps: (index) => (index > 1n ? behind : signatureTimestamps(ledger)(index)),
  });
}

describe.skipIf(!hasPostgres())("ingest with leases", () => {
  beforeAll(() => {
    postgres = temporaryPostgres(undefined, { settings: ["fsync = off"] });
  });
  afterAll(() => postgres[Symbol.dispose]());

  test("a backup replaces a server that is cut off, which then stores nothing and becomes the backup", async () => {
    await using site = await createSite();
    const { a, b } = await site.startPair({ pubkeyExpiryWindow: 1000n });
    await site.cutOff("a");
    site.pay(a);
    await expectActive(b);
    await site.expectPayments();
    // A large window makes any report from the old server visible. It is still trying to publish one.
    const reports = await site.database.reports();
    await site.reconnect("a");
    await expectActive(a, false);
    expect(await site.database.reports()).toEqual(reports);
    expect(await site.listDecommissioned()).toEqual([true, false]);

    await site.cutOff("b");
    site.pay(a);
    await expectActive(a);
    await site.expectPayments();
    expect(await site.database.missedBlockRanges()).toEqual([]);
  });

  test("the database rejects blocks and reports under a replaced lease, and takes back one that it lost", async () => {
    await using site = await createSite();
    const { database } = site;
    const { coordination } = database;
    const ingressPublicKey = new Uint8Array(32);
    await database.newIngressKey(ingressPublicKey, 0n);
    const claim = { ingressPublicKey, usesLease: true, reason: "requested" } as const;
    const lease = await coordination.claimKey({ ...claim, holder: "a", seen: undefined });
    const seen = await coordination.watchLease(ingressPublicKey, "b");
    const successor = await coordination.claimKey({ ...claim, holder: "b", seen });
    const report = {
      fogReportId: "",
      ingressPublicKey,
      evidence: Uint8Array.of(1),
      publicKeyExpiry: 9n,
      lease,
    };
    const invocation = { ingressPublicKey, egressPublicKey: ingressPublicKey, rngVersion: 0, startBlock: 0n };
    const block = { blockIndex: 0n, cumulativeTxoCount: 1n, signatureTimestamp: 0n, records: [] };
    const position = { ingressPublicKey, nextBlock: 0n, invocation: undefined, lease };
    const lost = { code: "LeaseLost" };
    await expect(database.publishReport(report)).rejects.toMatchObject(lost);
    await expect(database.renewReport(report)).rejects.toMatchObject(lost);
    await expect(database.addBlocks(invocation, [block], position)).rejects.toMatchObject(lost);

    await runSql(site.name, "DROP TABLE ingest_leases, ingest_standbys, ingest_chain_marks");
    expect(await database.addBlocks(invocation, [block], { ...position, lease: successor })).toMatchObject({
      kind: "added",
    });
    expect(await coordination.watchLease(ingressPublicKey, "c")).toMatchObject({
      holder: "b",
      state: "held",
    });
  });

  test("a clean stop hands over without the timeout, and the server returns as a backup", async () => {
    await using site = await createSite();
    const slow = { leaseTimeoutMs: 60_000 };
    const { a, b } = await site.startPair(slow, slow);
    await a[Symbol.asyncDispose]();
    site.pay(b);
    await expect.poll(() => b.server.isActive, { timeout: 40_000 }).toBe(true);
    const restarted = await site.start("a");
    site.pay(b);
    await site.expectPayments();
    expect([restarted.server.isActive, b.server.isActive]).toEqual([false, true]);
    const { lease } = await site.database.coordination.readActivity(b.server.ingressPublicKey);
    expect(lease?.recentTakeovers).toBe(0);
  });

  test.for(["kept", "lost"])(
    "a restarted holder resumes although its peer is down (lease %s)",
    async (lease) => {
      await using site = await createSite();
      const { a, b } = await site.startPair();
      await b[Symbol.asyncDispose]();
      await a[Symbol.asyncDispose]();
      if (lease === "lost") await runSql(site.name, "DELETE FROM ingest_leases");
      site.pay(await site.start("a", { leaseTimeoutMs: 3_600_000 }));
      await site.expectPayments();
    },
  );

  test("a backup replaces a server whose watcher has stalled", async () => {
    await using site = await createSite();
    const { a, b } = await site.startPair({ blocks: withStalledWatcher(site.cluster.chain) });
    site.pay(a);
    await site.expectPayments();
    await expectActive(a, false);
    await sleep(SETTLE_MS);
    expect([a.server.isActive, b.server.isActive]).toEqual([false, true]);
  });

  test("a backup ends the transaction in which the holder froze", async () => {
    await using site = await createSite();
    const { a, b } = await site.startPair();
    await site.cutOff("a");
    await using frozen = await new PostgresServer(urlOf(site.name, `${site.name}b`)).connect();
    await frozen.query("BEGIN");
    await frozen.query("UPDATE ingest_leases SET heartbeat = heartbeat + 1");
    site.pay(a);
    await expectActive(b);
    await site.expectPayments();
  });

  test.for(["stopped", "read-only"])("a database that is %s causes no takeover", async (outage) => {
    await using site = await createSite();
    const { a, b } = await site.startPair({ leaseTimeoutMs: 8_000 }, { leaseTimeoutMs: 8_000 });
    const setReadOnly = (value: string) =>
      runSql(
        "postgres",
        `ALTER SYSTEM SET default_transaction_read_only = ${value}`,
        "SELECT pg_reload_conf()",
      );
    // The backup reaches the database first after the outage.
    await site.cutOff("a");
    await sleep(1_500);
    await (outage === "stopped" ? postgres.stop() : setReadOnly("on"));
    site.pay(a);
    await sleep(12_000);
    await (outage === "stopped" ? postgres.start() : setReadOnly("off"));
    await sleep(2_000);
    await site.reconnect("a");
    await site.expectPayments();
    expect([a.server.isActive, b.server.isActive]).toEqual([true, false]);
    expect(await site.listDecommissioned()).toEqual([false]);
  });

  test("a backup never displaces a server without a lease", async () => {
    await using site = await createSite();
    const { a, b } = await site.startPair({ automaticFailover: false });
    await site.cutOff("a");
    await a[Symbol.asyncDispose]();
    site.pay(b);
    await sleep(SETTLE_MS);
    expect(b.server.isActive).toBe(false);
  });

  test.for(["responds", "has stored a block"])(
    "a backup defers to an older release that %s",
    async (sign) => {
      await using site = await createSite();
      const { a, b } = await site.startPair();
      await site.cutOff("b");
      await a[Symbol.asyncDispose]();
      const database = site.connect();
      // Older releases leave the lease as it is.
      vi.spyOn(database.coordination, "claimKey").mockResolvedValue(undefined);
      const older = await site.start("a", { automaticFailover: false, database });
      await expectActive(older);
      if (sign === "responds") await makePeers(older, b);
      else site.pay(older);
      await site.expectPayments();
      await site.reconnect("b");
      await sleep(SETTLE_MS);
      expect([older.server.isActive, b.server.isActive]).toEqual([true, false]);
    },
  );

  test.for(["another origin", "a fork"])("a server on %s stores nothing", async (kind) => {
    await using site = await createSite();
    using directory = mkdtempDisposableSync(join(tmpdir(), "other-chain-"));
    const origin = kind === "a fork" ? site.cluster.chain.origin : undefined;
    await using other = new TestChain(directory.path, origin);
    other.addEmpty(5);
    const blocks = ledgerBlocks({ ledger: other.ledger, timestamps: signatureTimestamps(other.ledger) });
    const { a, b, key } = await site.startPair({}, { blocks });
    await a[Symbol.asyncDispose]();
    await makePeers(b);
    await sleep(SETTLE_MS);
    await expect.poll(() => b.client.activate().catch(String)).toContain("different chains");
    await b[Symbol.asyncDispose]();
    await expectActive(await site.start("a", { blocks }));
    await sleep(1_000);
    expect(await site.database.lastScannedBlock(key)).toBe(1n);
  });

  test.for([true, false])(
    "another cluster cannot report a key in use as lost (leases: %s)",
    async (automaticFailover) => {
      await using site = await createSite();
      const { a, b, key } = await site.startPair({ automaticFailover }, { automaticFailover });
      const other = await site.start("c");
      for (const { client } of [b, other])
        await expect(client.reportLostIngressKey(key)).rejects.toThrow("is not lost");
      await Promise.all([b, a].map((server) => server[Symbol.asyncDispose]()));
      await other.client.reportLostIngressKey(key);
      expect(await site.database.reports()).toEqual([]);
    },
  );

  test("a key is not lost while a backup is waiting to take it over", async () => {
    await using site = await createSite();
    const { a, b, key } = await site.startPair();
    await runSql(site.name, "UPDATE ingest_leases SET takeovers = array_fill(now(), ARRAY[20])");
    await site.cutOff("a");
    await a[Symbol.asyncDispose]();
    await expect(b.client.reportLostIngressKey(key)).rejects.toThrow("waiting to take over");
  });

  test("servers write back a retirement that the database has lost, but accept an operator's unretire", async () => {
    await using site = await createSite();
    const { a, key } = await site.startPair();
    const isRetired = async () => (await site.database.ingressKeyStatus(key))?.retired;
    const successor = new Uint8Array(32);
    await site.database.newIngressKey(successor, 99n);
    await a.client.retire();
    await runSql(
      site.name,
      "WITH lost AS (DELETE FROM ingress_keys WHERE start_block = 99) UPDATE ingress_keys SET retired = false WHERE retired",
    );
    await expect.poll(isRetired, { timeout: 20_000 }).toBe(true);
    await expect.poll(() => site.database.ingressKeyStatus(successor)).toBeDefined();
    await site.database.retireIngressKey(key, false);
    await sleep(SETTLE_MS);
    expect(await isRetired()).toBe(false);
  });

  test("a surviving key replaces a lost key's report without a new block", async () => {
    await using site = await createSite();
    const { a, key } = await site.startPair();
    const next = await site.start("c");
    await a.client.retire();
    await next.client.activate();
    await next[Symbol.asyncDispose]();
    await a.client.unretire();
    await a.client.reportLostIngressKey(next.server.ingressPublicKey);
    await expect.poll(() => site.database.reports()).toMatchObject([{ ingressPublicKey: key }]);
  });

  test.for(["silent", "requested"] as const)(
    "of several backups that claim a lease at once, one gets it (%s)",
    async (reason) => {
      await using site = await createSite();
      const ingressPublicKey = new Uint8Array(32);
      await site.database.newIngressKey(ingressPublicKey, 0n);
      const backups = ["a", "b", "c"].map((holder) => ({ holder, database: site.connect() }));
      for (let round = 0; round < 8; round++) {
        const seen = await site.database.coordination.watchLease(ingressPublicKey, "a");
        // In the first round, there is no lease to lock.
        const claim = { ingressPublicKey, usesLease: true, seen, reason: seen ? reason : "requested" };
        const results = await Promise.allSettled(
          backups.map(({ holder, database }) => database.coordination.claimKey({ ...claim, holder })),
        );
        expect(results.filter(({ status }) => status === "fulfilled")).toHaveLength(1);
      }
    },
  );

  test("of two backups whose takeovers are due together, one takes over", async () => {
    await using site = await createSite();
    const [a, b, c] = await Promise.all([site.start("a"), site.start("b"), site.start("c")]);
    await makePeers(a, b, c);
    await a.client.activate();
    // Each claim waits until the other backup has decided to take over too.
    const bothDue = Promise.withResolvers<void>();
    const { coordination } = site.database;
    const { claimKey } = coordination;
    const prototype: typeof coordination = Object.getPrototypeOf(coordination);
    using claims = vi.spyOn(prototype, "claimKey").mockImplementation(async function (
      this: typeof coordination,
      claim,
    ) {
      if (claims.mock.calls.length === 2) bothDue.resolve();
      await bothDue.promise;
      return claimKey.call(this, claim);
    });
    await site.cutOff("a");
    site.pay(a);
    await site.expectPayments();
    await expect
      .poll(() => claims.mock.settledResults.map(({ type }) => type).sort())
      .toEqual(["fulfilled", "rejected"]);
    expect([b, c].filter(({ server }) => server.isActive)).toHaveLength(1);
  });

  test.for([true, false])(
    "activate replaces an unreachable server, but not a healthy one (its lease: %s)",
    async (automaticFailover) => {
      await using site = await createSite();
      const { a, b } = await site.startPair({ automaticFailover });
      await runSql(site.name, "UPDATE ingest_leases SET takeovers = array_fill(now(), ARRAY[20])");
      await makePeers(b);
      await expect(b.client.activate()).rejects.toThrow("a.test:8453 is active");
      await makePeers(a, b);
      await site.cutOff("a");
      await a[Symbol.asyncDispose]();
      await b.client.activate();
      site.pay(b);
      await site.expectPayments();
    },
  );

  test.for([
    [true, true, "none"],
    [false, false, "none"],
    [false, true, "activeHasNoLease"],
    [true, false, "backupHasNoLease"],
  ] as const)(
    "a backup reports whether it could take over (leases: %s and %s)",
    async ([active, backup, reason]) => {
      await using site = await createSite();
      const metrics = new MetricsRegistry();
      const blocks = withStalledWatcher(site.cluster.chain);
      const { a } = await site.startPair(
        { automaticFailover: active },
        { automaticFailover: backup, metrics, blocks },
      );
      const readFact = async () =>
        /^fog_ingest_can_take_over.*reason="(\w+)"\} (\d)$/m.exec(await metrics.text())?.slice(1);
      await expect.poll(readFact).toEqual([reason, reason === "none" ? "1" : "0"]);
      site.pay(a);
      await site.expectPayments();
      await expect.poll(readFact).toEqual([reason === "none" ? "ledger" : reason, "0"]);
    },
  );

  test("a loss on a restored copy reaches the network's height, and its state file cannot lose the real key", async () => {
    await using site = await createSite();
    const { a, key } = await site.startPair({ pubkeyExpiryWindow: 15n });
    const restored = `${site.name}restored`;
    await runSql("postgres", `CREATE DATABASE ${restored}`);
    const input = execFileSync(postgresProgram("pg_dump"), ["--format=custom", urlOf(site.name)]);
    execFileSync(postgresProgram("pg_restore"), ["--dbname", urlOf(restored)], { input });
    site.cluster.chain.addEmpty(20);
    const spare = await site.start("c", { database: site.connect(undefined, restored) });
    await spare.client.reportLostIngressKey(key);
    expect(await spare.client.missedBlockRanges()).toMatchObject([{ startBlock: 2n, endBlock: 22n + 15n }]);
    await spare.client.activate();
    await spare[Symbol.asyncDispose]();

    const failure = Promise.withResolvers<unknown>();
    await site.start("c", { onFatal: failure.resolve });
    expect(String(await failure.promise)).toMatch(/state file does not belong .* is not lost/);
    expect(await site.database.ingressKeyRecords({ includeLost: true })).toMatchObject([{ lost: false }]);
    site.pay(a);
    await site.expectPayments();
  });

  test.for([
    ["its own ledger", "different chains"],
    ["the real ledger", "another chain than this server's ledger"],
    ["the real ledger and the state file of an older release", "none of its ingress keys"],
  ] as const)("a test chain's server with %s changes neither database", async ([setup, reason]) => {
    await using site = await createSite();
    await using other = await createSite();
    const [real, stranger] = await Promise.all([site.start("a"), other.start("a")]);
    await Promise.all([real.client.activate(), stranger.client.activate()]);
    await stranger[Symbol.asyncDispose]();
    const file = other.cluster.stateFile("a");
    // The last field is the origin's id, with a tag of two bytes and a length.
    if (setup.includes("older")) writeFileSync(file, readFileSync(file).subarray(0, -35));
    const { ledger } = (setup === "its own ledger" ? other : site).cluster.chain;
    const blocks = ledgerBlocks({ ledger, timestamps: signatureTimestamps(ledger) });
    const misdirected = await other.start("a", { database: site.connect(), blocks });
    await expect(misdirected.client.activate()).rejects.toThrow(reason);
    await misdirected[Symbol.asyncDispose]();

    await expectActive(await other.start("a"));
    for (const { database } of [site, other]) expect(await database.ingressKeyRecords()).toHaveLength(1);
  });

  test("a role that cannot use the added tables still scans, but cannot use leases", async () => {
    await using site = await createSite();
    const role = `${site.name}limited`;
    await runSql(
      site.name,
      `CREATE ROLE ${role} LOGIN`,
      `GRANT ALL ON ALL SEQUENCES IN SCHEMA public TO ${role}`,
      `GRANT ALL ON ingress_keys, ingest_invocations, ingested_blocks, user_events, reports TO ${role}`,
    );
    const leased = await site.start("a", { database: site.connect(role) });
    await expect(leased.client.activate()).rejects.toThrow("grant this role");
    expect(await site.database.ingressKeyRecords()).toEqual([]);
    const plain = await site.start("b", { database: site.connect(role), automaticFailover: false });
    await plain.client.activate();
    site.pay(plain);
    await site.expectPayments();
  });

  test("a role that cannot advance the sequences publishes no key until it gets that privilege", async () => {
    await using site = await createSite();
    const role = `${site.name}limited`;
    await runSql(
      site.name,
      `CREATE ROLE ${role} LOGIN`,
      `GRANT USAGE ON ALL SEQUENCES IN SCHEMA public TO ${role}`,
      `GRANT UPDATE ON user_events_id_seq TO ${role}`,
      `GRANT ALL ON ALL TABLES IN SCHEMA public TO ${role}`,
    );
    const server = await site.start("a", { database: site.connect(role) });
    await expect(server.client.activate()).rejects.toThrow("grant it UPDATE on user_events_id_seq");
    // The key is registered, but an expiry of 0 means that no report has promised to scan with it.
    expect(await site.database.ingressKeyRecords()).toMatchObject([{ publicKeyExpiry: 0n }]);

    await runSql(site.name, `GRANT UPDATE ON ALL SEQUENCES IN SCHEMA public TO ${role}`);
    await server.client.activate();
    site.pay(server);
    await site.expectPayments();
  });
});
