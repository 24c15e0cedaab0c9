import { once } from "node:events";
import { createServer } from "node:http";
import { generateMnemonic } from "@mobilecoin-ts/account";
import { grpcTransport } from "@mobilecoin-ts/service/client";
import { startTestProxy } from "@mobilecoin-ts/service/testing";
import { expect, onTestFinished, test } from "vitest";
import { connectNetwork } from "../connect/connect-network.ts";
import type { ConnectOptions } from "../connect/connect-options.ts";
import { httpTransport } from "../connect/http-transport.ts";
import { mainnet } from "../network/mainnet.ts";
import { memoryStore } from "../store/memory-store.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import { openWallet as openInWorker } from "../worker/open-wallet.ts";
import { createProxy, useProxy } from "./proxy.ts";

/** Starts a node that reports block 7, and returns a network in which only the test proxy can resolve its name. */
async function startNetwork() {
  const server = createServer((_, response) =>
    response.setHeader("connection", "close").end(Buffer.of(8, 7)),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const address = server.address();
  const port = typeof address === "object" && address !== null ? address.port : 0;
  return { ...mainnet, consensus: [`insecure-mc://node.test:${port}/`], fogView: [], fogLedger: [] };
}

test.each(["createProxy", "useProxy"])("with %s, each connection keeps its own SOCKS login", async (name) => {
  const network = await startNetwork();
  using tor = await startTestProxy("socks5", "any");
  using _ = name === "useProxy" ? useProxy(tor.url) : undefined;
  const options = name === "useProxy" ? {} : { proxy: createProxy(tor.url) };
  await using first = connectNetwork(network, options);
  await using second = connectNetwork(network, { ...options, transport: httpTransport });
  for (const connection of [first, second, first]) await connection.lastBlockInfo();
  const [a, b] = tor.logins;
  expect(a).not.toBe(b);
  expect(tor.logins).toEqual([a, b, a]);
});

test("a connection's proxy takes precedence, and keeps the login from its URL", async () => {
  using other = await startTestProxy("http");
  using proxy = await startTestProxy("socks5");
  using _ = useProxy(other.url);
  await using connection = connectNetwork(await startNetwork(), { proxy: createProxy(proxy.url) });
  await connection.lastBlockInfo();
  expect(proxy.logins).toEqual(["ann:hunter2@/"]);
  expect(other.targets).toEqual([]);
});

test("a connection adopts a later default proxy, and keeps it", async () => {
  using proxy = await startTestProxy("socks5");
  await using connection = connectNetwork(await startNetwork());
  {
    using _ = useProxy(proxy.url);
    await connection.lastBlockInfo();
  }
  await connection.lastBlockInfo();
  expect(proxy.targets).toHaveLength(2);
});

test("a custom fetch uses the default proxy's dispatcher instead of the global one", async () => {
  const network = await startNetwork();
  const builtIn = fetch;
  using tor = await startTestProxy("socks5", "any");
  using _ = useProxy(tor.url);
  for (let i = 0; i < 2; i++) {
    await using connection = connectNetwork(network, {
      transport: (uri) => httpTransport(uri, { fetch: builtIn }),
    });
    await connection.lastBlockInfo();
  }
  expect(new Set(tor.logins).size).toBe(2);
});

test("options that would bypass the connection's proxy are rejected", async () => {
  const network = await startNetwork();
  const url = "socks5://ann:hunter2@127.0.0.1:1";
  const connect = (options: ConnectOptions) =>
    connectNetwork(network, { proxy: createProxy(url), ...options });
  await connect({ transport: grpcTransport }).close();
  expect(() => connect({ transport: (uri) => grpcTransport(uri) })).toThrow("would bypass the proxy");
  expect(() => connect({ transport: (uri, given) => httpTransport(uri, { ...given, fetch }) })).toThrow(
    "would bypass the proxy",
  );
  await using existing = connectNetwork(network);
  await expect(
    openWallet({
      network: existing,
      account: generateMnemonic(),
      connect: { proxy: createProxy(url) },
      store: memoryStore(),
    }),
  ).rejects.toThrow("would bypass the proxy");
  // @ts-expect-error JavaScript callers can pass a URL.
  expect(() => connect({ proxy: url })).toThrow(/^invalid `proxy` option(?!.*hunter)/);
});

test("a wallet does not start a worker that would bypass the proxy", async () => {
  using _ = useProxy("socks5://127.0.0.1:1");
  await expect(openInWorker({ network: await startNetwork(), account: generateMnemonic() })).rejects.toThrow(
    "would bypass the proxy",
  );
});
