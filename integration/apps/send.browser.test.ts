import { encodePrintable, readPrintable } from "@mobilecoin-ts/account";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { VAULT_DATABASE } from "../../apps/wallet/src/vault/stored-vault.ts";
import { findChromium } from "../../scripts/find-program.ts";
import { RunningApps } from "../../testkit/apps/running-apps.ts";
import { PASSWORD, WalletPage } from "../../testkit/apps/wallet-page.ts";
import { chromiumDriver } from "../../testkit/browser/chromium.ts";
import { startBlockingProxy } from "./blocking-proxy.ts";

const chromiumPath = findChromium();

/** Delays the vault's transactions. Returns a handle to a function that releases them. */
function blockVault(page: Page) {
  return page.evaluateHandle(async (name) => {
    const request = indexedDB.open(name);
    await new Promise((resolve) => request.addEventListener("success", resolve));
    const [tableName = ""] = request.result.objectStoreNames;
    const table = request.result.transaction(tableName, "readwrite").objectStore(tableName);
    let isBlocked = true;
    const keepOpen = (): void => table.count().addEventListener("success", () => isBlocked && keepOpen());
    keepOpen();
    return () => {
      isBlocked = false;
    };
  }, VAULT_DATABASE);
}

test.skipIf(chromiumPath === undefined)(
  "sends a fiat amount to another of the user's accounts, behind the password threshold, and cancels a payment",
  async () => {
    await using apps = await RunningApps.start(chromiumPath ?? "");
    using proxy = await startBlockingProxy();
    const visitor = await apps.newVisitor({ serviceWorkers: "block", proxy: { server: proxy.url } });
    visitor.setDefaultTimeout(200_000);
    // The test answers every HTTPS request itself, so none leaves this machine.
    const priceRequests: string[] = [];
    await visitor.route(/^https:/, (route) => {
      priceRequests.push(route.request().url());
      const mobilecoin = { gbp: 0.25, last_updated_at: Math.floor(Date.now() / 1000) };
      return route.fulfill({ json: { mobilecoin }, headers: { "access-control-allow-origin": "*" } });
    });
    const page = await visitor.newPage();
    const button = (name: string) => page.getByRole("button", { name, exact: true });
    const amount = page.getByRole("textbox", { name: "Amount", exact: true });
    const wallet = await WalletPage.open(chromiumDriver(page), apps.wallet);
    await wallet.create();
    const address = await wallet.address();
    await wallet.go("/settings/accounts/add");
    await page.getByLabel("Account name").fill("Savings");
    await button("Create account").click();
    await page.waitForURL(({ hash }) => !hash.endsWith("/add"));
    await wallet.getTestFunds();
    await wallet.go("/settings/lock");
    await page.getByLabel("Require password for large payments").click();
    await page.getByLabel("Large payment threshold").fill("10");
    await button("Save amount").click();
    await button("Save amount").waitFor({ state: "detached" });

    await wallet.go("/pay");
    await page.getByRole("region", { name: "Your accounts" }).getByRole("button").click();
    await amount.fill("100.");
    await page.getByText("Not enough left for the network fee").waitFor();
    expect(await button("Continue").isDisabled()).toBe(true);
    await button("Max").click();
    await expect.poll(() => amount.inputValue()).toBe("99.9996");

    await button("Show in local currency").click();
    await button("Turn on").waitFor();
    expect(priceRequests).toEqual([]);
    await button("Turn on").click();
    await button("Enter in GBP").click();
    await button("Enter in MOB").click();
    await expect.poll(() => amount.inputValue()).toBe("99.9996");
    await button("Enter in GBP").click();
    await amount.fill("5");
    await page.getByText("20 MOB (test funds, no real value)").waitFor();
    expect(priceRequests).toEqual([
      "https://api.coingecko.com/api/v3/simple/price?ids=mobilecoin&vs_currencies=gbp&include_last_updated_at=true",
    ]);

    await button("Continue").click();
    await button("Hold to send 20 MOB").waitFor();
    await button("Show all").click();
    await expect.poll(() => page.locator(".payee-address code").textContent()).toBe(address);
    await wallet.confirm();
    const password = page.getByLabel("Password", { exact: true });
    await password.fill("not the password");
    await password.press("Enter");
    await page.getByText("Incorrect password").waitFor();
    expect(page.url()).toMatch(/#\/pay\/check$/);
    await password.fill(PASSWORD);
    await password.press("Enter");
    await page.locator("[data-status=confirmed]").waitFor();

    // A requested amount is fixed until the user chooses to change it.
    const own = readPrintable(address);
    if (own.kind !== "publicAddress") throw new Error(`expected an address, got ${own.kind}`);
    const request = { address: own.address, value: 2n * 10n ** 12n, tokenId: 0n, memo: "", paymentId: 7n };
    await wallet.reviewRequest(encodePrintable({ kind: "paymentRequest", request }));
    await page.getByText("Payment request for 2 MOB").waitFor();
    await page.goBack();
    expect(await amount.isEditable()).toBe(false);
    await button("Change amount").click();
    await amount.fill("1");
    expect(await button("Max").count()).toBe(0);

    // The network never receives this payment, and receives its cancellation only after a reload.
    const outage = proxy.block(/\/ClientTxPropose$/);
    const rings = Promise.withResolvers<void>();
    await visitor.route(/\/GetOutputs$/, (route) => rings.promise.then(() => route.fallback()));
    await wallet.submitForReview();
    await page.getByText("The request is for 2 MOB, but you’re sending 1 MOB.").waitFor();
    await wallet.confirm();
    await button("Sending…").waitFor();
    rings.resolve();
    await wallet.waitForStatus("pending", "delayed");
    // The button moves when the payment becomes delayed, so a click could miss it.
    await button("Cancel payment").press("Enter");
    // The first step also writes to the vault. If that is slow, it must not close the sheet of the second step.
    const vault = await blockVault(page);
    await button("Stop payment").click();
    await button("Finish canceling").click();
    await vault.evaluate((release) => release());
    const sheet = page.getByRole("dialog");
    await sheet.getByText("0.0004").first().waitFor();
    await sheet.getByRole("button", { name: "Pay fee and cancel" }).click();
    await wallet.waitForStatus("canceling");
    await page.reload();
    await wallet.unlock();
    await wallet.waitForStatus("canceling");
    outage[Symbol.dispose]();
    await wallet.waitForStatus("canceled");
    await button("Done").click();
    await page.getByText("Payment canceled").waitFor();
    await page.locator(".outbox-item").waitFor({ state: "detached" });

    // Unlike the preset, a custom source needs a reload.
    await wallet.go("/settings/rates");
    await page.getByText("Use a custom price source").click();
    await page.getByLabel("Price URL").fill("https://rates.example/mob");
    await button("Load prices").click();
    await page.getByText("Restart to connect to rates.example").waitFor();
    await page.reload();
    await wallet.unlock();
    await wallet.go("/settings/rates");
    await page.getByRole("radio", { name: /^0\.25/ }).click();
    await page.getByText("1 MOB ≈ £0.25").waitFor();
  },
);
