import { once } from "node:events";
import { Code, ConnectError, createClient } from "@connectrpc/connect";
import { grpcTransport, silentLogger, startServer } from "@mobilecoin-ts/service";
import { AdminAPI } from "@mobilecoin-ts/wire/gen/admin_pb";
import { FogViewWaitAPI } from "@mobilecoin-ts/wire/gen/block_wait_pb";
import { FogViewAPI, FogViewRouterAPI } from "@mobilecoin-ts/wire/gen/fog_view_pb";
import { AccountIngestAPI } from "@mobilecoin-ts/wire/gen/ingest_pb";
import { ReportAPI } from "@mobilecoin-ts/wire/gen/report_pb";
import { expect, test } from "vitest";
import { createLoopbackUri } from "../client-servers.ts";
import { createPrivateUri, startPrivatePort } from "./private-port.ts";
import { startPublicPort } from "./public-port.ts";

let waiting = 0;

/** Starts a server that has both public and private methods. */
function startBackend() {
  return startServer({
    listen: createLoopbackUri("fogView"),
    holdsRequests: true,
    maxCalls: 10,
    routes(router) {
      router.rpc(FogViewAPI.method.query, (_, { requestHeader }) => {
        throw new ConnectError(`chain ${requestHeader.get("chain-id")}`, Code.PermissionDenied);
      });
      router.rpc(FogViewRouterAPI.method.request, async function* (requests) {
        for await (const { requestData } of requests) yield { responseData: requestData };
      });
      router.rpc(FogViewWaitAPI.method.waitForBlock, async (_, { signal }) => {
        waiting++;
        await once(signal, "abort");
        waiting--;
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

test("held requests do not starve queries, and end when their clients disconnect", async () => {
  await using backend = await startBackend();
  const listen = createLoopbackUri("fogReport", await findFreePort());
  const port = () => backend.port;
  await using _ = await startPublicPort({
    listen,
    view: port,
    ledger: port,
    report: port,
    isReady: () => true,
  });
  const clients = Array.from({ length: 300 }, () => new AbortController());
  const url = `http://${listen.address}/gw/block_wait.FogViewWaitAPI/WaitForBlock`;
  const headers = { "content-type": "application/x-protobuf" };
  const waits = Promise.allSettled(
    clients.map(({ signal }) => fetch(url, { method: "POST", headers, signal })),
  );
  await expect.poll(() => waiting, { timeout: 30_000 }).toBe(300);

  using transport = grpcTransport(listen);
  expect(await codeOf(createClient(FogViewAPI, transport).query({}))).toBe("PermissionDenied");
  for (const client of clients) client.abort();
  await waits;
  await expect.poll(() => waiting, { timeout: 30_000 }).toBe(0);
});
