import { startOverseer } from "@mobilecoin-ts/fog-ingest";
import { rotateKey } from "@mobilecoin-ts/fog-ingest/internal";
import { sleep } from "@mobilecoin-ts/runtime";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { makePeers, type TestServer } from "../../../packages/fog/ingest/src/testing/test-cluster.ts";
import {
  hasPostgres,
  type TemporaryPostgres,
  temporaryPostgres,
} from "../../testkit/postgres/temporary-postgres.ts";
import { FogSite, listUris, stop } from "./fog-site.ts";

describe.skipIf(!hasPostgres())("fog-rotate-key", () => {
  let postgres: TemporaryPostgres;
  beforeAll(() => {
    postgres = temporaryPostgres(undefined, { settings: ["fsync = off"] });
  });
  afterAll(() => postgres[Symbol.dispose]());

  const rotate = (site: FogSite, old: string, next: string, ...words: readonly string[]) =>
    site.run("fog-rotate-key", "--old", old, "--new", next, ...words);

  /** Sends payments until the command has exited. */
  async function payDuring<T>(site: FogSite, next: TestServer, command: Promise<T>): Promise<T> {
    while (await Promise.race([command.then(() => false), sleep(300).then(() => true)])) {
      if ((await site.database.ingressKeyStatus(next.server.ingressPublicKey))?.retired === false)
        await site.flow(next, 1);
    }
    return command;
  }

  test.each([false, true])(
    "resumes after every step, and neither repeats nor reverses (automatic failover: %s)",
    async (automaticFailover) => {
      await using site = await FogSite.create(postgres);
      const start = (name: string) => site.start(name, { automaticFailover });
      const [old, next, backup] = await Promise.all([start("old"), start("next"), start("backup")]);
      await makePeers(next, backup);
      await old.client.activate();
      await site.flow(old, 6);
      await using overseer = await startOverseer({
        host: "127.0.0.1",
        port: 0,
        ingestClusterUris: [old.server.clientUri],
        database: site.database,
        intervalMs: 50,
      });
      await fetch(new URL("enable", overseer.url), { method: "POST" });
      const wallets = await site.connect();
      const uris = {
        oldUris: [old.server.clientUri],
        newUris: [next.server.clientUri, backup.server.clientUri],
      };
      for (const step of [/^Checked/, /^Checking/, /is current/, /^Activated/, /is published/]) {
        await site.interrupt(step, (procedure) => rotateKey(procedure, uris));
        await wallets.checkWallet();
      }
      const [olds, news] = [listUris(old), listUris(next, backup)];
      expect((await rotate(site, news, olds)).err).toContain("swap --old and --new");
      await site.interrupt(/^Retired/, (procedure) => rotateKey(procedure, uris));

      const { status, out } = await payDuring(site, next, rotate(site, olds, news));
      expect(status).toBe(0);
      expect(out).toMatch(/is finished[\s\S]*Keep their state files until you have a database backup/);
      await site.flow(next, 2);
      expect(await wallets.catchUp()).toEqual({ android: site.owned(), ios: site.owned() });
      expect(await site.database.ingestableRanges()).toHaveLength(2);
      await expect
        .poll(async () => (await fetch(new URL("status", overseer.url))).text())
        .toContain("disabled");

      expect((await rotate(site, olds, news)).status).toBe(0);
      expect((await rotate(site, news, olds)).err).toContain("which is retired");
      await stop(old);
      expect((await rotate(site, olds, news)).status).toBe(0);
      expect(
        await site.database.ingressKeyRecords({ includeLost: true, includeRetired: true }),
      ).toMatchObject([
        { retired: true, lost: false },
        { retired: false, lost: false },
      ]);
    },
  );

  test("does not take a restarted, idle server for a finished key", async () => {
    await using site = await FogSite.create(postgres);
    const [active, backup, next] = await Promise.all([site.start("a"), site.start("b"), site.start("next")]);
    await makePeers(active, backup);
    await active.client.activate();
    await site.flow(active, 3);
    const newUris = [next.server.clientUri];
    await site.interrupt(/^Retired/, (procedure) =>
      rotateKey(procedure, { oldUris: [active.server.clientUri], newUris }),
    );
    await stop(active, backup);
    const restarted = await site.start("a");
    site.payTo(restarted.server.ingressPublicKey, 7n);
    site.chain.addEmpty(10);

    const rotation = rotate(site, listUris(restarted, backup), listUris(next));
    expect(await Promise.race([rotation, sleep(3_000)])).toBeUndefined();
    await restarted.client.setPeers([restarted.server.peerUri.href]);
    expect(await rotation).toMatchObject({
      status: 0,
      out: expect.stringContaining("no server is scanning"),
    });
    expect(await (await site.connect()).catchUp()).toEqual({ android: site.owned(), ios: site.owned() });
  });

  test("publishes nothing until the new cluster's ledger is current", async () => {
    await using site = await FogSite.create(postgres);
    const { blocks, catchUp } = site.copyLedger();
    const [old, next] = await Promise.all([site.start("old"), site.start("next", { blocks })]);
    await old.client.activate();
    await site.flow(old, 5);
    const { status, err } = await rotate(site, listUris(old), listUris(next), "--timeout", "2");
    expect({ status, err }).toEqual({ status: 1, err: expect.stringContaining("is not current") });
    expect(await site.database.ingressKeyStatus(next.server.ingressPublicKey)).toBeUndefined();
    await site.flow(old, 6);
    expect(await (await site.connect()).catchUp()).toEqual({ android: site.owned(), ios: site.owned() });

    catchUp();
    const uris = { oldUris: [old.server.clientUri], newUris: [next.server.clientUri] };
    await site.interrupt(/^Retired/, (procedure) => rotateKey(procedure, uris));
  });

  test("does not retire the key if a precondition fails", async () => {
    await using site = await FogSite.create(postgres);
    const { database } = site.createDatabase();
    await database.migrate();
    const [old, peer, idle, elsewhere, renamed] = await Promise.all([
      site.start("old"),
      site.start("peer"),
      site.start("idle"),
      site.start("elsewhere", { database }),
      site.start("renamed", { fogReportId: "other" }),
    ]);
    await makePeers(old, peer);
    await old.client.activate();
    await site.flow(old, 3);
    const fail = async (from: TestServer, to: TestServer) =>
      (await rotate(site, listUris(from), listUris(to), "--timeout", "3")).err;
    expect(await fail(old, peer)).toContain("peer lists of both");
    expect(await fail(old, elsewhere)).toContain("another recovery database");
    expect(await fail(idle, renamed)).toContain("none of the old servers holds a published ingress key");
    await stop(idle);
    expect(await fail(old, idle)).toContain("does not respond");
    expect(await fail(old, renamed)).toContain('expected "", got "other"');
    expect(await site.database.ingressKeyStatus(old.server.ingressPublicKey)).toMatchObject({
      retired: false,
    });
  });
});
