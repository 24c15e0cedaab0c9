import { afterAll, beforeAll, expect, test } from "vitest";
import { findChromium } from "../../scripts/find-program.ts";
import { type ServedApps, serveApps } from "../../testkit/apps/running-apps.ts";
import { WalletPage } from "../../testkit/apps/wallet-page.ts";
import { chromiumDriver, launchChromium } from "../../testkit/browser/chromium.ts";
import { startShop } from "./invoice-guide.ts";

const chromiumPath = findChromium();

let apps: ServedApps;

beforeAll(async () => {
  apps = await serveApps();
});
afterAll(() => apps?.[Symbol.asyncDispose]());

test("the commands of the invoice guide work", async () => {
  await using shop = await startShop(apps.dataDir, "guide");
  const [loadPage = "", ...others] = shop.remaining;
  // The page has no code until the service has searched the invoice's subaddress.
  await expect.poll(() => shop.run(loadPage)).toContain(`href="${shop.invoice.link}"`);
  const outputs = [];
  // The invoice is never paid, so the webhook is never called.
  for (const command of others) outputs.push(await shop.run(command));
  expect(outputs).toEqual([
    expect.stringContaining('"state":"open"'),
    expect.stringContaining('"invoice_events":[]'),
    expect.stringMatching(/^whsec_/),
  ]);
});

test.skipIf(chromiumPath === undefined)(
  "the web wallet pays an invoice, and its checkout page updates",
  async () => {
    await using shop = await startShop(apps.dataDir, "browser");
    await using browser = await launchChromium(chromiumPath ?? "");
    const [checkout, page] = [await browser.newPage(), await browser.newPage()];
    for (const one of [checkout, page]) one.setDefaultTimeout(200_000);
    await checkout.goto(`${shop.checkoutUrl}/${shop.invoice.id}`);
    await checkout.getByRole("heading", { name: "Waiting for payment" }).waitFor();
    const open = checkout.getByRole("link", { name: "Open in wallet" });
    const link = (await open.getAttribute("href")) ?? "";

    await checkout.context().setOffline(true);
    await checkout.getByText("do not pay again").waitFor();
    expect(await open.isVisible()).toBe(false);
    await checkout.context().setOffline(false);
    await open.waitFor();

    const wallet = await WalletPage.open(chromiumDriver(page), apps.wallet);
    await wallet.create();
    await wallet.getTestFunds();
    await wallet.reviewRequest(link);
    await page.getByRole("button", { name: "Hold to send 2.5 MOB" }).waitFor();
    await wallet.confirm();
    await wallet.waitForStatus("confirmed");

    await checkout.getByRole("heading", { name: "Paid", exact: true }).waitFor();
    expect(await open.count()).toBe(0);
    const [, readInvoice = ""] = shop.remaining;
    expect(JSON.parse(await shop.run(readInvoice)).invoice).toMatchObject({
      state: "paid",
      received: { value: "2500000000000", token_id: "0" },
    });
  },
);
