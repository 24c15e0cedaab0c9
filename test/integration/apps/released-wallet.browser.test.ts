import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { readJson, struct, text } from "@mobilecoin-ts/documents";
import { staticFiles } from "@mobilecoin-ts/service";
import { type Browser, type BrowserContext, chromium, type Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { findChromium } from "../../../scripts/find-program.ts";
import { describeReleases } from "../compatibility/released.ts";
import { button, chooseRestoreFile, enterPassword, navigate, unlocked } from "./vault-steps.ts";

type StorageState = Awaited<ReturnType<BrowserContext["storageState"]>>;

const expectedSchema = struct<{ password: string; accountName: string; address: string }>({
  password: ["password", text],
  accountName: ["accountName", text],
  address: ["address", text],
});

const chromiumPath = findChromium();
let browser: Browser;
let serve: ReturnType<typeof staticFiles>;

beforeAll(async () => {
  if (chromiumPath === undefined) return;
  const { PAGES_FOLDER } = await import("../../../scripts/apps/make-pages.ts");
  serve = staticFiles(join(PAGES_FOLDER, "wallet"), "/wallet/");
  const args = [
    "--no-sandbox",
    "--disable-gpu",
    "--no-proxy-server",
    "--host-resolver-rules=MAP insecure.test 127.0.0.1",
  ];
  browser = await chromium.launch({ executablePath: chromiumPath, timeout: 0, args });
});
afterAll(() => browser?.close());

describeReleases(
  "the web wallet's data",
  (directory) => {
    if (chromiumPath === undefined) {
      test.skip("no Chromium found (set CHROMIUM_PATH)", () => {});
      return;
    }
    const read = (name: string) => readFileSync(join(directory, name));
    const expected = readJson(read("web-wallet-expected.json").toString(), expectedSchema);
    const server = createServer();
    let origin: string;
    let storageState: StorageState;

    beforeAll(async () => {
      await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
      const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
      origin = `http://${host}`;
      // The release's devnet is gone, so point its services at this server, which rejects their calls. The Fog report
      // URL has to stay the same because it is part of the address. It is contacted only when sending.
      storageState = JSON.parse(
        read("web-wallet-storage.json")
          .toString()
          .replace(/(http|insecure-(?:mc|fog-view|fog-ledger)):\/\/localhost:\d+/g, `$1://${host}`),
      );
      const network = storageState.origins[0]?.localStorage.find(({ name }) =>
        name.endsWith("served-network"),
      );
      if (network === undefined) throw new Error("the release's browser storage has no network description");
      server.on("request", async (request, response) => {
        if (request.url === "/network.json") {
          response.writeHead(200, { "content-type": "application/json" }).end(network.value);
        } else if (!(await serve(request, response))) response.writeHead(404).end();
      });
    });
    afterAll(() => void server.close());

    async function open(options: { readonly storageState?: StorageState } = {}, at = origin): Promise<Page> {
      const context = await browser.newContext({
        ...options,
        permissions: ["clipboard-read", "clipboard-write"],
        // The service worker would download the whole app in every context, and it reads no wallet data.
        serviceWorkers: "block",
        reducedMotion: "reduce",
      });
      // An open wallet keeps retrying the unreachable network.
      onTestFinished(() => context.close());
      // Time out before the test does, so that the error names the pending action.
      context.setDefaultTimeout(200_000);
      const page = await context.newPage();
      await page.goto(`${at}/wallet/`);
      return page;
    }

    async function expectAccount(page: Page): Promise<void> {
      await enterPassword(page, expected.password);
      await unlocked(page);
      await navigate(page, "/settings/accounts");
      await page.getByRole("link", { name: expected.accountName }).waitFor();
      await navigate(page, "/receive");
      await button(page, "Copy address").click();
      await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(expected.address);
    }

    test("unlocks the browser storage", async () => {
      const page = await open({ storageState });
      await expectAccount(page);
      await navigate(page, "/");
      // The network is unreachable, so this payment can only come from the stored wallet state.
      await page.getByRole("link", { name: /\+100\sMOB/ }).waitFor();
    });

    test("offers the backup of a wallet at an insecure address, where it cannot be unlocked", async () => {
      const insecure = origin.replace("127.0.0.1", "insecure.test");
      const origins = storageState.origins.map((stored) => ({ ...stored, origin: insecure }));
      const blocked = await open({ storageState: { ...storageState, origins } }, insecure);
      const download = blocked.waitForEvent("download");
      await button(blocked, "Download backup").click();
      const page = await open();
      await chooseRestoreFile(page, readFileSync(await (await download).path()));
      await page.getByRole("heading", { name: "Restore from backup" }).waitFor();
      await expectAccount(page);
    });

    test("asks before using a network file that the release never saw", async () => {
      const origins = storageState.origins.map((stored) => ({ ...stored, localStorage: [] }));
      const page = await open({ storageState: { ...storageState, origins } });
      await button(page, "Switch network").click();
      await expectAccount(page);
    });

    test("restores the backup file", async () => {
      const page = await open();
      await chooseRestoreFile(page, read("web-wallet.backup"));
      await page.getByRole("heading", { name: "Restore from backup" }).waitFor();
      await expectAccount(page);
    });
  },
  "web-wallet.backup",
);
