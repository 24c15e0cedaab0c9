import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import {
  createServer,
  type IncomingMessage,
  type RequestListener,
  request,
  type ServerResponse,
} from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { encodePrintable } from "@mobilecoin-ts/account";
import { devnetFogAccount } from "@mobilecoin-ts/devnet";
import { formatNetwork, localNetwork, type Network, openWallet } from "@mobilecoin-ts/sdk";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { findChromium } from "../../../scripts/find-program.ts";
import { RunningApps } from "../../testkit/apps/running-apps.ts";
import { byRole, containing } from "../../testkit/apps/screen.ts";
import { WalletPage } from "../../testkit/apps/wallet-page.ts";
import { chromiumDriver } from "../../testkit/browser/chromium.ts";
import { startMobilecoin } from "../../testkit/cli/mobilecoin.ts";
import type { RunningCommand } from "../../testkit/cli/running-command.ts";

const PREFIX = "/mob";
const chromiumPath = findChromium();

/** Forwards a request to a loopback server, and rewrites `Host` as many reverse proxies do. */
function forward(incoming: IncomingMessage, outgoing: ServerResponse, url: URL): void {
  const upstream = request(url, {
    method: incoming.method,
    headers: { ...incoming.headers, host: url.host },
  });
  upstream.on("error", () => outgoing.destroy());
  upstream.on("response", (response) => {
    pipeline(response, outgoing.writeHead(response.statusCode ?? 502, response.headers), () => {});
  });
  incoming.pipe(upstream);
}

describe("the web wallet behind a gateway, on a network that rejects web pages", () => {
  if (chromiumPath === undefined) {
    test.skip("no Chromium found (set CHROMIUM_PATH)", () => {});
    return;
  }
  const parts = new AsyncDisposableStack();
  let apps: RunningApps;
  let network: Network;
  let gateway: RunningCommand;
  let origin: string;
  let wallet: WalletPage;
  /** The origins requested by the page, its workers and its service worker. */
  const requestedOrigins = new Set<string>();
  /** The `Cookie` header of each transaction proposal that reached the node's load balancer. */
  const proposalCookies: (string | undefined)[] = [];

  const listen = async (listener: RequestListener): Promise<string> => {
    const server = createServer(listener);
    await once(server.listen(0, "127.0.0.1"), "listening");
    parts.defer(() => server.close().closeAllConnections());
    return `127.0.0.1:${(server.address() as AddressInfo).port}`;
  };
  const node = () => new ServiceUri("consensusClient", network.consensus[0]!);
  const recipient = (fog = {}) => devnetFogAccount(1, { ...network.fog!, ...fog });
  const codeOf = (account: ReturnType<typeof recipient>) =>
    encodePrintable({ kind: "publicAddress", address: account.defaultSubaddress });

  beforeAll(async () => {
    vi.stubEnv("MC_DEVNET_CORS", "off");
    apps = parts.use(await RunningApps.start(chromiumPath).finally(() => vi.unstubAllEnvs()));
    network = await localNetwork({ url: new URL("../network.json", apps.wallet).href });

    const balancer = await listen((incoming, outgoing) => {
      const { url = "", headers } = incoming;
      if (url.endsWith("/Auth")) outgoing.setHeader("set-cookie", "REPLICA=7; path=/");
      if (url.endsWith("/ClientTxPropose")) proposalCookies.push(headers.cookie);
      forward(incoming, outgoing, new URL(`http://${node().address}${url}`));
    });
    const directory = mkdtempSync(join(tmpdir(), "gateway-"));
    parts.defer(() => rmSync(directory, { recursive: true }));
    const file = join(directory, "network.json");
    const consensus = [`insecure-mc://${balancer}/?responder-id=${node().responderId}`];
    writeFileSync(file, formatNetwork({ ...network, consensus }));

    gateway = parts.use(startMobilecoin(["gateway", "--network", file, "--listen-port", "0"]));
    const [, url] = await gateway.says(/ at (http\S+)\/wallet\//);
    const proxy = await listen((incoming, outgoing) => {
      const { url: path = "" } = incoming;
      if (path.startsWith(`${PREFIX}/`))
        forward(incoming, outgoing, new URL(url + path.slice(PREFIX.length)));
      else outgoing.writeHead(404).end();
    });
    origin = `http://${proxy}`;

    const context = await apps.newVisitor();
    context.on("request", (sent) => requestedOrigins.add(new URL(sent.url()).origin));
    wallet = await WalletPage.open(chromiumDriver(await context.newPage()), `${origin}${PREFIX}/`);
  });
  afterAll(() => parts.disposeAsync());

  test("the network's services send no CORS headers", async () => {
    for (const uri of [
      ...network.consensus,
      ...network.fogView,
      ...network.fogLedger,
      network.fog!.reportUrl,
    ]) {
      const { headers } = await fetch(`http://${new URL(uri).host}/gw/report.ReportAPI/GetReports`, {
        method: "OPTIONS",
        headers: { origin, "access-control-request-method": "POST" },
      });
      expect(headers.get("access-control-allow-origin"), uri).toBeNull();
    }
  });

  test("creates a wallet and receives a payment from a sender that does not use the gateway", async () => {
    await wallet.create();
    const body = JSON.stringify({ address: await wallet.address() });
    const headers = { "content-type": "application/json" };
    expect((await fetch(new URL("../faucet", apps.wallet), { method: "POST", headers, body })).ok).toBe(true);
    await wallet.go("/");
    await wallet.screen.find(byRole("link", /\+[\d,]+ MOB/));
  });

  test("pays, and returns the load balancer's cookie with the transaction", async () => {
    await using payee = await openWallet({ network, account: recipient() });
    const balance = async () => (await payee.sync()).balance().total;
    const before = await balance();
    await wallet.review(codeOf(recipient()), "12.5");
    await wallet.confirm();
    await expect.poll(balance, { interval: 500 }).toBe(before + 12_500_000_000_000n);
    expect(new Set(proposalCookies)).toEqual(new Set(["REPLICA=7"]));
  });

  test("explains that a recipient's report server is not relayed", async () => {
    const reportUrl = "insecure-fog://127.0.0.1:1";
    await wallet.go(`/pay?code=${codeOf(recipient({ reportUrl }))}`);
    await wallet.screen.find(byRole("alert", containing("127.0.0.1:1,")));
  });

  test("contacts no other origin", () => {
    expect([...requestedOrigins]).toEqual([origin]);
  });

  test("exits cleanly on Ctrl-C", async () => {
    gateway.kill("SIGINT");
    expect(await gateway.ended).toMatchObject({ status: 0 });
  });
});
