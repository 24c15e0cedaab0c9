import { encodePrintable, generateMnemonic } from "@mobilecoin-ts/account";
import { createDevnet } from "@mobilecoin-ts/devnet/testing";
import { localNetwork, openWallet, parseTokenAmount } from "@mobilecoin-ts/sdk";
import * as native from "@mobilecoin-ts/sdk/react-native";
import * as page from "@mobilecoin-ts/sdk/worker";
import { serveWallets } from "@mobilecoin-ts/sdk/worker/serve";
import { authToken } from "@mobilecoin-ts/wire";
import { expect, onTestFinished, test, vi } from "vitest";
import { phoneUrls, startPhoneGateway } from "./phone-gateway.ts";

/** Only Linux routes all of 127.0.0.0/8. No other devnet service listens on this address. */
const HOST = process.platform === "linux" ? "127.0.0.2" : "127.0.0.1";

/** Returns a callback whose first token for each Fog service has expired. */
function issueCredentials() {
  const seen = new Set<string>();
  return vi.fn(async (service: string) => {
    if (service === "consensus") return { username: "", password: "" };
    const issuedAt = seen.has(service) ? BigInt(Math.floor(Date.now() / 1000)) : 1n;
    seen.add(service);
    return { username: "ann", password: authToken(new Uint8Array(32).fill(7), "ann", issuedAt) };
  });
}

test("a wallet gets test funds and pays a Fog address through the one port, with Fog credentials", async () => {
  await using devnet = await createDevnet({ fogTokenSecret: "07".repeat(32) });
  await using gateway = await startPhoneGateway({
    devnetUrl: new URL(devnet.url).origin,
    host: HOST,
    port: 0,
  });
  const requests = vi.spyOn(globalThis, "fetch");
  onTestFinished(() => requests.mockRestore());
  const network = await localNetwork({ url: gateway.url });
  const account = generateMnemonic();
  await using anonymous = await openWallet({ network, account });
  await expect(anonymous.sync()).rejects.toMatchObject({ code: "Unauthenticated" });
  await using wallet = await openWallet({ network, account, connect: { credentials: issueCredentials() } });
  const faucet = (address: string) =>
    fetch(`${gateway.url}/faucet`, {
      method: "POST",
      headers: { origin: "http://localhost:8081" },
      body: JSON.stringify({ address }),
    });

  expect((await faucet("not an address")).status).toBe(400);
  const funded = await faucet(encodePrintable({ kind: "publicAddress", address: wallet.address }));
  expect(funded.headers.get("access-control-allow-origin")).not.toBeNull();
  expect((await wallet.sync()).balance().total).toBe(parseTokenAmount("100"));
  const payment = await wallet.pay({ to: devnet.accounts[0]!.defaultSubaddress, amount: 1n });
  await payment.confirmed();

  const { port1: worker, port2 } = new MessageChannel();
  onTestFinished(() => worker.close());
  serveWallets({}, port2);
  port2.start();
  const { total } = (await wallet.sync()).balance();
  for (const open of [
    native.openWallet,
    (options: page.PageWalletOptions) => page.openWallet({ ...options, worker }),
  ]) {
    const credentials = issueCredentials();
    await using remote = await open({ network, account, connect: { credentials } });
    expect((await remote.sync()).balance().total).toBe(total);
    expect(credentials.mock.calls.filter(([service]) => service === "fogView")).toHaveLength(2);
  }
  const preflight = await fetch(`${gateway.url}/relay/`, {
    method: "OPTIONS",
    headers: {
      origin: "http://localhost:8081",
      "access-control-request-method": "POST",
      "access-control-request-headers": "authorization",
    },
  });
  expect(preflight.headers.get("access-control-allow-headers")).toMatch(/authorization/i);
  expect(preflight.headers.get("access-control-allow-origin")).toBe("http://localhost:8081");
  expect(preflight.headers.get("access-control-allow-credentials")).toBe("true");

  const urls = requests.mock.calls.map(([url]) => String(url));
  // The gateway runs in this process, so its own requests to the faucet are recorded too.
  expect(urls.filter((url) => !url.startsWith(gateway.url) && !url.endsWith("/faucet"))).toEqual([]);
  for (const path of ["/metrics/fog-view", "/api/v1/blocks", "/wallet/", "/fog-credentials"]) {
    expect((await fetch(gateway.url + path)).status).toBe(404);
  }
}, 120_000);

test("lists local network URLs only if the gateway listens there", () => {
  const entry = { family: "IPv4", netmask: "", mac: "", cidr: null } as const;
  const interfaces = {
    lo: [{ ...entry, address: "127.0.0.1", internal: true }],
    en0: [{ ...entry, address: "192.0.2.7", internal: false }],
  };
  const urlsAt = (host: string) => phoneUrls(`http://${host}:3101`, interfaces).map(([, url]) => url);
  expect(urlsAt("127.0.0.1")).toContain("http://10.0.2.2:3101");
  expect(urlsAt("0.0.0.0")).toEqual([...urlsAt("127.0.0.1"), "http://192.0.2.7:3101"]);
  expect(urlsAt("192.0.2.7")).toEqual(["http://192.0.2.7:3101"]);
});
