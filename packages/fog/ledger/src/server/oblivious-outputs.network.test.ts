import { Code } from "@connectrpc/connect";
import { ledgerBlocks, signatureTimestamps } from "@mobilecoin-ts/fog-blocks";
import type { ShardServer } from "@mobilecoin-ts/fog-shards";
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

async function createSite() {
  const parts = new AsyncDisposableStack();
  const ledger = parts.use(new TestLedger(4));
  const site = parts.use(await testSite());
  const createProvider = () =>
    ledgerBlocks({ ledger: ledger.store, timestamps: signatureTimestamps(ledger.store) });
  return {
    ledger,
    async start(kind: string, obliviousOutputs: number | undefined, pollIntervalMs = 10) {
      const provider = createProvider();
      const metrics = new MetricsRegistry();
      const common = { ...site, provider, metrics, listen, obliviousOutputs, pollIntervalMs };
      let server: ShardServer;
      if (kind === "router") {
        const storeListen = new ServiceUri("keyImageStore", "insecure-key-image-store://127.0.0.1:0/");
        const store = parts.use(
          await startKeyImageStore({ ...site, provider: createProvider(), listen: storeListen }),
        );
        server = parts.use(await startLedgerRouter({ ...common, shardUris: [store.uri.href] }));
      } else server = parts.use(await startFogLedger(common));
      await expect.poll(() => server.isReady()).toBe(true);
      const wallet = parts.use(await LedgerWallet.connect(server, { chainId: site.chainId }));
      return { server, wallet, provider, metrics, lookUps: vi.spyOn(provider, "provenTxOuts") };
    },
    [Symbol.asyncDispose]: () => parts.disposeAsync(),
  };
}

test.for(["combined server", "router"])(
  "a %s gives the same responses without a lookup by its host",
  async (kind) => {
    await using site = await createSite();
    const [plain, oblivious] = await Promise.all([
      site.start("combined server", undefined),
      site.start(kind, 100, 3_600_000),
    ]);
    for (const growth of [0, 1, 3, 9]) {
      site.ledger.grow(growth);
      const indices = [11n, 0n, 12n, 12n, 23n, 50n, 2n ** 63n];
      expect(await oblivious.wallet.outputs(...indices)).toEqual(await plain.wallet.outputs(...indices));
    }
    expect([plain.lookUps.mock.calls.length, oblivious.lookUps.mock.calls.length]).toEqual([4, 0]);
    await expect(oblivious.wallet.outputsFor(Uint8Array.of(0x0a, 1, 0))).rejects.toMatchObject({
      code: Code.InvalidArgument,
    });
  },
);

test("a full map fails requests and the health check, instead of falling back", async () => {
  await using site = await createSite();
  const { server, wallet, metrics, lookUps } = await site.start("combined server", 13);
  expect(await metrics.text()).toContain('fog_ledger_gauge{op="output_map_entries"} 12');
  site.ledger.grow(1);
  await expect.poll(() => server.isReady()).toBe(false);
  const failure = { code: Code.Unavailable, message: expect.stringContaining("--oblivious-outputs") };
  await expect(wallet.outputs(0n)).rejects.toMatchObject(failure);
  await expect(wallet.checkKeyImages()).rejects.toMatchObject(failure);
  expect(await metrics.text()).toContain('fog_ledger_gauge{op="output_loading_has_stopped"} 1');
  expect(lookUps).not.toHaveBeenCalled();
});

test("a router loads the outputs of a new block before it advertises them", async () => {
  await using site = await createSite();
  const { wallet } = await site.start("router", 100, 3_600_000);
  site.ledger.grow(1);
  await expect.poll(async () => (await wallet.checkKeyImages()).blockCount).toBe(5n);
  expect((await wallet.checkKeyImages()).txOutCount).toBe(15n);
});

test("a loaded map receives later blocks in small batches", async () => {
  await using site = await createSite();
  const { provider, metrics } = await site.start("combined server", 1000);
  const reads = vi.spyOn(provider, "txOutRange");
  site.ledger.grow(180);
  await expect.poll(() => metrics.text()).toContain('fog_ledger_gauge{op="output_map_entries"} 552');
  expect(reads.mock.calls.map(([start]) => start).slice(0, 3)).toEqual([4n, 10n, 16n]);
});
