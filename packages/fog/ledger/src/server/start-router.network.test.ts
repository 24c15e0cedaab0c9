import { Writable } from "node:stream";
import type { DescService } from "@bufbuild/protobuf";
import { type Client, Code, createClient } from "@connectrpc/connect";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { KEY_IMAGE_CODES } from "@mobilecoin-ts/fog";
import { ledgerBlocks, signatureTimestamps } from "@mobilecoin-ts/fog-blocks";
import { parseShardBlocks, type ShardServer } from "@mobilecoin-ts/fog-shards";
import {
  createLogger,
  type GrpcTransport,
  grpcTransport,
  MetricsRegistry,
  startServer,
  tokenAuthenticator,
  tokenCredentials,
} from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import {
  FogBlockAPI,
  FogKeyImageAPI,
  FogMerkleProofAPI,
  FogUntrustedTxOutApi,
  KeyImageStoreAPI,
  LedgerRouterAdminAPI,
} from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { LedgerWallet } from "../testing/ledger-wallet.ts";
import { TestLedger } from "../testing/test-ledger.ts";
import { testSite } from "../testing/test-site.ts";
import { type RunningLedgerRouter, startLedgerRouter } from "./start-router.ts";
import { startKeyImageStore } from "./start-store.ts";

const SECRET = new Uint8Array(32).fill(3);
const access = { chainId: "test", credentials: tokenCredentials({ username: "ann", secret: SECRET }) };
const authenticator = tokenAuthenticator({ secret: SECRET });
const UNSPENT = new Uint8Array(32).fill(9);

const parts = new AsyncDisposableStack();
const ledger = parts.use(new TestLedger(4));
const logged: string[] = [];
const logger = createLogger({
  name: "test",
  level: "trace",
  destination: new Writable({
    write(chunk, _encoding, done) {
      logged.push(String(chunk));
      done();
    },
  }),
});
const routerMetrics = new MetricsRegistry();
let router: RunningLedgerRouter;
let wallet: LedgerWallet;
let first: ShardServer;
let admin: Client<typeof LedgerRouterAdminAPI>;

const shardUri = ({ uri }: ShardServer, blocks: string) => `${uri}?sharding_strategy=${blocks}`;

beforeAll(async () => {
  const site = { ...parts.use(await testSite()), logger, authenticator };
  const provider = ledgerBlocks({ ledger: ledger.store, timestamps: signatureTimestamps(ledger.store) });
  const startStore = (blocks: string) =>
    startKeyImageStore({
      ...site,
      partitions: 2,
      metrics: new MetricsRegistry(),
      provider,
      blocks: parseShardBlocks(blocks),
      listen: new ServiceUri("keyImageStore", "insecure-key-image-store://127.0.0.1:0/"),
    });
  const stores = await Promise.all([startStore("0-2"), startStore("2-9")]);
  for (const store of stores) parts.use(store);
  first = stores[0];
  router = parts.use(
    await startLedgerRouter({
      ...site,
      metrics: routerMetrics,
      provider,
      shardUris: [`${stores[1].uri}`],
      storeCredentials: access.credentials,
      listen: new ServiceUri("fogLedger", "insecure-fog-ledger://127.0.0.1:0/"),
      responderId: "fog.test:443",
    }),
  );
  const operators = parts.use(
    await startServer({ listen: { host: "127.0.0.1", port: 0 }, routes: router.adminRoutes }),
  );
  admin = createClient(LedgerRouterAdminAPI, parts.use(grpcTransport(operators.uri)));
  wallet = parts.use(await LedgerWallet.connect(router, access));
});
afterAll(() => parts.disposeAsync());

test("combines shard results, and returns UNAVAILABLE while there is a gap between shards", async () => {
  const ask = () => wallet.checkKeyImages(ledger.spentIn(3), ledger.spentIn(1), UNSPENT);
  const { spent, notSpent } = KEY_IMAGE_CODES;
  // No store covers blocks 0 and 1.
  await vi.waitFor(
    () =>
      expect(ask()).rejects.toMatchObject({
        code: Code.Unavailable,
        rawMessage: expect.stringContaining("0 of 4"),
      }),
    { timeout: 60_000 },
  );

  await admin.addShard({ shardUri: `${first.uri}` });
  await expect.poll(async () => (await ask()).blockCount).toBe(4n);
  const together = await ask();
  expect(together).toMatchObject({ blockCount: 4n, txOutCount: 12n });
  expect(together.results.map(({ code, spentAt }) => [code, spentAt])).toEqual([
    [spent, 3n],
    [spent, 1n],
    [notSpent, 1n],
  ]);
});

test("rejects invalid shards that an operator tries to add", async () => {
  const refused = async (uri: string) => {
    const error: unknown = await admin.addShard({ shardUri: uri }).catch((reason: unknown) => reason);
    return (error as { code: Code }).code;
  };
  expect(await refused(shardUri(first, "0-2"))).toBe(Code.FailedPrecondition);
  expect(await refused("http://127.0.0.1/")).toBe(Code.InvalidArgument);
  expect(await refused(shardUri(first, "2-0"))).toBe(Code.InvalidArgument);
});

test("sends every query to every shard, regardless of which one has the result (T5)", async () => {
  // The stores' own request counters include the router's probes, so count the queries that each store answered.
  const asked = async () => {
    const lines = /^fog_ledger_router_store_query_requests_count\{.*status="ok"\} (\d+)$/gm;
    return Array.from((await routerMetrics.text()).matchAll(lines), ([, count]) => Number(count));
  };
  const before = await asked();
  expect(before).toHaveLength(2);
  await wallet.checkKeyImages(ledger.spentIn(1));
  await wallet.checkKeyImages(ledger.spentIn(3));
  await wallet.checkKeyImages(UNSPENT);
  expect(await asked()).toEqual(before.map((count) => count + 3));
});

test("rejects requests with no token or the wrong chain id", async () => {
  const statuses = async (transport: GrpcTransport, services: readonly DescService[]) => {
    const codes = new Set<Code | undefined>();
    for (const method of services.flatMap(({ methods }) => methods)) {
      if (method.methodKind !== "unary") throw new Error(`${method.name} is a stream`);
      const unary = { ...method, methodKind: method.methodKind };
      const call = transport.unary(unary, undefined, undefined, undefined, {});
      codes.add(
        await call.then(
          () => undefined,
          ({ code }) => code,
        ),
      );
    }
    transport.close();
    return [...codes];
  };
  const services = [FogKeyImageAPI, FogMerkleProofAPI, FogBlockAPI, FogUntrustedTxOutApi];
  const stores = [KeyImageStoreAPI];
  const anonymous = { chainId: "test" };
  expect(await statuses(grpcTransport(router.uri, anonymous), services)).toEqual([Code.Unauthenticated]);
  expect(await statuses(grpcTransport(first.uri, anonymous), stores)).toEqual([Code.Unauthenticated]);
  const stranger = { ...access, chainId: "other" };
  expect(await statuses(grpcTransport(router.uri, stranger), services)).toEqual([Code.FailedPrecondition]);
  expect(await statuses(grpcTransport(first.uri, stranger), stores)).toEqual([Code.FailedPrecondition]);
});

test("never logs the queried key images (T7)", async () => {
  await wallet.checkKeyImages(UNSPENT, ledger.spentIn(3));
  const text = logged.join("");
  expect(text).toContain("listening");
  for (const keyImage of [UNSPENT, ledger.spentIn(1), ledger.spentIn(3)]) {
    expect(text).not.toContain(bytesToHex(keyImage));
    expect(text).not.toContain(Buffer.from(keyImage).toString("base64").slice(0, 40));
    expect(text).not.toContain([...keyImage].join(","));
  }
});
