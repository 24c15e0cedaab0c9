import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { MetricsRegistry } from "@mobilecoin-ts/service";
import { freePorts } from "@mobilecoin-ts/service/ports";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type AppGatewayOptions, startAppGateway } from "./app-gateway.ts";
import type { FaucetPayment } from "./faucet.ts";
import { FaucetRequests } from "./faucet-requests.ts";

const ADDRESS = encodePrintable({ kind: "publicAddress", address: AccountKey.random().defaultSubaddress });

const root = mkdtempSync(join(tmpdir(), "door-"));
const directory = join(root, "wallet");
const paid: FaucetPayment[] = [];
let gateway: Awaited<ReturnType<typeof start>>;
let url: string;

beforeAll(async () => {
  mkdirSync(join(directory, "files"), { recursive: true });
  writeFileSync(join(root, "beside.txt"), "not of the wallet");
  writeFileSync(join(directory, "_headers"), "/*\n  Referrer-Policy: no-referrer\n");
  writeFileSync(join(directory, "index.html"), "the wallet");
  writeFileSync(join(directory, "files/main-1.js"), "program");
  mkdirSync(join(root, "tour"));
  writeFileSync(join(root, "tour/index.html"), "the tour");
  gateway = await start();
  url = gateway.url;
});

async function start(options: Partial<AppGatewayOptions> = {}) {
  const [port = 0] = await freePorts(1);
  const started = await startAppGateway({
    port,
    network: async () => "{}",
    faucet: new FaucetRequests({ pay: async (payment) => BigInt(paid.push(payment)) }, []),
    explorer: (_request, response) => response.end("the explorer"),
    metrics: { explorer: new MetricsRegistry() },
    archives: new Map(),
    webApps: root,
    ...options,
  });
  return { ...started, url: `http://127.0.0.1:${port}` };
}

afterAll(async () => {
  await gateway[Symbol.asyncDispose]();
  rmSync(root, { recursive: true });
});

test("serves a web app with its headers, and no files outside its directory", async () => {
  const page = await fetch(`${url}/wallet?lang=de`);
  expect(await page.text()).toBe("the wallet");
  expect(Object.fromEntries(page.headers)).toMatchObject({
    "content-type": "text/html; charset=utf-8",
    "cache-control": "no-cache",
    "referrer-policy": "no-referrer",
  });
  const program = await fetch(`${url}/wallet/files/main-1.js`);
  expect(program.headers.get("cache-control")).toContain("immutable");
  for (const path of ["_headers", "files", "..%2fbeside.txt", "files/none.js"]) {
    expect((await fetch(`${url}/wallet/${path}`)).status).toBe(404);
  }
});

test.each(["/explorer", "/wallet", "/api/v1"])(
  "the redirect from %s stays under a proxy's path",
  async (path) => {
    const location = (await fetch(url + path, { redirect: "manual" })).headers.get("location");
    expect(new URL(location ?? "", `https://proxy.test/chain${path}`).pathname).toBe(`/chain${path}/`);
  },
);

test("lists the services that the web wallet can offer", async () => {
  expect(await (await fetch(`${url}/services.json`)).json()).toEqual({ faucet: true, explorer: true });
});

test.each(["/", "/faucet"])("serves the tour at %s", async (path) => {
  expect(await (await fetch(url + path)).text()).toBe("the tour");
});

test.each([
  ["Fog requires credentials", { issueFogCredentials: () => ({ username: "a", password: "b" }) }, "/wallet/"],
  ["without the web apps", { webApps: undefined }, "/network.json"],
])("replaces the tour with a reason and links: %s", async (reason, options, link) => {
  await using other = await start(options);
  const page = await (await fetch(other.url)).text();
  for (const part of [reason, `<a href="${link}">`, 'action="/faucet"']) expect(page).toContain(part);
});

test("responds to the static page's faucet form with a page", async () => {
  const send = async (address: string) => {
    const response = await fetch(`${url}/faucet`, {
      method: "POST",
      body: new URLSearchParams({ address, amount: "" }),
    });
    return { status: response.status, page: await response.text() };
  };
  expect(await send(` ${ADDRESS} `)).toEqual({ status: 200, page: expect.stringContaining("Paid") });
  expect(paid).toHaveLength(1);
  expect(await send("<b>")).toEqual({
    status: 400,
    page: expect.stringContaining("This is not a complete MobileCoin address."),
  });
});

test.each([
  ["", "1", "address", "Enter the address that should receive the coins."],
  [ADDRESS.slice(1), "1", "address", expect.stringContaining("not a complete MobileCoin address")],
  [ADDRESS, "abc", "amount", expect.stringContaining("Enter a number")],
  [ADDRESS, "0", "amount", "Enter an amount above 0."],
  [ADDRESS, "10001", "amount", "Enter at most 10000 MOB."],
])("tells the tour's faucet form which field to correct: case %#", async (address, amount, field, text) => {
  const body = new URLSearchParams({ address, amount });
  const response = await fetch(`${url}/faucet`, {
    method: "POST",
    headers: { accept: "application/json" },
    body,
  });
  expect([response.status, await response.json()]).toEqual([400, { problem: { field, text } }]);
});

test("serves the API in the explorer's directory, with a link to the tour if there is one", async () => {
  const path = "/explorer/api/v1/status";
  expect((await fetch(url + path)).headers.get("link")).toBe('<../../../>; rel="up"');
  await using other = await start({
    issueFogCredentials: () => ({ username: "a", password: "b" }),
    explorer: (request, response) => response.end(request.url),
  });
  const response = await fetch(other.url + path);
  expect([await response.text(), response.headers.get("link")]).toEqual(["/api/v1/status", null]);
});

test("accepts JSON under any content type, and reports errors as JSON", async () => {
  const post = async (body: string) => {
    const response = await fetch(`${url}/faucet`, { method: "POST", body });
    return { status: response.status, ...(await response.json()) };
  };
  expect(await post(JSON.stringify({ address: ADDRESS }))).toMatchObject({ status: 200, tokenId: "0" });
  expect(await post("{")).toEqual({ status: 400, error: expect.stringContaining("not valid JSON") });
  expect(await post(" ".repeat(20_000))).toEqual({ status: 400, error: expect.stringContaining("larger") });
  expect(await (await fetch(`${url}/nothing`)).json()).toEqual({
    error: expect.stringContaining("unknown route"),
  });
});

test("serves every route to web pages of any origin", async () => {
  const headers = { origin: "https://app.example" };
  for (const path of ["/", "/network.json", "/api/v1/status", "/metrics/explorer", "/wallet/"]) {
    for (const method of ["GET", "HEAD", "OPTIONS"]) {
      const response = await fetch(url + path, { method, headers });
      expect([response.ok, response.headers.get("access-control-allow-origin")], `${method} ${path}`).toEqual(
        [true, "*"],
      );
    }
  }
});
