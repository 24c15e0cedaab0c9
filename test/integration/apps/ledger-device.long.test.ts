import { readFileSync } from "node:fs";
import { addressOfPrintable, generateMnemonic } from "@mobilecoin-ts/account";
import { simulatedLedgerDevice } from "@mobilecoin-ts/sdk/ledger-device/testing";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { messages as credentialMessages } from "../../../apps/wallet/src/credentials/messages.ts";
import { messages as transferMessages } from "../../../apps/wallet/src/errors/transfers/messages.ts";
import { messages as home } from "../../../apps/wallet/src/home/messages.ts";
import { messages as text } from "../../../apps/wallet/src/ledger-device/messages.ts";
import { messages as pay } from "../../../apps/wallet/src/pay/messages.ts";
import { messages as accounts } from "../../../apps/wallet/src/settings/accounts/messages.ts";
import { messages as spendMessages } from "../../../apps/wallet/src/spend/messages.ts";
import { messages as syncMessages } from "../../../apps/wallet/src/sync/messages.ts";
import { findChromium } from "../../../scripts/find-program.ts";
import { RunningApps } from "../../testkit/apps/running-apps.ts";
import { byRole, withText } from "../../testkit/apps/screen.ts";
import { WalletPage } from "../../testkit/apps/wallet-page.ts";
import { chromiumDriver } from "../../testkit/browser/chromium.ts";
import { UsbPort } from "./usb-port.ts";
import { chooseRestoreFile, enterPassword, unlocked } from "./vault-steps.ts";

const chromiumPath = findChromium();
const button = (name: string) => byRole("button", name);
const notice = (message: string) => withText(".notice", message);

describe.skipIf(chromiumPath === undefined)("a Ledger account in the web wallet", () => {
  let apps: RunningApps;

  beforeAll(async () => {
    apps = await RunningApps.start(chromiumPath ?? "");
  });
  afterAll(() => apps[Symbol.asyncDispose]());

  test("connects, receives, survives each device failure and pays once", async () => {
    await using visitor = await apps.newVisitor();
    const usb = await UsbPort.attach(visitor);
    const page = await visitor.newPage();
    const wallet = await WalletPage.open(chromiumDriver(page), apps.wallet);
    const { screen } = wallet;
    const device = simulatedLedgerDevice({ mnemonic: generateMnemonic() });
    const hasCachedTransport = () =>
      page.evaluate(async () => {
        await navigator.serviceWorker.ready;
        const [name = ""] = await caches.keys();
        return (await (await caches.open(name)).keys()).some(({ url }) => url.includes("/on-demand-"));
      });
    expect(await hasCachedTransport()).toBe(false);
    // The service worker controls a page only from its second load.
    await page.reload();

    await screen.click(button(text.connect));
    await screen.click(button(text.connectAction));
    await screen.find(notice(transferMessages.failures.deviceNotConnected));
    usb.device = device.connect;
    await screen.click(button(text.connectAction));
    await screen.click(button(credentialMessages.continue));
    await wallet.create();
    await wallet.go("/receive");
    await screen.click(withText("summary", text.address.title));
    await screen.find(withText("li", text.address.setFog("None")));
    await device.press("left", "left", "both", "left", "both", "left", "left", "both");
    expect(await page.locator(".device-screens pre").first().textContent()).toBe(
      device.screen.slice(1).join("\n"),
    );
    await wallet.go("/");
    expect([usb.choosers, await hasCachedTransport()]).toEqual([2, true]);

    // Without the device, the wallet opens and receives, but does not count funds that it cannot verify.
    usb.device = undefined;
    await page.reload();
    await wallet.unlock();
    await wallet.getTestFunds();
    await screen.find(notice(text.unverified("100 MOB")));
    await screen.find(withText("summary", home.updatedJustNow));
    expect([(await wallet.home()).balances, usb.choosers]).toEqual([{ MOB: "0" }, 2]);
    usb.device = device.connect;
    await screen.click(button(text.verify));
    await wallet.home("the verified balance", ({ balances }) => balances.MOB === "100");

    await using other = await apps.newVisitor({ serviceWorkers: "block" });
    const payee = await WalletPage.open(chromiumDriver(await other.newPage()), apps.wallet);
    await payee.create();
    const address = await payee.address();
    const review = async () => {
      await wallet.enterPayment(address, "30");
      await screen.click(button(pay.continue));
    };
    await review();
    const expectFailure = async (reason: keyof typeof transferMessages.failures) => {
      await screen.find(notice(transferMessages.failures[reason]));
      expect([await screen.has(notice(text.notSent)), usb.isOpen]).toEqual([true, false]);
      await screen.click(button(spendMessages.tryAgain));
    };
    const confirm = () => screen.click(button(text.confirm));

    device.isLocked = true;
    await confirm();
    await expectFailure("deviceLocked");
    device.isLocked = false;
    device.openApp("Bitcoin");
    await confirm();
    await expectFailure("deviceWrongApp");
    device.openApp("MobileCoin");
    usb.device = simulatedLedgerDevice({ mnemonic: generateMnemonic() }).connect;
    await confirm();
    await expectFailure("deviceWrongAccount");
    usb.device = device.connect;
    const endings = {
      deviceRejected: async () => {
        device.answers.transaction = "reject";
      },
      deviceCanceled: () => screen.click(button(text.cancel)),
      deviceNotConnected: async () => {
        device.answers.transaction = "approve";
        device.unplug(5);
      },
    };
    for (const reason of ["deviceRejected", "deviceCanceled", "deviceNotConnected"] as const) {
      device.answers.transaction = "wait";
      await confirm();
      await screen.find(notice(text.prompts.approveTransaction));
      await endings[reason]();
      await expectFailure(reason);
    }
    const untouched = await wallet.home();
    expect([untouched.balances, untouched.payments]).toEqual([{ MOB: "100" }, []]);

    // The account has a single output, so this payment would fail if a failed attempt had reserved it.
    device.plugIn();
    await wallet.lock();
    await wallet.unlock();
    await review();
    await confirm();
    await wallet.waitForStatus("confirmed");
    const view = await wallet.home("the change", ({ balances }) => balances.MOB === "69.9996");
    expect([view.hasAlarm, view.payments, usb.choosers]).toEqual([false, [], 2]);
    await payee.home("the payment", ({ balances }) => balances.MOB === "30");

    for (const path of ["/gifts/new", "/pay/swap", "/settings/signing"]) {
      await wallet.go(path);
      await screen.find(withText("main", text.unavailable));
    }
  });

  test("explains a browser without WebHID, is added next to another account and pays after a restore", async () => {
    await using visitor = await apps.newVisitor({ serviceWorkers: "block" });
    const page = await visitor.newPage();
    const wallet = await WalletPage.open(chromiumDriver(page), apps.wallet);
    const { screen } = wallet;
    // Chromium's own WebHID rejects this call if the site's headers disable it.
    expect((await page.reload())?.headers()).toHaveProperty("permissions-policy");
    expect(await page.evaluate("navigator.hid.getDevices()")).toEqual([]);
    await page.evaluate("delete Navigator.prototype.hid");
    await screen.click(button(text.connect));
    await screen.find(notice(text.unsupported));

    const usb = await UsbPort.attach(visitor);
    usb.device = simulatedLedgerDevice({ mnemonic: generateMnemonic() }).connect;
    await page.reload();
    await wallet.create();
    await wallet.go("/settings/accounts/add");
    await screen.type(byRole("textbox", accounts.name), "Savings");
    await screen.click(button(text.connect));
    await screen.click(withText("summary", text.options.title));
    await screen.type(byRole("textbox", text.options.index), "2");
    await page.getByLabel(text.options.fog).click();
    await screen.click(button(text.connectAction));
    await page.getByLabel(syncMessages.scanStart.label).selectOption("new");
    await screen.click(button(credentialMessages.continue));
    await screen.find(withText(".account-switch-name", "Savings"));
    await wallet.getTestFunds();
    await wallet.home("the balance", ({ balances }) => balances.MOB === "100");

    await wallet.go("/settings/accounts");
    const download = page.waitForEvent("download");
    await screen.click(button(credentialMessages.downloadBackup));
    await using other = await apps.newVisitor({ serviceWorkers: "block" });
    (await UsbPort.attach(other)).device = usb.device;
    const otherPage = await other.newPage();
    const restored = await WalletPage.open(chromiumDriver(otherPage), apps.wallet);
    await chooseRestoreFile(otherPage, readFileSync(await (await download).path()));
    await enterPassword(otherPage);
    await unlocked(otherPage);
    await restored.selectAccount("Savings");
    await restored.screen.click(button(text.verify));
    await restored.home("the restored balance", ({ balances }) => balances.MOB === "100");
    expect(addressOfPrintable(await restored.address())?.fogReportUrl).toMatch(/fog:/);
    await restored.enterPayment(await restored.address(), "1");
    await restored.screen.click(button(pay.continue));
    await restored.screen.click(button(text.confirm));
    await restored.waitForStatus("confirmed");
  });
});
