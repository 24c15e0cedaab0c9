/** The ingest part of `mobilecoin fog run` on a real PostgreSQL server. */
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ledgerBlocks, signatureTimestamps } from "@mobilecoin-ts/fog-blocks";
import { readKeys } from "@mobilecoin-ts/fog-ingest/internal";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { silentLogger } from "@mobilecoin-ts/service";
import { PostgresServer } from "@mobilecoin-ts/service/postgres";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { freePorts } from "../../../packages/devnet/src/ports.ts";
import { FogUser } from "../../../packages/fog/ingest/src/testing/fog-user.ts";
import { TestCluster } from "../../../packages/fog/ingest/src/testing/test-cluster.ts";
import { type ControlCommand, sendControl } from "../../../packages/operations/src/fog-host/keys/control.ts";
import { HostRegistry } from "../../../packages/operations/src/fog-host/keys/host-registry.ts";
import {
  checkSealedKeys,
  startIngestPart,
} from "../../../packages/operations/src/fog-host/keys/start-ingest-part.ts";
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
  const [previousPort = 0, previousAdminPort = 0, ...ports] = await freePorts(4);
  const describeHost = (name: "a" | "b", enclaveId = "first") => {
    const directory = cluster.stateFile(name);
    return {
      directory,
      firstStartFile: join(directory, "first-start"),
      controlFile: join(directory, "control.json"),
      address: `127.0.0.1:${ports[name === "a" ? 0 : 1]}`,
      enclaveId,
      previousPort,
      previousAdminPort,
      describeUpgrade: () => "the steps",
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
    async start(name: "a" | "b", enclaveId = "first") {
      const host = describeHost(name, enclaveId);
      const blocks = ledgerBlocks({ ledger, timestamps: signatureTimestamps(ledger) });
      const part = await startIngestPart({
        ...host,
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

  test("a new enclave leaves the sealed key to the previous server, and rotates beside it", async () => {
    await using site = await createSite();
    const before = await site.start("a");
    await before.ready();
    await site.pay();
    await before.stop();
    const host = site.describeHost("a", "second");
    const stateFile = join(host.directory, "server-0");
    const sealed = readFileSync(stateFile);
    const check = () => checkSealedKeys(host.directory, site.database, host);
    await expect(check()).rejects.toMatchObject({ code: "EnclaveChanged", advice: "the steps" });
    expect(readFileSync(stateFile)).toEqual(sealed);

    const clientListen = { host: "127.0.0.1", port: host.previousPort };
    await using previous = await site.cluster.start("previous", {
      stateFile,
      clientListen,
      enclave: site.cluster.site("afirst"),
      automaticFailover: true,
    });
    await check();
    const after = await site.start("a", "second");
    await after.send("rotate");
    await site.pay();
    site.cluster.chain.addEmpty(102);
    await poll(async () => (await after.send("status")).keys).toHaveLength(1);
    await previous[Symbol.asyncDispose]();
    await check();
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
