import { Code, createClient } from "@connectrpc/connect";
import { evidenceVerifier, ownIdentity } from "@mobilecoin-ts/attestation";
import { systemRandom } from "@mobilecoin-ts/curve";
import { queryView, viewQuery } from "@mobilecoin-ts/fog/client";
import type { ShardServer } from "@mobilecoin-ts/fog-shards";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { grpcTransport, startServer } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { FogViewRouterAdminAPI, FogViewStoreAPI } from "@mobilecoin-ts/wire/gen/fog_view_pb";
import { afterAll, beforeAll, expect, test } from "vitest";
import { startFogView, startViewRouter, startViewStore } from "../index.ts";
import { TestIngest } from "../testing/test-fog.ts";
import { TEST_AUTHORITY, testSite } from "../testing/test-site.ts";

const VIEW = new ServiceUri("fogView", "insecure-fog-view://127.0.0.1:0/");
const STORE = new ServiceUri("fogViewStore", "insecure-fog-view-store://127.0.0.1:0/");
const POLL = { timeout: 60_000 };

const parts = new AsyncDisposableStack();
let options: Awaited<ReturnType<typeof testSite>> & { readonly database: RecoveryDatabase };
let knownKeys: readonly Uint8Array[];
let store: ShardServer;
beforeAll(async () => {
  const database = parts.use(await RecoveryDatabase.embedded());
  knownKeys = await (await TestIngest.start(database)).scan(3);
  options = { ...parts.use(await testSite()), database };
  store = parts.use(await startViewStore({ ...options, listen: STORE }));
});
afterAll(() => parts.disposeAsync());

/**
 * Returns a function that sends one query in a new session, with as many keys as the server states, plus `excess`.
 * It returns the stated limit and the numbers of results.
 */
async function connect({ uri, responderId, measurement }: ShardServer) {
  const verify = evidenceVerifier({
    identities: [ownIdentity(measurement!.mrEnclave)],
    root: (await TEST_AUTHORITY).root,
    time: () => new Date(),
  });
  const transport = parts.use(grpcTransport(uri, { maxResponseBytes: 4 * 1024 * 1024 }));
  return async (excess = 0) => {
    let limit: number | undefined;
    const fitKeys = (stated: number | undefined) => {
      limit = stated;
      const length = (stated ?? 500) + excess - knownKeys.length;
      return [...Array.from({ length }, () => systemRandom(16)), ...knownKeys];
    };
    const call = viewQuery({ transport, chainId: "test", responderId, verify });
    const { outcomes } = await queryView(
      call,
      { searchKeys: [], lastEventId: 0n, startBlock: 0n },
      { fitKeys },
    );
    const found = [...outcomes.values()].filter(({ kind }) => kind === "found").length;
    return { limit, results: outcomes.size, found };
  };
}

test.each(["combined server", "router"])("a %s accepts exactly the limit that it states", async (kind) => {
  await using server = await (kind === "router"
    ? startViewRouter({ ...options, listen: VIEW, shardUris: [`${store.uri}`] })
    : startFogView({ ...options, listen: VIEW }));
  const query = await connect(server);
  await expect.poll(() => query(), POLL).toEqual({ limit: 4096, results: 4096, found: 3 });
  await expect(query(1)).rejects.toMatchObject({ code: Code.InvalidArgument });
});

test("a router states only what all of its stores state", async () => {
  // This replica relays calls to a second store, and replaces that store's headers.
  let stated: string | undefined;
  await using second = await startViewStore({ ...options, listen: STORE });
  using upstream = grpcTransport(second.uri);
  const { auth, multiViewStoreQuery } = createClient(FogViewStoreAPI, upstream);
  await using replica = await startServer({
    listen: STORE,
    routes: (rpc) =>
      rpc.service(FogViewStoreAPI, {
        auth: (request) => auth(request),
        multiViewStoreQuery(request, { responseHeader }) {
          if (stated !== undefined) responseHeader.set("mc-max-search-keys", stated);
          return multiViewStoreQuery(request);
        },
      }),
  });
  await using router = await startViewRouter({ ...options, listen: VIEW, shardUris: [`${store.uri}`] });
  const query = await connect(router);
  const readLimit = async () => (await query()).limit;
  await expect.poll(readLimit, POLL).toBe(4096);

  await using admin = await startServer({
    listen: { host: "127.0.0.1", port: 0 },
    routes: router.adminRoutes,
  });
  using operator = grpcTransport(admin.uri);
  await createClient(FogViewRouterAdminAPI, operator).addShard({ shardUri: `${replica.uri}` });
  expect(await readLimit()).toBeUndefined();

  for (const [header, limit] of [
    ["700", 700],
    ["many", undefined],
    ["60000", 4096],
    [undefined, undefined],
  ] as const) {
    stated = header;
    await expect.poll(readLimit, POLL).toBe(limit);
  }
});
