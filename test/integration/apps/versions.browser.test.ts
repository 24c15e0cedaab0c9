import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { staticFiles } from "@mobilecoin-ts/service";
import type { BrowserContext, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { hashOf } from "../../../scripts/apps/build-app.ts";
import { PAGES_FOLDER } from "../../../scripts/apps/make-pages.ts";
import { findChromium } from "../../../scripts/find-program.ts";
import { launchChromium } from "../../testkit/browser/chromium.ts";

const chromiumPath = findChromium();

describe("web wallet updates", () => {
  if (chromiumPath === undefined) {
    test.skip("no Chromium found (set CHROMIUM_PATH)", () => {});
    return;
  }
  const directory = mkdtempSync(join(tmpdir(), "versions-"));
  cpSync(join(PAGES_FOLDER, "wallet"), directory, { recursive: true });
  const serve = staticFiles(directory, "/wallet/");
  const server = createServer(async (request, response) => {
    if (!(await serve(request, response))) response.writeHead(404).end();
  });
  let browser: BrowserContext;
  let url: string;

  beforeAll(async () => {
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/wallet/`;
    browser = await (await launchChromium(chromiumPath)).newContext();
    // Time out before the test does, so that the error names the pending action.
    browser.setDefaultTimeout(200_000);
  });
  afterAll(async () => {
    await browser?.browser()?.close();
    server.close();
    rmSync(directory, { recursive: true });
  });

  /** Deploys a page with a different title, with or without a matching service worker. */
  const publish = (title: string, isComplete = true) => {
    const [page, worker] = ["index.html", "service-worker.js"].map((name) => join(directory, name)) as [
      string,
      string,
    ];
    const before = readFileSync(page, "utf8");
    const after = before.replace(/<title>.*<\/title>/, `<title>${title}</title>`);
    writeFileSync(page, isComplete ? after : `${after}<!-- a later version -->`);
    writeFileSync(worker, readFileSync(worker, "utf8").replaceAll(hashOf(before), hashOf(after)));
  };
  const open = async (): Promise<Page> => {
    const page = await browser.newPage();
    await page.goto(url);
    await page.evaluate(() => navigator.serviceWorker.ready);
    return page;
  };
  const state = (page: Page) =>
    page.evaluate(async () => {
      const registration = await navigator.serviceWorker.ready;
      await registration.update().catch(() => undefined);
      const { installing } = registration;
      await new Promise<unknown>((resolve) => {
        if (installing === null) resolve(undefined);
        else installing.addEventListener("statechange", resolve);
      });
      return registration.waiting === null ? "up to date" : "update waiting";
    });

  test("applies an update atomically at the next start if no other page is open", async () => {
    publish("first");
    const page = await open();
    await page.reload();
    publish("second");
    expect(await state(page)).toBe("update waiting");
    const other = await open();
    expect([await page.title(), await other.title()]).toEqual(["first", "first"]);
    await other.close();
    // The browser takes a moment to notice that the other page has closed.
    await expect
      .poll(async () => {
        await page.reload();
        return page.evaluate(() => document.title);
      })
      .toBe("second");
    expect(await state(page)).toBe("up to date");
  });

  test("ignores a partially deployed update", async () => {
    const page = await open();
    publish("third", false);
    expect(await state(page)).toBe("up to date");
    await page.reload();
    expect(await page.title()).toBe("second");
  });
});
