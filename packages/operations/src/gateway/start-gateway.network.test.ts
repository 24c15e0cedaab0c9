import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type IncomingMessage, type RequestListener, request } from "node:http";
import https from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { MAX_CONTENTS } from "@mobilecoin-ts/fog";
import { connectNetwork, localNetwork, type Network, parseNetwork, testnet } from "@mobilecoin-ts/sdk";
import { createLogger, MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { selfSigned } from "@mobilecoin-ts/service/testing";
import { CookieJar } from "@mobilecoin-ts/wire";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { DEFAULT_LIMITS } from "../defaults.ts";
import { type GatewayOptions, startGateway } from "./start-gateway.ts";

const pages = mkdtempSync(join(tmpdir(), "gateway-"));
writeFileSync(join(pages, "index.html"), "wallet");
writeFileSync(join(pages, "_headers"), "/*\n  Referrer-Policy: no-referrer\n");
const certificate = selfSigned("node.example");
const tls = { chainFile: join(pages, "_chain.pem"), keyFile: join(pages, "_key.pem") };
writeFileSync(tls.chainFile, certificate.cert);
writeFileSync(tls.keyFile, certificate.key);
afterAll(() => rmSync(pages, { recursive: true }));

const AUTH = "attest.AttestedApi.Auth";
const REPORTS = "report.ReportAPI.GetReports";
const PROTOBUF_TYPE = { "content-type": "application/x-protobuf" };
const echo: RequestListener = (request, response) => request.pipe(response);

/** Starts a loopback server that records its requests. */
async function startUpstream(respond: RequestListener, useTls = false) {
  const requests: IncomingMessage[] = [];
  const server = useTls ? https.createServer(certificate, respond) : createServer(respond);
  server.on("request", (request: IncomingMessage) => requests.push(request));
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  return { requests, address: `127.0.0.1:${(server.address() as AddressInfo).port}` };
}

/** Starts a gateway for a network whose services all run on one loopback server. */
async function start(respond = echo, options: Partial<GatewayOptions> = {}) {
  const { requests, address } = await startUpstream(respond);
  const network: Network = {
    ...{ name: "Example", chainId: "example", asOf: "2026-01-01", tokens: [], trust: testnet.trust },
    consensus: [`insecure-mc://app:secret@${address}/?responder-id=node.example:443`],
    fogView: [`insecure-fog-view://${address}/`],
    fogLedger: [`insecure-fog-ledger://${address}/`],
    fog: { reportUrl: `insecure-fog://${address}`, reportId: "", authoritySpki: Uint8Array.of(1) },
  };
  const metrics = new MetricsRegistry();
  const gateway = await startGateway({
    ...{ network, pages, metrics, logger: silentLogger, host: "127.0.0.1", port: 0 },
    ...{ reportServers: [], trustedProxies: 0, limits: DEFAULT_LIMITS, ...options },
  });
  onTestFinished(() => gateway.close());
  const post = (path: string, headers: Record<string, string> = {}, init: RequestInit = {}) =>
    fetch(`${gateway.url}/relay/${path}`, {
      ...{ method: "POST", body: "message", redirect: "manual", ...init },
      headers: { ...PROTOBUF_TYPE, ...headers },
    });
  return {
    url: gateway.url,
    network,
    metrics,
    requests,
    address,
    post,
    auth: `insecure-mc/${address}/${AUTH}`,
  };
}

test("serves the wallet with its headers, and redirects to it under any prefix", async () => {
  const { url } = await start();
  const page = await fetch(`${url}/wallet/`);
  expect([await page.text(), page.headers.get("referrer-policy")]).toEqual(["wallet", "no-referrer"]);
  for (const path of ["/", "/wallet"]) {
    expect((await fetch(url + path, { redirect: "manual" })).headers.get("location")).toBe("wallet/");
  }
  expect(await (await fetch(`${url}/health`)).text()).toBe("SERVING\n");
});

test("publishes the same responder IDs and Fog address, without credentials", async () => {
  const { url, network, address } = await start();
  const text = await (await fetch(`${url}/network.json`)).text();
  expect(parseNetwork(text, { baseUrl: "https://wallet.example/mob/network.json" })).toEqual({
    ...network,
    consensus: [`insecure-mc://${address}/?responder-id=node.example:443`],
    gateway: { url: "https://wallet.example/mob/", reportServers: [`insecure-fog://${address}`] },
  });
  expect(() => parseNetwork(text)).toThrow("not an absolute HTTP or HTTPS URL");
});

test("publishes no credentials of quorum nodes or archives", async () => {
  const { network, address } = await start();
  const open = [`http://${address}/`, "s3://blocks/?region=eu-west-1"];
  const archives = [...open, `http://app:secret@${address}/`, `http://${address}/?token=secret`];
  const quorum = { threshold: 1, nodes: [`insecure-mc://app:secret@${address}/`] };
  const { url } = await start(echo, { network: { ...network, archives, quorum } });
  expect(await localNetwork({ url })).toMatchObject({
    archives: open,
    quorum: { threshold: 1, nodes: [`insecure-mc://${address}/`] },
  });
});

test("the wallet's URL, which the command prints, also identifies the network", async () => {
  const { url } = await start();
  expect((await localNetwork({ url: `${url}/wallet/` })).gateway?.url).toBe(`${url}/`);
});

test("the SDK calls through the gateway, and rejects a report server that is not relayed", async () => {
  const other = await startUpstream(echo);
  const { url, requests, metrics } = await start();
  await using connection = connectNetwork(await localNetwork({ url: `${url}/network.json` }));
  await connection.lastBlockInfo();
  expect(requests.map(({ url }) => url)).toEqual(["/gw/consensus_common.BlockchainAPI/GetLastBlockInfo"]);
  await expect.poll(() => metrics.text()).toContain('status="200"} 1');
  const recipient = {
    ...{ viewPublicKey: new Uint8Array(32), spendPublicKey: new Uint8Array(32) },
    ...{
      fogReportUrl: `insecure-fog://${other.address}`,
      fogReportId: "",
      fogAuthoritySig: new Uint8Array(64),
    },
  };
  await expect(connection.fogResolver([recipient], 1n)).rejects.toThrow("the gateway does not relay");
  expect(other.requests).toEqual([]);
});

test("relays to the other operators that the network lists, and hides their credentials", async () => {
  const other = await startUpstream(echo);
  const { network } = await start();
  const { url, post } = await start(echo, {
    network: { ...network, reportServers: [`insecure-fog://app:secret@${other.address}`] },
  });
  expect(await (await post(`insecure-fog/${other.address}/${REPORTS}`)).text()).toBe("message");
  const published = await localNetwork({ url: `${url}/network.json` });
  expect(published.reportServers).toEqual([`insecure-fog://${other.address}`]);
  expect(published.gateway?.reportServers).toContain(`insecure-fog://${other.address}`);
});

test("relays only a wallet's methods, and only to configured servers", async () => {
  const [listed, unlisted] = [await startUpstream(echo), await startUpstream(echo)];
  const { post, address, auth, requests } = await start(echo, {
    reportServers: [`insecure-fog://${listed.address}`],
  });
  for (const path of [
    `insecure-mc/${unlisted.address}/${AUTH}`,
    `insecure-mc/${address}@${unlisted.address}/${AUTH}`,
    `insecure-fog/${unlisted.address}/report.ReportAPI.GetReports`,
    `insecure-fog/${listed.address}/${AUTH}`,
    `insecure-mc/${address}/consensus_client.ConsensusClientAPI.ProposeMintTx`,
    `${auth}?to=${unlisted.address}`,
  ]) {
    expect((await post(path)).status, path).toBe(404);
  }
  expect((await post(auth, { "content-type": "text/plain" })).status).toBe(415);
  expect((await post(auth, {}, { body: new Uint8Array(1024 * 1024 + 1) })).status).toBe(413);
  expect([requests, listed.requests, unlisted.requests]).toEqual([[], [], []]);
  expect(await (await post(`insecure-fog/${listed.address}/report.ReportAPI.GetReports`)).text()).toBe(
    "message",
  );
});

test("accepts its own pages behind a proxy that rewrites the host, and no other pages", async () => {
  const { post, auth } = await start();
  const from = (site: string) => post(auth, { origin: "https://wallet.example", "sec-fetch-site": site });
  expect([(await from("same-origin")).status, (await from("cross-site")).status]).toEqual([200, 403]);
});

test("forwards no header that identifies the client", async () => {
  const { post, auth, address, requests } = await start();
  await post(auth, {
    ...{ "x-forwarded-for": "192.0.2.1", forwarded: "for=192.0.2.1", referer: "https://wallet.example/" },
    ...{ authorization: "Basic dXNlcg==", cookie: "login=alice", "chain-id": "alice" },
  });
  expect({ ...requests[0]?.headers }).toEqual({
    ...{ host: address, connection: "keep-alive", "chain-id": "example", "content-length": "7" },
    ...{ accept: "application/x-protobuf", "content-type": "application/x-protobuf" },
    authorization: `Basic ${btoa("app:secret")}`,
  });
});

test.each([false, true])(
  "only Fog view and ledger can receive a client's credentials (enabled: %s)",
  async (forwardsCredentials) => {
    const { post, address, requests } = await start(echo, { forwardsCredentials });
    const authorization = "Basic dXNlcg==";
    await post(`insecure-fog-view/${address}/fog_view.FogViewAPI.Auth`, { authorization });
    await post(`insecure-fog-ledger/${address}/fog_ledger.FogKeyImageAPI.Auth`, { authorization });
    await post(`insecure-fog/${address}/${REPORTS}`, { authorization });
    const forwarded = forwardsCredentials ? authorization : undefined;
    expect(requests.map(({ headers }) => headers.authorization)).toEqual([forwarded, forwarded, undefined]);
  },
);

test("returns a load balancer's cookie only for the client that received it", async () => {
  const { post, auth, requests } = await start((_, response) => {
    response.setHeader("set-cookie", ["VIEW=a1; path=/; Domain=example.com; Max-Age=999", "OLD=; Max-Age=0"]);
    response.end();
  });
  expect((await post(auth)).headers.getSetCookie()).toEqual([
    "mc-relay.VIEW=a1; HttpOnly; SameSite=Strict",
    "mc-relay.OLD=; HttpOnly; SameSite=Strict; Max-Age=0",
  ]);
  await post(auth, { cookie: "login=alice; mc-relay.VIEW=a1" });
  await post(auth);
  expect(requests.map(({ headers }) => headers.cookie)).toEqual([undefined, "VIEW=a1", undefined]);
});

test("keeps each Fog ledger session on its replica after concurrent first calls", async () => {
  let replicas = 0;
  const { post, address } = await start(({ headers }, response) => {
    const pin = headers.cookie ?? `LEDGER=${replicas++}`;
    response.setHeader("set-cookie", pin).end(pin);
  });
  const jar = new CookieJar();
  const call = async (method: string) => {
    const response = await post(`insecure-fog-ledger/${address}/fog_ledger.${method}`, {
      cookie: jar.header ?? "",
    });
    jar.store(response.headers);
    return response.text();
  };
  const first = ["FogKeyImageAPI.Auth", "FogMerkleProofAPI.Auth", "FogBlockAPI.GetBlocks"];
  const later = ["FogKeyImageAPI.CheckKeyImages", "FogMerkleProofAPI.GetOutputs", "FogBlockAPI.GetBlocks"];
  const pins = await Promise.all(first.map(call));
  expect(await Promise.all(later.map(call))).toEqual(pins);
});

test.each<[string, RequestListener]>([
  ["responds with 503", (_, response) => response.writeHead(503, { "set-cookie": "route=1" }).end()],
  ["closes the connection", (_, response) => response.destroy()],
])("deletes a server's cookie if its load balancer %s", async (_, respond) => {
  const { post, auth } = await start(respond);
  const { headers } = await post(auth, { cookie: "app=1; mc-relay.route=1" });
  expect(headers.getSetCookie()).toEqual(["mc-relay.route=1; HttpOnly; SameSite=Strict; Max-Age=0"]);
});

test("passes on an upstream error, but not its content type or other headers", async () => {
  const { post, auth } = await start((_, response) => {
    response.writeHead(429, { "retry-after": "7", "content-type": "text/html", "clear-site-data": '"*"' });
    response.end("busy");
  });
  const response = await post(auth);
  const headers = ["retry-after", "content-type", "clear-site-data"].map((name) =>
    response.headers.get(name),
  );
  expect([response.status, await response.text(), ...headers]).toEqual([
    429,
    "busy",
    "7",
    "application/x-protobuf",
    null,
  ]);
});

test("neither follows nor passes on a redirect", async () => {
  const target = await startUpstream(echo);
  const { post, auth } = await start((_, response) => {
    response.writeHead(307, { location: `http://${target.address}/` }).end();
  });
  const { status, headers } = await post(auth);
  expect([status, headers.get("location"), target.requests]).toEqual([502, null, []]);
});

test("reports a dropped connection without retrying the call", async () => {
  const { post, auth, requests } = await start((request) => request.socket.destroy());
  expect([(await post(auth)).status, requests.length]).toEqual([502, 1]);
});

test("times out if the server does not respond", async () => {
  const { post, auth } = await start(() => {}, { timeoutMs: 20 });
  expect((await post(auth)).status).toBe(504);
});

test("cuts off a response that is too large", async () => {
  const { post, auth, metrics } = await start(echo, { maxResponseBytes: 6 });
  await expect(post(auth).then((response) => response.text())).rejects.toThrow();
  await expect.poll(() => metrics.text()).toContain('status="failed"} 1');
});

test("limits concurrent calls, and cancels the call of a client that disconnects", async () => {
  const { url, post, auth, requests, metrics } = await start(() => {}, {
    limits: { ...DEFAULT_LIMITS, clientMaxCalls: 1 },
  });
  // An aborted `fetch` opens a new connection, which would delay the gateway's shutdown by four seconds.
  const pending = request(`${url}/relay/${auth}`, { method: "POST", headers: PROTOBUF_TYPE, agent: false });
  pending.on("error", () => {}).end("message");
  await expect.poll(() => requests.length).toBe(1);
  const { status, headers } = await post(auth);
  expect([status, headers.get("retry-after")]).toEqual([429, "1"]);
  pending.destroy();
  await expect.poll(() => requests[0]?.socket.destroyed).toBe(true);
  await expect.poll(() => metrics.text()).toContain("gateway_calls_in_progress 0");
  expect(await metrics.text()).toContain('status="canceled"} 1');
});

test.each([
  ["clientRateLimit", 0, [200, 429, 429]],
  ["clientRateLimit", 1, [200, 429, 200]],
  ["clientHandshakeLimit", 1, [200, 429, 200]],
  ["rateLimit", 1, [200, 429, 429]],
])("enforces %s with %i trusted proxies", async (limit, trustedProxies, expected) => {
  const { post, auth } = await start(echo, { trustedProxies, limits: { ...DEFAULT_LIMITS, [limit]: 1 } });
  const statuses: number[] = [];
  for (const client of ["192.0.2.1", "192.0.2.1", "192.0.2.2"]) {
    statuses.push((await post(auth, { "x-forwarded-for": client })).status);
  }
  expect(statuses).toEqual(expected);
});

test("counts unfinished uploads against their client's limit, but not against the server's", async () => {
  const limits = { ...DEFAULT_LIMITS, clientMaxCalls: 2, serverMaxCalls: 1 };
  const { url, post, auth, metrics } = await start(echo, { trustedProxies: 1, limits });
  const statuses: unknown[] = [];
  const uploads = Array.from({ length: 5 }, () => {
    const headers = { ...PROTOBUF_TYPE, "content-length": 1024 * 1024, "x-forwarded-for": "192.0.2.1" };
    const upload = request(`${url}/relay/${auth}`, { method: "POST", headers, agent: false });
    upload.on("response", ({ statusCode }) => statuses.push(statusCode)).on("error", () => {});
    upload.write("unfinished");
    return upload;
  });
  await expect.poll(() => statuses).toEqual([429, 429, 429]);
  const other = await post(auth, { "x-forwarded-for": "192.0.2.2" }, { body: new Uint8Array(340_000) });
  expect([other.status, (await other.bytes()).length]).toEqual([200, 340_000]);
  for (const upload of uploads) upload.destroy();
  await expect.poll(() => metrics.text()).toContain("gateway_calls_in_progress 0");
});

test("a server that hangs does not block calls to other servers", async () => {
  const healthy = await startUpstream(echo);
  const { post, auth, requests, metrics } = await start(() => {}, {
    reportServers: [`insecure-fog://${healthy.address}`],
    limits: { ...DEFAULT_LIMITS, maxCalls: 2, serverMaxCalls: 1 },
  });
  const abort = new AbortController();
  const call = () => post(auth, {}, { signal: abort.signal }).catch(() => undefined);
  void call();
  await expect.poll(() => requests.length).toBe(1);
  expect((await call())?.status).toBe(429);
  expect((await post(`insecure-fog/${healthy.address}/${REPORTS}`)).status).toBe(200);
  expect(await metrics.text()).toContain('limit="server_calls"} 1');
  abort.abort();
});

test("logs intermittent server errors once per minute, without the client's address", async () => {
  const lines: string[] = [];
  const logger = createLogger({ name: "gateway", destination: { write: (line) => void lines.push(line) } });
  const statuses = [400, 503, 500, 200, 503, 200];
  const { post, auth, address } = await start(
    (_, response) => response.writeHead(statuses.shift() ?? 200).end(),
    { logger, trustedProxies: 1 },
  );
  while (statuses.length > 0) await (await post(auth, { "x-forwarded-for": "192.0.2.1" })).text();
  expect(lines.map((line) => JSON.parse(line))).toMatchObject([
    { server: `insecure-mc://${address}/`, reason: "HTTP status 503" },
    { msg: "an upstream server has recovered" },
  ]);
  expect(lines.join()).not.toContain("192.0.2.1");
});

test("verifies a server with its URI's CA bundle and host name, and does not publish the path", async () => {
  const { address } = await startUpstream(echo, true);
  const startWith = (query: string) => start(echo, { reportServers: [`fog://${address}/?${query}`] });
  const bundle = `ca-bundle=${tls.chainFile}`;
  for (const [query, status] of [
    [`${bundle}&tls-hostname=node.example`, 200],
    [`${bundle}&tls-hostname=other.example`, 502],
    ["tls-hostname=node.example", 502],
  ] as const) {
    const { url, post } = await startWith(query);
    expect((await post(`fog/${address}/${REPORTS}`)).status, query).toBe(status);
    expect(await (await fetch(`${url}/network.json`)).text()).not.toContain("ca-bundle");
  }
  await expect(startWith(`${bundle}.missing`)).rejects.toThrow("cannot read the CA bundle");
});

test("with TLS, marks cookies as Secure and sends HSTS, except to localhost", async () => {
  const respond: RequestListener = (_, response) => response.setHeader("set-cookie", "VIEW=a1").end();
  const { url, auth } = await start(respond, { tls });
  const headersOf = (method: string, path: string, host: string) =>
    new Promise<IncomingMessage["headers"]>((resolve, reject) => {
      const trust = { ca: certificate.cert, servername: "node.example", agent: false };
      https
        .request(url + path, { ...trust, method, headers: { ...PROTOBUF_TYPE, host } })
        .on("response", (response) => resolve(response.resume().headers))
        .on("error", reject)
        .end();
    });
  const hsts = "strict-transport-security";
  expect((await headersOf("POST", `/relay/${auth}`, "node.example"))["set-cookie"]).toEqual([
    "mc-relay.VIEW=a1; HttpOnly; SameSite=Strict; Secure",
  ]);
  expect((await headersOf("GET", "/wallet/", "node.example"))[hsts]).toBe("max-age=31536000");
  expect((await headersOf("GET", "/wallet/", "localhost:9070"))[hsts]).toBeUndefined();
  expect((await fetch(`${(await start()).url}/wallet/`)).headers.has(hsts)).toBe(false);
});

test("the manual's nginx example preserves the host, which the origin check needs", () => {
  const manual = readFileSync(new URL("../../../../docs/operators/gateway.md", import.meta.url), "utf8");
  expect(manual).toContain("proxy_set_header Host $http_host;");
});

test("a held request takes no call slot, and its failure affects neither cookies nor alerts", async () => {
  const arrived = Promise.withResolvers<() => void>();
  const { post, auth, address, requests, metrics } = await start(
    (request, response) =>
      request.url?.includes("block_wait")
        ? arrived.resolve(() => response.writeHead(504).end())
        : echo(request, response),
    { limits: { ...DEFAULT_LIMITS, maxCalls: 1, clientMaxCalls: 1 } },
  );
  const held = post(`insecure-fog-ledger/${address}/block_wait.FogLedgerWaitAPI.WaitForBlock`, {
    cookie: "mc-relay-FogKeyImageAPI.route=1",
  });
  const fail = await arrived.promise;
  expect(requests[0]?.headers.cookie).toBe("route=1");
  expect((await post(auth)).status).toBe(200);
  fail();
  const { status, headers } = await held;
  expect([status, headers.getSetCookie()]).toEqual([504, []]);
  expect(await metrics.text()).not.toContain('status="504"');
});

test("a held request for contents, and the largest response to it, are relayed unchanged", async () => {
  const contents = Buffer.alloc(2 * MAX_CONTENTS.bytes, 7);
  const { post, address } = await start((_, response) => response.writeHead(200).end(contents));
  // The largest count, `wants_contents` and `has_chain`.
  const body = Uint8Array.of(8, ...new Uint8Array(9).fill(255), 1, 16, 1, 24, 1);
  const path = `insecure-fog-ledger/${address}/block_wait.FogLedgerWaitAPI.WaitForBlock`;
  const response = await post(path, {}, { body });
  expect(Buffer.from(await response.bytes())).toEqual(contents);
});

test.each([
  ["grpc-metadata-mc-max-key-images", "insecure-fog-ledger", "fog_ledger.FogKeyImageAPI"],
  ["grpc-metadata-mc-max-search-keys", "insecure-fog-view", "fog_view.FogViewAPI"],
])("a page on another origin can read the limit in %s", async (name, scheme, service) => {
  const origin = "https://wallet.example";
  const { post, address } = await start((_, response) => response.writeHead(200, { [name]: "700" }).end(), {
    allowedOrigins: [origin],
  });
  const { headers } = await post(`${scheme}/${address}/${service}.Auth`, { origin });
  expect(headers.get(name)).toBe("700");
  expect(headers.get("access-control-expose-headers")?.split(", ")).toContain(name);
});
