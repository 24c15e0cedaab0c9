/** The ingest part of `mobilecoin fog run` on a real PostgreSQL server. */
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ledgerBlocks, signatureTimestamps } from "@mobilecoin-ts/fog-blocks";
import { readKeys } from "@mobilecoin-ts/fog-ingest/internal";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { silentLogger } from "@mobilecoin-ts/service";
import { PostgresServer } from "@mobilecoin-ts/service/postgres";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { FogUser } from "../../../packages/fog/ingest/src/testing/fog-user.ts";
import { TestCluster } from "../../../packages/fog/ingest/src/testing/test-cluster.ts";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { type ControlCommand, sendControl } from "../../../packages/operations/src/fog-host/keys/control.ts";
import { HostRegistry } from "../../../packages/operations/src/fog-host/keys/host-registry.ts";
import { startIngestPart } from "../../../packages/operations/src/fog-host/keys/start-ingest-part.ts";
import {
  hasPostgres,
  type TemporaryPostgres,
  temporaryPostgres,
} from "../../testkit/postgres/temporary-postgres.ts";

let postgres: TemporaryPostgres;
const poll = <T>(read: () => T) => expect.poll(read, { timeout: 90_000, interval: 250 });

async function emptyDatabase(database: RecoveryDatabase): Promise<void> {
  await using session = await new PostgresServer(postgres.url).connect();
  await session.query("DROP SCHEMA public CASCADE");
  await session.query("CREATE SCHEMA public");
  await database.migrate();
}

/** Creates a site whose host `a` is in the state that `fog init` leaves. */
async function createSite() {
  const resources = new AsyncDisposableStack();
  const database = RecoveryDatabase.onServer({ url: postgres.url, maxConnections: 4 });
  await emptyDatabase(database);
  const cluster = resources.use(await TestCluster.create(database));
  const { ledger } = cluster.chain;
  const registry = new HostRegistry(database, "token");
  const ports = await freePorts(2);
  const describeHost = (name: "a" | "b") => {
    const directory = cluster.stateFile(name);
    return {
      directory,
      firstStartFile: join(directory, "first-start"),
      controlFile: join(directory, "control.json"),
      address: `127.0.0.1:${ports[name === "a" ? 0 : 1]}`,
    };
  };
  const first = describeHost("a");
  mkdirSync(first.directory);
  writeFileSync(first.firstStartFile, "");
  await registry.write(first.address, { files: {}, servers: [] });

  const user = new FogUser();
  const paid: bigint[] = [];
  const { signal } = new AbortController();
  return {
    cluster,
    database,
    registry,
    describeHost,
    async start(name: "a" | "b", enclaveId = "first", view = "view") {
      const host = describeHost(name);
      const upgrade = { isFinished: false, isInstalled: true, previousServers: 0 };
      const blocks = ledgerBlocks({ ledger, timestamps: signatureTimestamps(ledger) });
      const part = await startIngestPart({
        ...host,
        enclaveIds: { ingest: enclaveId, view, ledger: "ledger" },
        async startPreviousServer({ enclave, stateFile, localNodeId }) {
          if (!upgrade.isInstalled) throw new Error("it is not installed");
          const previous = await cluster.start(name, {
            localNodeId,
            stateFile,
            enclave: cluster.site(name + enclave),
            automaticFailover: true,
            pubkeyExpiryWindow: 100n,
          });
          upgrade.previousServers++;
          return {
            readState: () => ({ isReady: true, port: previous.server.clientUri.port }),
            readMetrics: async () => "",
            async [Symbol.asyncDispose]() {
              await previous[Symbol.asyncDispose]();
              upgrade.previousServers--;
            },
          };
        },
        async finishUpgrade() {
          upgrade.isFinished = true;
        },
        registry,
        server: { blocks, database, enclave: cluster.site(name + enclaveId), userCapacity: 1024 },
        readNetworkBlockCount: async () => ledger.blockCount(),
        exchangeFiles: () => ({}),
        logger: silentLogger,
        signal,
        onFatal: (error) => expect.soft(error).toBeUndefined(),
      });
      resources.use(part);
      return {
        part,
        upgrade,
        rotateIfOutdated: () =>
          sendControl(
            host.controlFile,
            { name: "rotate", ifOutdated: true },
            { print: () => undefined, confirm: async () => false, signal },
          ),
        stop: () => part[Symbol.asyncDispose](),
        ready: () =>
          poll(() => part.readState()).toEqual({
            isReady: true,
            isOnWrongChain: false,
            isEnclaveSilent: false,
          }),
        send: (command: ControlCommand["name"], isConfirmed = false) =>
          sendControl(
            host.controlFile,
            { name: command },
            { print: () => undefined, confirm: async () => isConfirmed, signal },
          ),
      };
    },
    /** Pays each key that is not lost, and waits until a phone has found every payment exactly once. */
    async pay() {
      for (const { ingressPublicKey } of await database.ingressKeyRecords({ includeRetired: true })) {
        paid.push(BigInt(paid.length + 1));
        cluster.chain.add(user.output(BigInt(paid.length), ingressPublicKey, 2));
      }
      await poll(() => cluster.valuesOf(user)).toEqual(paid);
    },
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  };
}

describe.skipIf(!hasPostgres())("a Fog host's keys", () => {
  beforeAll(() => {
    postgres = temporaryPostgres(undefined, { settings: ["fsync = off"] });
  });
  afterAll(() => postgres[Symbol.dispose]());

  test("a second host copies the key, finishes a rotation alone, and rescans an empty database with both keys", async () => {
    await using site = await createSite();
    const b = await site.start("b");
    await poll(() => b.part.readState().detail).toContain("has no ingress key");
    await poll(async () => (await b.send("status")).problems.map(({ code }) => code)).toContain("restoreKey");
    const a = await site.start("a");
    await Promise.all([a.ready(), b.ready()]);
    await site.pay();
    await a.send("rotate");
    await a.stop();
    expect((await b.send("rotate")).keys).toHaveLength(2);
    await site.pay();
    site.cluster.chain.addEmpty(102);
    await poll(async () => (await b.part.readMetrics()).includes('part="ingest-0"')).toBe(false);

    const keys = await readKeys(site.database);
    await b.stop();
    await emptyDatabase(site.database);
    await (await site.start("b")).send("restore");
    expect(
      (await readKeys(site.database)).map(({ ingressPublicKey, retired, lost }) => ({
        ingressPublicKey,
        retired,
        lost,
      })),
    ).toEqual(keys.map(({ ingressPublicKey, retired }) => ({ ingressPublicKey, retired, lost: false })));
    expect(await site.cluster.database.missedBlockRanges()).toEqual([]);
  });

  test("a rotation publishes no key while the other host is down, until that host is removed", async () => {
    await using site = await createSite();
    const a = await site.start("a");
    await a.ready();
    const { address } = site.describeHost("b");
    await site.registry.write(address, { files: {}, servers: [] });
    await expect(a.send("rotate")).rejects.toThrow(`no other host is running (${address})`);
    expect(existsSync(join(site.describeHost("a").directory, "server-1"))).toBe(false);

    // The other host stops before it has copied the key.
    await site.registry.write(address, { files: {}, servers: [], enclave: "first" });
    const rotation = expect(a.send("rotate")).rejects.toThrow("no other host is running");
    await poll(async () => (await site.registry.read()).some(({ offeredKey }) => offeredKey)).toBe(true);
    await site.registry.write(address, { files: {}, servers: [] });
    await rotation;
    expect(await readKeys(site.database)).toHaveLength(1);

    await site.database.hosts.remove(address);
    expect((await a.send("rotate")).keys).toHaveLength(2);
  });

  test.for(["current", "empty"])(
    "a copy from before the first start changes no key in a %s database without a person",
    async (state) => {
      await using site = await createSite();
      cpSync(site.describeHost("a").directory, site.describeHost("b").directory, { recursive: true });
      const a = await site.start("a");
      await a.ready();
      await site.pay();
      await a.stop();
      if (state === "empty") await emptyDatabase(site.database);
      const keys = await readKeys(site.database);

      const copy = await site.start("b");
      await poll(() => copy.part.readState().detail).toContain("mobilecoin fog restore");
      expect((await copy.send("status")).keys).toMatchObject(keys.map(() => ({ isMissing: true })));
      await expect(copy.send("rotate")).rejects.toThrow("does not hold the ingress key");
      await expect(copy.send("restore")).rejects.toThrow("not confirmed");
      expect(await readKeys(site.database)).toEqual(keys);
      expect((await copy.send("restore", true)).keys).toMatchObject([{ isActiveHere: true }]);
      expect(await site.database.missedBlockRanges()).toEqual([
        { startBlock: state === "empty" ? 1n : 2n, endBlock: 102n },
      ]);
    },
  );

  test("a new enclave leaves the sealed key to the previous server, which runs until that key is finished", async () => {
    await using site = await createSite();
    const before = await site.start("a");
    await before.ready();
    await site.pay();
    await before.stop();

    const switched = await site.start("a", "second");
    await switched.ready();
    await site.pay();
    await poll(async () => (await switched.send("status")).keys).toMatchObject([
      { isOutdated: true, isActiveHere: true },
    ]);
    await switched.rotateIfOutdated();
    expect((await switched.rotateIfOutdated()).keys).toHaveLength(2);
    await switched.stop();
    expect(switched.upgrade).toMatchObject({ isFinished: false, previousServers: 0 });

    const restarted = await site.start("a", "second");
    await site.pay();
    expect(restarted.upgrade).toMatchObject({ isFinished: false, previousServers: 1 });
    site.cluster.chain.addEmpty(102);
    await poll(() => restarted.upgrade).toMatchObject({ isFinished: true, previousServers: 0 });
    const { keys } = await restarted.send("status");
    expect(keys).toMatchObject([{ isOutdated: false }]);
    expect((await restarted.rotateIfOutdated()).keys).toEqual(keys);
    expect(await site.database.missedBlockRanges()).toEqual([]);
  });

  test("a key whose release is missing is reported, and is neither changed nor declared lost", async () => {
    await using site = await createSite();
    const before = await site.start("a");
    await before.ready();
    await before.stop();
    const stateFile = join(site.describeHost("a").directory, "server-0");
    const sealed = readFileSync(stateFile);

    const after = await site.start("a", "second");
    after.upgrade.isInstalled = false;
    await poll(() => after.part.readState()).toMatchObject({
      isReady: false,
      detail: expect.stringContaining("it is not installed"),
    });
    expect((await after.send("status")).keys).toMatchObject([{ isMissing: false }]);
    await expect(after.send("rotate")).rejects.toThrow("does not hold the ingress key");
    expect(readFileSync(stateFile)).toEqual(sealed);

    after.upgrade.isInstalled = true;
    await after.ready();
    await site.pay();
  });

  test("a second upgrade rotates the key before the first one's is finished", async () => {
    await using site = await createSite();
    for (const enclave of ["first", "second", "third"]) {
      await using host = (await site.start("a", enclave)).part;
      await poll(() => host.readState().isReady).toBe(true);
      const dialog = {
        print: () => undefined,
        confirm: async () => false,
        signal: new AbortController().signal,
      };
      await sendControl(site.describeHost("a").controlFile, { name: "rotate", ifOutdated: true }, dialog);
      await site.pay();
    }
    expect(await readKeys(site.database)).toHaveLength(3);
  });

  test("an upgrade of view is not finished until every registered host has run it", async () => {
    await using site = await createSite();
    const { address } = site.describeHost("b");
    const announce = (viewEnclave: string) =>
      site.registry.write(address, {
        files: {},
        servers: [],
        enclave: "first",
        viewEnclave,
        ledgerEnclave: "ledger",
      });
    await announce("view");
    const a = await site.start("a", "first", "new view");
    await a.ready();
    // The command ends with a complete round.
    await a.rotateIfOutdated();
    expect(a.upgrade.isFinished).toBe(false);

    await announce("new view");
    await poll(() => a.upgrade.isFinished).toBe(true);
  });

  test("another token reads no host, and another secret sends no command", async () => {
    await using site = await createSite();
    expect(await new HostRegistry(site.database, "other").read()).toEqual([]);
    const b = await site.start("b");
    const { controlFile } = site.describeHost("b");
    writeFileSync(controlFile, readFileSync(controlFile, "utf8").replace(/[0-9a-f]{64}/, "0".repeat(64)));
    await expect(b.send("status")).rejects.toMatchObject({ code: "NotRunning" });
  });
});
