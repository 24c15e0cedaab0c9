import { once } from "node:events";
import { request } from "node:http";
import { connect } from "node:http2";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { Guard } from "../../guard/guard.ts";
import { ledgerOfStrangers, testEngine } from "../../testing/test-engine.ts";
import { guardCalls } from "./guard-calls.ts";
import { Mobilecoind } from "./mobilecoind.ts";
import { startMobilecoind } from "./start-mobilecoind.ts";

type Headers = Record<string, string>;

const PATH = "/mobilecoind_api.MobilecoindAPI/GetMonitorList";
const EMPTY_FRAME = Buffer.alloc(5);
const HTTP_STATUSES: Readonly<Record<number, string>> = { 200: "ok", 401: "unauthenticated", 403: "denied" };
const GRPC_STATUSES: Readonly<Record<string, string>> = { 0: "ok", 16: "unauthenticated", 7: "denied" };

const closing = new AsyncDisposableStack();
let keyless: number;
let keyed: number;

beforeAll(async () => {
  const start = async (key: { apiKey?: string }) => {
    const engine = closing.use(await testEngine({ network: ledgerOfStrangers(1) }));
    const guard = closing.use(await Guard.open({ engine, noApiKey: true, ...key }));
    const server = await startMobilecoind({
      mobilecoind: new Mobilecoind({
        engine,
        chainId: "local",
        peers: [],
        interceptors: [guardCalls(guard)],
      }),
      listen: { host: "127.0.0.1", port: 0 },
      guard,
      allowedHosts: ["wallet.example.com"],
      allowedOrigins: ["https://shop.example/"],
    });
    closing.defer(() => server.close({ graceMs: 0 }));
    return server.port;
  };
  keyless = await start({});
  keyed = await start({ apiKey: "secret" });
});

afterAll(() => closing.disposeAsync());

function overHttp1(path: string, protocol: Headers, body: string | Buffer) {
  return async (port: number, headers: Headers, withholdsBody = false) => {
    const sent = request({
      host: "127.0.0.1",
      port,
      path,
      method: "POST",
      headers: { ...protocol, ...headers },
    });
    if (withholdsBody) sent.flushHeaders();
    else sent.end(body);
    const [response] = await once(sent, "response");
    sent.destroy();
    const status = response.headers["grpc-status"];
    return status === undefined ? HTTP_STATUSES[response.statusCode] : GRPC_STATUSES[status];
  };
}

async function overHttp2(port: number, { host, ...headers }: Headers, withholdsBody = false, path = PATH) {
  const session = connect(`http://127.0.0.1:${port}`);
  const authority = host === undefined ? {} : { ":authority": host };
  const grpc = { ":method": "POST", ":path": path, "content-type": "application/grpc" };
  const stream = session.request({ ...grpc, ...authority, ...headers }).resume();
  if (!withholdsBody) stream.end(EMPTY_FRAME);
  const [response] = await once(stream, "response");
  const status = response["grpc-status"] ?? (await once(stream, "trailers"))[0]["grpc-status"];
  session.destroy();
  return GRPC_STATUSES[status];
}

describe.each([
  ["gRPC", overHttp2],
  ["gRPC-Web", overHttp1(PATH, { "content-type": "application/grpc-web+proto" }, EMPTY_FRAME)],
  ["Connect", overHttp1(PATH, { "content-type": "application/json", "connect-protocol-version": "1" }, "{}")],
  ["gateway JSON", overHttp1(`/gw${PATH}`, { "content-type": "application/json" }, "{}")],
])("%s", (_, call) => {
  test("a keyless port accepts local and allowed names and origins", async () => {
    for (const host of ["10.0.0.7:4444", "[::1]:4444", "localhost", "mobilecoind:4444", "wallet.example.com"])
      expect(await call(keyless, { host }), host).toBe("ok");
    expect(await call(keyless, { origin: "https://shop.example" })).toBe("ok");
  });

  test("a keyless port rejects DNS rebinding and other origins, whatever key is sent", async () => {
    expect(await call(keyless, { host: "attacker.example:4444" })).toBe("denied");
    expect(await call(keyless, { host: "attacker.example", "x-api-key": "anything" })).toBe("denied");
    expect(await call(keyless, { origin: "https://attacker.example" })).toBe("denied");
  });

  test("a keyed port checks the key before the message arrives, and accepts any host name", async () => {
    expect(await call(keyed, {}, true)).toBe("unauthenticated");
    expect(await call(keyed, { "x-api-key": "wrong" }, true)).toBe("unauthenticated");
    expect(await call(keyed, { "x-api-key": "secret", host: "other.example" })).toBe("ok");
  });
});

test("health checks need no key", async () => {
  expect(await overHttp2(keyed, {}, false, "/grpc.health.v1.Health/Check")).toBe("ok");
});

test("only allowed origins pass a browser's preflight request", async () => {
  const allowed = async (origin: string) => {
    const headers = { origin, "access-control-request-method": "POST" };
    const response = await fetch(`http://127.0.0.1:${keyed}${PATH}`, { method: "OPTIONS", headers });
    return response.headers.get("access-control-allow-origin");
  };
  expect(await allowed("https://shop.example")).toBe("https://shop.example");
  expect([await allowed("https://attacker.example"), await allowed("null")]).toEqual([null, null]);
});

test.each(["", "/gw"])(
  "a JSON payment at the prefix %j is rejected if it has an unknown field",
  async (prefix) => {
    const response = await fetch(
      `http://127.0.0.1:${keyless}${prefix}/mobilecoind_api.MobilecoindAPI/SendPayment`,
      {
        method: "POST",
        headers: { "content-type": "application/json", "connect-protocol-version": "1" },
        body: '{"dryRun":true}',
      },
    );
    expect([response.status, await response.text()]).toEqual([400, expect.stringContaining("dryRun")]);
  },
);

test("the server needs either a guard or a choice about its API key", async () => {
  await using engine = await testEngine({ network: ledgerOfStrangers(1) });
  const options = {
    mobilecoind: new Mobilecoind({ engine, chainId: "local" }),
    listen: { host: "127.0.0.1", port: 0 },
  };
  await expect(startMobilecoind(options)).rejects.toMatchObject({ code: "ApiKeyRequired" });
  using guard = await Guard.open({ engine, noApiKey: true });
  for (const keys of [{ apiKey: "ignored" }, { noApiKey: true }])
    await expect(startMobilecoind({ ...options, guard, ...keys })).rejects.toMatchObject({
      code: "InvalidArgument",
    });
});
