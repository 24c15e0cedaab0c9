import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { commandDevnet } from "@mobilecoin-ts/devnet";
import type { BrowserContext } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { findChromium } from "../../../scripts/find-program.ts";
import { RunningApps } from "../../testkit/apps/running-apps.ts";
import { WalletPage } from "../../testkit/apps/wallet-page.ts";
import { chromiumDriver } from "../../testkit/browser/chromium.ts";
import { typeInto } from "../../testkit/browser/typing.ts";

const chromiumPath = findChromium();
const MOB = 10n ** 12n;
const NOT_SENT = "This payment wasn’t sent, because it may repeat another one";
const REQUEST_PAID = "You already sent a payment for this request";

function createShop() {
  const address = AccountKey.random().defaultSubaddress;
  const request = (value: bigint, paymentId: bigint) =>
    encodePrintable({
      kind: "paymentRequest",
      request: { address, value, tokenId: 0n, memo: "", paymentId },
    });
  return { address: encodePrintable({ kind: "publicAddress", address }), request };
}

describe.skipIf(chromiumPath === undefined)("the web wallet's checks before a payment", () => {
  let apps: RunningApps;
  beforeAll(async () => {
    apps = await RunningApps.start(chromiumPath ?? "");
  });
  afterAll(() => apps?.[Symbol.asyncDispose]());

  async function openTab(visitor: BrowserContext) {
    const page = await visitor.newPage();
    await page.setViewportSize({ width: 360, height: 640 });
    const wallet = await WalletPage.open(chromiumDriver(page), apps.wallet);
    const button = (name: string) => page.getByRole("button", { name, exact: true });
    return { page, wallet, button, hold: page.locator("button.hold") };
  }

  test("a warning that appears during the hold or behind the password sheet stops the payment", async () => {
    await using visitor = await apps.newVisitor({ serviceWorkers: "block" });
    const first = await openTab(visitor);
    await first.wallet.create();
    await first.wallet.getTestFunds();
    await first.wallet.go("/settings/lock");
    await first.page.getByLabel("Require password for large payments").click();
    await typeInto(first.page.getByLabel("Large payment threshold"), "10");
    await first.button("Save amount").click();
    await first.button("Save amount").waitFor({ state: "detached" });
    const { page, wallet, hold } = await openTab(visitor);
    if (await wallet.isLocked()) await wallet.unlock();
    const shop = createShop();

    const enterPassword = async (tab: Pick<typeof first, "page" | "wallet">) => {
      await tab.wallet.enterPassword();
      await tab.page.keyboard.press("Enter");
    };
    const payInFirstTab = async (code: string, needsPassword = false) => {
      await (await first.wallet.reviewRequest(code))();
      if (needsPassword) await enterPassword(first);
      await first.wallet.waitForStatus("confirmed");
      await page.getByText(REQUEST_PAID).waitFor();
    };
    const expectRejection = async () => {
      await page.getByText(NOT_SENT).waitFor();
      await page.getByRole("dialog").waitFor({ state: "hidden" });
      const warning = await page.getByText(REQUEST_PAID).boundingBox();
      expect(warning?.y).toBeGreaterThan(0);
      expect(warning?.y).toBeLessThan((await hold.boundingBox())?.y ?? 0);
      expect(await hold.isEnabled()).toBe(true);
    };

    // The test fires the hold's timer itself, so that the other tab has time to pay.
    await wallet.reviewRequest(shop.request(MOB, 1n));
    const timer = await hold.evaluateHandle((button) => {
      const { setTimeout } = window;
      let finish = () => {};
      const capture = (handler: () => void) => {
        finish = handler;
        return 0;
      };
      Object.assign(window, { setTimeout: capture });
      button.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter" }));
      Object.assign(window, { setTimeout });
      return finish;
    });
    await payInFirstTab(shop.request(MOB, 1n));
    await timer.evaluate((finish) => finish());
    await expectRejection();
    await hold.dispatchEvent("keydown", { key: "Enter", repeat: true });
    expect(await hold.getAttribute("data-held")).toBeNull();

    await (await wallet.reviewRequest(shop.request(10n * MOB, 2n)))();
    await page.getByRole("dialog").waitFor();
    await payInFirstTab(shop.request(10n * MOB, 2n), true);
    await enterPassword({ page, wallet });
    await expectRejection();

    // The user has now seen the warning, and pays deliberately.
    await wallet.confirm();
    await enterPassword({ page, wallet });
    await wallet.waitForStatus("confirmed");
    for (const tab of [first.wallet, wallet]) {
      const { activity, payments } = await tab.home(
        "three payments",
        ({ balances }) => balances.MOB === "78.9988",
      );
      expect([activity.length, payments]).toEqual([4, []]);
    }
  });

  test("a payment that a reload has interrupted is acknowledged once it is shown as paid, and does not concern a request", async () => {
    await using visitor = await apps.newVisitor({ serviceWorkers: "block" });
    const { page, wallet } = await openTab(visitor);
    await wallet.create();
    await wallet.getTestFunds();
    const shop = createShop();
    const proposed = Promise.withResolvers<void>();
    await visitor.route(/\/ClientTxPropose$/, () => proposed.resolve());
    await (await wallet.review(shop.address, "12.5"))();
    await proposed.promise;
    await page.reload();
    await visitor.unrouteAll();
    await wallet.unlock();
    await wallet.waitForStatus("confirmed");

    await wallet.reviewRequest(shop.request(2n * MOB, 1n));
    expect(await page.locator(".notice-warning, .notice-lagging").allTextContents()).toEqual([]);
    await wallet.review(shop.address, "12.5");
    expect(await page.getByText("You just paid this recipient").count()).toBe(1);

    // After ten minutes, only an interrupted payment would still cause a warning.
    await wallet.go("/");
    for (const worker of page.workers())
      await worker.evaluate("{ const { now } = Date; Date.now = () => now() + 660_000; }");
    await wallet.review(shop.address, "12.5");
    expect(await page.getByText("If you continue").count()).toBe(0);
  });

  test("an unusual fee is shown next to the usual one, and is paid only after the user allows it", async () => {
    await using visitor = await apps.newVisitor({ serviceWorkers: "block" });
    const { page, wallet, button, hold } = await openTab(visitor);
    await wallet.create();
    await wallet.getTestFunds();
    const setFee = (minimumFee: bigint) =>
      commandDevnet(apps.dataDir, { command: "change-rules", rules: { minimumFee } });
    await setFee(MOB / 2n);
    try {
      // The change has restarted the nodes.
      await page.reload();
      await wallet.unlock();
      await wallet.enterPayment(createShop().address, "1");
      await button("Continue").click();
      await button("Allow this fee").waitFor();
      expect(await page.locator("dl").last().textContent()).toMatch(
        /Network fee0\.5\sMOBUsual fee0\.0004\sMOB/,
      );
      expect(await hold.count()).toBe(0);
      await button("Allow this fee").click();
      await (await wallet.waitForReview())();
      await wallet.home("the payment and its fee", ({ balances }) => balances.MOB === "98.5");
    } finally {
      await setFee(400_000_000n);
    }
  });
});
