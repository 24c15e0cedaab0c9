import { request } from "node:http";
import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { createLogger } from "@mobilecoin-ts/service";
import type { HttpServer } from "@mobilecoin-ts/service/http";
import { afterEach, describe, expect, test } from "vitest";
import { Guard } from "../../guard/guard.ts";
import type { WalletEngine } from "../../model/engine.ts";
import { ScriptedEngine } from "../../testing/scripted-engine.ts";
import { type JsonRpcOptions, startJsonRpc } from "./start-json-rpc.ts";

const address = AccountKey.fromRootEntropy(new Uint8Array(32).fill(3)).defaultSubaddress;
const code = encodePrintable({ kind: "publicAddress", address });

let server: HttpServer | undefined;

afterEach(() => server?.close());

async function start(options: Partial<JsonRpcOptions> = {}): Promise<string> {
  server = await startJsonRpc({
    guard: { admit: async () => new ScriptedEngine().engine },
    port: 0,
    ...options,
  });
  return `${server.url}/wallet/v2`;
}

async function post(url: string, body: unknown, headers: Record<string, string> = {}) {
  const response = await fetch(url, {
    method: "POST",
    headers: { "content-type": "application/json", ...headers },
    body: typeof body === "string" ? body : JSON.stringify(body),
  });
  return { status: response.status, headers: response.headers, text: await response.text() };
}

const call = (method: string, params: unknown = {}, id: unknown = 1) => ({
  method,
  params,
  jsonrpc: "2.0",
  id,
});

describe("a request", () => {
  test("gets a response with its method and its id, at full precision", async () => {
    const url = await start();
    const body = `{"method":"verify_address","params":{"address":"${code}"},"jsonrpc":"2.0","id":18446744073709551615}`;
    const { status, text } = await post(url, body);
    expect(status).toBe(200);
    expect(text).toContain('"id":18446744073709551615}');
    expect(JSON.parse(text)).toMatchObject({
      method: "verify_address",
      result: { verified: true, address_hash: expect.stringMatching(/^[0-9a-f]{32}$/) },
      jsonrpc: "2.0",
    });
  });

  test("can be part of a batch, in which each request gets its own response", async () => {
    const { text } = await post(await start(), [call("version", undefined, "a"), call("none", {}, "b"), 7]);
    const responses = JSON.parse(text);
    expect(responses.map(({ id }: { id: unknown }) => id)).toEqual(["a", "b", null]);
    expect(responses[0].result.number).toHaveLength(4);
    expect(responses[1].error).toMatchObject({ code: -32600, data: { code: "UnknownMethod" } });
    expect(responses[2].error.data.code).toBe("InvalidRequest");
  });

  test.each([
    ["{", 400, /line 1/],
    [call("get_address_details"), 200, /params\.address is missing/],
    [call("get_address_details", { adress: "x" }), 200, /adress a misspelling/],
    [
      call("create_payment_request", { account_id: "a", amount: { value: "-1", token_id: "0" } }),
      200,
      /params\.amount\.value is not/,
    ],
    [call("get_txos", { status: "lost" }), 200, /params\.status is not one of created/],
    [
      call("get_txos", { min_received_block_index: "18446744073709551616" }),
      200,
      /0\.\.18446744073709551615/,
    ],
    [call("get_block", { block_index: "1", txo_public_key: "00".repeat(32) }), 200, /exactly one of/],
  ])("that is invalid gets an error that names the problem: %j", async (body, status, details) => {
    const response = await post(await start(), body);
    expect(response.status).toBe(status);
    const { error } = JSON.parse(response.text);
    expect(error.data.details).toMatch(details);
    expect(error.data.server_error).toEqual(expect.any(String));
  });

  test("needs the API key if the service has one", async () => {
    using guard = await Guard.open({ engine: new ScriptedEngine().engine, apiKey: "the key" });
    const url = await start({ guard });
    expect((await post(url, call("version"))).status).toBe(401);
    expect((await post(url, call("version"), { "x-api-key": "another" })).status).toBe(401);
    expect((await post(url, call("version"), { "x-api-key": "the key" })).status).toBe(200);
  });
});

describe("web pages", () => {
  const from = (origin: string) => ({ origin });

  test("cannot call the service unless their origin is allowed", async () => {
    const url = await start({ allowedOrigins: ["https://shop.example"] });
    expect((await post(url, call("version"), from("https://evil.example"))).status).toBe(403);
    const { status, headers } = await post(url, call("version"), from("https://shop.example"));
    expect([status, headers.get("access-control-allow-origin")]).toEqual([200, "https://shop.example"]);
    const unnamed = await post(url, call("version"), from("null"));
    expect(unnamed.headers.has("access-control-allow-origin")).toBe(false);
  });

  test("cannot call the service with a form, which browsers send without a preflight request", async () => {
    expect((await post(await start(), call("version"), { "content-type": "text/plain" })).status).toBe(415);
  });
});

describe("the service describes itself", () => {
  test("in help text and OpenRPC, with all methods and their parameters", async () => {
    const url = await start();
    const help = await (await fetch(url)).text();
    expect(help).toMatch(/^build_transaction account_id \[input_txo_ids\]/m);
    const description = JSON.parse(await (await fetch(`${url}/openrpc.json`)).text());
    expect(description.methods).toHaveLength(60);
    const references = JSON.stringify(description).matchAll(/"#\/components\/schemas\/(\w+)"/g);
    for (const [, title] of references) expect(description.components.schemas).toHaveProperty(title!);
    expect((await fetch(new URL("/health", url))).status).toBe(200);
  });
});

test("calls in progress finish when the service closes", async () => {
  const { promise: requested, resolve: onRequested } = Promise.withResolvers<void>();
  const { promise: responded, resolve: respond } = Promise.withResolvers<never>();
  const engine = {
    networkState: () => {
      onRequested();
      return responded;
    },
    heights: { network: 1n, local: 1n },
  } as unknown as WalletEngine;
  const pending = post(await start({ guard: { admit: async () => engine } }), call("get_network_status"));
  await requested;
  const closed = server?.close();
  respond({ blockCount: 1n, txOutCount: 2n ** 60n + 1n, minimumFees: new Map(), blockVersion: 3 } as never);
  expect((await pending).text).toContain('"local_num_txos":"1152921504606846977"');
  await closed;
});

describe("secrets", () => {
  const words = "planted secret words";
  const apiKey = "planted api key";

  test("never appear in a log or an error, whatever fails", async () => {
    const lines: string[] = [];
    const destination = { write: (line: string) => lines.push(line) };
    const logger = createLogger({ name: "wallet", level: "debug", destination });
    const fails = () => {
      throw new SyntaxError(`cannot read ${words}`);
    };
    const engine = { ...new ScriptedEngine().engine, importAccount: fails };
    using guard = await Guard.open({ engine, apiKey, logger });
    const url = await start({ guard, logger });
    const responses = await Promise.all([
      post(url, call("import_account", { mnemonic: words }), { "x-api-key": apiKey }),
      post(url, call("import_account", { mnemonic: words }), { "x-api-key": `${apiKey}?` }),
      post(url, call(words, { mnemonic: words }), { "x-api-key": apiKey }),
      post(url, `{"method": "import_account", "params": {"mnemonic": "${words}" "}`, { "x-api-key": apiKey }),
    ]);
    expect(JSON.parse(responses[0]!.text).error.data.code).toBe("Internal");
    const output = [...responses.filter((_, i) => i !== 2).map(({ text }) => text), ...lines].join("\n");
    expect(lines.length).toBeGreaterThan(3);
    expect(output).not.toContain(words);
    expect(output).not.toContain(apiKey);
  });
});

test("an oversized request is rejected before its body arrives", async () => {
  const url = await start();
  const status = await new Promise<number | undefined>((resolve, reject) => {
    const sending = request(url, { method: "POST", headers: { "content-type": "application/json" } });
    sending.on("response", (response) => resolve(response.statusCode));
    sending.on("error", reject);
    sending.write(Buffer.alloc(33 * 1024 * 1024, " "));
  });
  expect(status).toBe(413);
});

test("custom pages override built-in ones, and `otherwise` gets the rest", async () => {
  const url = await start({
    pages: {
      "GET /health": (_request, response) => void setImmediate(() => response.end("custom")),
      "HEAD /health": (_request, response) => response.writeHead(204).end(),
      "GET /fails": () => Promise.reject(new Error("failed")),
    },
    otherwise: (request, response) => response.end(`${request.method} ${request.url}`),
  });
  const page = (path: string, method = "GET") => fetch(new URL(path, url), { method });
  expect(await (await page("/health")).text()).toBe("custom");
  expect((await page("/health", "HEAD")).status).toBe(204);
  expect((await page("/fails")).status).toBe(500);
  expect(await (await page("/wallet?a=1", "PUT")).text()).toBe("PUT /wallet?a=1");
  expect((await post(url, call("version"))).text).toContain('"result"');
});

test.each([
  ["[".repeat(100), "nested more than"],
  [`[${"{},".repeat(1_000_000)}{}]`, "more than 1000000 elements"],
  [`{"id":${"9".repeat(1_000_000)}}`, "number of more than"],
])("a request beyond limit %# is a parse error", async (body, details) => {
  const { status, text } = await post(await start(), body);
  expect(status).toBe(400);
  expect(JSON.parse(text).error).toMatchObject({
    code: -32700,
    data: { details: expect.stringContaining(details) },
  });
});
