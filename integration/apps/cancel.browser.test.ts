import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import { findChromium } from "../../scripts/find-program.ts";
import { RunningApps } from "../../testkit/apps/running-apps.ts";
import { WalletPage } from "../../testkit/apps/wallet-page.ts";
import { chromiumDriver } from "../../testkit/browser/chromium.ts";
import { startBlockingProxy } from "./blocking-proxy.ts";

const chromiumPath = findChromium();

/** Matches the URL of every call to a node or to Fog, but not the wallet's own files. */
const ANY_CALL = /\/[\w.]+\.\w+\/[A-Z]\w+$/;

test.skipIf(chromiumPath === undefined)(
  "a payment that is stopped offline stays stopped in two tabs and across a reload, and is canceled later",
  async () => {
    await using apps = await RunningApps.start(chromiumPath ?? "");
    using proxy = await startBlockingProxy();
    const visitor = await apps.newVisitor({ serviceWorkers: "block", proxy: { server: proxy.url } });
    const sender = await WalletPage.open(chromiumDriver(await visitor.newPage()), apps.wallet);
    await sender.create();
    await sender.getTestFunds();
    const lostProposals = proxy.block(/\/ClientTxPropose$/);
    const payee = encodePrintable({ kind: "publicAddress", address: AccountKey.random().defaultSubaddress });
    await sender.review(payee, "7");
    await sender.confirm();
    await sender.waitForStatus("pending", "delayed");

    // The first tab keeps retrying the payment while the second one stops it.
    const outage = proxy.block(ANY_CALL);
    const page = await visitor.newPage();
    const button = (name: string) => page.getByRole("button", { name, exact: true });
    const wallet = await WalletPage.open(chromiumDriver(page), apps.wallet);
    const unlock = async () => (await wallet.isLocked()) && wallet.unlock();
    await unlock();
    // The button moves when the payment becomes delayed, so a click could miss it.
    await button("Cancel payment").press("Enter");
    await button("Close").click();
    await page.reload();
    await unlock();
    await wallet.waitForStatus("pending", "delayed");
    await button("Cancel payment").press("Enter");
    await button("Stop payment").click();
    await sender.waitForStatus("stopped");
    await button("Finish canceling").click();
    await page.getByRole("dialog").getByText("can’t reach the network").waitFor();
    await page.reload();
    await unlock();
    await page.getByText("You stopped this payment").waitFor();

    // Both tabs sync a new block, in which time a retry would have paid the recipient.
    outage[Symbol.dispose]();
    lostProposals[Symbol.dispose]();
    await sender.getTestFunds();
    for (const tab of [sender, wallet]) {
      const { payments } = await tab.home("the second deposit", ({ activity }) => activity.length >= 2);
      expect(payments.map(({ status }) => status)).toEqual(["stopped"]);
    }

    await button("Finish canceling").click();
    await button("Pay fee and cancel").click();
    for (const tab of [sender, wallet]) await tab.waitForStatus("canceled");
    const { balances } = await wallet.home("the cancellation", ({ activity }) => activity.length >= 3);
    expect(balances).toMatchObject({ MOB: "199.9996" });
  },
);
