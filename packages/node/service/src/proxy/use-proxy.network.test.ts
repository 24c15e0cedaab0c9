import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer as createHttpServer } from "node:http";
import { createSecureServer, createServer, type ServerHttp2Session } from "node:http2";
import { get } from "node:https";
import { createServer as createTcpServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inspect, promisify } from "node:util";
import { createClient } from "@connectrpc/connect";
import { connectNodeAdapter } from "@connectrpc/connect-node";
import { defaultFetch } from "@mobilecoin-ts/runtime/internal";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { Agent, getGlobalDispatcher, setGlobalDispatcher } from "undici";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { type GrpcTransportOptions, grpcTransport } from "../client/grpc-transport.ts";
import { PostgresServer } from "../postgres/server.ts";
import { selfSigned } from "../testing/self-signed.ts";
import { startTestProxy } from "../testing/test-proxy.ts";
import { DATA, echo } from "../testing/test-servers.ts";
import { useProxy } from "./use-proxy.ts";

const handler = connectNodeAdapter({ routes: echo });

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const address = server.address();
  return typeof address === "object" && address !== null ? address.port : 0;
}

function createPing(uri: string, options?: GrpcTransportOptions) {
  const transport = grpcTransport(new ServiceUri("consensusClient", uri), options);
  onTestFinished(() => transport.close());
  return async () => new Uint8Array((await createClient(Health, transport).ping({ data: DATA })).data);
}

describe.each(["socks5", "http"] as const)("a %s proxy", (scheme) => {
  test("carries gRPC, also after the server closes the connection", async () => {
    const sessions: ServerHttp2Session[] = [];
    const port = await listen(createServer(handler).on("session", (session) => sessions.push(session)));
    using proxy = await startTestProxy(scheme);
    using _ = useProxy(proxy.url);
    const ping = createPing(`insecure-mc://node.test:${port}/`);
    expect(await Promise.all([ping(), ping()])).toEqual([DATA, DATA]);
    await new Promise<void>((resolve) => sessions[0]?.close(resolve));
    await expect.poll(ping).toEqual(DATA);
    expect(proxy.targets).toEqual([`node.test:${port}`, `node.test:${port}`]);
  });

  test("that requires a login points to the proxy URL if that has none", async () => {
    using proxy = await startTestProxy(scheme);
    using _ = useProxy(`${scheme}://127.0.0.1:${proxy.port}`);
    const ping = createPing(`insecure-mc://node.test:${await listen(createServer(handler))}/`);
    await expect(ping()).rejects.toThrow("check the user name and password in the proxy URL");
  });

  test("reports a gRPC server that closes the session with its first bytes", async () => {
    const settingsAndGoaway = Buffer.from("0000000400000000000000080700000000000000000000000001", "hex");
    const port = await listen(
      createTcpServer((socket) =>
        socket
          .on("error", () => socket.destroy())
          .resume()
          .end(settingsAndGoaway),
      ),
    );
    using proxy = await startTestProxy(scheme);
    using _ = useProxy(proxy.url);
    await expect(createPing(`insecure-mc://node.test:${port}/`)()).rejects.toMatchObject({
      name: "ConnectError",
    });
  });

  test("carries TLS, which still verifies the destination", async () => {
    const identity = selfSigned("node.test");
    const port = await listen(createSecureServer({ ...identity, allowHTTP1: true }, handler));
    const directory = mkdtempSync(join(tmpdir(), "proxy-"));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const caBundle = join(directory, "ca.pem");
    writeFileSync(caBundle, identity.cert);
    using proxy = await startTestProxy(scheme);
    using _ = useProxy(proxy.url);
    expect(await createPing(`mc://node.test:${port}/`, { caBundle })()).toEqual(DATA);
    await expect(createPing(`mc://other.test:${port}/`, { caBundle })()).rejects.toThrow("altnames");
    const [response] = await once(
      get(`https://node.test:${port}/`, { ca: identity.cert, agent: false }),
      "response",
    );
    expect(response.resume().statusCode).toBe(404);
    await expect(fetch(`https://node.test:${port}/`)).rejects.toMatchObject({
      cause: {
        message: expect.stringContaining("self-signed"),
        cause: { code: "DEPTH_ZERO_SELF_SIGNED_CERT" },
      },
    });
  });

  test.each(["is down", "rejects the password", "rejects the destination"])(
    "that %s causes no direct connection and reveals no credentials",
    async (fault) => {
      let connections = 0;
      const port = await listen(createServer(handler).on("connection", () => connections++));
      using proxy = await startTestProxy(scheme);
      using _ = useProxy(
        fault === "rejects the password" ? proxy.url.replace("hunter2", "hunter3") : proxy.url,
      );
      if (fault === "is down") proxy[Symbol.dispose]();
      const calls = [
        createPing(`insecure-mc://127.0.0.1:${port}/`)(),
        fetch(`http://127.0.0.1:${port}/`),
        once(get(`https://127.0.0.1:${port}/`), "response"),
      ];
      for (const result of await Promise.allSettled(calls)) {
        const text = inspect(result, { depth: 20 });
        expect(text).toMatch(/through the proxy.*ECONNREFUSED/s);
        expect(text).not.toContain("hunter");
        if (fault === "rejects the password") expect(text).toContain("check the user name and password");
      }
      expect(connections).toBe(0);
    },
  );
});

test.each([
  "",
  "ann:hunter2@127.0.0.1:1",
  "socks4://127.0.0.1:1",
  "http://ann:1/hunter2@127.0.0.1",
  "socks5://ann:hunter%@127.0.0.1",
  `socks5://ann:hunter${"é".repeat(125)}@127.0.0.1`,
])("the proxy URL %j is rejected without being repeated", (url) => {
  expect(() => useProxy(url)).toThrow(/^invalid proxy URL(?!.*hunter)/);
});

test("a database behind a proxy must be on this machine", async () => {
  using proxy = await startTestProxy("socks5");
  using _ = useProxy(proxy.url);
  expect(() => new PostgresServer("postgres://ann@db.test/wallet")).toThrow("would bypass the proxy");
  expect(new PostgresServer("postgres://ann@127.0.0.1/wallet").description).toContain("127.0.0.1");
});

test("requests use the proxy after other code replaces the global dispatcher or fetch", async () => {
  const port = await listen(createHttpServer((request, response) => response.end(request.method)));
  const url = `http://node.test:${port}/`;
  const builtIn = fetch;
  {
    using proxy = await startTestProxy("socks5");
    using _ = useProxy(proxy.url);
    setGlobalDispatcher(new Agent());
    expect(await (await fetch(url)).text()).toBe("GET");
    expect(await (await fetch(url, new Request(url, { method: "PUT" }))).text()).toBe("PUT");
    vi.stubGlobal("fetch", builtIn);
    expect(await (await defaultFetch(url).finally(vi.unstubAllGlobals)).text()).toBe("GET");
  }
  expect(fetch).toBe(builtIn);
});

test.each(["Bun/1.5.0", "Deno/2.9.6"])("useProxy throws on %s, and changes nothing", (userAgent) => {
  const dispatcher = getGlobalDispatcher();
  vi.stubGlobal("navigator", { userAgent });
  onTestFinished(() => void vi.unstubAllGlobals());
  expect(() => useProxy("socks5://127.0.0.1:1")).toThrow("pass createProxy(url)");
  expect(getGlobalDispatcher()).toBe(dispatcher);
});

test("a proxy that rejects the random login is used without one", async () => {
  const port = await listen(createServer(handler));
  using proxy = await startTestProxy("socks5", "optional");
  using _ = useProxy(proxy.url);
  expect(await createPing(`insecure-mc://node.test:${port}/`)()).toEqual(DATA);
  expect(proxy.logins).toHaveLength(1);
});

test("gRPC and PostgreSQL clients that were created before the proxy do not bypass it", async () => {
  const ping = createPing(`insecure-mc://127.0.0.1:${await listen(createServer(handler))}/`);
  const database = new PostgresServer(`postgres://ann@localhost:${await listen(createTcpServer())}/wallet`);
  await ping();
  using proxy = await startTestProxy("socks5");
  using _ = useProxy(proxy.url);
  await expect(ping()).rejects.toThrow("would bypass the proxy");
  await expect(database.connect()).rejects.toThrow("would bypass the proxy");
});

test("HTTP_PROXY is skipped for loopback, but not for other hosts or redirects to them", async () => {
  const server = createHttpServer(({ url }, response) => {
    if (url === "/away") response.writeHead(302, { location: `http://redirect.test:${port}/` });
    response.end();
  });
  const port: number = await listen(server);
  // Node.js sends a plain HTTP request to the proxy with its whole URL, instead of opening a tunnel.
  const proxied: (string | undefined)[] = [];
  const proxyPort = await listen(
    createHttpServer(({ url }, response) => {
      proxied.push(url);
      response.end();
    }),
  );
  const script = `
    import { defaultFetch } from "@mobilecoin-ts/runtime/internal";
    for (const host of ["localhost", "127.0.0.1", "localhost.test"]) await defaultFetch("http://" + host + ":${port}");
    await defaultFetch("http://localhost:${port}/away");
    process.exit();`;
  await promisify(execFile)(process.execPath, ["--input-type=module", "-e", script], {
    cwd: import.meta.dirname,
    env: { NODE_USE_ENV_PROXY: "1", HTTP_PROXY: `http://127.0.0.1:${proxyPort}` },
  });
  expect(proxied).toEqual([`http://localhost.test:${port}/`, `http://redirect.test:${port}/`]);
});
