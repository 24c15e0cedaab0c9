import { Code, ConnectError, createClient } from "@connectrpc/connect";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { AdminAPI } from "@mobilecoin-ts/wire/gen/admin_pb";
import { BuildInfoApi } from "@mobilecoin-ts/wire/gen/build_info_pb";
import { FogViewRouterAdminAPI } from "@mobilecoin-ts/wire/gen/fog_view_pb";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { afterEach, expect, test, vi } from "vitest";
import { adminTransport, readAdminToken } from "../client/admin-transport.ts";
import { createLogger, logFilterOf } from "../logger.ts";
import { MetricsRegistry } from "../metrics.ts";
import { startServer } from "../server/start-server.ts";
import { guardAdminCalls, requireAdminToken } from "./admin-guard.ts";
import { startAdminHttpGateway } from "./admin-http-gateway.ts";
import { startAdminServer } from "./start-admin-server.ts";

const TOKEN = "correct-token";
const LISTEN = new ServiceUri("admin", "insecure-mca://127.0.0.1:0/");
afterEach(() => void vi.unstubAllEnvs());

const findCode = (call: Promise<unknown>) =>
  call.then(
    () => undefined,
    (error: unknown) => ConnectError.from(error).code,
  );

async function startAdmin(token: string) {
  vi.stubEnv("MC_ADMIN_TOKEN", token);
  const lines: string[] = [];
  const logger = createLogger({ name: "test", level: "trace", destination: { write: (l) => lines.push(l) } });
  const server = await startAdminServer(LISTEN, {
    name: "Test",
    id: "test",
    config: () => ({}),
    metrics: new MetricsRegistry(),
    logger,
    routes: (router) => router.service(FogViewRouterAdminAPI, { addShard: () => ({}) }),
  });
  return { uri: server.uri, lines, logger, [Symbol.asyncDispose]: () => server.close() };
}

test.each([
  ["127.0.0.1", undefined, undefined, undefined],
  ["[::1]", undefined, TOKEN, undefined],
  ["LocalHost", undefined, undefined, undefined],
  ["0.0.0.0", undefined, undefined, Code.Unauthenticated],
  ["[::]", undefined, TOKEN, Code.Unauthenticated],
  ["127.0.0.1.example", undefined, undefined, Code.Unauthenticated],
  ["0.0.0.0", "off", undefined, undefined],
  ["0.0.0.0", TOKEN, TOKEN, undefined],
  ["0.0.0.0", TOKEN, `${TOKEN}x`, Code.Unauthenticated],
  ["0.0.0.0", TOKEN, "off", Code.Unauthenticated],
  ["127.0.0.1", TOKEN, undefined, Code.Unauthenticated],
])("the guard for %s with the token %s answers a caller with %s", async (host, token, sent, code) => {
  await using server = await startServer({
    listen: LISTEN,
    interceptors: [guardAdminCalls(host, token)],
    routes: (router) => router.service(AdminAPI, { setRustLog: () => ({}) }),
  });
  using transport = adminTransport(server.uri, sent);
  expect(await findCode(createClient(AdminAPI, transport).setRustLog({}))).toBe(code);
});

test("an admin server protects all but its read-only calls, and never logs a token", async () => {
  await using server = await startAdmin(TOKEN);
  using stranger = adminTransport(server.uri, "wrong-token");
  const admin = createClient(AdminAPI, stranger);
  await admin.getInfo({});
  await admin.getPrometheusMetrics({});
  await createClient(Health, stranger).check({});
  await createClient(BuildInfoApi, stranger).getBuildInfo({});
  expect((await fetch(`http://${server.uri.address}/metrics`)).status).toBe(200);
  const postJson = async (method: string) => {
    const init = { method: "POST", headers: { "content-type": "application/json" }, body: "{}" };
    return (await fetch(`http://${server.uri.address}/admin.AdminAPI/${method}`, init)).status;
  };
  expect([await postJson("GetInfo"), await postJson("TestLogError")]).toEqual([200, 401]);

  expect(await findCode(admin.setRustLog({ rustLog: "off" }))).toBe(Code.Unauthenticated);
  expect(await findCode(admin.testLogError({}))).toBe(Code.Unauthenticated);
  const addShard = createClient(FogViewRouterAdminAPI, stranger).addShard({});
  expect(await findCode(addShard)).toBe(Code.Unauthenticated);
  expect(logFilterOf(server.logger)).toBe("trace");

  const withPassword = new ServiceUri("admin", `insecure-mca://admin:${TOKEN}@${server.uri.address}/`);
  using operator = adminTransport(withPassword, "wrong-token");
  await createClient(FogViewRouterAdminAPI, operator).addShard({});
  expect(server.lines.join()).not.toMatch(/(correct|wrong)-token/);
});

test.each([
  ["", "application/json", "{}"],
  ["/gw", "application/json", "{}"],
  ["/gw", "application/x-protobuf", ""],
  ["", "application/grpc-web+proto", "\0\0\0\0\0"],
])("a call to %s/ as %s needs the token too", async (prefix, type, body) => {
  await using server = await startAdmin(TOKEN);
  const isAccepted = async (headers: Record<string, string>) => {
    const url = `http://${server.uri.address}${prefix}/admin.AdminAPI/TestLogError`;
    await (await fetch(url, { method: "POST", headers: { "content-type": type, ...headers }, body })).text();
    return server.lines.join().includes("Test log message");
  };
  expect(await isAccepted({})).toBe(false);
  expect(await isAccepted({ authorization: `Bearer ${TOKEN}` })).toBe(true);
});

test("the gateway does not lend its token to a caller without one", async () => {
  await using server = await startAdmin(TOKEN);
  using transport = adminTransport(server.uri, TOKEN);
  await using gateway = await startAdminHttpGateway({
    transport,
    host: "127.0.0.1",
    port: 0,
    adminToken: TOKEN,
  });
  const setFilter = (headers: Record<string, string>) =>
    fetch(`${gateway.url}set-rust-log`, { method: "POST", headers, body: "rust_log=warn" });
  expect((await fetch(`${gateway.url}metrics`)).status).toBe(200);

  const rejected = await setFilter({});
  expect([rejected.status, rejected.headers.get("www-authenticate")]).toEqual([
    401,
    'Basic realm="admin token"',
  ]);
  expect(logFilterOf(server.logger)).toBe("trace");
  await setFilter({ authorization: `Basic ${btoa(`:${TOKEN}`)}` });
  expect(logFilterOf(server.logger)).toBe("warn");
});

test("a blank variable is not a token, and an error does not quote an invalid one", () => {
  vi.stubEnv("MC_ADMIN_TOKEN", " ");
  expect(readAdminToken()).toBeUndefined();
  vi.stubEnv("MC_ADMIN_TOKEN", `${TOKEN}\n`);
  expect(readAdminToken()).toBe(TOKEN);
  vi.stubEnv("MC_ADMIN_TOKEN", "two\nlines");
  expect(readAdminToken).toThrow(/^MC_ADMIN_TOKEN must be(?!.*lines)/s);
  vi.stubEnv("MC_ADMIN_TOKEN", "false");
  expect(readAdminToken).toThrow("at least 12");
  vi.stubEnv("MC_ADMIN_TOKEN", "off");
  expect(readAdminToken()).toBe("off");
});

test("a server that depends on operator calls needs a token or the opt-out, except on loopback", () => {
  const hosts = ["127.0.0.1", "10.0.0.5"];
  expect(() => requireAdminToken(undefined, hosts)).toThrow("10.0.0.5 is not a loopback address");
  expect(() => requireAdminToken(undefined, ["localhost"])).not.toThrow();
  for (const token of [TOKEN, "off"]) expect(() => requireAdminToken(token, hosts)).not.toThrow();
});
