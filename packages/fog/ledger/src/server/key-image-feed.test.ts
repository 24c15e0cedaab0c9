import { type BlockProvider, ledgerBlocks, signatureTimestamps } from "@mobilecoin-ts/fog-blocks";
import { MetricsRegistry, OpMetrics, silentLogger } from "@mobilecoin-ts/service";
import { expect, test } from "vitest";
import type { SpentBlock } from "../calls/messages.ts";
import { eventually } from "../testing/eventually.ts";
import { TestLedger } from "../testing/test-ledger.ts";
import { KeyImageFeed } from "./key-image-feed.ts";

const ALL = 2n ** 64n - 1n;

function blocksOf({ store }: TestLedger): BlockProvider {
  return ledgerBlocks({ ledger: store, timestamps: signatureTimestamps(store) });
}

function feed(provider: BlockProvider, startBlock: bigint, endBlock: bigint, onBlock?: () => void) {
  const blocks: SpentBlock[] = [];
  const registry = new MetricsRegistry();
  const running = new KeyImageFeed({
    enclave: {
      async addBlock(block) {
        onBlock?.();
        blocks.push(block);
        return {};
      },
    },
    provider,
    blocks: { startBlock, endBlock },
    pollIntervalMs: 5,
    log: silentLogger,
    metrics: new OpMetrics(registry, "fog_ledger", "Fog ledger"),
  });
  return { blocks, running, registry };
}

test("feeds a store existing blocks in order, then new blocks as they arrive", async () => {
  await using ledger = new TestLedger(4);
  const { blocks, running, registry } = feed(blocksOf(ledger), 0n, ALL);
  await eventually(() => expect(blocks).toHaveLength(4));
  expect(blocks.map(({ index, timestamp }) => [index, timestamp])).toEqual([
    [0n, ALL],
    [1n, 1n],
    [2n, 2n],
    [3n, 3n],
  ]);
  expect(blocks[2]).toMatchObject({ keyImages: [ledger.spentIn(2)], txOutCount: 12n, latestBlockVersion: 0 });
  ledger.grow(1);
  await eventually(() => expect(running.nextBlock).toBe(5n));
  expect(blocks[4]).toMatchObject({ index: 4n, txOutCount: 15n });
  await running.close();
  expect(await registry.text()).toContain('fog_ledger{op="keyimages_fetched_count"} 4');
});

test("stops at the end of the store's block range", async () => {
  await using ledger = new TestLedger(4);
  const { blocks, running } = feed(blocksOf(ledger), 1n, 3n);
  await eventually(() => expect(running.nextBlock).toBe(3n));
  expect(running.isReady).toBe(true);
  await running.close();
  expect(blocks.map(({ index }) => index)).toEqual([1n, 2n]);
});

test("a store is not ready while it is more than 100 blocks behind", async () => {
  await using ledger = new TestLedger(4);
  const provider = blocksOf(ledger);
  const blocksRead = provider.blocks.bind(provider);
  // The provider reports a ledger of 103 blocks.
  provider.blocks = async (indices) => {
    const provided = await blocksRead(indices);
    return { ...provided, latestBlock: { ...provided.latestBlock, index: 102n } };
  };
  const ready: boolean[] = [];
  const { running } = feed(provider, 0n, ALL, () => ready.push(running.isReady));
  await eventually(() => expect(running.isReady).toBe(true));
  await eventually(() => expect(running.nextBlock).toBe(4n));
  await running.close();
  // Readiness was sampled before each block was added, with 103, 102, 101 and 100 blocks missing.
  expect(ready).toEqual([false, false, false, true]);
});
