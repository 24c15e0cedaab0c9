import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { Devnet } from "@mobilecoin-ts/devnet";
import { formatNetwork } from "@mobilecoin-ts/sdk";
import { startServer } from "@mobilecoin-ts/service";
import { build } from "esbuild";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { MemoryServer, networkOf } from "../../../packages/wallet/sdk/src/testing/memory-server.ts";
import { findChromium } from "../../../scripts/find-program.ts";
import { pageFile, workerInside } from "../../../scripts/package/browser.ts";
import { oldestEngines, readManifest } from "../../../scripts/package/workspace.ts";
import { Pages } from "../../testkit/browser/pages.ts";
import { checkGrowth, measureGzip, SINGLE_FILE } from "../../testkit/package/bundle-sizes.ts";
import { makePayment } from "./payment.ts";

const ENTRY = fileURLToPath(new URL("./wallet-side.ts", import.meta.url));
const FOG_ENTRY = fileURLToPath(new URL("./fog-wallet.ts", import.meta.url));
const PAGE_WALLET_ENTRY = fileURLToPath(new URL("./page-wallet.ts", import.meta.url));
const SCAN_ENTRY = fileURLToPath(new URL("./scan.ts", import.meta.url));
const SCAN_THREAD = fileURLToPath(
  new URL("../../../packages/wallet/sdk/src/scan/web-thread.ts", import.meta.url),
);
const STORES_ENTRY = fileURLToPath(new URL("./stores.ts", import.meta.url));
const SEED_BYTE = 7;

interface Bundle {
  readonly code: Uint8Array;
  /** The input files, relative to the working directory. */
  readonly inputs: readonly string[];
  /** The modules that the bundle imports at runtime. */
  readonly imports: readonly string[];
}

/** Bundles for the browser. Rejects if a Node.js built-in is imported, because esbuild cannot resolve it. */
async function bundleForBrowsers(entry: string): Promise<Bundle> {
  const { outputFiles, metafile } = await build({
    entryPoints: [entry],
    bundle: true,
    minify: true,
    platform: "browser",
    target: "es2022",
    format: "esm",
    outfile: "wallet-side.js",
    write: false,
    metafile: true,
    logLevel: "silent",
    plugins: [workerInside("es2022")],
  });
  return {
    code: outputFiles[0]!.contents,
    inputs: Object.keys(metafile.inputs),
    imports: Object.values(metafile.outputs).flatMap(({ imports }) => imports.map(({ path }) => path)),
  };
}

let bundle: Bundle;
let sdk: Bundle;

beforeAll(async () => {
  [bundle, sdk] = await Promise.all([bundleForBrowsers(ENTRY), bundleForBrowsers(FOG_ENTRY)]);
});

describe("wallet-side bundle", () => {
  test("needs no Node.js built-in and no Node-only package", () => {
    expect(bundle.imports).toEqual([]);
    expect(bundle.inputs.filter((path) => /node_modules\/(lmdb|pino|node)\//.test(path))).toEqual([]);
  });

  test("has grown by less than a tenth since the last release, worker and kernel included", async () => {
    const root = fileURLToPath(new URL("../../..", import.meta.url));
    const code = await pageFile(root, oldestEngines(readManifest(root)));
    console.info(checkGrowth(SINGLE_FILE, measureGzip(code)));
  });
});

const chromiumPath = findChromium();

describe("wallet-side bundle in headless Chromium", () => {
  if (chromiumPath === undefined) {
    test.skip("no Chromium found (set CHROMIUM_PATH)", () => {});
    return;
  }
  const expected = makePayment(new Uint8Array(32).fill(SEED_BYTE));
  let pages: Pages;

  beforeAll(async () => {
    pages = await Pages.open(chromiumPath, {
      "/wallet-side.js": bundle.code,
      "/sdk.js": sdk.code,
      "/page-wallet.js": (await bundleForBrowsers(PAGE_WALLET_ENTRY)).code,
      "/scan.js": (await bundleForBrowsers(SCAN_ENTRY)).code,
      "/web-thread.ts": (await bundleForBrowsers(SCAN_THREAD)).code,
      "/stores.js": (await bundleForBrowsers(STORES_ENTRY)).code,
      "/worker.js": `import { makePayment } from "/wallet-side.js"; postMessage(makePayment(new Uint8Array(32).fill(${SEED_BYTE})));`,
    });
  });
  afterAll(() => pages?.[Symbol.asyncDispose]());

  test("builds, validates and detects a payment in a page with the same result as Node.js", async () => {
    const measurements = await pages.evaluate(
      `import("/wallet-side.js").then(({ makePayment }) => makePayment(new Uint8Array(32).fill(${SEED_BYTE})))`,
    );
    expect(measurements).toEqual(expected);
    expect(expected.received).toEqual(["1250000000000 at subaddress 0"]);
    expect(expected.rejection).not.toBe("none");
  });

  test("builds, validates and detects a payment in a web worker", async () => {
    const measurements = await pages.evaluate(
      `new Promise((resolve, reject) => {
        const worker = new Worker("/worker.js", { type: "module" });
        worker.onmessage = ({ data }) => resolve(data);
        worker.onerror = (event) => reject(new Error(event.message));
      })`,
    );
    expect(measurements).toEqual(expected);
  });

  test("connects to servers that allow any origin, or the page's origin with cookies", async () => {
    const memory = await MemoryFogNetwork.create();
    memory.fund(AccountKey.random().defaultSubaddress, [1n]);
    const services = await MemoryServer.start(memory);
    const cookies = new Set<string | null>();
    services.onCall = (_method, { requestHeader, responseHeader }) => {
      cookies.add(requestHeader.get("cookie"));
      responseHeader.set("set-cookie", "route=7; Path=/");
    };
    for (const origins of ["*", [pages.origin]] as const) {
      const { routes } = services;
      const server = await startServer({ listen: { host: "127.0.0.1", port: 0 }, cors: { origins }, routes });
      const network = formatNetwork(networkOf(memory, new Map([[server.port, services]])));
      const result = await pages.evaluate(
        `import("/sdk.js").then(async ({ sdk }) => {
          const connection = sdk.connectNetwork(sdk.parseNetwork(${JSON.stringify(network)}));
          const { blockCount } = await connection.networkState();
          await connection.provenTxOuts([0n]);
          await connection.close();
          return String(blockCount);
        })`,
      );
      expect(result).toBe("1");
      expect([...cookies]).toEqual(origins === "*" ? [null] : [null, "route=7"]);
      await server.close();
    }
  });

  test("scans a ledger in web workers", async () => {
    const scanned = pages.evaluate('import("/scan.js").then(({ scanInWorkers }) => scanInWorkers())');
    expect(await scanned).toEqual({ found: 1, answers: 11 });
  });

  test("persists a wallet's store in IndexedDB", async () => {
    const call = (name: string) => pages.evaluate(`import("/stores.js").then((stores) => stores.${name}())`);
    expect(await call("failedStoreChecks")).toEqual([]);
    await call("keepState");
    pages.loseLargeRecords();
    expect(await call("restoreState")).toEqual(["damaged: state", "restored"]);
  });

  test("pays from a worker wallet and restores its state when reopened", async () => {
    const directory = mkdtempSync(join(tmpdir(), "page-wallet-"));
    await using devnet = await Devnet.start(directory, { topology: "dense1", fog: true, anyPorts: true });
    const account = JSON.stringify({ door: devnet.plan.services?.app, words: generateMnemonic() });
    const call = (name: string) =>
      pages.evaluate(`import("/page-wallet.js").then((page) => page.${name}(${account}))`);
    const standing = await call("payAndClose");
    expect(standing).toMatchObject({ total: 99_999_600_000_000n });
    expect(await call("reopen")).toEqual(standing);
    await devnet.close();
    rmSync(directory, { recursive: true, force: true });
  });
});
