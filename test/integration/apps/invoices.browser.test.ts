import { httpApp, sendText, startHttpServer } from "@mobilecoin-ts/service/http";
import { afterAll, beforeAll, expect, test } from "vitest";
import { findChromium } from "../../../scripts/find-program.ts";
import { type ServedApps, serveApps } from "../../testkit/apps/running-apps.ts";
import { WalletPage } from "../../testkit/apps/wallet-page.ts";
import { chromiumDriver, launchChromium } from "../../testkit/browser/chromium.ts";
import { listTranslated, startTranslator } from "../../testkit/browser/translator.ts";
import { pasteInto, typeInto } from "../../testkit/browser/typing.ts";
import { startShop } from "./invoice-guide.ts";

const chromiumPath = findChromium();

let apps: ServedApps;

beforeAll(async () => {
  apps = await serveApps({ walletService: true });
});
afterAll(() => apps?.[Symbol.asyncDispose]());

test.skipIf(chromiumPath === undefined)(
  "a payer goes from the checkout page through the web wallet and back to the shop",
  async () => {
    const app = httpApp().get("/orders/1042", (c) => sendText(c, 200, "Thank you"));
    await using website = await startHttpServer({ host: "127.0.0.1", port: 0, app });
    const shop = await startShop(apps.dataDir, website.url);
    await using browser = await launchChromium(chromiumPath ?? "");
    const payer = await browser.newContext({ permissions: ["clipboard-read", "clipboard-write"] });
    payer.setDefaultTimeout(200_000);
    const checkout = await payer.newPage();
    const earlier = await WalletPage.open(chromiumDriver(checkout), apps.wallet);
    await earlier.go(`/pay?code=${encodeURIComponent(shop.invoice.link)}`);
    await checkout.getByText("A new wallet starts empty").waitFor();
    await earlier.go("/");
    await earlier.create();
    await earlier.getTestFunds();
    await checkout.emulateMedia({ colorScheme: "dark", forcedColors: "active" });
    const readQrBackground = () =>
      checkout.getByRole("img", { name: /QR/ }).evaluate((code) => getComputedStyle(code).backgroundColor);
    await earlier.go("/receive");
    expect(await readQrBackground()).toBe("rgb(255, 255, 255)");

    await checkout.goto(shop.invoice.checkout_url);
    await checkout.getByRole("heading", { name: "Waiting for payment" }).waitFor();
    expect(await checkout.getByRole("timer").textContent()).toMatch(/^[01]\d:\d\d$/);
    expect(await readQrBackground()).toBe("rgb(255, 255, 255)");
    await startTranslator(checkout);
    expect((await listTranslated(checkout)).filter((text) => /MOB|2\.5|\w{20}/.test(text))).toEqual([]);
    await checkout.getByRole("button", { name: "Copy payment code" }).click();
    await expect
      .poll(() => checkout.evaluate(async () => `mob:///b58/${await navigator.clipboard.readText()}`))
      .toBe(shop.invoice.link);

    const byAddress = checkout.locator("#by-address summary");
    await byAddress.click();
    expect(await checkout.getByRole("img", { name: /QR/ }).getAttribute("aria-label")).toContain("address");
    await byAddress.click();

    const open = checkout.getByRole("link", { name: "Pay with web wallet" });
    await checkout.setViewportSize({ width: 360, height: 640 });
    expect(await open.evaluate((link) => link.getBoundingClientRect().bottom + scrollY)).toBeLessThan(640);
    await payer.setOffline(true);
    await checkout.getByText("do not pay again").waitFor();
    expect(await open.isVisible()).toBe(false);
    await payer.setOffline(false);

    const [page] = await Promise.all([payer.waitForEvent("page"), open.click()]);
    const wallet = new WalletPage(chromiumDriver(page));
    await page.getByText("Unlock your wallet to review it").waitFor();
    await wallet.unlock();
    await page.getByText(`Their return link: ${new URL(checkout.url()).host}`).waitFor();
    await wallet.waitForReview();
    await page.getByRole("button", { name: "Hold to send 2.5 MOB" }).waitFor();
    await wallet.confirm();
    await wallet.waitForStatus("confirmed");
    await page.getByRole("link", { name: `Return to ${new URL(checkout.url()).host}` }).click();
    await page.getByRole("heading", { name: "Paid", exact: true }).waitFor();
    expect(await page.evaluate(() => document.referrer)).toBe("");
    await page.close();

    await checkout.getByRole("heading", { name: "Paid", exact: true }).waitFor();
    expect(await open.count()).toBe(0);
    await checkout.getByRole("link", { name: "Return to shop" }).click();
    await checkout.getByText("Thank you").waitFor();
    const [readInvoice = ""] = shop.remaining;
    expect(JSON.parse(await shop.run(readInvoice)).invoice).toMatchObject({
      state: "paid",
      received: { value: "2500000000000", token_id: "0" },
    });
  },
);

test.skipIf(chromiumPath === undefined)(
  "two wallets pay an invoice in parts, and each review states only what its wallet knows",
  async () => {
    const { invoice } = await startShop(apps.dataDir);
    await using browser = await launchChromium(chromiumPath ?? "");
    const openPayer = async () => {
      const context = await browser.newContext({ permissions: ["clipboard-read", "clipboard-write"] });
      context.setDefaultTimeout(100_000);
      const page = await context.newPage();
      const wallet = await WalletPage.open(chromiumDriver(page), apps.wallet);
      await wallet.create();
      await wallet.getTestFunds();
      const open = async (link: string) => {
        await wallet.go("/");
        await wallet.go(link);
        await wallet.waitForReview();
      };
      const paste = async (code: string) => {
        await wallet.go("/pay");
        await pasteInto(page.getByRole("textbox", { name: "To", exact: true }), code);
        await wallet.waitForReview();
      };
      const send = async () => {
        await wallet.confirm();
        await wallet.waitForStatus("confirmed");
      };
      const sendPart = async (amount: string) => {
        await page.getByRole("link", { name: "Back", exact: true }).click();
        await page.getByRole("button", { name: "Change amount" }).click();
        await typeInto(page.getByRole("textbox", { name: "Amount" }), amount);
        await wallet.submitForReview();
        await send();
      };
      const expectWarning = (text: RegExp) =>
        expect
          .poll(
            async () => (await page.locator(".notice-warning").allInnerTexts()).join().replace(/\s+/g, " "),
            {
              timeout: 20_000,
            },
          )
          .toMatch(text);
      return { page, wallet, open, paste, send, sendPart, expectWarning };
    };
    const ann = await openPayer();
    const bob = await openPayer();
    const checkout = await browser.newPage({ viewport: { width: 320, height: 640 } });
    await checkout.goto(invoice.checkout_url);
    const readRequest = async (due: string) => {
      await checkout.locator("#amount", { hasText: new RegExp(`^${due}$`) }).waitFor({ state: "attached" });
      return {
        link: (await checkout.getByRole("link", { name: "Pay with web wallet" }).getAttribute("href")) ?? "",
        uri: (await checkout.locator("a.app").getAttribute("href")) ?? "",
        code: await checkout.locator("#code").innerHTML(),
      };
    };

    const original = await readRequest("2.5");
    await ann.open(original.link);
    await ann.sendPart("1.25");
    const half = await readRequest("1.25");
    for (const link of [half.link, original.link]) {
      await ann.open(link);
      await ann.expectWarning(/for this request You sent 1.25 MOB in total.* open the checkout page/);
    }
    await ann.paste(half.code);
    await ann.expectWarning(/for this request You sent 1.25 MOB in total\. (Your last|Continue)/);

    await bob.open(half.link);
    await bob.expectWarning(/^$/);
    await bob.sendPart("1");
    const rest = await readRequest("0.25");
    await bob.open(rest.link);
    await bob.expectWarning(/You sent 1 MOB in total.* open the checkout page/);
    await ann.paste(rest.uri);
    await ann.expectWarning(/You sent 1.25 MOB in total.* open the checkout page/);
    await ann.send();
    await checkout.getByRole("heading", { name: "Paid", exact: true }).waitFor();

    // The deadline passes while a review is open, and survives a reload. A later one would also lock the idle wallet.
    const deadline = Math.floor(Date.now() / 1000) + 45;
    await bob.open(rest.link.replace(/(?<=expires%3D)\d+/, String(deadline)));
    expect(await bob.page.getByText("This request has expired").count()).toBe(0);
    await bob.page.clock.setSystemTime(deadline * 1000);
    await bob.expectWarning(/This request has expired/);
    await bob.page.reload();
    await bob.wallet.unlock();
    await bob.expectWarning(/This request has expired/);

    await ann.open(original.link);
    await ann.expectWarning(/You sent 1.5 MOB in total.* open the checkout page.* Return to /);
    await ann.send();
    await checkout.locator("dt:text-is('Overpaid by') + dd", { hasText: "2.5 MOB" }).waitFor();
    await ann.open(original.link);
    await ann.expectWarning(/You already paid this request in full You sent 4 MOB/);
  },
);

test("the commands of the invoice guide work", async () => {
  // This test comes last, and its invoice is never paid, so the webhook is never called.
  const shop = await startShop(apps.dataDir);
  const [readInvoice = "", ...others] = shop.remaining;
  await expect.poll(() => shop.run(readInvoice)).toContain('"state":"open"');
  const outputs = [];
  for (const command of others) outputs.push(await shop.run(command));
  expect(outputs).toEqual([
    expect.stringContaining('"invoice_events":['),
    expect.stringMatching(/^whsec_/),
    expect.stringContaining(`"invoices":[{"id":"${shop.invoice.id}"`),
    expect.stringMatching(/"cancelled_at":"\d+"/),
    expect.stringContaining('"is_watched":true'),
  ]);
});
