import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { Explorer } from "@mobilecoin-ts/explorer-api";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { staticFiles } from "@mobilecoin-ts/service";
import { type BrowserContext, chromium, type Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { sampleBlock } from "../../../apps/explorer/src/verify/sample-block.ts";
import { SampleNode } from "../../../packages/node/explorer-api/src/testing/sample-chain.ts";
import { PAGES_FOLDER } from "../../../scripts/apps/make-pages.ts";
import { findChromium } from "../../../scripts/find-program.ts";
import { startTranslator } from "../../testkit/browser/translator.ts";
import { pasteInto, typeInto } from "../../testkit/browser/typing.ts";

const chromiumPath = findChromium();
const PROXY_PATH = "/test/chain";

describe("the explorer in a browser", () => {
  if (chromiumPath === undefined) {
    test.skip("no Chromium found (set CHROMIUM_PATH)", () => {});
    return;
  }
  const parts = new AsyncDisposableStack();
  let ledger: LedgerStore;
  let node: SampleNode;
  let context: BrowserContext;
  let page: Page;
  let url: string;

  beforeAll(async () => {
    const folder = mkdtempSync(join(tmpdir(), "explorer-"));
    parts.defer(() => rmSync(folder, { recursive: true }));
    ledger = parts.use(LedgerStore.open(join(folder, "ledger"), { create: true }));
    node = await SampleNode.begin(ledger);
    node.configure(5_000_000n);
    node.mint(1_250_000n);
    node.burn({ tokenId: 1n, value: 250_000n }, "Order 4711");
    const options = { ledger: () => ledger, folder: join(folder, "index"), pollIntervalMs: 20 };
    const explorer = parts.use(await Explorer.open(options));
    const pages = staticFiles(join(PAGES_FOLDER, "explorer"), "/explorer/");
    const rootPages = staticFiles(join(PAGES_FOLDER, "explorer"));
    const server = createServer(async (request, response) => {
      // This is `mobilecoin explorer` behind a proxy that removes its path.
      if (request.url?.startsWith(`${PROXY_PATH}/`)) {
        request.url = request.url.slice(PROXY_PATH.length);
        if (await rootPages(request, response)) return;
      }
      if ((await explorer.handle(request, response)) || (await pages(request, response))) return;
      response.writeHead(404).end();
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    parts.defer(() => {
      server.closeAllConnections();
      server.close();
    });
    url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/explorer/`;
    const args = ["--no-sandbox", "--disable-gpu"];
    const browser = parts.use(await chromium.launch({ executablePath: chromiumPath, timeout: 0, args }));
    context = await browser.newContext({ locale: "en-GB" });
    context.setDefaultTimeout(0);
    page = await context.newPage();
  });
  afterAll(() => parts.disposeAsync());

  test("shows a new block automatically and verifies it against the previous block", async () => {
    await page.goto(url);
    await page.getByRole("link", { name: "3", exact: true }).first().waitFor();
    node.pay();
    await page.getByRole("table").getByRole("link", { name: "4", exact: true }).click();
    await page
      .getByText("Verified in your browser: contents, ID, previous block, 1 signature, metadata from 1 node")
      .click();
    const program = page.getByText("Attestation evidence").first();
    await program.click();
    await page.getByText("simulated enclave").waitFor();
  });

  test("works if the browser blocks site data", async () => {
    await using blocked = await context.newPage();
    await blocked.addInitScript(() => {
      const deny = () => {
        throw new DOMException("Access is denied", "SecurityError");
      };
      Object.defineProperty(window, "localStorage", { get: deny });
      navigator.serviceWorker.getRegistration = async () => deny();
    });
    const failed = new Promise((resolve) => blocked.on("pageerror", resolve));
    await blocked.goto(url);
    const shown = blocked.getByRole("link", { name: "3", exact: true }).first().waitFor();
    expect(await Promise.race([shown, failed])).toBeUndefined();
  });

  test("finds an output by its key and opens its permalink", async () => {
    const { publicKey } = ledger.blockContents(3n).outputs[2]!;
    await page.goto(`${url}#/blocks`);
    await pasteInto(
      page.getByLabel("Search by block, output or key image"),
      `0x${bytesToHex(publicKey).toUpperCase()}`,
    );
    await page.keyboard.press("Enter");
    await page.getByText("identifies this output").waitFor();
    expect(page.url()).toBe(`${url}#/blocks/3/outputs/${bytesToHex(publicKey)}`);
    await page.getByText("0.25").first().waitFor();
  });

  test("shows the exact supply and its history", async () => {
    await page.goto(`${url}#/tokens/1`);
    await page.getByText("1 eUSD", { exact: true }).first().waitFor();
    await page.getByRole("heading", { name: "Minting rules" }).waitFor();
  });

  test("verifies a main network block offline and locates a flipped bit", async () => {
    await page.goto(`${url}#/verify`);
    await page.evaluate(() => navigator.serviceWorker.ready);
    await context.setOffline(true);
    await page.reload();
    const { bytes } = sampleBlock();
    const open = (name: string, buffer: Uint8Array) =>
      page.locator("input[type=file]").setInputFiles({ name, mimeType: "", buffer: Buffer.from(buffer) });

    await open("0000000000137bd3.pb", bytes);
    await page.getByText("Verified in your browser: contents, ID, 1 signature").waitFor();

    const changed = bytes.slice();
    const at = bytesToHex(bytes).indexOf("6ac15f833dc17671") / 2;
    changed[at + 5] = changed[at + 5]! ^ 1;
    await open("changed.pb", changed);
    await page.getByText("Invalid: Output 3: Public key").waitFor();
    await context.setOffline(false);
    // The page loaded without a connection, and still knows where its API is.
    await page.getByRole("link", { name: "About" }).click();
    await page.getByText(new URL("/api/v1/status", url).href).waitFor();
  });

  test("stays under a proxy's path, and follows new blocks while it is translated", async () => {
    const base = new URL(`${PROXY_PATH}/`, url).href;
    const visitor = await context.newPage();
    const requests: string[] = [];
    visitor.on("request", (request) => requests.push(request.url()));
    await visitor.goto(`${base}#/blocks/3`);
    await visitor.getByText("Verified in your browser").waitFor();
    await visitor.reload();
    await visitor.getByText("Verified in your browser").waitFor();
    await visitor.goto(`${base}index.html`);
    await visitor.getByRole("table").waitFor();
    await startTranslator(visitor);
    node.pay();
    await visitor.getByRole("table").getByRole("link", { name: "5", exact: true }).waitFor();
    await visitor.getByRole("link", { name: "About" }).click();
    await visitor.getByText(`${base}api/v1/status`).waitFor();
    const links = await visitor.evaluate(() => [...document.links].map(({ href }) => href));
    expect([...requests, ...links].filter((one) => !one.startsWith(base))).toEqual([]);
  });

  test.for(["blocks", "blocks/1", "tokens", "tokens/1", "network", "verify", "about", "search", "nowhere"])(
    "the search on #/%s sends nothing that the API cannot look up",
    async (path) => {
      await using visitor = await context.newPage();
      const urls: string[] = [];
      visitor.on("request", (request) => urls.push(request.url()));
      visitor.on("framenavigated", (frame) => urls.push(frame.url()));
      await visitor.goto(`${url}#/${path}`);
      const search = visitor.getByRole("searchbox");
      await pasteInto(search, "abandon ".repeat(24));
      await search.press("Enter");
      await visitor.locator("search").getByText("Addresses aren’t in the ledger").waitFor();
      await typeInto(search, "#2");
      await search.press("Enter");
      await visitor.getByRole("heading", { name: "Block 2", level: 1 }).waitFor();
      expect(urls.filter((one) => one.includes("abandon"))).toEqual([]);
    },
  );

  test.for(["search?q=", "blocks/", "outputs/", "key-images/"])(
    "removes other text from #/%s without sending it",
    async (path) => {
      await using visitor = await context.newPage();
      const requests: string[] = [];
      visitor.on("request", (request) => requests.push(request.url()));
      await visitor.goto(`${url}#/${path}abandon%20ability`);
      await visitor.getByText("Addresses aren’t in the ledger").waitFor();
      expect(visitor.url()).toBe(`${url}#/search`);
      expect(requests.filter((one) => one.includes("/search?"))).toEqual([]);
    },
  );

  test("says that the network's enclaves are simulated", async () => {
    await page.goto(`${url}#/network`);
    await page.getByText("This network uses simulated enclaves").waitFor();
  });

  test("does not move the latest blocks when the live connection opens", async () => {
    await using visitor = await context.newPage();
    const allowed = Promise.withResolvers<void>();
    await visitor.route(/\/events\?/, (request) => allowed.promise.then(() => request.continue()));
    await visitor.goto(`${url}#/blocks`);
    const table = visitor.getByRole("table");
    await Promise.all([table.waitFor(), visitor.locator(".chain-stats").waitFor()]);
    const top = (await table.boundingBox())?.y;

    allowed.resolve();
    await visitor.getByText("Live", { exact: true }).waitFor();
    expect((await table.boundingBox())?.y).toBe(top);
  });

  test("finds a block that did not exist at the first search, or behind Next block", async () => {
    await using visitor = await context.newPage();
    const next = ledger.blockCount();
    await visitor.goto(`${url}#/blocks`);
    await typeInto(visitor.getByRole("searchbox"), `Block ${next}`);
    await visitor.keyboard.press("Enter");
    await visitor.getByText("No results").waitFor();
    await Promise.all([visitor.waitForRequest(/\/search\?/), visitor.getByRole("searchbox").press("Enter")]);

    node.pay();
    await visitor.getByRole("heading", { name: `Block ${next}`, level: 1 }).waitFor();
    await visitor.getByRole("link", { name: "Next block" }).click();
    await visitor.getByText(`Block ${next + 1n} doesn’t exist yet`).waitFor();
    node.pay();
    await visitor.getByText("Verified in your browser").waitFor();
  });

  test("flags a description with another ID as invalid, and not as a reverted chain", async () => {
    await using visitor = await context.newPage();
    await visitor.route("**/api/v1/blocks/2", async (route) => {
      const block = await (await route.fetch()).json();
      await route.fulfill({ json: { ...block, header: { ...block.header, id: "00".repeat(32) } } });
    });
    await visitor.goto(`${url}#/blocks/2`);
    await visitor.locator(".datum[data-wrong]").waitFor();
    expect(await visitor.getByText("The chain has changed").count()).toBe(0);
  });

  describe("Back", () => {
    beforeAll(async () => {
      for (let i = 0; i < 60; i++) node.mint(1n);
      const latest = new URL(`/api/v1/blocks/${ledger.blockCount() - 1n}`, url);
      await vi.waitUntil(async () => (await fetch(latest)).ok, { timeout: 200_000 });
    });

    test.for(["blocks", "network", "tokens/1"])("returns to the same row of #/%s", async (path) => {
      await using visitor = await context.newPage();
      await visitor.goto(`${url}#/${path}`);
      await visitor.getByRole("button", { name: /older/ }).click();
      const row = visitor.getByRole("link", { name: "10", exact: true });
      await row.scrollIntoViewIfNeeded();
      const top = (await row.boundingBox())?.y;
      await row.click();
      await visitor.getByRole("heading", { name: "Block 10" }).waitFor();

      node.mint(1n);
      await visitor.goBack();
      if (path === "blocks") await visitor.getByRole("button", { name: "Show 1 new block" }).waitFor();
      await expect.poll(async () => (await row.boundingBox())?.y, { timeout: 200_000 }).toBe(top);
    });

    test("reopens the parts of a block that were expanded", async () => {
      await page.goto(`${url}#/blocks/3`);
      await page.getByText("Verified in your browser").click();
      await page.locator(".expandable-line").first().click();
      await page.locator(".expandable-content").waitFor();
      await page.getByRole("link", { name: "About" }).click();
      await page.getByRole("heading", { name: "About" }).waitFor();
      await page.goBack();
      await page.getByRole("heading", { name: "Block 3" }).waitFor();
      expect(await page.locator("details[open]").count()).toBe(2);
    });
  });
});
