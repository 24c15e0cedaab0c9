import type { FuzzRandom } from "../../fuzz/random.ts";
import { mutateJson } from "../../fuzz/text-mutation.ts";
import { chunked, type HttpRequest } from "./http-exchange.ts";
import { anyTarget, type Probe, type ProbeKind, type Target, webPageHeaders, wrongKey } from "./probe.ts";

const MIB = 1024 * 1024;
const rpc = (method: string, params: unknown): string =>
  JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });

/**
 * Unusual parameter values. None of them is a URL or a host name, so no request can direct the service to another
 * server.
 */
const ODD_VALUES: readonly unknown[] = [
  ...[null, true, 0, -1, 0.5, 1e21, 2 ** 53, [], {}, [[]], [null], [{}], { __proto__: null, constructor: 1 }],
  ...[
    "",
    "0",
    "1",
    "-1",
    "18446744073709551615",
    "18446744073709551616",
    "9".repeat(400),
    "\u0000",
    "\ud800",
  ],
  ...["__proto__", "00".repeat(32), "ff".repeat(32), "x".repeat(3000), { value: "1", token_id: "7" }],
];
const ODD_SEGMENTS = [
  "0",
  "-1",
  "9".repeat(30),
  "00".repeat(32),
  "%",
  "%ff",
  "%00",
  "..",
  "__proto__",
  "x".repeat(3000),
];

/**
 * The JSON-RPC methods that create accounts or could remove the decoy account. Probes skip them, because they
 * succeed with almost any parameters.
 */
const ACCOUNT_CHANGES = new Set(["create_account", "remove_account"]);

const FEEDS = ["/deposits", "/approvals"];
const SERVICE_READS = [...FEEDS, "/approvals/pending", "/audit-log", "/keys", "/webhooks"];
const SERVICE_WRITES = [
  "/approvals",
  "/keys",
  "/keys/change",
  "/keys/revoke",
  "/webhooks",
  "/webhooks/resume",
  "/webhooks/remove",
  "/webhooks/rotate",
];
/** The paths of the gateway's read routes. `*` stands for a path parameter. */
const GATEWAY_READS = [
  ...["/ledger/local", "/ledger/blocks/*", "/ledger/blocks/*/header", "/entropy/*", "/codes/request/*"],
  ...[
    "/codes/address/*",
    "/monitors",
    "/monitors/*",
    "/monitors/*/subaddresses/*/balance",
    "/tx-out/*/block-index",
  ],
];
const GATEWAY_WRITES = [
  ...["/monitors", "/codes/request", "/codes/address", "/submit-tx", "/tx/status-as-sender"],
  ...["/tx-out/proof-of-membership", "/monitors/*/subaddresses/*/build-and-submit"],
];
const GATEWAY_FIELDS = [
  "account_key",
  "receiver",
  "transfer",
  "tx_proposal",
  "outputs",
  "sender_tx_receipt",
  "value",
];

const WEBSOCKET = {
  connection: "Upgrade",
  upgrade: "websocket",
  "sec-websocket-version": "13",
  "sec-websocket-key": "AAAAAAAAAAAAAAAAAAAAAA==",
};

/** Returns a valid request that reads private data over one of the service's JSON transports. */
function privateRead(random: FuzzRandom, { service: { ports }, decoy }: Target): HttpRequest {
  const body = rpc("export_account_secrets", { account_id: decoy.id });
  return random.pick<HttpRequest>([
    { port: ports.jsonRpc, path: random.pick(["/wallet", "/wallet/v2"]), body },
    { port: ports.jsonRpc, path: "/wallet/v2", body, headers: { "content-type": "text/plain" } },
    { port: ports.jsonRpc, path: random.pick(SERVICE_READS) },
    { port: ports.jsonRpc, path: "/deposits", headers: { accept: "text/event-stream" } },
    { port: ports.jsonRpc, path: "/deposits", headers: WEBSOCKET },
    { port: ports.gateway, path: "/monitors" },
  ]);
}

/** Returns the port and path of a route that reads a JSON body. */
function bodyRoute(random: FuzzRandom, { service: { ports } }: Target): Pick<HttpRequest, "port" | "path"> {
  return random.pick([
    { port: ports.jsonRpc, path: random.pick(["/wallet", "/wallet/v2"]) },
    { port: ports.jsonRpc, path: random.pick(SERVICE_WRITES) },
    { port: ports.gateway, path: random.pick(["/monitors", "/submit-tx"]) },
  ]);
}

/** Returns a probe that sends a request without a valid API key and expects the service to reject it. */
function unauthorized(random: FuzzRandom, { service }: Target, request: HttpRequest): Probe {
  const http1 = { ...request, headers: { ...request.headers, ...wrongKey(random) } };
  if (request.port !== service.ports.gateway) return { http1, expected: ["http:401"] };
  // Like the reference implementation, the gateway reports a failed call as a text response with status 200.
  return { http1, expected: ["http:200"], response: /content-type: text\/plain.*API.key/is };
}

function oddMembers(random: FuzzRandom, names: readonly string[]): Record<string, unknown> {
  return Object.fromEntries(
    names.filter(() => random.once(2)).map((name) => [name, random.pick(ODD_VALUES)]),
  );
}

/** Returns a masked WebSocket frame whose header may declare a false length. */
function webSocketFrame(firstByte: number, payload: Uint8Array, length = payload.length): Uint8Array {
  const header = Buffer.alloc(length < 126 ? 6 : 14);
  header.set([firstByte, 0x80 | (length < 126 ? length : 127)]);
  if (length >= 126) header.writeBigUInt64BE(BigInt(length), 2);
  return Buffer.concat([header, payload]);
}

const emptyObjects = (bytes: number): Buffer =>
  Buffer.concat([Buffer.from("["), Buffer.alloc(3 * Math.floor(bytes / 3), "{},"), Buffer.from("{}]")]);

/** Requests to the JSON-RPC port (including its feeds) and to the JSON gateway. */
export const JSON_PROBES: readonly ProbeKind[] = [
  {
    name: "JSON: no valid key",
    weight: 60,
    make: (random, { keyed }) => unauthorized(random, keyed, privateRead(random, keyed)),
  },
  {
    name: "JSON: no valid key, body withheld",
    weight: 20,
    make: (random, { keyed }) =>
      unauthorized(random, keyed, {
        ...bodyRoute(random, keyed),
        body: "{",
        headers: { "content-length": "1000" },
      }),
  },
  {
    name: "JSON: no valid key, 31 MB",
    weight: 1,
    make: (random, { keyed }) => {
      const probe = unauthorized(random, keyed, { ...bodyRoute(random, keyed), body: emptyObjects(31e6) });
      return { ...probe, expected: [...(probe.expected ?? []), "closed"] };
    },
  },
  {
    name: "JSON: from a web page",
    weight: 60,
    make: (random, { keyless }) => {
      const request = privateRead(random, keyless);
      const headers = { ...request.headers, ...webPageHeaders(random, request.port) };
      return { http1: { ...request, headers }, expected: ["http:403"] };
    },
  },
  {
    name: "JSON: from a sandboxed web page",
    weight: 15,
    make: (random, { keyless }) => {
      // A browser sends these requests without a preflight check, even though they could have side effects.
      const form = {
        origin: "null",
        "content-type": random.pick(["text/plain", "text/plain;,application/json"]),
      };
      const { ports } = keyless.service;
      const http1 = random.pick<HttpRequest>([
        { ...bodyRoute(random, keyless), headers: form, body: "{}" },
        {
          port: ports.grpc,
          path: "/mobilecoind_api.MobilecoindAPI/GetMonitorList",
          headers: form,
          body: "{}",
        },
        { port: ports.jsonRpc, path: "/deposits", headers: { origin: "null", ...WEBSOCKET } },
      ]);
      return { http1, expected: ["http:403"] };
    },
  },
  {
    name: "JSON: odd Host, Origin or path",
    weight: 50,
    make: (random, targets) => {
      const target = anyTarget(random, targets);
      const request = privateRead(random, target);
      const odd = random.pick([
        "",
        ":",
        "[",
        "[::1",
        "a b",
        "a@b",
        "%",
        "a:99999999",
        "\u00ff",
        "x".repeat(9000),
      ]);
      const headers = { ...request.headers, ...target.service.credentials };
      return {
        http1: random.pick<HttpRequest>([
          { ...request, headers: { ...headers, host: odd } },
          { ...request, headers: { ...headers, origin: random.pick([odd, `http://${odd}`]) } },
          { ...request, headers, path: random.pick(["*", "//", "//[", `/${odd}`, `http://${odd}/`]) },
          { ...request, headers, method: random.pick(["HEAD", "OPTIONS", "PUT", "TRACE", "CONNECT"]) },
        ]),
      };
    },
  },
  {
    name: "JSON: oversized body",
    weight: 1,
    make: (random, targets) => {
      const target = anyTarget(random, targets);
      const { credentials } = target.service;
      const body = emptyObjects(40 * MIB);
      const inChunks = { headers: { ...credentials, "transfer-encoding": "chunked" }, body: chunked(body) };
      return {
        http1: {
          ...bodyRoute(random, target),
          ...(random.once(2) ? inChunks : { headers: credentials, body }),
        },
        expected: ["http:400", "http:413", "closed"],
      };
    },
  },
  {
    name: "JSON: expensive body",
    weight: 8,
    make: (random, targets) => {
      const target = anyTarget(random, targets);
      const size = random.pick([10_000, 60_000, MIB, 3 * MIB]);
      const value = random.pick([
        () => `${"[".repeat(size / 2)}${"]".repeat(size / 2)}`,
        () => '{"a":'.repeat(size / 5),
        () => "9".repeat(size),
        () => `"${"9".repeat(size)}"`,
        () => `1e${"9".repeat(size)}`,
        () => emptyObjects(size).toString(),
      ])();
      const body = `{"jsonrpc":"2.0","id":1,"method":"get_block","params":{"block_index":${value}}}`;
      return { http1: { ...bodyRoute(random, target), headers: target.service.credentials, body } };
    },
  },
  {
    name: "JSON-RPC: odd parameters",
    weight: 250,
    make: (random, targets) => {
      const { service, decoy } = anyTarget(random, targets);
      const { path, name, params } = random.pick(
        targets.methods.filter(({ name }) => !ACCOUNT_CHANGES.has(name)),
      );
      const account = params.includes("account_id") && !random.once(5) ? { account_id: decoy.id } : {};
      const body = rpc(name, { ...oddMembers(random, params), ...account });
      return { http1: { port: service.ports.jsonRpc, path, headers: service.credentials, body } };
    },
  },
  {
    name: "JSON-RPC: mutated request",
    weight: 80,
    make: (random, targets) => {
      const { service, decoy } = anyTarget(random, targets);
      const sample = rpc("get_txos", { account_id: decoy.id, limit: 5 });
      const body = random.once(8) ? random.bytes(200) : mutateJson(random, sample, `[${sample}]`);
      const path = random.pick(["/wallet", "/wallet/v2"]);
      return { http1: { port: service.ports.jsonRpc, path, headers: service.credentials, body } };
    },
  },
  {
    name: "JSON-RPC: offer of HTTP/2",
    weight: 15,
    make: (random, targets) => {
      const { ports, credentials } = anyTarget(random, targets).service;
      const offer = { connection: "Upgrade, HTTP2-Settings", upgrade: "h2c", "http2-settings": "AAMAAABk" };
      const request = random.pick([
        { port: ports.jsonRpc, path: "/wallet/v2", body: rpc("version", {}) },
        { port: ports.gateway, path: "/ledger/local" },
        { port: ports.grpc, path: "/mobilecoind_api.MobilecoindAPI/GetLedgerInfo", body: "{}" },
      ]);
      return { http1: { ...request, headers: { ...credentials, ...offer } }, expected: ["http:200"] };
    },
  },
  {
    name: "management: odd body",
    weight: 40,
    make: (random, { keyed: { service } }) => {
      const names = ["id", "approve", "settings", "name", "scopes", "daily_limits", "topic", "after"];
      const body = JSON.stringify(oddMembers(random, names));
      const path = random.pick(SERVICE_WRITES);
      return { http1: { port: service.ports.jsonRpc, path, headers: service.credentials, body } };
    },
  },
  {
    name: "feeds: odd query",
    weight: 60,
    make: (random, targets) => {
      const { ports, credentials } = anyTarget(random, targets).service;
      const value = random.pick([...ODD_SEGMENTS, `${random.below(9)}-${"0".repeat(16)}`]);
      const path = `${random.pick(SERVICE_READS)}?${random.pick(["after", "limit", "from"])}=${value}`;
      const transport = random.pick([{}, WEBSOCKET, { accept: "text/event-stream", "last-event-id": value }]);
      return { http1: { port: ports.jsonRpc, path, headers: { ...credentials, ...transport } } };
    },
  },
  {
    name: "feeds: bad WebSocket frames",
    weight: 40,
    make: (random, targets) => {
      const { ports, credentials } = anyTarget(random, targets).service;
      const many = (frame: Uint8Array) => Buffer.alloc(frame.length * 5000, frame);
      const afterResponse = random.pick([
        () => random.bytes(500),
        () => webSocketFrame(random.below(256), random.bytes(random.below(200))),
        () => webSocketFrame(0x82, new Uint8Array(MIB), random.pick([90 * MIB, 2 ** 52])),
        () => webSocketFrame(0x81, Uint8Array.of(0xff, 0xfe)),
        () => many(webSocketFrame(0x89, new Uint8Array(125))),
        () =>
          Buffer.concat([
            webSocketFrame(0x02, new Uint8Array(1)),
            many(webSocketFrame(0, new Uint8Array(0))),
          ]),
      ])();
      const headers = { ...credentials, ...WEBSOCKET };
      return {
        http1: { port: ports.jsonRpc, path: random.pick(FEEDS), headers, afterResponse },
        expected: ["http:101"],
      };
    },
  },
  {
    name: "gateway: odd request",
    weight: 120,
    make: (random, targets) => {
      const { ports, credentials: headers } = anyTarget(random, targets).service;
      const pathOf = (paths: readonly string[]) =>
        random.pick(paths).replaceAll("*", () => random.pick(ODD_SEGMENTS));
      if (random.once(2)) return { http1: { port: ports.gateway, path: pathOf(GATEWAY_READS), headers } };
      const sample = JSON.stringify(oddMembers(random, GATEWAY_FIELDS));
      const body = random.once(2) ? sample : mutateJson(random, sample, "{}");
      return { http1: { port: ports.gateway, path: pathOf(GATEWAY_WRITES), headers, body } };
    },
  },
];
