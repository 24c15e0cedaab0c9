import { Code, createClient } from "@connectrpc/connect";
import { systemRandom } from "@mobilecoin-ts/curve";
import type { ShardServer } from "@mobilecoin-ts/fog-shards";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { grpcTransport, startServer, tokenAuthenticator, tokenCredentials } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { FogViewAPI, FogViewRouterAdminAPI, FogViewRouterAPI } from "@mobilecoin-ts/wire/gen/fog_view_pb";
import { Health, HealthCheckResponse_ServingStatus as Status } from "@mobilecoin-ts/wire/gen/health_pb";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { startFogView, startViewRouter, startViewStore } from "../index.ts";
import { TestIngest } from "../testing/test-fog.ts";
import { testSite } from "../testing/test-site.ts";
import { ViewWallet } from "../testing/view-wallet.ts";

const VIEW = new ServiceUri("fogView", "insecure-fog-view://127.0.0.1:0/");
const STORE = new ServiceUri("fogViewStore", "insecure-fog-view-store://127.0.0.1:0/");
const HEALTH = { serving: Status.SERVING };

const parts = new AsyncDisposableStack();
let database: RecoveryDatabase;
let ingest: TestIngest;
let options: Awaited<ReturnType<typeof testSite>>;
beforeAll(async () => {
  database = parts.use(await RecoveryDatabase.embedded());
  ingest = await TestIngest.start(database);
  options = parts.use(await testSite());
});
afterAll(() => parts.disposeAsync());

/** Waits until a server has loaded all scanned blocks. */
async function upToDate(wallet: ViewWallet): Promise<void> {
  const scanned = ((await database.highestKnownBlock()) ?? -1n) + 1n;
  await expect.poll(async () => (await wallet.ask()).blockCount, { interval: 10 }).toBe(scanned);
}

describe("Fog view in one process", () => {
  const secret = systemRandom(32);
  let fog: ShardServer;
  let wallet: ViewWallet;
  beforeAll(async () => {
    fog = parts.use(
      await startFogView({
        ...options,
        database,
        listen: VIEW,
        authenticator: tokenAuthenticator({ secret }),
      }),
    );
    wallet = parts.use(await ViewWallet.connect(fog, { credentials: credentials() }));
  });
  const credentials = () => tokenCredentials({ username: "ann", secret });

  test("finds scanned records and reports that it is healthy", async () => {
    const health = createClient(Health, wallet.transport);
    await expect.poll(async () => (await health.check({})).status).toBe(HEALTH.serving);
    expect(fog.isReady()).toBe(true);
    const keys = await ingest.scan(3);
    await upToDate(wallet);
    expect(await wallet.codes([...keys, systemRandom(16)])).toEqual([1, 1, 1, 2]);
    const { rngs, lastEventId, blockTimestamp, knownTxOutCount } = await wallet.ask();
    const { next } = await database.userEvents(0n);
    expect([rngs.length, lastEventId, blockTimestamp, knownTxOutCount]).toEqual([
      1,
      next,
      1_700_000_000n,
      10n,
    ]);
  });

  test("responds to a stream in order, and ends it at an invalid request", async () => {
    const key = [systemRandom(16)];
    const queries = [wallet.encrypt(key), wallet.encrypt([...key, ...key])];
    const answers = createClient(FogViewRouterAPI, wallet.transport).request(
      (async function* () {
        for (const value of queries) yield { requestData: { case: "query" as const, value } };
        yield {};
      })(),
    );
    const counts: number[] = [];
    const reading = async () => {
      for await (const { responseData } of answers) {
        if (responseData.case === "query") counts.push(wallet.read(responseData.value).results.length);
      }
    };
    await expect(reading()).rejects.toMatchObject({ code: Code.InvalidArgument });
    expect(counts).toEqual([1, 2]);
  });

  test("rejects requests with no token, the wrong chain id or no session", async () => {
    const anonymous = grpcTransport(fog.uri);
    const elsewhere = grpcTransport(fog.uri, { chainId: "other", credentials: credentials() });
    for (const [transport, code] of [
      [anonymous, Code.Unauthenticated],
      [elsewhere, Code.FailedPrecondition],
      [wallet.transport, Code.PermissionDenied],
    ] as const) {
      await expect(createClient(FogViewAPI, transport).query({})).rejects.toMatchObject({ code });
      const stream = createClient(FogViewRouterAPI, transport).request(
        (async function* () {
          yield { requestData: { case: "query" as const, value: {} } };
        })(),
      );
      await expect(stream[Symbol.asyncIterator]().next()).rejects.toMatchObject({ code });
    }
    anonymous.close();
    elsewhere.close();
  });
});

describe("Fog view with shards", () => {
  const startStore = async (sharding: string, listen = STORE): Promise<ShardServer> => {
    const [startBlock = 0n, endBlock = 0n] = sharding.split("-").map(BigInt);
    return startViewStore({ ...options, database, listen, partitions: 2, blocks: { startBlock, endBlock } });
  };
  const shardUri = ({ uri }: ShardServer, sharding: string) => `${uri}?sharding_strategy=${sharding}`;

  test("never skips the blocks of a missing or empty shard", async () => {
    const scanned = Number((await database.highestKnownBlock()) ?? 0n) + 1;
    const [middle, end] = [scanned + 2, scanned + 100];
    const ranges = [`0-${middle}`, `${middle}-${end}`] as const;
    const [first, second] = await Promise.all([startStore(ranges[0]), startStore(ranges[1])]);
    await using stores = new AsyncDisposableStack();
    stores.use(first);
    stores.use(second);
    await using router = await startViewRouter({
      ...options,
      listen: VIEW,
      shardUris: [shardUri(first, ranges[0])],
    });
    using wallet = await ViewWallet.connect(router);
    await upToDate(wallet);

    const early = [...(await ingest.scan()), ...(await ingest.scan())];
    const late = await ingest.scan();
    await expect.poll(async () => Number((await wallet.ask()).blockCount)).toBe(middle);
    expect(await wallet.codes([...early, ...late])).toEqual([1, 1, 2]);

    await using admin = await startServer({
      listen: { host: "127.0.0.1", port: 0 },
      routes: router.adminRoutes,
    });
    const operator = grpcTransport(admin.uri);
    const { addShard } = createClient(FogViewRouterAdminAPI, operator);
    await addShard({ shardUri: shardUri(second, ranges[1]) });
    await upToDate(wallet);
    expect(await wallet.codes([...early, ...late])).toEqual([1, 1, 1]);
    for (const [uri, code] of [
      [shardUri(second, ranges[1]), Code.FailedPrecondition],
      [shardUri(second, "5-1"), Code.InvalidArgument],
      ["mc://somewhere/", Code.InvalidArgument],
    ] as const) {
      await expect(addShard({ shardUri: uri })).rejects.toMatchObject({ code });
    }
    operator.close();

    // A restarted store has lost its sessions, so the router reconnects to the same address.
    await first.close();
    await expect(wallet.ask()).rejects.toMatchObject({ code: Code.Internal });
    stores.use(await startStore(ranges[0], new ServiceUri("fogViewStore", String(first.uri))));
    using returning = await ViewWallet.connect(router);
    await expect.poll(() => returning.codes([...early, ...late]).catch(() => [])).toEqual([1, 1, 1]);
  });
});
