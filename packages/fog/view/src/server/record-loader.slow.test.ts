import { EnclaveError } from "@mobilecoin-ts/enclave";
import { ALL_BLOCKS, type BlockRange, StoreStatus } from "@mobilecoin-ts/fog-shards";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { MetricsRegistry, OpMetrics, silentLogger } from "@mobilecoin-ts/service";
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { RecordError } from "../enclave/error.ts";
import { countRecords } from "../enclave/packed-records.ts";
import { ViewService } from "../enclave/view-service.ts";
import { answerNow } from "../testing/answer-now.ts";
import { TestIngest } from "../testing/test-fog.ts";
import { RecordLoader } from "./record-loader.ts";
import type { ViewMetrics } from "./view-metrics.ts";

let database: RecoveryDatabase;
beforeAll(async () => {
  database = await RecoveryDatabase.embedded();
});
afterAll(() => database[Symbol.asyncDispose]());

const GAP = { blockCount: 0, encoded: new Uint8Array(0), decode: () => [] };
const { signal } = new AbortController();
const ingests: TestIngest[] = [];
// The tests share a database, so no test may leave behind a key that a store would wait for.
afterEach(async () => {
  vi.restoreAllMocks();
  for (const ingest of ingests.splice(0)) await ingest.retire();
});

async function startIngest(): Promise<TestIngest> {
  const ingest = await TestIngest.start(database);
  ingests.push(ingest);
  return ingest;
}

/** Creates a store for a block range, with its enclave program running in this thread. */
function startStore(blocks: BlockRange = ALL_BLOCKS, capacity = 256) {
  const service = new ViewService();
  service.makeRoom(capacity);
  const metrics: ViewMetrics = new OpMetrics(new MetricsRegistry(), "fog_view", "Fog view", "Gauges");
  const shared = { blocks, metrics, log: silentLogger };
  const status = new StoreStatus({ ...shared, capacity, onFatal: () => undefined });
  onTestFinished(() => status[Symbol.dispose]());
  const calls: (number | "finish")[] = [];
  const clock = { now: 0 };
  const loader = new RecordLoader({
    ...shared,
    status,
    now: () => clock.now,
    database,
    enclave: {
      async addPackedRecords(records) {
        try {
          service.addPacked(records);
          calls.push(countRecords(records));
          return {};
        } catch (error) {
          // Round-trip the state as if it crossed the enclave boundary.
          if (!(error instanceof RecordError)) throw error;
          const { code, message } = error;
          throw new EnclaveError("CallFailed", message, { remote: { code, message, data: {} } });
        }
      },
      async removeRecords({ searchKeys }) {
        await service.remove(searchKeys);
        return {};
      },
      async finishLoading() {
        service.finishLoading();
        calls.push("finish");
        return {};
      },
      async publish(state) {
        service.publish(state);
        return {};
      },
    },
    batchSize: 2,
  });
  const ask = (searchKeys: readonly Uint8Array[] = []) => answerNow(service, { lastEventId: 0n, searchKeys });
  return {
    loader,
    status,
    clock,
    /** The size of each batch that the enclave accepted, and the end of the initial load. */
    calls,
    /** Loads all available blocks and returns the store's progress. */
    async height() {
      await loader.load(signal);
      const { blockCount, knownBlockCount } = ask();
      return [blockCount, knownBlockCount].map(Number);
    },
    found: (searchKeys: readonly Uint8Array[]) => [...ask(searchKeys).findings.codes],
    missed: () => ask().missedBlocks,
    rngs: () => ask().rngs.length,
  };
}

test("the height waits for every ingress key, and covers only searchable blocks", async () => {
  const store = startStore();
  expect(await store.height()).toEqual([0, 0]);
  expect(store.loader.chainStatus.notReadyReason).toBeUndefined();

  const first = await startIngest();
  const keys = [...(await first.scan(20)), ...(await first.scan(0)), ...(await first.scan(1))];
  expect(await store.height()).toEqual([3, 3]);
  expect(store.found(keys)).toEqual(keys.map(() => 1));
  expect(store.rngs()).toBe(1);

  // Senders may use the second key from block 3, so that block is complete only once both keys have scanned it.
  const second = await startIngest();
  await first.scan();
  await first.scan();
  expect(await store.height()).toEqual([3, 5]);
  const late = await second.scan();
  expect(await store.height()).toEqual([4, 5]);
  expect(store.found(late)).toEqual([1]);

  // The store waits for a retired key only until its expiry.
  await second.publish(6n);
  await second.retire();
  await first.scan();
  await first.scan();
  expect(await store.height()).toEqual([4, 7]);
  await second.scan();
  await second.scan();
  expect(await store.height()).toEqual([7, 7]);
});

test("reports a lost key's missed blocks to wallets and continues loading", async () => {
  const [lost, other] = [await startIngest(), await startIngest()];
  const store = startStore();
  const [start = 0] = await store.height();
  await lost.publish(BigInt(start) + 4n);
  await lost.scan();
  for (let i = 0; i < 5; i++) await other.scan();
  expect(await store.height()).toEqual([start + 1, start + 5]);
  const before = store.missed().length;
  await lost.lose();
  expect(await store.height()).toEqual([start + 5, start + 5]);
  expect(store.missed().slice(before)).toEqual([
    { startBlock: BigInt(start) + 1n, endBlock: BigInt(start) + 4n },
  ]);
});

test("loads only the blocks in the store's range", async () => {
  const ingest = await startIngest();
  const start = (await database.highestKnownBlock()) ?? 0n;
  const blocks = { startBlock: start + 2n, endBlock: start + 4n };
  const [first, store] = [startStore({ startBlock: 0n, endBlock: blocks.startBlock }), startStore(blocks)];
  const [before] = await ingest.scan();
  expect(await store.height()).toEqual([Number(start) + 2, Number(start) + 2]);
  const own = [...(await ingest.scan()), ...(await ingest.scan())];
  const [behind] = await ingest.scan();
  expect(await store.height()).toEqual([Number(start) + 4, Number(start) + 5]);
  expect(await first.height()).toEqual([Number(start) + 2, Number(start) + 5]);
  const all = [before!, ...own, behind!];
  expect(store.found(all)).toEqual([2, 1, 1, 2]);
  expect(first.found(all)).toEqual([1, 2, 2, 2]);
});

/** Starts an ingest server, and a store whose range starts at that server's first block. */
async function startIngestAndStore() {
  const ingest = await startIngest();
  const startBlock = ((await database.highestKnownBlock()) ?? -1n) + 1n;
  return { ingest, startBlock, store: startStore({ ...ALL_BLOCKS, startBlock }) };
}

test("uses batches that span blocks until it has caught up, and small ones afterwards", async () => {
  const { ingest, store } = await startIngestAndStore();
  for (const outputs of [20, 3, 2]) await ingest.scan(outputs);
  await store.height();
  await ingest.scan(20);
  await store.height();
  expect(store.calls).toEqual([23, 2, "finish", 16, 4]);
});

test("fetches the next batch before the enclave has added the previous one", async () => {
  const { ingest, store } = await startIngestAndStore();
  for (let i = 0; i < 4; i++) await ingest.scan();
  const read = database.fetchRecords.bind(database);
  const addedAtFetch: number[] = [];
  vi.spyOn(database, "fetchRecords").mockImplementation((...query) => {
    addedAtFetch.push(store.calls.length);
    return read(...query);
  });
  await store.height();
  expect([addedAtFetch, store.calls]).toEqual([
    [0, 0],
    [2, 2, "finish"],
  ]);
});

test("reports its progress after each batch of the initial load", async () => {
  const { ingest, startBlock, store } = await startIngestAndStore();
  for (let i = 0; i < 4; i++) await ingest.scan();
  const reached = vi.spyOn(store.status, "reached");
  await store.height();
  expect(reached).toHaveBeenCalledWith(startBlock + 2n);
});

test("loads no block that a durable read has not reported", async () => {
  const { ingest, store } = await startIngestAndStore();
  const durable = await ingest.scan();
  const keys = await database.ingressKeyRecords({ includeLost: true, includeRetired: true });
  const unreplicated = await ingest.scan();
  vi.spyOn(database, "ingressKeyRecords").mockResolvedValue(keys);
  await store.height();
  expect(store.found([...durable, ...unreplicated])).toEqual([1, 2]);
});

test("stops loading at an invalid record", async () => {
  const { ingest, store } = await startIngestAndStore();
  await ingest.scan();
  const records = [{ searchKey: Uint8Array.of(1), payload: Uint8Array.of(2) }];
  const invalid = { blockCount: 1, lastInvocation: 1n, encoded: Uint8Array.of(0), decode: () => records };
  vi.spyOn(database, "fetchRecords").mockResolvedValue(invalid);
  await store.loader.load(signal);
  expect([store.loader.chainStatus.notReadyReason, store.calls]).toEqual(["loadingStopped", []]);
});

test("resumes the initial load after a database outage and after a gap", async () => {
  const { ingest, startBlock, store } = await startIngestAndStore();
  const keys = [...(await ingest.scan()), ...(await ingest.scan()), ...(await ingest.scan())];
  const read = database.fetchRecords.bind(database);
  vi.spyOn(database, "fetchRecords")
    .mockImplementationOnce(read)
    .mockRejectedValueOnce(new Error("unreachable"))
    .mockResolvedValueOnce(GAP);
  await expect(store.loader.load(signal)).rejects.toThrow("unreachable");
  await store.loader.load(signal);
  expect([store.loader.chainStatus.notReadyReason, store.calls]).toEqual(["loading", [2]]);
  expect((await store.height())[0]).toBe(Number(startBlock) + 3);
  expect([store.loader.chainStatus.notReadyReason, store.calls]).toEqual([undefined, [2, 1, "finish"]]);
  expect(store.found(keys)).toEqual([1, 1, 1]);
});

test("serves the blocks before a gap that persists for a minute", async () => {
  const { ingest, startBlock, store } = await startIngestAndStore();
  for (let i = 0; i < 3; i++) await ingest.scan();
  const read = database.fetchRecords.bind(database);
  vi.spyOn(database, "fetchRecords").mockImplementationOnce(read).mockResolvedValue(GAP);
  await store.loader.load(signal);
  store.clock.now += 60_000;
  expect((await store.height())[0]).toBe(Number(startBlock) + 2);
  expect(store.loader.chainStatus.notReadyReason).toBeUndefined();
});

test("stays ready while it waits for ingest or for a database that hangs, and reports which", async () => {
  const { ingest, startBlock, store } = await startIngestAndStore();
  const stalled = await startIngest();
  await ingest.scan();
  await store.height();
  const position = { servedBlocks: startBlock, sourceBlocks: startBlock + 1n };
  expect(store.loader.chainStatus).toEqual({ ...position, waitingFor: "ingest" });

  const response = Promise.withResolvers<void>();
  const read = database.ingressKeyRecords.bind(database);
  vi.spyOn(database, "ingressKeyRecords").mockImplementationOnce((filter) =>
    response.promise.then(() => read(filter)),
  );
  const loading = store.height();
  store.clock.now += 5_000;
  expect(store.loader.chainStatus).toEqual({ ...position, waitingFor: "database" });
  await stalled.scan();
  response.resolve();
  await loading;
  expect(store.loader.chainStatus).toEqual({ servedBlocks: startBlock + 1n, sourceBlocks: startBlock + 1n });
});

test("a full store is not ready, and its height stops advancing", async () => {
  const { ingest, startBlock, store } = await startIngestAndStore();
  const start = Number(startBlock);
  const keys = await ingest.scan(8);
  expect(await store.height()).toEqual([start + 1, start + 1]);
  await ingest.scan(400);
  await store.loader.load(signal);
  expect(await store.height()).toEqual([start + 1, start + 2]);
  expect(store.found(keys)).toEqual(keys.map(() => 1));
  expect(store.loader.chainStatus.notReadyReason).toBe("loadingStopped");
  // A store that fills up during its initial load never becomes ready.
  const late = startStore(ALL_BLOCKS, 16);
  await late.height();
  expect(late.loader.chainStatus.notReadyReason).toBe("loadingStopped");
});
