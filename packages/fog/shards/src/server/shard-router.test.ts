import { Code } from "@connectrpc/connect";
import { MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { afterAll, beforeAll, expect, test } from "vitest";
import { ALL_BLOCKS, type Shard, ShardRouter } from "../index.ts";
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

const shard = (store: TestStore, blocks = ALL_BLOCKS): Shard => ({ name: store.responderId, blocks, store });

/** Starts a router in front of the two stores, and a client for its enclave. */
async function startRouter(
  shards = [shard(odd), shard(even)],
  metrics = new MetricsRegistry(),
): Promise<[ShardRouter, NumbersClient]> {
  for (const store of [odd, even]) Object.assign(store, { says: undefined, handshakes: 0, queries: 0 });
  const router = new ShardRouter({
    enclave: enclave.calls,
    shards,
    service: "test",
    metrics,
    log: silentLogger,
  });
  return [router, await network.startClient(ROUTER, enclave)];
}

test("sends every query to every shard, and returns one response", async () => {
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
  expect([odd.handshakes, even.handshakes]).toEqual([1, 0]);
});

test("reports unready shards to the enclave, and fails if no shard is ready", async () => {
  const [router, client] = await startRouter();
  odd.says = { status: "notReady" };
  expect(client.read(await router.query(client.ask(1, 2)))).toEqual([0, 1, 1]);
  even.says = { status: "notReady" };
  await expect(router.query(client.ask(1))).rejects.toMatchObject({ code: Code.Unavailable });
});

test("tries an unresponsive store three times, and the other stores once", async () => {
  const [router] = await startRouter();
  for (const says of [{ status: "unknown" } as const, new Error("no connection")]) {
    const client = await network.startClient(ROUTER, enclave);
    Object.assign(even, { says, queries: 0 });
    odd.queries = 0;
    await expect(router.query(client.ask(1))).rejects.toMatchObject(UNANSWERED);
    expect([odd.queries, even.queries]).toEqual([1, 3]);
  }
});

test("gives up on a store that never recognizes its session", async () => {
  const [router, client] = await startRouter();
  even.says = { status: "authenticationError" };
  await expect(router.query(client.ask(1))).rejects.toMatchObject(UNANSWERED);
  expect(even.queries).toBe(5);
});

test("treats an invalid query and an unknown session as client errors", async () => {
  const [router, client] = await startRouter();
  await expect(router.query(client.askBytes(Uint8Array.of(1)))).rejects.toMatchObject({
    code: Code.InvalidArgument,
  });
  expect(client.read(await router.query(client.ask(1)))).toEqual([1, 0]);
  const stranger = { ...client.ask(1), channelId: new Uint8Array(64) };
  await expect(router.query(stranger)).rejects.toMatchObject({ code: Code.PermissionDenied });
});

test("fails queries if a store's block range differs from its shard's", async () => {
  const [router, client] = await startRouter([shard(odd)]);
  const blocks = { startBlock: 5n, endBlock: 9n };
  const store = await network.startStore("some.test:443", [1], blocks);
  router.add(shard(store, blocks));
  expect(client.read(await router.query(client.ask(1)))).toEqual([2, 0]);
  router.add({ ...shard(store), name: "other" });
  await expect(router.query(client.ask(1))).rejects.toMatchObject({ code: Code.Internal });
  expect(() => router.add(shard(store))).toThrow(expect.objectContaining({ code: "KnownShard" }));
});
