import { Code } from "@connectrpc/connect";
import { ledgerBlocks, signatureTimestamps } from "@mobilecoin-ts/fog-blocks";
import { parseShardBlocks } from "@mobilecoin-ts/fog-shards";
import { MetricsRegistry } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { expect, test, vi } from "vitest";
import { LedgerWallet } from "../testing/ledger-wallet.ts";
import { TestLedger } from "../testing/test-ledger.ts";
import { testSite } from "../testing/test-site.ts";
import { startFogLedger } from "./start-fog-ledger.ts";
import { startLedgerRouter } from "./start-router.ts";
import { startKeyImageStore } from "./start-store.ts";

const listen = new ServiceUri("fogLedger", "insecure-fog-ledger://127.0.0.1:0/");
const blocksOf = ({ store }: TestLedger) =>
  ledgerBlocks({ ledger: store, timestamps: signatureTimestamps(store) });

test("a router serves while the newest range is empty, and returns UNAVAILABLE once its store is full", async () => {
  await using ledger = new TestLedger(3);
  using site = await testSite();
  const provider = blocksOf(ledger);
  const startStore = (blocks: string, mapCapacity: number) =>
    startKeyImageStore({
      ...site,
      metrics: new MetricsRegistry(),
      provider,
      mapCapacity,
      blocks: parseShardBlocks(blocks),
      listen: new ServiceUri("keyImageStore", "insecure-key-image-store://127.0.0.1:0/"),
    });
  await using older = await startStore("0-3", 10);
  await using newer = await startStore("3-99", 1);
  await using router = await startLedgerRouter({
    ...site,
    provider,
    listen,
    shardUris: [`${older.uri}`, `${newer.uri}`],
  });
  using wallet = await LedgerWallet.connect(router);
  for (const blockCount of [3n, 4n]) {
    await expect
      .poll(() => wallet.checkKeyImages())
      .toMatchObject({ blockCount, txOutCount: blockCount * 3n });
    ledger.grow(1);
  }
  ledger.grow(20);
  await expect.poll(() => newer.isReady()).toBe(false);
  await expect(wallet.checkKeyImages()).rejects.toMatchObject({ code: Code.Unavailable });
});

test("a combined server returns UNAVAILABLE once its store is full", async () => {
  await using ledger = new TestLedger(1);
  using site = await testSite();
  await using fog = await startFogLedger({ ...site, provider: blocksOf(ledger), listen, mapCapacity: 1 });
  using wallet = await LedgerWallet.connect(fog);
  await expect.poll(() => fog.isReady()).toBe(true);
  ledger.grow(20);
  await expect.poll(() => fog.isReady()).toBe(false);
  await expect(wallet.checkKeyImages()).rejects.toMatchObject({ code: Code.Unavailable });
});

test("a combined server and its metrics report that it is not ready while its ledger fails", async () => {
  await using ledger = new TestLedger(3);
  using site = await testSite();
  const provider = blocksOf(ledger);
  const metrics = new MetricsRegistry();
  await using fog = await startFogLedger({ ...site, metrics, provider, listen, mapCapacity: 10 });
  const scrape = async () => (await metrics.text()).match(/^chain_.*/gm);
  const heights = ['chain_served_blocks{role="fog-ledger"} 3', 'chain_source_blocks{role="fog-ledger"} 3'];
  await expect.poll(() => scrape()).toEqual(heights);
  const failure = vi.spyOn(provider, "blockCount").mockRejectedValue(new Error("unreachable"));
  await expect.poll(() => fog.isReady()).toBe(false);
  expect(await scrape()).toContain('chain_not_ready{role="fog-ledger",reason="ledgerUnavailable"} 1');
  failure.mockRestore();
  await expect.poll(() => fog.isReady()).toBe(true);
});
