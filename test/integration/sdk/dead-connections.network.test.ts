import { AccountKey } from "@mobilecoin-ts/account";
import { httpTransport, memoryStore, openWallet } from "@mobilecoin-ts/sdk";
import { grpcTransport, startServer } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { expect, test } from "vitest";
import { canHoldRequests } from "../../../packages/wallet/sdk/src/connect/service-transport.ts";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { MemoryServer, networkOf } from "../../../packages/wallet/sdk/src/testing/memory-server.ts";
import { startRelay } from "../../testkit/network/relay.ts";

test.concurrent.for([
  ["HTTP", {}],
  ["gRPC", { transport: grpcTransport }],
] as const)("a sync over %s replaces dead connections before a call times out", async ([, connect]) => {
  const memory = await MemoryFogNetwork.create();
  const services = await MemoryServer.start(memory);
  await using server = await startServer({ listen: { host: "127.0.0.1", port: 0 }, routes: services.routes });
  using relay = await startRelay(server.port);
  const account = AccountKey.random(undefined, memory.reports.fogAt("insecure-fog://127.0.0.1:4"));
  const network = networkOf(memory, new Map([[relay.port, services]]));
  memory.fund(account.defaultSubaddress, [1n]);
  await using wallet = await openWallet({ account, network, connect, store: memoryStore() });
  await wallet.sync();

  relay.silence();
  memory.fund(wallet.address, [1n]);
  expect((await wallet.sync({ signal: AbortSignal.timeout(29_000) })).balance().total).toBe(2n);
});

test("only transports without application code hold requests by default", () => {
  const uri = new ServiceUri("fogView", "insecure-fog-view://127.0.0.1:4");
  const http = httpTransport(uri);
  expect([http, grpcTransport(uri)].map(canHoldRequests)).toEqual([true, true]);
  const custom = [
    httpTransport(uri, { fetch }),
    grpcTransport(uri, { interceptors: [(next) => next] }),
    { ...http, unary: http.unary.bind(http) },
  ];
  expect(custom.map(canHoldRequests)).toEqual([false, false, false]);
});
