import { setImmediate } from "node:timers/promises";
import { EnclaveError } from "@mobilecoin-ts/enclave";
import { type BlockProvider, ledgerBlocks, signatureTimestamps } from "@mobilecoin-ts/fog-blocks";
import { StoreStatus } from "@mobilecoin-ts/fog-shards";
import { MetricsRegistry, OpMetrics, silentLogger } from "@mobilecoin-ts/service";
import { TimestampResultCode } from "@mobilecoin-ts/wire/gen/watcher_pb";
import { expect, onTestFinished, test } from "vitest";
import type { SpentBlocks } from "../calls/index.ts";
import { packSpends } from "../testing/pack-spends.ts";
import { TestLedger } from "../testing/test-ledger.ts";
import { KeyImageFeed } from "./key-image-feed.ts";
import type { LedgerMetrics } from "./ledger-server.ts";

const ALL = 2n ** 64n - 1n;

function blocksOf({ store }: TestLedger): BlockProvider {
  return ledgerBlocks({ ledger: store, timestamps: signatureTimestamps(store) });
}

/** Returns a provider of `blockCount` blocks with two key images each, which implements only `blocks`. */
async function syntheticBlocks(
  ledger: TestLedger,
  state: { blockCount: bigint; timestampCount?: bigint; deferredCount?: bigint },
): Promise<BlockProvider> {
  const provider = blocksOf(ledger);
  const {
    blocks: [block],
    latestBlock,
  } = await provider.blocks([0n]);
  const timestampOf = (index: bigint) =>
    index < (state.timestampCount ?? ALL)
      ? { code: TimestampResultCode.TimestampFound, timestamp: index }
      : { code: TimestampResultCode.WatcherBehind, timestamp: ALL };
  const keyImages = [new Uint8Array(32), new Uint8Array(32)];
  return Object.assign(provider, {
    keyImages: undefined,
    keyImageRange: undefined,
    blockCount: async () => state.blockCount,
    pendingBlockCount: async () => state.deferredCount ?? 0n,
    timestamp: async (index: bigint) => timestampOf(index),
    blocks: async (indices: readonly bigint[]) => ({
      latestBlock: { ...latestBlock, index: state.blockCount - 1n },
      blocks: indices.map((index) =>
        index < state.blockCount ? { ...block!, keyImages, timestamp: timestampOf(index) } : undefined,
      ),
    }),
  });
}

/** Starts a feed. `calls` lists its enclave calls, as block ranges and `finish`. */
function feed(provider: BlockProvider, startBlock = 0n, endBlock = ALL, onAdd?: () => void) {
  const calls: string[] = [];
  const added: SpentBlocks[] = [];
  const registry = new MetricsRegistry();
  const metrics: LedgerMetrics = new OpMetrics(registry, "fog_ledger", "Fog ledger", "Gauges");
  const shared = { blocks: { startBlock, endBlock }, metrics, log: silentLogger };
  const status = new StoreStatus({ ...shared, capacity: 10_000, onFatal: () => undefined });
  const running = new KeyImageFeed({
    ...shared,
    status,
    enclave: {
      async addBlocks(blocks) {
        onAdd?.();
        await setImmediate();
        added.push(blocks);
        calls.push(`${blocks.startBlock}-${blocks.endBlock}`);
        return {};
      },
      async finishLoading() {
        calls.push("finish");
        return {};
      },
    },
    provider,
    pollIntervalMs: 5,
  });
  onTestFinished(() => {
    status[Symbol.dispose]();
    return running.close();
  });
  return { calls, added, running, registry };
}

test("feeds a store existing blocks in order, then new blocks as they arrive", async () => {
  await using ledger = new TestLedger(3);
  const { calls, added, running, registry } = feed(blocksOf(ledger));
  await expect.poll(() => running.chainStatus.notReadyReason).toBeUndefined();
  const blocks = [1, 2].map((i) => ({
    index: BigInt(i),
    timestamp: BigInt(i),
    keyImages: [ledger.spentIn(i)],
  }));
  expect(added).toEqual([
    { startBlock: 0n, endBlock: 3n, ...packSpends(blocks), txOutCount: 9n, latestBlockVersion: 0 },
  ]);
  ledger.grow(1);
  await expect.poll(() => calls).toEqual(["0-3", "finish", "3-4"]);
  expect(added[1]).toMatchObject({ txOutCount: 12n });
  await running.close();
  expect(await registry.text()).toContain('fog_ledger{op="keyimages_fetched_count"} 3');
  expect(await registry.text()).toContain('fog_ledger_gauge{op="map_entries"} 3');
});

test.each([0, 1])("gives an unsigned block's key images the earlier time, after %i waits", async (waits) => {
  await using ledger = new TestLedger(2);
  let reads = 0;
  const timestamps = () =>
    reads++ < waits
      ? { code: TimestampResultCode.WatcherBehind, timestamp: ALL }
      : { code: TimestampResultCode.Unavailable, timestamp: ALL, earlierTime: 7n };
  const { added } = feed(ledgerBlocks({ ledger: ledger.store, timestamps }), 1n);
  const spends = packSpends([{ index: 1n, timestamp: 7n, keyImages: [ledger.spentIn(1)] }]);
  await expect.poll(() => added).toMatchObject([spends]);
});

test("stops at the end of the store's block range", async () => {
  await using ledger = new TestLedger(4);
  const { calls, running } = feed(blocksOf(ledger), 1n, 3n);
  await expect.poll(() => running.chainStatus.notReadyReason).toBeUndefined();
  expect(calls).toEqual(["1-3", "finish"]);
  ledger.grow(1);
  await expect.poll(() => running.chainStatus).toEqual({ servedBlocks: 3n, sourceBlocks: 5n, rangeEnd: 3n });
});

test("uses large batches until it has caught up, and small ones afterwards", async () => {
  await using ledger = new TestLedger(1);
  const state = { blockCount: 2500n };
  const { calls } = feed(await syntheticBlocks(ledger, state));
  await expect.poll(() => calls).toEqual(["0-1000", "1000-2000", "2000-2500", "finish"]);
  state.blockCount += 12n;
  await expect.poll(() => calls.slice(4)).toEqual(["2500-2501", "2501-2509", "2509-2512"]);
});

test("key images keep their blocks and times across reads, waits and batches", async () => {
  await using ledger = new TestLedger(1);
  const state = { blockCount: 1100n, timestampCount: 1050n };
  const { added, running } = feed(await syntheticBlocks(ledger, state), 3n);
  await expect.poll(() => running.chainStatus.waitingFor).toBe("watcher");
  state.timestampCount = 1100n;
  await expect.poll(() => running.nextBlock).toBe(1100n);

  const keyImages = [new Uint8Array(32), new Uint8Array(32)];
  expect(added.map(({ startBlock }) => startBlock)).toEqual(
    expect.arrayContaining([3n, 1003n, 1011n, 1050n]),
  );
  for (const batch of added) {
    const length = Number(batch.endBlock - batch.startBlock);
    const indices = Array.from({ length }, (_, i) => batch.startBlock + BigInt(i));
    expect(batch).toMatchObject(packSpends(indices.map((index) => ({ index, timestamp: index, keyImages }))));
  }
});

test("reads the next blocks before the enclave has added the previous ones", async () => {
  await using ledger = new TestLedger(1);
  const provider = await syntheticBlocks(ledger, { blockCount: 2500n });
  const read = provider.blocks.bind(provider);
  const { running, calls } = feed(provider);
  const reads: bigint[][] = [];
  provider.blocks = (indices) => {
    reads.push([indices[0]!, running.nextBlock]);
    return read(indices);
  };
  await expect.poll(() => calls).toContain("finish");
  expect(reads.slice(0, 2)).toEqual([
    [1000n, 0n],
    [2000n, 1000n],
  ]);
});

test("a store is not ready while it is more than 100 blocks behind", async () => {
  await using ledger = new TestLedger(1);
  const state = { blockCount: 200n, timestampCount: 99n };
  const { calls, running } = feed(await syntheticBlocks(ledger, state));
  await expect.poll(() => running.nextBlock).toBe(99n);
  expect([running.chainStatus.notReadyReason, calls]).toEqual(["loading", ["0-99"]]);
  state.timestampCount = 100n;
  await expect.poll(() => running.chainStatus.notReadyReason).toBeUndefined();
  expect(calls).toEqual(["0-99", "99-100", "finish"]);
});

test("stays ready while the watcher is stopped, and reports the growing ledger", async () => {
  await using ledger = new TestLedger(1);
  const state = { blockCount: 6n, timestampCount: 5n };
  const { running } = feed(await syntheticBlocks(ledger, state));
  await expect.poll(() => running.chainStatus.waitingFor).toBe("watcher");
  state.blockCount = 500n;
  await expect
    .poll(() => running.chainStatus)
    .toEqual({ servedBlocks: 5n, sourceBlocks: 500n, waitingFor: "watcher" });
});

test("deferred blocks delay the initial load and readiness, but only until the store has caught up", async () => {
  await using ledger = new TestLedger(1);
  const state = { blockCount: 8n, deferredCount: 292n };
  const provider = await syntheticBlocks(ledger, state);
  const { calls, running } = feed(provider);
  const finished = feed(provider, 0n, 8n).running;
  const waiting = { servedBlocks: 8n, sourceBlocks: 300n, waitingFor: "ledger" };
  await expect.poll(() => running.chainStatus).toEqual({ ...waiting, notReadyReason: "firstSync" });
  await expect.poll(() => finished.chainStatus.notReadyReason).toBeUndefined();
  Object.assign(state, { blockCount: 300n, deferredCount: 0n });
  await expect.poll(() => calls.at(-1)).toBe("finish");
  expect(running.nextBlock).toBe(300n);
  state.deferredCount = 500n;
  await expect
    .poll(() => running.chainStatus)
    .toEqual({ servedBlocks: 300n, sourceBlocks: 800n, waitingFor: "ledger" });
});

test("a ledger with only its origin block does not count as having caught up", async () => {
  await using ledger = new TestLedger(1);
  const state = { blockCount: 1n, deferredCount: 0n };
  const { running } = feed(await syntheticBlocks(ledger, state));
  await expect.poll(() => running.chainStatus.notReadyReason).toBeUndefined();
  state.deferredCount = 500n;
  await expect.poll(() => running.chainStatus.notReadyReason).toBe("firstSync");
});

test("waits for a long sync that has not deferred a block yet, but not for a routine one", async () => {
  await using ledger = new TestLedger(2);
  ledger.store.syncTarget.update(103n);
  const { running, calls } = feed(blocksOf(ledger));
  const waiting = { servedBlocks: 2n, sourceBlocks: 103n, waitingFor: "ledger", notReadyReason: "firstSync" };
  await expect.poll(() => running.chainStatus).toEqual(waiting);
  expect(calls).not.toContain("finish");
  ledger.store.syncTarget.update(102n);
  await expect.poll(() => running.chainStatus).toEqual({ servedBlocks: 2n, sourceBlocks: 2n });
});

test("retries a failed read with fewer blocks", async () => {
  await using ledger = new TestLedger(1);
  const provider = await syntheticBlocks(ledger, { blockCount: 400n });
  const { blocks } = provider;
  provider.blocks = (indices: readonly bigint[]) =>
    indices.length > 250 ? Promise.reject(new Error("the response is too large")) : blocks(indices);
  const { calls } = feed(provider);
  await expect.poll(() => calls, { timeout: 10_000 }).toEqual(["0-250", "250-400", "finish"]);
});

test("a full store is not ready, and its height stops advancing", async () => {
  await using ledger = new TestLedger(2);
  let isFull = false;
  const { running } = feed(blocksOf(ledger), 0n, ALL, () => {
    if (isFull)
      throw new EnclaveError("CallFailed", "full", { remote: { code: "Full", message: "full", data: {} } });
  });
  await expect.poll(() => running.chainStatus.notReadyReason).toBeUndefined();
  isFull = true;
  ledger.grow(1);
  await expect.poll(() => running.chainStatus.notReadyReason).toBe("loadingStopped");
  expect(running.nextBlock).toBe(2n);
});
