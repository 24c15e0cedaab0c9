import { AccountKey, encodePrintable, generateMnemonic } from "@mobilecoin-ts/account";
import { addLinkTerms } from "@mobilecoin-ts/sdk/internal/values";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { findChromium } from "../../../scripts/find-program.ts";
import { RunningApps } from "../../testkit/apps/running-apps.ts";
import { WalletPage } from "../../testkit/apps/wallet-page.ts";
import { chromiumDriver } from "../../testkit/browser/chromium.ts";
import { typeInto } from "../../testkit/browser/typing.ts";

const chromiumPath = findChromium();
const MOB = 10n ** 12n;

/** Returns the address and the route of a new invoice for 5 MOB. */
function createInvoice() {
  const address = AccountKey.random().defaultSubaddress;
  const request = { address, value: 5n * MOB, tokenId: 0n, memo: "Order 7", paymentId: 7n };
  const uri = `mob:///b58/${encodePrintable({ kind: "paymentRequest", request })}`;
  const link = addLinkTerms(uri, request.value, Math.floor(Date.now() / 1000) + 3600);
  return {
    address: encodePrintable({ kind: "publicAddress", address }),
    route: `/pay?code=${encodeURIComponent(link)}&return=${encodeURIComponent("https://shop.example/checkout")}`,
  };
}

async function expectText(page: Page, text: RegExp): Promise<void> {
  const read = async () => (await page.locator("main").innerText()).replace(/\s+/g, " ");
  await expect.poll(read, { timeout: 60_000 }).toMatch(text);
}

describe.skipIf(chromiumPath === undefined)("several accounts and tabs in the web wallet", () => {
  let apps: RunningApps;
  beforeAll(async () => {
    apps = await RunningApps.start(chromiumPath ?? "");
  });
  afterAll(() => apps?.[Symbol.asyncDispose]());

  async function openTabs(visitor: Awaited<ReturnType<RunningApps["newVisitor"]>>) {
    const firstPage = await visitor.newPage();
    const first = await WalletPage.open(chromiumDriver(firstPage), apps.wallet);
    await first.create();
    await first.getTestFunds();
    const secondPage = await visitor.newPage();
    const second = await WalletPage.open(chromiumDriver(secondPage), apps.wallet);
    await second.unlock();
    return { firstPage, first, secondPage, second };
  }

  test("a payment stays with its account, and every account warns of it", async () => {
    await using visitor = await apps.newVisitor({ serviceWorkers: "block" });
    const { firstPage, first, secondPage, second } = await openTabs(visitor);
    await second.go("/settings/accounts/add");
    await typeInto(secondPage.getByRole("textbox"), "my account");
    await secondPage.getByRole("textbox").press("Enter");
    await expectText(secondPage, /Another account already has this name/);
    await second.go("/");
    await second.addAccount("Savings", generateMnemonic());
    await second.getTestFunds();

    const invoice = createInvoice();
    await first.go(invoice.route);
    await first.waitForReview();
    await expectText(firstPage, /New recipient.* Account My account Payment request/);
    await first.confirm();
    await first.waitForStatus("pending", "confirmed");
    await firstPage.reload();
    await first.unlock();
    await first.waitForStatus("confirmed");
    await expectText(firstPage, /Account My account/);
    const statusUrl = firstPage.url();
    await firstPage.reload();
    await first.go("/");
    await first.unlock();
    expect((await first.home()).account).toBe("My account");

    await second.go(invoice.route);
    await expectText(
      secondPage,
      /Unsaved address.* Account Savings .* paid this request in full.* other accounts: My account\./,
    );
    await second.go(statusUrl);
    await second.waitForStatus("confirmed");
    await expectText(secondPage, /Account My account/);
    await second.go("/pay/status/unknown");
    await expectText(secondPage, /no record of this payment/);

    const other = createInvoice();
    await first.send(other.address, "2");
    await first.go(other.route);
    await expectText(firstPage, /You sent 2 MOB in total.* open the checkout page/);

    await first.enterPayment(other.address, "1");
    await visitor.setOffline(true);
    await expectText(firstPage, /Can’t reach the network/);
    await firstPage.getByRole("button", { name: "Continue" }).click();
    await expectText(firstPage, /The wallet can’t reach the network/);
    expect(await firstPage.getByText(/reach the network/).count()).toBe(1);
  });

  test("two tabs confirm payments at the same moment, and both are paid", async () => {
    await using visitor = await apps.newVisitor({ serviceWorkers: "block" });
    const { first, second } = await openTabs(visitor);
    const own = await first.address();
    for (const amount of ["40", "20"]) await first.send(own, amount);
    await first.review(createInvoice().address, "1");
    await second.review(createInvoice().address, "1.5");
    await Promise.all([first.confirm(), second.confirm()]);
    for (const tab of [first, second]) await tab.waitForStatus("confirmed");
    await first.home("both payments", ({ balances }) => balances.MOB === "97.4984");
  });
});
