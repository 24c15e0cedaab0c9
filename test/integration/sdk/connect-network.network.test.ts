import { AccountKey } from "@mobilecoin-ts/account";
import { connectNetwork, memoryStore, openWallet } from "@mobilecoin-ts/sdk";
import { grpcTransport, requestChecks, startServer, tokenAuthenticator } from "@mobilecoin-ts/service";
import { authToken } from "@mobilecoin-ts/wire";
import { expect, test } from "vitest";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { MemoryServer, networkOf } from "../../../packages/wallet/sdk/src/testing/memory-server.ts";

const MOB = 10n ** 12n;
const secret = new Uint8Array(32).fill(9);

test("a wallet pays over plain HTTP and gRPC through a server that requires credentials and drops sessions", async () => {
  const memory = await MemoryFogNetwork.create();
  const services = await MemoryServer.start(memory);
  const checks = requestChecks({ chainId: "memory", authenticator: tokenAuthenticator({ secret }) });
  let cookies = new Set<string | null>();
  services.onCall = (_method, context) => {
    checks.checkChainId(context);
    checks.authenticate(context);
    cookies.add(context.requestHeader.get("cookie"));
    context.responseHeader.set("set-cookie", "route=7; Path=/");
  };
  const server = await startServer({
    listen: { host: "127.0.0.1", port: 0 },
    routes: (router) => {
      services.routes(router);
      memory.reports.routes(router);
    },
  });
  try {
    const fog = memory.reports.fogAt(`insecure-fog://127.0.0.1:${server.port}`);
    const account = AccountKey.fromRootEntropy(new Uint8Array(32).fill(3), fog);
    memory.fund(account.defaultSubaddress, new Array(12).fill(MOB));
    const network = networkOf(memory, new Map([[server.port, services]]));
    const credentials = () => ({
      username: "ann",
      password: authToken(secret, "ann", BigInt(Math.floor(Date.now() / 1000))),
    });
    for (const transport of [undefined, grpcTransport]) {
      await using connection = connectNetwork(network, {
        credentials,
        ...(transport === undefined ? {} : { transport: (uri) => transport(uri) }),
      });
      await using wallet = await openWallet({ account, network: connection, store: memoryStore() });
      await wallet.sync();
      await services.restart();
      await (await wallet.pay({ to: account.subaddress(5n), amount: MOB / 2n })).confirmed({
        pollInterval: 5,
      });
      expect([...cookies]).toEqual([null, "route=7"]);
      cookies = new Set();
    }
    expect(memory.proposed).toHaveLength(2);
  } finally {
    await server.close();
  }
});
