import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import https from "node:https";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text as readAll } from "node:stream/consumers";
import { afterEach, expect, onTestFinished, test } from "vitest";
import { z } from "zod";
import { createLogger } from "../logger.ts";
import { selfSigned } from "../testing/self-signed.ts";
import { httpApp, nodeRoute, sendText } from "./app.ts";
import { readJson } from "./read-json.ts";
import { type HttpServer, type HttpServerOptions, startHttpServer } from "./start-http-server.ts";
import { u64Number, validate } from "./validate.ts";

let server: HttpServer;

afterEach(() => server.close({ graceMs: 0 }));

async function start(options: Partial<HttpServerOptions> = {}): Promise<void> {
  const app = httpApp();
  app.get("/a/b", (c) => sendText(c, 200, `query ${c.req.query("q")}`));
  app.get("/hono", (c) => c.json({ ok: true }));
  app.post("/echo", async (c) => {
    const body = await readJson(c.env.incoming, { maxBytes: 1000 });
    return sendText(c, 200, `value ${validate(z.object({ value: u64Number }), body).value}`);
  });
  app.get(
    "/throws",
    nodeRoute(() => {
      throw new Error("planted secret");
    }),
  );
  app.get(
    "/fails-late",
    nodeRoute(async (_request, response) => {
      response.write("started");
      throw new Error("planted secret");
    }),
  );
  app.get(
    "/ends-twice",
    nodeRoute((_request, response) => void response.end("once").write("again")),
  );
  server = await startHttpServer({ host: "127.0.0.1", port: 0, app, ...options });
}

/** Sends raw bytes, and returns everything that arrives until the server closes the connection. */
async function exchange(...parts: readonly string[]): Promise<string> {
  const socket = connect(server.port, "127.0.0.1").on("error", () => {});
  let received = "";
  socket.on("data", (chunk) => {
    received += chunk;
  });
  const closed = new Promise((resolve) => socket.once("close", resolve));
  for (const part of parts) {
    socket.write(part);
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
  await closed;
  return received;
}

const head = (line: string, ...headers: readonly string[]) =>
  [`${line} HTTP/1.1`, "Host: localhost", ...headers, "", ""].join("\r\n");
const get = (path: string, ...headers: readonly string[]) =>
  head(`GET ${path}`, "Connection: close", ...headers);
const JSON_TYPE = "Content-Type: application/json";
const H2C = ["Connection: Upgrade, HTTP2-Settings", "Upgrade: h2c", "HTTP2-Settings: AAMAAABk"];
const WEBSOCKET = ["Connection: Upgrade", "Upgrade: websocket"];

test("ignores empty path segments, but not slashes in the query", async () => {
  await start();
  expect(await exchange(get("//a///b/?q=x//y"))).toMatch(/^HTTP\/1.1 200.*query x\/\/y$/s);
  expect(await exchange(get("/a"))).toMatch(/^HTTP\/1.1 404/);
});

test.each(["/a/b", "/hono"])("serves HEAD %s like GET, without the body", async (path) => {
  await start();
  const response = await exchange(head(`HEAD ${path}`, "Connection: close"));
  expect(response).toMatch(/^HTTP\/1.1 200.*content-type.*\r\n\r\n$/is);
});

test("ignores h2c offers, reads their bodies and keeps the connection usable", async () => {
  await start({ upgrades: { "/echo": (_request, socket) => socket.end("upgraded") } });
  const sized = head("POST /echo", ...H2C, JSON_TYPE, "Content-Length: 11");
  const chunked = head("POST /echo", ...H2C, JSON_TYPE, "Transfer-Encoding: chunked");
  const socket = connect(server.port, "127.0.0.1").setNoDelay();
  for (const [expected, ...parts] of [
    ["value 1", `${sized}{"value":1}`],
    ["value 2", sized, '{"value":2}'],
    ["value 3", chunked, 'b\r\n{"value":3}\r\n', "0\r\n\r\n"],
    ["query 4", head("GET /a/b?q=4", ...H2C)],
  ]) {
    const response = once(socket, "data");
    for (const part of parts)
      await new Promise((resolve) => socket.write(part, () => setTimeout(resolve, 5)));
    expect(String(await response)).toContain(expected);
  }
});

test("applies the policy to WebSocket upgrades", async () => {
  await start({ upgrades: { "/feed": (_request, socket) => socket.end("upgraded") } });
  expect(await exchange(head("GET //feed?after=1", ...WEBSOCKET))).toBe("upgraded");
  expect(await exchange(head("GET /feed", ...WEBSOCKET, "Origin: null"))).toMatch(/^HTTP\/1.1 403/);
});

test("survives failing handlers and malformed requests, and logs no error message", async () => {
  const lines: string[] = [];
  const logger = createLogger({ name: "test", destination: { write: (line: string) => lines.push(line) } });
  await start({ logger, upgrades: { "/feed": () => Promise.reject(new Error("planted secret")) } });
  const failed = await exchange(get("/throws"));
  expect(failed).toMatch(/^HTTP\/1.1 500/);
  await exchange(get("/fails-late"));
  await exchange(head("GET /feed", ...WEBSOCKET));
  await exchange(get("/ends-twice"));
  expect(lines).toHaveLength(4);
  expect(failed + lines.join()).not.toContain("planted secret");
  for (const bad of [
    "nonsense\r\n\r\n",
    get("/a\\b"),
    get("http://["),
    get("*"),
    get("/%"),
    get("/", "x".repeat(20_000)),
  ]) {
    expect(await exchange(bad)).toMatch(/^HTTP\/1.1 4/);
  }
  await exchange(head("CONNECT localhost:1", "Connection: close"));
  expect(await exchange("GET /a/b HTTP/1.0\r\n\r\n")).toMatch(/^HTTP\/1.1 200/);
});

test.each([
  ['{"value":18446744073709551615}', 200, "value 18446744073709551615"],
  ['{"value":18446744073709551616}', 400, "value must be at most 18446744073709551615"],
  ['{"value":1.5}', 400, "value must be an integer"],
  ["{}", 400, "value is missing"],
  ["{", 400, "not valid JSON"],
  [" ".repeat(1001), 413, "larger than 1000 bytes"],
])("reads body %#", async (body, status, text) => {
  await start();
  const headers = { "content-type": "application/json" };
  const response = await fetch(`${server.url}/echo`, { method: "POST", headers, body });
  expect([response.status, await response.text()]).toEqual([status, expect.stringContaining(text)]);
});

test("rejects an oversized body before it has arrived", async () => {
  await start();
  const announced = exchange(head("POST /echo", JSON_TYPE, "Connection: close", "Content-Length: 1000000"));
  const chunk = `800\r\n${" ".repeat(0x800)}\r\n`;
  const chunked = exchange(
    head("POST /echo", JSON_TYPE, "Connection: close", "Transfer-Encoding: chunked"),
    chunk,
  );
  for (const response of await Promise.all([announced, chunked])) expect(response).toMatch(/^HTTP\/1.1 413/);
});

test("lets a client that writes its whole body first read the rejection", async () => {
  await start();
  const body = Buffer.alloc(16 * 1024 * 1024, " ");
  const socket = connect(server.port, "127.0.0.1").pause();
  socket.write(head("POST /echo", JSON_TYPE, "Connection: close", `Content-Length: ${body.length}`));
  expect(await new Promise((resolve) => socket.write(body, resolve))).toBeFalsy();
  expect(await readAll(socket)).toMatch(/^HTTP\/1.1 413/);
});

test("closes a connection whose request does not arrive in time", async () => {
  await start({ requestTimeoutMs: 100 });
  expect(await exchange(head("POST /echo", JSON_TYPE, "Content-Length: 10"))).toMatch(/^HTTP\/1.1 408/);
});

test("keeps idle connections open for longer than clients reuse them", async () => {
  await start();
  expect((await fetch(`${server.url}/a/b`)).headers.get("keep-alive")).toBe("timeout=75");
});

test("sends CORS headers to allowed origins only", async () => {
  await start({ allowedOrigins: ["https://Shop.example/"] });
  const preflight = (origin: string) =>
    fetch(`${server.url}/echo`, { method: "OPTIONS", headers: { origin } });
  const { status, headers } = await preflight("https://shop.example");
  expect([status, headers.get("access-control-allow-origin")]).toEqual([204, "https://shop.example"]);
  for (const origin of ["https://other.example", "null", "app://wallet"]) {
    expect((await preflight(origin)).headers.has("access-control-allow-origin")).toBe(false);
  }
});

test("closes upgraded connections when the grace period ends", async () => {
  await start({ upgrades: { "/feed": (_request, socket) => socket.write("upgraded") } });
  const socket = connect(server.port, "127.0.0.1");
  socket.write(head("GET /feed", ...WEBSOCKET));
  await once(socket, "data");
  await Promise.all([server.close({ graceMs: 10 }), once(socket, "close")]);
});

test("serves HTTPS, and stops watching the certificate when it closes", async () => {
  const directory = mkdtempSync(join(tmpdir(), "https-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const { cert, key } = selfSigned("wallet.test");
  const tls = { chainFile: join(directory, "chain.pem"), keyFile: join(directory, "key.pem") };
  writeFileSync(tls.chainFile, cert);
  writeFileSync(tls.keyFile, key);
  const watchers = process.listenerCount("SIGHUP");
  await start({ tls });
  const request = https.get(`${server.url}/a/b?q=1`, { ca: cert, servername: "wallet.test", agent: false });
  const [response] = await once(request, "response");
  expect(await readAll(response)).toBe("query 1");
  await server.close();
  expect(process.listenerCount("SIGHUP")).toBe(watchers);
});
