import { fileURLToPath } from "node:url";
import { generateMnemonic } from "@mobilecoin-ts/account";
import { formatNetwork } from "@mobilecoin-ts/sdk";
import { startServer } from "@mobilecoin-ts/service";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { MemoryServer, networkOf } from "../../../packages/wallet/sdk/src/testing/memory-server.ts";
import { findChromium } from "../../../scripts/find-program.ts";
import { bundleForPages } from "../../../scripts/package/browser.ts";
import { Pages } from "../../testkit/browser/pages.ts";

const SCRIPTS = "script-src 'self' 'wasm-unsafe-eval'";
const COMPLETE = `${SCRIPTS}; worker-src blob:`;
const ADVICE = ["worker-src", "'wasm-unsafe-eval'", "'unsafe-eval'", "Trusted Types", "connect-src", "CORS"];

const chromiumPath = findChromium();

describe("a wallet under a Content Security Policy", () => {
  if (chromiumPath === undefined) {
    test.skip("no Chromium found (set CHROMIUM_PATH)", () => {});
    return;
  }
  const resources = new AsyncDisposableStack();
  let pages: Pages;
  /** A server's origin, and an expression that evaluates to its network in a page. */
  let open: { readonly network: string; readonly origin: string };
  let withoutCors: typeof open;

  beforeAll(async () => {
    const bundle = (path: string) =>
      bundleForPages(fileURLToPath(new URL(`../../../packages/wallet/sdk/src/${path}`, import.meta.url)), [
        "es2022",
      ]);
    const scripts = {
      "/worker.js": await bundle("worker/index.ts"),
      "/direct.js": await bundle("index.ts"),
      "/network.js": await bundle("network/network-file.ts"),
    };
    pages = resources.use(await Pages.open(chromiumPath, scripts));

    const memory = await MemoryFogNetwork.create();
    const services = await MemoryServer.start(memory);
    const serve = async (origins: "*" | readonly string[]) => {
      const listen = { host: "127.0.0.1", port: 0 };
      const server = await startServer({ listen, cors: { origins }, routes: services.routes });
      resources.defer(() => server.close());
      const description = formatNetwork(networkOf(memory, new Map([[server.port, services]])));
      const network = `(await import("/network.js")).parseNetwork(${JSON.stringify(description)})`;
      return { network, origin: `http://127.0.0.1:${server.port}` };
    };
    open = await serve("*");
    withoutCors = await serve([]);
  });
  afterAll(() => resources.disposeAsync());

  /** Syncs a wallet in a new page, and returns "synced" or the error's message. */
  async function sync(
    entry: string,
    headers: Record<string, string>,
    { network = open.network, setup = "" } = {},
  ): Promise<string> {
    await using page = await pages.newPage(headers);
    return await page.evaluate(`(async () => {
      try {
        ${setup}
        const { localNetwork, memoryStore, openWallet } = await import("/${entry}.js");
        const wallet = await openWallet({ network: ${network}, account: "${generateMnemonic()}", store: memoryStore() });
        await wallet.sync();
        return "synced";
      } catch (error) {
        return error.message;
      }
    })()`);
  }

  const enforce = (policy: string) => ({ "content-security-policy": policy });
  const listAdvice = (message: string) => ADVICE.filter((advice) => message.includes(advice));

  describe.each(["worker", "direct"])("%s", (entry) => {
    test("syncs if the policy has every directive", async () => {
      expect(await sync(entry, enforce(`${COMPLETE}; connect-src ${open.origin}`))).toBe("synced");
    });

    test("names 'wasm-unsafe-eval'", async () => {
      const message = await sync(entry, enforce("script-src 'self'; worker-src blob:"));
      expect(listAdvice(message), message).toEqual(["'wasm-unsafe-eval'"]);
    });

    test.each(["connect-src", "default-src"])("names the origin that %s blocks", async (directive) => {
      const message = await sync(entry, enforce(`${COMPLETE}; ${directive} 'self'`));
      expect(message).toContain(`add ${open.origin} to \`connect-src\``);
      expect(listAdvice(message), message).toEqual(["connect-src"]);
    });

    test("names connect-src if it blocks the network's description", async () => {
      const network =
        entry === "worker" ? `"${open.origin}"` : `await localNetwork({ url: "${open.origin}" })`;
      const message = await sync(entry, enforce(`${COMPLETE}; connect-src 'self'`), { network });
      expect(message).toContain(`add ${open.origin} to \`connect-src\``);
    });

    test("names CORS if the policy only reports the request", async () => {
      const headers = { "content-security-policy-report-only": "connect-src 'self'" };
      const message = await sync(entry, headers, { network: withoutCors.network });
      expect(listAdvice(message), message).toEqual(["CORS"]);
    });
  });

  test("names worker-src", async () => {
    const message = await sync("worker", enforce(SCRIPTS));
    expect(listAdvice(message), message).toEqual(["worker-src"]);
  });

  test("names Trusted Types, and syncs with the default policy that it advises", async () => {
    const headers = enforce(`${COMPLETE}; require-trusted-types-for 'script'`);
    const message = await sync("worker", headers);
    expect(listAdvice(message), message).toEqual(["Trusted Types"]);

    const setup = `trustedTypes.createPolicy("default", {
      createScriptURL: (url) => (url.startsWith("blob:" + location.origin + "/") ? url : null),
    });`;
    expect(await sync("worker", headers, { setup })).toBe("synced");
  });
});
