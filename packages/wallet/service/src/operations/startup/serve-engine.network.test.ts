import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { setTimeout } from "node:timers/promises";
import { AccountKey } from "@mobilecoin-ts/account";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { createLogger } from "@mobilecoin-ts/service";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { startJsonRpc } from "../../api/json-rpc/start-json-rpc.ts";
import { guardCalls } from "../../api/mobilecoind/guard-calls.ts";
import { startMobilecoindJson } from "../../api/mobilecoind/json/gateway.ts";
import { Mobilecoind } from "../../api/mobilecoind/mobilecoind.ts";
import { ROUTES } from "../../api/rest/routes.ts";
import type { WalletEngine } from "../../model/engine.ts";
import { httpRequest } from "../../testing/http-request.ts";
import { synced, testEngine } from "../../testing/test-engine.ts";
import { openGuarded } from "./open-guarded.ts";
import { type ServeOptions, serveEngine } from "./serve-engine.ts";

const API_KEY = "the operator's key";
const KEY = { "x-api-key": API_KEY };
const PUBLIC_HOST = { host: "wallet.example" };
const VERSION = { jsonrpc: "2.0", id: 1, method: "version" };
const NAMES = ROUTES.map(({ name }) => name);

let closing: AsyncDisposableStack;
let engine: WalletEngine;
let network: MemoryLedger;

beforeEach(async () => {
  closing = new AsyncDisposableStack();
  network = new MemoryLedger();
  network.fund(AccountKey.random().defaultSubaddress, [1n]);
  engine = closing.use(await testEngine({ network }));
});
afterEach(() => closing.disposeAsync());

async function serve(options: ServeOptions = {}) {
  const served = closing.use(
    await serveEngine(engine, { port: 0, noApiKey: true, mobilecoindJson: { port: 0 }, ...options }),
  );
  return { url: served.url, gateway: served.mobilecoindJsonUrl };
}

/** Returns the statuses of a JSON-RPC call, a feed page and a gateway call. */
async function statuses(
  { url, gateway }: Awaited<ReturnType<typeof serve>>,
  headers: Record<string, string>,
) {
  const responses = await Promise.all([
    httpRequest(`${url}/wallet/v2`, { headers, json: VERSION }),
    httpRequest(`${url}/deposits`, { headers }),
    httpRequest(`${gateway}/monitors`, { headers }),
  ]);
  return responses.map(({ status }) => status);
}

describe("a public host name", () => {
  test("is rejected by a keyless service, even with a made-up key, until the first key is created", async () => {
    const service = await serve({ allowedHosts: ["named.example"] });
    expect(await statuses(service, { ...PUBLIC_HOST, origin: "null" })).toEqual([403, 403, 403]);
    expect(await statuses(service, { ...PUBLIC_HOST, ...KEY })).toEqual([403, 403, 403]);
    expect((await httpRequest(`${service.url}/metrics`, { headers: PUBLIC_HOST })).status).toBe(403);
    for (const host of ["named.example:9090", "wallet"]) {
      expect(await statuses(service, { host })).toEqual([200, 200, 200]);
    }
    const created = await httpRequest(`${service.url}/keys`, {
      json: { name: "a", scopes: ["manage", "read"] },
    });
    const headers = { ...PUBLIC_HOST, "x-api-key": JSON.parse(created.text).secret };
    expect(await statuses(service, headers)).toEqual([200, 200, 200]);
  });

  test("needs a valid key if the service has keys, except for monitoring", async () => {
    const service = await serve({ apiKey: API_KEY });
    expect(await statuses(service, PUBLIC_HOST)).toEqual([401, 403, 403]);
    expect(await statuses(service, { ...PUBLIC_HOST, "x-api-key": "wrong" })).toEqual([401, 401, 403]);
    for (const route of ["health", "active"])
      expect((await httpRequest(`${service.url}/${route}`, { headers: PUBLIC_HOST })).status).toBe(200);
  });

  test.each([
    [undefined, 403],
    [API_KEY, 200],
  ])(
    "is checked behind an admit-only guard and a gateway without a guard: key %s",
    async (apiKey, status) => {
      const guarded = closing.use(await openGuarded({ engine, noApiKey: true, ...(apiKey && { apiKey }) }));
      const { url } = closing.use(
        await startJsonRpc({ ...guarded, guard: { admit: (call) => guarded.guard.admit(call) }, port: 0 }),
      );
      const daemon = new Mobilecoind({ engine, chainId: "", interceptors: [guardCalls(guarded.guard)] });
      const gateway = closing.use(
        await startMobilecoindJson({ client: (key) => daemon.clientFor(key), port: 0 }),
      );
      const service = { url, gateway: gateway.url };
      expect(await statuses(service, { ...PUBLIC_HOST, ...KEY })).toEqual([200, status, status]);
      expect((await statuses(service, { ...PUBLIC_HOST, ...KEY, origin: "null" }))[0]).toBe(403);
    },
  );
});

test("every authenticated route has exactly one declaration", async () => {
  const { pages } = closing.use(await openGuarded({ engine, noApiKey: true }));
  expect(Object.keys(pages)).toEqual(NAMES);
});

test("a caller without a key is rejected without waiting for the body", async () => {
  const { url, gateway } = await serve({ apiKey: API_KEY });
  // The announced body is never sent.
  const headers = { "content-length": "1000" };
  for (const route of [...NAMES, "POST /wallet", "POST /wallet/v2"]) {
    const [method = "", path] = route.split(" ");
    const { status, text } = await httpRequest(`${url}${path}`, { method, headers });
    const { error } = JSON.parse(text);
    expect([route, status, error.data?.code ?? error.code]).toEqual([route, 401, "Unauthorized"]);
  }
  const { text } = await httpRequest(`${gateway}/submit-tx`, { method: "POST", headers });
  expect(text).toMatch(/^Failed: .*X-API-KEY/);
  const metrics = await httpRequest(`${url}/metrics`);
  expect(metrics.text).toContain('wallet_service_calls_total{method="unknown",outcome="refused"} 2');
});

test("an idempotency key in a place where it has no effect is rejected", async () => {
  const { url, gateway } = await serve();
  const headers = { "Idempotency-Key": "1" };
  const pay = `${gateway}/monitors/00/subaddresses/0/build-and-submit`;
  const responses = await Promise.all([
    httpRequest(`${url}/wallet/v2`, { headers, json: [VERSION] }),
    httpRequest(`${url}/wallet?idempotency_key=1`, { json: VERSION }),
    httpRequest(`${url}/wallet/v2`, { json: { ...VERSION, idempotencyKey: "1" } }),
    httpRequest(pay, { headers, json: {} }),
    httpRequest(pay, { json: { idempotency_key: "1" } }),
    httpRequest(pay, { json: { request_data: { idempotencyKey: "1" } } }),
  ]);
  for (const { text } of responses) expect(text).toMatch(/idempotency_key.*build_and_submit_transaction/);
  expect((await httpRequest(`${url}/keys`, { headers, json: {} })).text).toContain("idempotency key");
});

test("unknown parameters are logged", async () => {
  const lines: string[] = [];
  const { url } = await serve({
    logger: createLogger({ name: "a", destination: { write: (line) => lines.push(line) } }),
  });
  await httpRequest(`${url}/wallet/v2`, { json: { ...VERSION, params: { surplus: 1 } } });
  expect(lines.join()).toContain("surplus");
});

test("changing a key clears a setting that is null", async () => {
  const { url } = await serve({ apiKey: API_KEY });
  const post = async (path: string, json: object) =>
    JSON.parse((await httpRequest(`${url}${path}`, { headers: KEY, json })).text);
  const settings = { name: "a", scopes: ["submit"] };
  const { key } = await post("/keys", { ...settings, max_fees: { 0: "18446744073709551615" } });
  expect(key.max_fees).toEqual({ 0: "18446744073709551615" });
  expect((await post("/keys/change", { id: key.id, settings: { max_fees: null } })).key).not.toHaveProperty(
    "max_fees",
  );
  for (const wrong of [
    { max_fees: { MOB: "1" } },
    { daily_limits: { 0: 1 } },
    { allowed_addresses: ["x"] },
  ]) {
    const { error } = await post("/keys", { ...settings, ...wrong });
    expect(error).toMatchObject({
      code: "InvalidArgument",
      message: expect.stringContaining(Object.keys(wrong)[0]!),
    });
  }
});

test("readiness needs no key, and HEAD ends even for an event stream", async () => {
  const { url, gateway } = await serve({ apiKey: API_KEY });
  await vi.waitFor(
    async () => {
      const { status, text } = await httpRequest(`${url}/ready`);
      expect([status, JSON.parse(text)]).toEqual([
        200,
        { is_ready: true, state: "synced", blocks_behind: "0" },
      ]);
    },
    { timeout: 60_000 },
  );
  const headers = { ...KEY, accept: "text/event-stream" };
  for (const page of [
    `${url}//ready/`,
    `${url}/active`,
    `${url}/deposits`,
    `${url}/deposits/uncertain`,
    `${gateway}//monitors/`,
  ]) {
    expect(await httpRequest(page, { method: "HEAD", headers })).toEqual({ status: 200, text: "" });
  }
});

test("an offline service sends no webhook events, and an online one sends them later", async () => {
  let events = 0;
  const receiver = closing.use(createServer((_, response) => response.end(String(++events))));
  await once(receiver.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/`;
  const { mainAddress } = await engine.createAccount();
  {
    await using offline = await serveEngine(engine, { port: 0, apiKey: API_KEY, facts: { offline: true } });
    const json = { url, topic: "deposits", allow_private: true };
    expect((await httpRequest(`${offline.url}/webhooks`, { headers: KEY, json })).status).toBe(200);
    network.fund(mainAddress, [1n]);
    await synced(engine, network);
    await setTimeout(300);
  }
  expect(events).toBe(0);

  await serve({ apiKey: API_KEY });
  await expect.poll(() => events).toBe(1);
});
