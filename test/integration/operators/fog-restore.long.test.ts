import { restoreFog } from "@mobilecoin-ts/fog-ingest/internal";
import { sleep } from "@mobilecoin-ts/runtime";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { makePeers, type TestServer } from "../../../packages/fog/ingest/src/testing/test-cluster.ts";
import {
  hasPostgres,
  type TemporaryPostgres,
  temporaryPostgres,
} from "../../testkit/postgres/temporary-postgres.ts";
import { EXPIRY_WINDOW, FogSite, listUris, stop } from "./fog-site.ts";

/** Long enough for every server to copy the key records to its state file. */
const RECORDS_SAVED_MS = 1_500;

describe.skipIf(!hasPostgres())("fog-restore", () => {
  let postgres: TemporaryPostgres;
  beforeAll(() => {
    postgres = temporaryPostgres(undefined, { settings: ["fsync = off"] });
  });
  afterAll(() => postgres[Symbol.dispose]());

  async function startFog(site: FogSite, options: Parameters<FogSite["start"]>[1] = {}): Promise<TestServer> {
    const old = await site.start("old", options);
    await old.client.activate();
    await site.flow(old, 1);
    return old;
  }

  /** Rotates by hand, and pays both keys. */
  async function rotate(site: FogSite, old: TestServer) {
    await site.flow(old, 6);
    const next = await site.start("next");
    await next.client.activate();
    await old.client.retire();
    await site.flow(next, 8);
    await sleep(RECORDS_SAVED_MS);
    await stop(old, next);
  }

  test.each([false, true])(
    "marks all later blocks if no key survives (activated first: %s)",
    async (isActivated) => {
      await using site = await FogSite.create(postgres);
      const old = await startFog(site, { pubkeyExpiryWindow: 6n });
      const [restoreDump, startBlock] = [site.dump(), site.blockCount];
      await site.flow(old, 12);
      await stop(old);
      restoreDump();
      const fresh = await site.start("fresh");
      if (isActivated) await fresh.client.activate();
      const wallets = await site.connect();

      const declined = await site.restore("--new", listUris(fresh));
      expect(declined.status).toBe(1);
      expect(declined.out).toMatch(
        /Blocks 4 to 21 will be marked as missed: 18 in total[\s\S]*Android[\s\S]*iOS account can then be unable to send/,
      );
      expect(await site.database.missedBlockRanges()).toEqual([]);
      const ranges = [{ startBlock, endBlock: site.blockCount + 6n }];
      await site.interrupt(/^Stored/, (procedure) =>
        restoreFog(procedure, {
          survivingUris: [],
          newUris: [fresh.server.clientUri],
          readNetworkBlockCount: async () => site.blockCount,
          confirm: async () => true,
        }),
      );
      await wallets.checkWallet();
      // A sender still has a report for the lost key.
      site.payTo(old.server.ingressPublicKey, 5n);
      expect(await site.restore("--new", listUris(fresh))).toMatchObject({ status: 0 });
      site.payTo(old.server.ingressPublicKey, 7n);
      expect(await wallets.catchUp()).toEqual({ android: 100n, ios: site.owned() });

      // As docs/sdk/phone-sdks.md describes, iOS counts a payment to the new key twice if it is in the range.
      await site.flow(fresh, 5);
      expect(await wallets.catchUp()).toEqual({ android: 600n, ios: site.owned() + 400n });
      expect(await site.restore("--new", listUris(fresh), "--yes")).toMatchObject({ status: 0 });
      expect(await site.database.missedBlockRanges()).toEqual(ranges);
    },
  );

  test("covers a key that the dump lacks, and requires a current ledger", async () => {
    await using site = await FogSite.create(postgres);
    const restoreDump = site.dump();
    const { blocks, catchUp } = site.copyLedger();
    const old = await startFog(site);
    await site.flow(old, 5);
    await stop(old);
    restoreDump();
    const fresh = await site.start("fresh", { blocks });
    const restore = (...words: string[]) => site.restore("--new", listUris(fresh), "--yes", ...words);
    expect((await restore("--timeout", "3")).err).toContain("is not current");
    expect(await site.database.reports()).toEqual([]);
    catchUp();
    const mistyped = await restore("--unknown-key-since", "999");
    expect(mistyped.err).toContain("at most the network's height");
    expect(await restore()).toMatchObject({ status: 0, out: expect.stringContaining("iOS SDK skips") });
    expect(await site.database.missedBlockRanges()).toEqual([
      { startBlock: 1n, endBlock: site.blockCount + EXPIRY_WINDOW },
    ]);
    await (await site.connect()).catchUp();
  });

  test("rescans with a retired and a current key after a rotation", async () => {
    await using site = await FogSite.create(postgres);
    const old = await startFog(site);
    const restoreDump = site.dump();
    await rotate(site, old);
    restoreDump();
    const servers = await Promise.all([site.start("old"), site.start("next")]);
    expect(await site.restore("--surviving", listUris(...servers))).toMatchObject({ status: 0 });
    expect(await site.database.missedBlockRanges()).toEqual([]);
    expect(await (await site.connect()).catchUp()).toEqual({ android: site.owned(), ios: site.owned() });
  });

  test("ends a lost key's range after the network's height even if it is retired", async () => {
    await using site = await FogSite.create(postgres);
    const old = await startFog(site);
    const [restoreDump, startBlock] = [site.dump(), site.blockCount];
    await rotate(site, old);
    const endBlock = site.blockCount + EXPIRY_WINDOW;
    restoreDump();
    expect(await site.restore("--surviving", listUris(await site.start("next")), "--yes")).toMatchObject({
      status: 0,
    });
    expect(await site.database.missedBlockRanges()).toEqual([{ startBlock, endBlock }]);
    await (await site.connect()).catchUp();
  });

  test("extends a range that is too short, but only once", async () => {
    await using site = await FogSite.create(postgres);
    const old = await startFog(site);
    const restoreDump = site.dump();
    await site.flow(old, 12);
    await stop(old);
    restoreDump();
    // A server of an older release ends the range at the stored expiry.
    await site.database.reportLostIngressKey(old.server.ingressPublicKey);
    const next = await site.start("next");
    await next.client.activate();
    const endBlock = site.blockCount + EXPIRY_WINDOW;
    for (let run = 0; run < 2; run++) {
      expect(await site.restore("--surviving", listUris(next), "--yes")).toMatchObject({ status: 0 });
      expect(await site.database.missedBlockRanges()).toMatchObject([{}, { endBlock }]);
      await site.flow(next, 2);
    }
    await (await site.connect()).catchUp();
  });

  test("marks the later key's blocks if only the retired key survives", async () => {
    await using site = await FogSite.create(postgres);
    const old = await startFog(site);
    const restoreDump = site.dump();
    await rotate(site, old);
    restoreDump();
    const [survivor, fresh] = await Promise.all([site.start("old"), site.start("fresh")]);
    expect((await site.restore("--surviving", listUris(survivor), "--yes")).err).toContain(
      "pass it as --new",
    );
    expect(
      await site.restore("--surviving", listUris(survivor), "--new", listUris(fresh), "--yes"),
    ).toMatchObject({ status: 0 });
    expect(await site.database.missedBlockRanges()).toEqual([
      { startBlock: 10n, endBlock: site.blockCount + EXPIRY_WINDOW },
    ]);
    expect(await (await site.connect()).catchUp()).toMatchObject({ ios: site.owned() });
  });

  test("activates a backup without its lost peer, and covers a later key that the operator declares", async () => {
    await using site = await FogSite.create(postgres);
    const [old, backup] = await Promise.all([site.start("old"), site.start("backup")]);
    await makePeers(old, backup);
    await old.client.activate();
    await site.flow(old, 1);
    await stop(backup);
    const restoreDump = site.dump();
    await rotate(site, old);
    restoreDump();
    const survivor = await site.start("backup");
    const restore = () =>
      site.restore("--surviving", listUris(survivor), "--unknown-key-since", "10", "--yes");
    expect(await restore()).toMatchObject({
      status: 0,
      out: expect.stringContaining("Removed the unreachable peer"),
    });
    const ranges = [{ startBlock: 10n, endBlock: site.blockCount + EXPIRY_WINDOW }];
    await site.flow(survivor, 1);
    expect(await restore()).toMatchObject({ status: 0 });
    expect(await site.database.missedBlockRanges()).toEqual(ranges);
    await (await site.connect()).catchUp();
  });

  test("does not mark a key that an unlisted server is scanning with", async () => {
    await using site = await FogSite.create(postgres);
    await startFog(site);
    const { err } = await site.restore("--new", listUris(await site.start("fresh")), "--yes");
    expect(err).toContain("a server that is not listed is scanning");
    expect(await site.database.missedBlockRanges()).toEqual([]);
  });
});
