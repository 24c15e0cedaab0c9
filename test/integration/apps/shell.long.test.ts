import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { formatNetwork, mainnet, type Network, testnet } from "@mobilecoin-ts/sdk";
import { staticFiles } from "@mobilecoin-ts/service";
import { type Browser, chromium, type Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { bundleGallery } from "../../../scripts/apps/gallery/bundle.ts";
import { PAGES_FOLDER } from "../../../scripts/apps/make-pages.ts";
import { findChromium } from "../../../scripts/find-program.ts";

const executablePath = findChromium();

/** Resolves one insecure host name to the test server, and no other name at all. */
const HOST_RULES = "--host-resolver-rules=MAP insecure.test 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1";
const CONTENT_TYPES: Readonly<Record<string, string>> = {
  html: "text/html",
  js: "text/javascript",
  css: "text/css",
};

describe.skipIf(executablePath === undefined)("web wallet shell", () => {
  const serveWallet = staticFiles(join(PAGES_FOLDER, "wallet"), "/wallet/");
  let galleryFiles: Awaited<ReturnType<typeof bundleGallery>>;
  /** The response to `network.json`: a description or an HTTP status. */
  let served: Network | number;
  const server = createServer(async (request, response) => {
    const name = request.url?.slice(1) ?? "";
    const file = galleryFiles.get(name);
    if (file !== undefined) {
      response
        .setHeader("content-type", CONTENT_TYPES[name.split(".").at(-1) ?? ""] ?? "font/woff2")
        .end(file);
    } else if (name !== "network.json") {
      if (!(await serveWallet(request, response))) response.writeHead(404).end();
    } else if (typeof served === "number") response.writeHead(served).end();
    else response.end(formatNetwork(served));
  });
  let browser: Browser;
  let page: Page;
  let origin: string;

  beforeAll(async () => {
    galleryFiles = await bundleGallery();
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const args = ["--no-sandbox", "--disable-gpu", "--no-proxy-server", HOST_RULES];
    browser = await chromium.launch({ executablePath: executablePath ?? "", timeout: 0, args });
  });
  afterAll(async () => {
    await browser?.close();
    server.close();
  });
  beforeEach(async () => {
    served = testnet;
    page = await browser.newPage();
    page.setDefaultTimeout(60_000);
  });
  afterEach(() => page.close());

  const heading = (name: string) => page.getByRole("heading", { name, exact: true }).waitFor();
  const click = (name: string) => page.getByRole("button", { name, exact: true }).click();
  const badge = () => page.getByRole("complementary", { name: "Test network" });
  const onboarding = () => page.locator(".start").waitFor();

  test("never changes networks without asking", async () => {
    served = 503;
    await page.goto(`${origin}/wallet/`);
    await heading("Couldn’t load network settings");
    served = testnet;
    await click("Try again");
    await badge().waitFor();
    served = 503;
    await page.reload();
    await badge().waitFor();
    served = mainnet;
    await page.reload();
    await click("Switch network");
    await onboarding();
    expect(await page.getByRole("complementary").count()).toBe(0);
  });

  test("blocks an insecure page", async () => {
    await page.goto(`${origin.replace("127.0.0.1", "insecure.test")}/wallet/`);
    await heading("Secure connection required");
  });

  test("names missing browser features", async () => {
    await page.addInitScript(
      "delete globalThis.WebAssembly; delete globalThis.Worker; delete Navigator.prototype.locks",
    );
    await page.goto(`${origin}/wallet/`);
    await page.getByText(/Missing features: WebAssembly, Web Locks,? and Web Workers/).waitFor();
  });

  test("starts with an invalid language tag in the page and the worker", async () => {
    const errors: Error[] = [];
    page.on("pageerror", (error) => errors.push(error));
    const override = `Object.defineProperties(navigator, { language: { value: "C" }, languages: { value: ["C", "en-US@posix"] } });`;
    await page.addInitScript(override);
    await page.route(/\/files\/worker-[^/]*\.js$/, async (route) => {
      const response = await route.fetch();
      await route.fulfill({ contentType: "text/javascript", body: override + (await response.text()) });
    });
    await page.goto(`${origin}/wallet/`);
    await onboarding();
    expect(await page.workers()[0]?.evaluate(() => navigator.language)).toBe("C");
    expect(errors).toEqual([]);
  });

  test("opens offline as index.html and with a query", async () => {
    await page.goto(`${origin}/wallet/`);
    await page.evaluate(() => navigator.serviceWorker.ready);
    await page.context().setOffline(true);
    for (const path of ["index.html", "?from=mail", "index.html?from=mail#/pay"]) {
      const response = await page.goto(`${origin}/wallet/${path}`);
      expect(response?.fromServiceWorker()).toBe(true);
      await onboarding();
      await badge().waitFor();
    }
  });

  const showStory = async (name: string) => {
    await page.goto(`${origin}/frame.html#/first`);
    await page.evaluate((story) => globalThis.gallery?.show(story, { language: "en", theme: "light" }), name);
  };

  test("explains a short tap on the hold button", async () => {
    await showStory("ui/playground");
    // Dispatch both events in one task, so that a busy machine cannot turn the tap into a hold.
    await page.getByRole("button", { name: "Hold to confirm" }).evaluate((button) => {
      for (const type of ["pointerdown", "pointerup"]) button.dispatchEvent(new PointerEvent(type));
    });
    await page.getByRole("button", { name: "Press and hold to confirm" }).waitFor();
    await page.getByText("Confirmed: 0").waitFor();
  });

  describe("Back with a sheet", () => {
    const back = () => page.evaluate(() => history.back());
    const expectState = (path: string, sheets: number) =>
      expect
        .poll(
          async () => [await page.locator("h1").textContent(), await page.locator("dialog[open]").count()],
          { timeout: 60_000 },
        )
        .toEqual([path, sheets]);

    beforeEach(async () => {
      await showStory("ui/sheet-navigation");
      await page.evaluate(() => location.assign("#/second"));
      await heading("/second");
      await click("Open outer");
    });

    test("closes nested sheets one at a time, then leaves the page", async () => {
      await click("Open inner");
      await expectState("/second", 2);
      for (const [path, sheets] of [
        ["/second", 1],
        ["/second", 0],
        ["/first", 0],
      ] as const) {
        await back();
        await expectState(path, sheets);
      }
    });

    test("leaves the page in one step after sheets have closed themselves", async () => {
      await click("Close");
      await click("Open outer");
      await click("Close");
      await back();
      await expectState("/first", 0);
      await page.evaluate(() => history.forward());
      await expectState("/second", 0);
    });

    test("returns through each page once after a sheet navigates", async () => {
      await click("Push");
      await expectState("/next", 0);
      await back();
      await expectState("/second", 0);
      await back();
      await expectState("/first", 0);
    });

    test("skips a page that its sheet replaced", async () => {
      await click("Replace");
      await expectState("/next", 0);
      await back();
      await expectState("/first", 0);
    });

    test("stays on the page while a sheet declines to close", async () => {
      await page.getByText("Busy").click();
      for (let press = 0; press < 2; press++) {
        await page.evaluate(async () => {
          history.back();
          await new Promise((resolve) =>
            addEventListener("popstate", () => setTimeout(resolve), { once: true }),
          );
        });
        await expectState("/second", 1);
      }
    });
  });
});
