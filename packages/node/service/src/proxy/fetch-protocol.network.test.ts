/** Tests the runtime package's `fetch` defaults here, because this package has undici, TLS certificates and a proxy. */
import { execFile } from "node:child_process";
import { once } from "node:events";
import { createSecureServer } from "node:http2";
import type { AddressInfo } from "node:net";
import { getCACertificates, setDefaultCACertificates } from "node:tls";
import { promisify } from "node:util";
import { chooseFetch, defaultFetch } from "@mobilecoin-ts/runtime/internal";
import { Agent, getGlobalDispatcher, MockAgent, ProxyAgent, setGlobalDispatcher } from "undici";
import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from "vitest";
import { selfSigned } from "../testing/self-signed.ts";
import { startTestProxy } from "../testing/test-proxy.ts";

const certificates = { localhost: selfSigned("localhost"), "fog.test": selfSigned("fog.test") };
const trusted = Object.values(certificates).map(({ cert }) => cert);
const resources = new DisposableStack();
const builtInFetch = fetch;
let url: string;
let proxiedUrl: string;

/** Starts a server that offers both protocols, and responds with the one that the request used. */
async function serve(host: keyof typeof certificates): Promise<string> {
  const server = createSecureServer({ ...certificates[host], allowHTTP1: true }, (request, response) => {
    if (request.url === "/moved") response.writeHead(302, { location: "/" });
    response.end(request.httpVersion);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  resources.defer(() => server.close());
  return `https://${host}:${(server.address() as AddressInfo).port}`;
}

const readVersion = async (response: Promise<Response>) => (await response).text();

beforeAll(async () => {
  resources.adopt(getCACertificates(), setDefaultCACertificates);
  resources.adopt(getGlobalDispatcher(), setGlobalDispatcher);
  setDefaultCACertificates(trusted);
  url = await serve("localhost");
  proxiedUrl = await serve("fog.test");
});
beforeEach(() => setGlobalDispatcher(new Agent()));
afterEach(async () => {
  vi.unstubAllGlobals();
  await getGlobalDispatcher().close();
});
afterAll(() => resources.dispose());

test("our requests and their redirects use HTTP/1.1, while the app's use HTTP/2", async () => {
  const dispatcher = getGlobalDispatcher();
  const responses = [fetch(url), defaultFetch(url), fetch(url), defaultFetch(`${url}/moved`)];
  expect(getGlobalDispatcher()).toBe(dispatcher);
  expect(await Promise.all(responses.map(readVersion))).toEqual(["2.0", "1.1", "2.0", "1.1"]);
});

test("requests use the app's global dispatcher", async () => {
  using proxy = await startTestProxy("http");
  setGlobalDispatcher(new ProxyAgent(proxy.url));
  expect(await readVersion(defaultFetch(proxiedUrl))).toBe("1.1");
  expect(proxy.targets).toHaveLength(1);
});

test("a process's first request uses HTTP/1.1, directly and through HTTPS_PROXY", async () => {
  using proxy = await startTestProxy("http");
  const run = async (target: string, env: NodeJS.ProcessEnv) => {
    const script = `
      import { setDefaultCACertificates } from "node:tls";
      import { defaultFetch } from "@mobilecoin-ts/runtime/internal";
      setDefaultCACertificates(${JSON.stringify(trusted)});
      console.log(await (await defaultFetch("${target}")).text());
      process.exit();`;
    const options = { cwd: import.meta.dirname, env };
    return (await promisify(execFile)(process.execPath, ["--input-type=module", "-e", script], options))
      .stdout;
  };
  expect(await run(url, {})).toBe("1.1\n");
  expect(await run(proxiedUrl, { NODE_USE_ENV_PROXY: "1", HTTPS_PROXY: proxy.url })).toBe("1.1\n");
  expect(proxy.targets).toHaveLength(1);
});

test("a custom or replaced fetch gets unchanged options, and HTTP/1.1", async () => {
  const custom = vi.fn(builtInFetch);
  expect(await readVersion(chooseFetch(custom)(url, { method: "PUT" }))).toBe("1.1");
  vi.stubGlobal("fetch", custom);
  expect(await readVersion(defaultFetch(url))).toBe("1.1");
  expect(custom.mock.calls).toEqual([[url, { method: "PUT" }], [url]]);
});

test("a replaced fetch that adds its proxy only as a default is not bypassed", async () => {
  using proxy = await startTestProxy("http");
  const defaults = { dispatcher: new ProxyAgent(proxy.url) };
  vi.stubGlobal("fetch", (input: string, init?: RequestInit) =>
    builtInFetch(input, { ...defaults, ...init }),
  );
  await readVersion(defaultFetch(proxiedUrl));
  expect(proxy.targets).toHaveLength(1);
  await defaults.dispatcher.close();
});

test("the global dispatcher is restored if a custom fetch throws, and kept if that function replaces it", async () => {
  const [original, replacement] = [getGlobalDispatcher(), new Agent()];
  const fail = chooseFetch(() => {
    throw new Error("offline");
  });
  expect(() => fail(url, {})).toThrow("offline");
  expect(getGlobalDispatcher()).toBe(original);

  await chooseFetch(async () => {
    setGlobalDispatcher(replacement);
    return new Response();
  })(url, {});
  expect(getGlobalDispatcher()).toBe(replacement);
});

test("an app's mocked dispatcher still matches request bodies", async () => {
  const mock = new MockAgent();
  mock.disableNetConnect();
  mock.get(url).intercept({ path: "/", method: "POST", body: "ping" }).reply(200, "mocked");
  setGlobalDispatcher(mock);
  expect(await readVersion(defaultFetch(url, { method: "POST", body: "ping" }))).toBe("mocked");
});

test.for(["Bun", "Deno"])("the global dispatcher is left alone on %s", async (runtime) => {
  vi.stubGlobal(runtime, {});
  expect(await readVersion(defaultFetch(url))).toBe("2.0");
});
