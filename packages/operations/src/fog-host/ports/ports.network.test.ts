import { Agent, get, type IncomingMessage } from "node:http";
import { connect } from "node:http2";
import { text } from "node:stream/consumers";
import { Code, ConnectError, createClient } from "@connectrpc/connect";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { addWaitService, type ContentsSource, describeChain } from "@mobilecoin-ts/fog-shards/internal";
import { sleep } from "@mobilecoin-ts/runtime";
import {
  grpcTransport,
  MetricsRegistry,
  requestChecks,
  silentLogger,
  startServer,
  tokenAuthenticator,
  tokenCredentials,
} from "@mobilecoin-ts/service";
import type { ChainStatus } from "@mobilecoin-ts/service/internal";
import { AdminAPI } from "@mobilecoin-ts/wire/gen/admin_pb";
import { FogLedgerWaitAPI, FogViewWaitAPI } from "@mobilecoin-ts/wire/gen/block_wait_pb";
import { FogKeyImageAPI } from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { FogViewAPI, FogViewRouterAPI } from "@mobilecoin-ts/wire/gen/fog_view_pb";
import { AccountIngestAPI } from "@mobilecoin-ts/wire/gen/ingest_pb";
import { ReportAPI } from "@mobilecoin-ts/wire/gen/report_pb";
import { expect, test } from "vitest";
import { createLoopbackUri } from "../servers/client-servers.ts";
import { createPrivateUri, startPrivatePort } from "./private-port.ts";
import { startPublicPort } from "./public-port.ts";

const secret = new Uint8Array(32).fill(7);

/** Starts a server that has both public and private methods. */
function startBackend() {
  return startServer({
    listen: createLoopbackUri("fogView"),
    routes(router) {
      router.rpc(FogViewAPI.method.query, (_, { requestHeader }) => {
        throw new ConnectError(`chain ${requestHeader.get("chain-id")}`, Code.PermissionDenied);
      });
      router.rpc(FogViewRouterAPI.method.request, async function* (requests) {
        for await (const { requestData } of requests) yield { responseData: requestData };
      });
      router.rpc(FogViewAPI.method.auth, (_, { responseHeader }) => {
        responseHeader.set("mc-max-search-keys", "700");
        return {};
      });
      router.rpc(FogKeyImageAPI.method.auth, (_, { responseHeader }) => {
        responseHeader.set("mc-max-key-images", "700");
        return {};
      });
      router.service(AccountIngestAPI, { getStatus: () => ({ nextBlockIndex: 7n }), newKeys: () => ({}) });
    },
  });
}

async function findFreePort(): Promise<number> {
  await using server = await startBackend();
  return server.port;
}

const codeOf = (call: Promise<unknown>) =>
  call.then(
    () => "OK",
    (error) => Code[ConnectError.from(error).code],
  );

test("the public port relays wallets' calls and streams, and nothing else", async () => {
  await using backend = await startBackend();
  const listen = createLoopbackUri("fogReport", await findFreePort());
  const port = () => backend.port;
  await using _ = await startPublicPort({
    listen,
    view: port,
    ledger: port,
    report: () => undefined,
    chainId: "local",
    clientSecrets: undefined,
    isReady: () => false,
  });
  using transport = grpcTransport(listen, { chainId: "local", timeoutMs: 60_000 });

  await expect(createClient(FogViewAPI, transport).query({})).rejects.toThrow(
    "[permission_denied] chain local",
  );
  const firstResponse = Promise.withResolvers<void>();
  async function* converse() {
    yield { requestData: { case: "auth", value: {} } } as const;
    await firstResponse.promise;
    yield { requestData: { case: "query", value: {} } } as const;
  }
  const cases = [];
  for await (const { responseData } of createClient(FogViewRouterAPI, transport).request(converse())) {
    cases.push(responseData.case);
    firstResponse.resolve();
  }
  expect(cases).toEqual(["auth", "query"]);

  expect(await codeOf(createClient(ReportAPI, transport).getReports({}))).toBe("Unavailable");
  expect(await codeOf(createClient(AccountIngestAPI, transport).getStatus({}))).toBe("Unimplemented");
  expect(await codeOf(createClient(AdminAPI, transport).getInfo({}))).toBe("Unimplemented");
  expect((await fetch(`http://${listen.address}/health`)).status).toBe(503);
  expect((await fetch(`http://${listen.address}/metrics`)).status).toBe(404);
});

test.for([{ recovers: false }, { recovers: true }])(
  "a host that fails its health check ends the connections that were open (recovers: $recovers)",
  async ({ recovers }) => {
    const listen = createLoopbackUri("fogReport", await findFreePort());
    const none = () => undefined;
    let isReady = true;
    await using _ = await startPublicPort({
      listen,
      view: none,
      ledger: none,
      report: none,
      chainId: "local",
      clientSecrets: undefined,
      isReady: () => isReady,
    });
    const url = `http://${listen.address}`;
    const session = connect(url);
    const requestOverHttp1 = async () => {
      const response = await fetch(`${url}/health`);
      return [await response.text(), response.headers.get("connection")];
    };
    const requestOverHttp2 = () => text(session.request({ ":path": "/health" }));
    expect(await requestOverHttp1()).toEqual(["ready\n", "keep-alive"]);
    expect(await requestOverHttp2()).toBe("ready\n");
    const openIdleConnection = async () => {
      const agent = new Agent({ keepAlive: true });
      const request = () =>
        new Promise<IncomingMessage>((resolve) => get(`${url}/health`, { agent }, resolve));
      const response = await request();
      const { socket } = response;
      await text(response);
      return { socket, request };
    };
    const unused = await openIdleConnection();
    await sleep(600);
    const recent = await openIdleConnection();

    isReady = false;
    expect(await requestOverHttp1()).toEqual(["not ready\n", "close"]);
    if (recovers) {
      isReady = true;
      expect(await requestOverHttp1()).toEqual(["ready\n", "keep-alive"]);
    }

    // These connections were idle during the failed check, and their client's newer ones may lead to another host.
    await text(await recent.request());
    await expect.poll(() => [unused.socket.destroyed, recent.socket.destroyed]).toEqual([true, true]);
    while (!session.closed && !session.destroyed) {
      expect(await requestOverHttp2()).toBe(recovers ? "ready\n" : "not ready\n");
      await sleep(200);
    }
  },
);

test("the private port needs the password, selects a server, and cannot replace a key", async () => {
  await using backend = await startBackend();
  const address = `127.0.0.1:${await findFreePort()}`;
  const findPort = (slot: number) => (slot === 1 ? backend.port : undefined);
  const options = {
    findOperatorPort: findPort,
    findPeerPort: findPort,
    readMetrics: async () => "",
    logger: silentLogger,
  };
  await using _ = await startPrivatePort({ ...options, address, password: "right" });
  const call = async (slot: number, password: string, method: "getStatus" | "newKeys") => {
    using transport = grpcTransport(createPrivateUri("fogIngest", address, slot, password));
    return await codeOf(createClient(AccountIngestAPI, transport)[method]({}));
  };
  expect(await call(1, "right", "getStatus")).toBe("OK");
  expect(await call(0, "right", "getStatus")).toBe("Unavailable");
  expect(await call(1, "wrong", "getStatus")).toBe("Unauthenticated");
  expect(await call(1, "right", "newKeys")).toBe("Unimplemented");
});

const secondSecret = new Uint8Array(32).fill(0xb2);

/** Starts a part that requires tokens and holds requests. */
async function startPart(status: ChainStatus, contents?: ContentsSource) {
  const part = { status, metrics: new MetricsRegistry() };
  const checks = requestChecks({ chainId: "local", authenticator: tokenAuthenticator({ secret }) });
  const server = await startServer({
    listen: createLoopbackUri("fogView"),
    holdsRequests: true,
    metrics: part.metrics,
    routes(router) {
      for (const api of [FogViewWaitAPI, FogLedgerWaitAPI])
        addWaitService(router, api, checks, () => part.status, { readContents: () => contents });
    },
  });
  return Object.assign(part, { port: server.port, [Symbol.asyncDispose]: () => server.close() });
}

async function startWaitingPort(view: () => number | undefined, ledger = view) {
  const listen = createLoopbackUri("fogReport", await findFreePort());
  const metrics = new MetricsRegistry();
  const port = await startPublicPort({
    listen,
    view,
    ledger,
    report: view,
    limitMetrics: metrics,
    chainId: "local",
    clientSecrets: [bytesToHex(secret), bytesToHex(secondSecret)],
    isReady: () => true,
  });
  const wait = async (blockCount: bigint, { chainId = "local", key = secret, isLedger = false } = {}) => {
    using transport = grpcTransport(listen, {
      chainId,
      credentials: tokenCredentials({ username: "ann", secret: key }),
    });
    const client = createClient(isLedger ? FogLedgerWaitAPI : FogViewWaitAPI, transport);
    return (await client.waitForBlock({ blockCount })).blockCount;
  };
  return Object.assign(port, { listen, metrics, wait });
}

const expectHeld = ({ metrics }: { metrics: MetricsRegistry }, count: number) =>
  expect.poll(() => metrics.text(), { timeout: 20_000 }).toContain(`held_requests ${count}\n`);

test("gRPC and HTTP wallets share one request per part, and each is checked", async () => {
  await using view = await startPart({ servedBlocks: 4n });
  await using ledger = await startPart({ servedBlocks: 9n });
  await using port = await startWaitingPort(
    () => view.port,
    () => ledger.port,
  );
  const token = { authorization: tokenCredentials({ username: "bob", secret }).authorization() };
  const post = (headers: Record<string, string>, signal: AbortSignal | null = null) =>
    fetch(`http://${port.listen.address}/gw/block_wait.FogViewWaitAPI/WaitForBlock`, {
      method: "POST",
      headers: { "content-type": "application/x-protobuf", ...headers },
      body: Uint8Array.of(8, 4),
      signal,
    });

  const first = new AbortController();
  const abandoned = codeOf(post(token, first.signal));
  await expectHeld(port, 1);
  const waits = Promise.all([port.wait(4n), post(token).then((response) => response.bytes())]);
  await expectHeld(port, 3);
  await expectHeld(view, 1);
  first.abort();
  await abandoned;
  await expectHeld(port, 2);

  expect(await port.wait(3n)).toBe(4n);
  expect(await port.wait(3n, { key: secondSecret })).toBe(4n);
  expect(await port.wait(3n, { isLedger: true })).toBe(9n);
  expect(await codeOf(port.wait(3n, { chainId: "other" }))).toBe("FailedPrecondition");
  expect(await codeOf(port.wait(3n, { key: new Uint8Array(32) }))).toBe("Unauthenticated");
  expect((await post({})).status).toBe(401);

  view.status = { servedBlocks: 5n };
  expect(await waits).toEqual([5n, Uint8Array.of(8, 5)]);
  await port[Symbol.asyncDispose]();
  await expectHeld(view, 0);
});

test.each(["exits", "stops being ready"])(
  "a part that %s releases its wallets, and its successor serves them",
  async (event) => {
    await using old = await startPart({ servedBlocks: 4n });
    let current: number | undefined = old.port;
    await using port = await startWaitingPort(() => current);
    expect(await port.wait(0n)).toBe(4n);
    const held = codeOf(port.wait(4n));
    await expectHeld(port, 1);
    await expectHeld(old, 1);
    if (event === "exits") await old[Symbol.asyncDispose]();
    else old.status = { servedBlocks: 4n, notReadyReason: "loadingStopped" };
    await expectHeld(port, 0);
    expect(await held).toBe("Unavailable");

    current = undefined;
    expect(await codeOf(port.wait(0n))).toBe("Unavailable");
    await using next = await startPart({ servedBlocks: 2n, notReadyReason: "loading" });
    current = next.port;
    expect(await codeOf(port.wait(0n))).toBe("Unavailable");
    next.status = { servedBlocks: 3n };
    expect(await port.wait(0n)).toBe(3n);
  },
);

test("the public port relays the part's contents for any count, with one request per count", async () => {
  const LARGE_BLOCK = 20n;
  let key = 1;
  const starts: bigint[] = [];
  const find: ContentsSource["find"] = async (start, end) => {
    starts.push(start);
    if (start <= LARGE_BLOCK && LARGE_BLOCK < end) return undefined;
    const blocks = Array.from({ length: Number(end - start) }, (_, i) =>
      Uint8Array.of(key, Number(start) + i),
    );
    return { blocks, chain: describeChain([Uint8Array.of(key)]) };
  };
  await using part = await startPart({ servedBlocks: 19n }, { hasContents: true, find });
  await using port = await startWaitingPort(() => part.port);
  using transport = grpcTransport(port.listen, {
    credentials: tokenCredentials({ username: "ann", secret }),
  });
  const client = createClient(FogLedgerWaitAPI, transport);
  const wait = async (blockCount: bigint, hasChain = false, wantsContents = true) => {
    const { hasContents, blocks, chain } = await client.waitForBlock({
      blockCount,
      wantsContents,
      hasChain,
    });
    return [hasContents, blocks.map(String), chain.map(String)];
  };

  // The port's first request has the count zero, so its response has no blocks.
  const first = [true, ["1,18"], ["1"]];
  expect(await Promise.all([wait(18n), wait(18n)])).toEqual([first, first]);
  expect(await wait(18n, undefined, false)).toEqual([false, [], []]);
  expect(await wait(18n, true)).toEqual([true, ["1,18"], []]);

  // The shared request brings the next block. The part has renewed its key in between.
  key = 2;
  part.status = { servedBlocks: 20n };
  expect(await wait(19n)).toEqual([true, ["2,19"], ["2"]]);
  expect(await wait(18n)).toEqual([true, ["2,18", "2,19"], ["2"]]);

  // A large block arrives together with a small one.
  part.status = { servedBlocks: 22n };
  expect(await wait(20n)).toEqual([true, [], []]);
  expect(await wait(21n)).toEqual([true, ["2,21"], ["2"]]);
  expect(await wait(13n)).toEqual([true, [], []]);
  expect(starts).toEqual([18n, 19n, 18n, 20n, 21n]);
});

test("the public port advertises no contents if its part has no key", async () => {
  await using part = await startPart({ servedBlocks: 4n });
  await using port = await startWaitingPort(() => part.port);
  using transport = grpcTransport(port.listen, {
    credentials: tokenCredentials({ username: "ann", secret }),
  });
  expect(
    await createClient(FogLedgerWaitAPI, transport).waitForBlock({ blockCount: 3n, wantsContents: true }),
  ).toMatchObject({ blockCount: 4n, hasContents: false, blocks: [] });
});

test.each([
  ["mc-max-key-images", "fog_ledger.FogKeyImageAPI"],
  ["mc-max-search-keys", "fog_view.FogViewAPI"],
])("a web page can read %s through the public port", async (name, service) => {
  await using backend = await startBackend();
  const listen = createLoopbackUri("fogReport", await findFreePort());
  const port = () => backend.port;
  await using _ = await startPublicPort({
    listen,
    view: port,
    ledger: port,
    report: port,
    cors: { origins: "*" },
    chainId: "local",
    clientSecrets: undefined,
    isReady: () => true,
  });
  const { headers } = await fetch(`http://${listen.address}/gw/${service}/Auth`, {
    method: "POST",
    headers: { "content-type": "application/x-protobuf", origin: "https://wallet.example" },
  });
  expect(headers.get(`grpc-metadata-${name}`)).toBe("700");
  expect(headers.get("access-control-expose-headers")?.split(", ")).toEqual(
    expect.arrayContaining([name, `grpc-metadata-${name}`]),
  );
});
