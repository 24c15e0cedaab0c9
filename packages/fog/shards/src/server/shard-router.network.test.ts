import { Code, ConnectError } from "@connectrpc/connect";
import { MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { ALL_BLOCKS, type Shard, ShardRouter, type ShardRouterOptions } from "../index.ts";
import {
  type NumbersClient,
  type NumbersEnclave,
  NumbersNetwork,
  type TestStore,
} from "../testing/numbers-service.ts";

const ROUTER = "router.test:443";
const UNANSWERED = { code: Code.Internal, rawMessage: "a store did not respond" };

const network = new NumbersNetwork();
let enclave: NumbersEnclave;
let odd: TestStore;
let even: TestStore;
beforeAll(async () => {
  [enclave, odd, even] = await Promise.all([
    network.startEnclave(ROUTER),
    network.startStore("odd.test:443", [1, 3, 5]),
    network.startStore("even.test:443", [2, 4, 6]),
  ]);
});
afterAll(() => network[Symbol.asyncDispose]());

const shard = (store: TestStore, blocks = ALL_BLOCKS): Shard => ({
  name: store.responderId,
  blocks,
  isRangeExplicit: true,
  store,
});
const range = (startBlock: bigint, endBlock: bigint) => ({ startBlock, endBlock });

/** Starts a router in front of the two stores, and a client for its enclave. */
async function startRouter(
  shards = [shard(odd, range(0n, 100n)), shard(even)],
  metrics = new MetricsRegistry(),
  options: Pick<ShardRouterOptions, "ledgerHeight" | "ledger" | "probeIntervalMs"> = {},
): Promise<[ShardRouter, NumbersClient]> {
  for (const store of [odd, even])
    Object.assign(store, { script: undefined, handshakes: 0, queries: 0, ciphertexts: 0, blockCount: 0n });
  const router = new ShardRouter({
    enclave: enclave.calls,
    shards,
    service: "test",
    metrics,
    log: silentLogger,
    // Stores count probes as queries, so probes run only when a test asks for them.
    probeIntervalMs: vi.isFakeTimers() ? 1000 : 3_600_000,
    ...options,
  });
  onTestFinished(() => router.close());
  return [router, await network.startClient(ROUTER, enclave)];
}

/**
 * Starts a router with the two stores as replicas, and establishes its sessions. The stores hold different numbers, so
 * that `servedBy` can report which one responded. Probes and failover happen only when the test advances the timers.
 */
async function startReplicas() {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval", "setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const [router, client] = await startRouter([shard(odd), shard(even)]);
  const servedBy = async (session = client) =>
    session.read(await router.query(session.ask(1)))[0] === 1 ? "odd" : "even";
  const fourQueries = async () =>
    [await servedBy(), await servedBy(), await servedBy(), await servedBy()].toSorted();
  await fourQueries();
  /** Runs a round of probes and waits for the replies, which the stores send before those to later calls. */
  const probe = async () => {
    await vi.advanceTimersByTimeAsync(1000);
    await Promise.all([odd, even].map((store) => store.enclave.calls.keep({ numbers: [] })));
    await vi.advanceTimersByTimeAsync(0);
  };
  return { router, client, servedBy, fourQueries, probe };
}

const BOTH = ["even", "even", "odd", "odd"];
const ONLY_EVEN = ["even", "even", "even", "even"];

test("sends every query to every block range, and returns one response", async () => {
  const metrics = new MetricsRegistry();
  const [router, client] = await startRouter(undefined, metrics);
  expect(client.read(await router.query(client.ask(1, 2, 7)))).toEqual([1, 1, 0, 0]);
  const asked = [odd.queries, even.queries];
  expect(client.read(await router.query(client.ask(1)))).toEqual([1, 0]);
  expect([odd.queries, even.queries]).toEqual(asked.map((queries) => queries + 1));
  expect(await metrics.text()).toContain(
    'test_router_store_query_requests_count{store_uri="odd",status="ok"} 2',
  );
});

test("concurrent queries share one handshake if there is no session", async () => {
  const [router] = await startRouter();
  odd.enclave = await network.startEnclave(odd.responderId);
  await odd.enclave.calls.keep({ numbers: [1] });
  const clients = await Promise.all(Array.from({ length: 8 }, () => network.startClient(ROUTER, enclave)));
  const answers = clients.map(async (client) => client.read(await router.query(client.ask(1, 2))));
  expect(await Promise.all(answers)).toEqual(clients.map(() => [1, 1, 0]));
  expect([odd.handshakes, even.handshakes]).toEqual([1, 1]);
});

test("reports unready shards to the enclave, and fails if no shard is ready", async () => {
  const [router, client] = await startRouter();
  odd.script = { status: "notReady" };
  expect(client.read(await router.query(client.ask(1, 2)))).toEqual([0, 1, 1]);
  even.script = { status: "notReady" };
  await expect(router.query(client.ask(1))).rejects.toMatchObject({ code: Code.Unavailable });
});

test("tries an unresponsive store three times, and the other stores once", async () => {
  const [router, first] = await startRouter();
  await router.query(first.ask(1));
  for (const script of [{ status: "unknown" } as const, new Error("no connection")]) {
    const client = await network.startClient(ROUTER, enclave);
    Object.assign(even, { script, queries: 0 });
    odd.queries = 0;
    await expect(router.query(client.ask(1))).rejects.toMatchObject(UNANSWERED);
    expect([odd.queries, even.queries]).toEqual([1, 3]);
  }
});

test("gives up on a store that never recognizes its session", async () => {
  const [router, client] = await startRouter();
  even.script = { status: "authenticationError" };
  await expect(router.query(client.ask(1))).rejects.toMatchObject(UNANSWERED);
  expect(even.queries).toBe(5);
});

test("treats an invalid query and an unknown session as client errors", async () => {
  const [router, client] = await startRouter();
  await expect(router.query(client.askBytes(Uint8Array.of(1)))).rejects.toMatchObject({
    code: Code.InvalidArgument,
  });
  expect(client.read(await router.query(client.ask(1)))).toEqual([1, 0]);
  const unknown = { ...client.ask(1), channelId: new Uint8Array(64) };
  await expect(router.query(unknown)).rejects.toMatchObject({ code: Code.PermissionDenied });
});

test("fails queries if a store's block range differs from its shard's", async () => {
  const [router, client] = await startRouter([shard(odd, range(0n, 5n))]);
  const blocks = { startBlock: 5n, endBlock: 9n };
  const store = await network.startStore("some.test:443", [1], blocks);
  router.add(shard(store, blocks));
  expect(client.read(await router.query(client.ask(1)))).toEqual([2, 0]);
  router.add({ ...shard(store, { startBlock: 5n, endBlock: 10n }), name: "other" });
  await expect(router.query(client.ask(1))).rejects.toMatchObject({ code: Code.Internal });
  expect(() => router.add(shard(store))).toThrow(expect.objectContaining({ code: "KnownShard" }));
});

test("alternates between replicas regardless of the query, and encrypts for one of them only (T5)", async () => {
  const { router, client } = await startReplicas();
  const receivers = async (numbers: readonly number[]) => {
    const received: number[][] = [];
    for (const number of numbers) {
      odd.ciphertexts = 0;
      even.ciphertexts = 0;
      await router.query(client.ask(number));
      received.push([odd.ciphertexts, even.ciphertexts]);
    }
    return received;
  };
  const pattern = await receivers([1, 1, 1, 1]);
  expect(pattern.toSorted().join(" ")).toBe("0,1 0,1 1,0 1,0");
  expect(await receivers([2, 2, 9, 1])).toEqual(pattern);
});

test.each([
  ["stopped", new Error("no connection")],
  ["broken", { status: "unknown" } as const],
  ["not ready", { status: "notReady" } as const],
])("avoids a replica that is %s, and returns to it after it recovers", async (_, script) => {
  const { fourQueries, probe } = await startReplicas();
  Object.assign(odd, { script, queries: 0 });
  expect(await fourQueries()).toEqual(ONLY_EVEN);
  expect(odd.queries).toBe(1);
  odd.script = undefined;
  await probe();
  expect(await fourQueries()).toEqual(BOTH);
});

test("sends new queries to the less busy replica, and moves a query away from one that hangs", async () => {
  const { servedBy, fourQueries } = await startReplicas();
  const clients = [await network.startClient(ROUTER, enclave), await network.startClient(ROUTER, enclave)];
  Object.assign(odd, { script: new Promise(() => undefined), queries: 0 });
  const pending = clients.map(servedBy);
  await Promise.race(pending);
  expect(await fourQueries()).toEqual(ONLY_EVEN);
  expect(odd.queries).toBe(1);
  await vi.advanceTimersByTimeAsync(3000);
  expect(await Promise.all(pending)).toEqual(["even", "even"]);
});

test("stops waiting for a store that has hung since the start, if the others cover its blocks", async () => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval", "setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  // Without probes, because the fake clock would time them out before the healthy store's enclave can respond.
  const shards = [{ ...shard(odd), isRangeExplicit: false }, shard(even)];
  const [router, client] = await startRouter(shards, undefined, { probeIntervalMs: 3_600_000 });
  odd.script = new Promise(() => undefined);
  const first = router.query(client.ask(2));
  await vi.waitFor(() => expect(odd.queries).toBe(1));
  await vi.advanceTimersByTimeAsync(3000);
  await first;
  const { queries } = odd;
  await router.query((await network.startClient(ROUTER, enclave)).ask(2));
  expect(odd.queries).toBe(queries);
});

test("returns to a store that was down since the start, if the store that covered it stops", async () => {
  const late = await network.startStore("late.test:443", [1], ALL_BLOCKS);
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  onTestFinished(() => void vi.useRealTimers());
  const [router, client] = await startRouter([{ ...shard(late), isRangeExplicit: false }, shard(even)]);
  late.script = new Error("no connection");
  expect(client.read(await router.query(client.ask(1, 2)))).toEqual([0, 1, 1]);
  [late.script, even.script] = [undefined, late.script];
  expect(client.read(await router.query(client.ask(1, 2)))).toEqual([1, 0, 1]);
});

test("retries a healthy replica after a connection error, even if another replica is not ready", async () => {
  const { servedBy, probe } = await startReplicas();
  odd.script = { status: "notReady" };
  await probe();
  const query = vi.spyOn(even, "query").mockRejectedValueOnce(new Error("connection reset"));
  onTestFinished(() => query.mockRestore());
  expect(await servedBy()).toBe("even");
});

test("avoids a lagging replica until it catches up, unless it is the only one left", async () => {
  const { fourQueries, probe } = await startReplicas();
  odd.blockCount = 7n;
  even.blockCount = 8n;
  for (let i = 0; i < 3; i++) await probe();
  expect(await fourQueries()).toEqual(ONLY_EVEN);
  odd.blockCount = 8n;
  await probe();
  expect(await fourQueries()).toEqual(BOTH);
  odd.blockCount = 0n;
  even.script = new Error("no connection");
  expect(await fourQueries()).toEqual(["odd", "odd", "odd", "odd"]);
});

test("tries another replica if one is overloaded, and returns UNAVAILABLE if all are", async () => {
  const { servedBy, fourQueries } = await startReplicas();
  odd.script = new ConnectError("overloaded", Code.ResourceExhausted);
  expect(await fourQueries()).toEqual(ONLY_EVEN);
  even.script = odd.script;
  await expect(servedBy()).rejects.toMatchObject({ code: Code.Unavailable });
});

test.each([
  ["no range", undefined, undefined, false, 8],
  ["different ranges", range(0n, 5n), range(5n, 9n), false, 8],
  ["different ranges despite their URIs", range(0n, 5n), range(5n, 9n), true, 8],
  ["the same range", range(0n, 5n), range(0n, 5n), false, 4],
])("groups stores that report %s", async (_, first, second, isRangeExplicit, storeQueries) => {
  const reporting = (store: TestStore, headerBlocks: typeof first): Shard => ({
    ...shard(store),
    isRangeExplicit,
    store: {
      auth: (request) => store.auth(request),
      query: async (messages) => ({
        ...(await store.query(messages)),
        ...(headerBlocks && { headerBlocks }),
      }),
      close: () => undefined,
    },
  });
  const [router, client] = await startRouter([reporting(odd, first), reporting(even, second)]);
  for (let i = 0; i < 2; i++) await router.query(client.ask(1));
  odd.queries = 0;
  even.queries = 0;
  for (let i = 0; i < 4; i++) await router.query(client.ask(1));
  expect(odd.queries + even.queries).toBe(storeQueries);
});

test.each([
  ["another store covers its range", range(0n, 5n), 100n],
  ["its range is in the future", range(100n, 200n), 99n],
])("tolerates an unreachable store if %s", async (_, blocks, blockCount) => {
  const [router, client] = await startRouter([shard(odd, range(0n, 100n)), shard(even, blocks)]);
  odd.blockCount = blockCount;
  even.script = new Error("no connection");
  expect(client.read(await router.query(client.ask(1, 2)))).toEqual([1, 0, 1]);
});

test.each([
  ["later", range(0n, 100n), 100n, range(100n, 200n)],
  ["earlier", range(100n, 200n), 150n, range(0n, 100n)],
])("fails if an unreachable store is needed for %s blocks", async (_, healthy, blockCount, unreachable) => {
  const [router, client] = await startRouter([shard(odd, healthy), shard(even, unreachable)]);
  odd.blockCount = blockCount;
  even.script = new Error("no connection");
  await expect(router.query(client.ask(1))).rejects.toMatchObject(UNANSWERED);
});

test("avoids a replica whose probe hangs, without waiting for a query to time out", async () => {
  const { fourQueries, probe } = await startReplicas();
  const hang = Promise.withResolvers<undefined>();
  Object.assign(odd, { script: hang.promise, ciphertexts: 0 });
  for (let i = 0; i < 4; i++) await probe();
  expect(await fourQueries()).toEqual(ONLY_EVEN);
  expect(odd.ciphertexts).toBe(0);
  hang.resolve(undefined);
  await probe();
  expect(await fourQueries()).toEqual(BOTH);
});

const NOT_READY = { status: "notReady" } as const;

test.each([
  ["the newest range is not ready", 100n, NOT_READY, 100n, 150n],
  ["the newest range is not ready and the ledger height is unknown", 100n, NOT_READY, 100n, 0n],
  ["the newest store is ready but lags far behind", 100n, undefined, 100n, 201n],
  ["an older store is ready but lags far behind", 99n, undefined, 300n, 300n],
  ["the ledger has outgrown the last range", 100n, undefined, 500n, 501n],
])("returns UNAVAILABLE instead of a stale height if %s", async (_, older, script, newer, height) => {
  const shards = [shard(odd, range(0n, 100n)), shard(even, range(100n, 500n))];
  const [router, client] = await startRouter(shards, undefined, { ledgerHeight: () => height });
  odd.blockCount = older;
  Object.assign(even, { script, blockCount: newer });
  await expect(router.query(client.ask(1))).rejects.toMatchObject({ code: Code.Unavailable });
});

test.each([
  ["the range that is not ready is in the future", 99n, NOT_READY, 100n, 99n],
  ["the newest range has no blocks yet", 100n, undefined, 100n, 100n],
  ["the newest store lags only slightly", 100n, undefined, 100n, 200n],
  ["the last range ends at the latest block", 100n, undefined, 500n, 500n],
  ["the stores do not report their height", 0n, undefined, 0n, 300n],
])("does not treat the height as stale if %s", async (_, older, script, newer, height) => {
  const shards = [shard(odd, range(0n, 100n)), shard(even, range(100n, 500n))];
  const [router, client] = await startRouter(shards, undefined, { ledgerHeight: () => height });
  odd.blockCount = older;
  Object.assign(even, { script, blockCount: newer });
  expect(client.read(await router.query(client.ask(1)))[0]).toBe(1);
});

/** Starts a router for the ranges 0-100 and 100-500 that probes its stores often. */
async function startProbing(ledger?: { blockCount: bigint; sourceBlocks: bigint; isStalled: boolean }) {
  const shards = [shard(odd, range(0n, 100n)), shard(even, range(100n, 500n))];
  const [router] = await startRouter(shards, undefined, {
    probeIntervalMs: 5,
    ...(ledger && { ledger, ledgerHeight: () => ledger.blockCount }),
  });
  /** Waits for a status, and checks that queries fail exactly if the router is not ready after catching up. */
  const expectStatus = async (status: object) => {
    await expect.poll(() => router.chainStatus).toMatchObject({ notReadyReason: undefined, ...status });
    const reason = router.chainStatus?.notReadyReason;
    if (reason === "firstSync") return;
    const client = await network.startClient(ROUTER, enclave);
    const [{ status: outcome }] = await Promise.allSettled([router.query(client.ask(1))]);
    expect(outcome).toBe(reason === undefined ? "fulfilled" : "rejected");
  };
  return { router, expectStatus };
}

test("is not ready while a needed store restarts, and recovers without receiving a query", async () => {
  const { router, expectStatus } = await startProbing();
  odd.blockCount = 100n;
  Object.assign(even, { script: NOT_READY, blockCount: 120n });
  await expect.poll(() => router.chainStatus?.notReadyReason).toBe("storesUnavailable");
  Object.assign(even, { script: undefined, blockCount: 150n });
  await expectStatus({ servedBlocks: 150n, rangeEnd: 500n, waitingFor: undefined });
  even.script = new Error("no connection");
  await expectStatus({ servedBlocks: 100n, waitingFor: "stores", notReadyReason: "storesUnavailable" });
  even.script = NOT_READY;
  await expectStatus({ servedBlocks: 100n, sourceBlocks: 150n, waitingFor: "stores" });
});

test("is ready on an empty chain, although the store of a future range is not", async () => {
  const { expectStatus } = await startProbing();
  even.script = NOT_READY;
  await expectStatus({ servedBlocks: 0n, waitingFor: undefined });
});

test("is ready if it starts when the chain ends exactly at the end of a range", async () => {
  const { router, expectStatus } = await startProbing();
  odd.blockCount = 100n;
  even.script = NOT_READY;
  await expect.poll(() => router.chainStatus?.notReadyReason).toBe("storesUnavailable");
  even.blockCount = 100n;
  await expectStatus({ servedBlocks: 100n, sourceBlocks: 100n, waitingFor: undefined });
});

test("with a ledger, is ready from the end of the first sync for as long as it can answer", async () => {
  const ledger = { blockCount: 8n, sourceBlocks: 150n, isStalled: false };
  const { expectStatus } = await startProbing(ledger);
  [odd.blockCount, even.blockCount] = [100n, 150n];
  await expectStatus({
    servedBlocks: 8n,
    sourceBlocks: 150n,
    waitingFor: "ledger",
    notReadyReason: "firstSync",
  });
  ledger.sourceBlocks = 8n;
  await expectStatus({ servedBlocks: 8n, sourceBlocks: 150n, notReadyReason: "firstSync" });
  Object.assign(ledger, { blockCount: 150n, sourceBlocks: 150n });
  await expectStatus({ servedBlocks: 150n, waitingFor: undefined });
  ledger.sourceBlocks = 400n;
  await expectStatus({ servedBlocks: 150n, sourceBlocks: 400n, waitingFor: "ledger" });
  ledger.blockCount = 250n;
  await expectStatus({ servedBlocks: 150n, waitingFor: "stores" });
  ledger.blockCount = 251n;
  await expectStatus({ notReadyReason: "storesBehind" });
  even.blockCount = 500n;
  Object.assign(ledger, { blockCount: 501n, sourceBlocks: 501n });
  await expectStatus({
    servedBlocks: 500n,
    rangeEnd: 500n,
    waitingFor: undefined,
    notReadyReason: "rangeEnded",
  });
});
