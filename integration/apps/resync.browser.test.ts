import { commandDevnet } from "@mobilecoin-ts/devnet";
import { expect, test } from "vitest";
import { findChromium } from "../../scripts/find-program.ts";
import { RunningApps } from "../../testkit/apps/running-apps.ts";
import { WalletPage } from "../../testkit/apps/wallet-page.ts";
import { chromiumDriver } from "../../testkit/browser/chromium.ts";
import { startBlockingProxy } from "./blocking-proxy.ts";

const chromiumPath = findChromium();

test.skipIf(chromiumPath === undefined)(
  "after a revert, a wallet resyncs on a devnet without resending a payment, and asks first elsewhere",
  async () => {
    await using apps = await RunningApps.start(chromiumPath ?? "");
    using proxy = await startBlockingProxy();
    const fund = (to: string, mob: bigint) =>
      commandDevnet(apps.dataDir, { command: "pay", to, amount: mob * 10n ** 12n, tokenId: 0n });
    const waitForBalance = (wallet: WalletPage, mob: string) =>
      wallet.home(`${mob} MOB`, ({ balances }) => balances.MOB === mob);
    const openPage = async () =>
      (await apps.newVisitor({ serviceWorkers: "block", proxy: { server: proxy.url } })).newPage();

    const localPage = await openPage();
    const local = await WalletPage.open(chromiumDriver(localPage), apps.wallet);
    await local.create();
    const remotePage = await openPage();
    // A description with any other node address is not a local devnet's.
    const description = await (await fetch(new URL("../network.json", apps.wallet))).text();
    const body = description.replaceAll("insecure-mc://localhost:", "insecure-mc://127.0.0.1:");
    await remotePage.route("**/network.json", (route) => route.fulfill({ body }));
    const remote = await WalletPage.open(chromiumDriver(remotePage), apps.wallet);
    await remote.create();
    const payee = await remote.address();

    await fund(await local.address(), 100n);
    await waitForBalance(local, "100");
    await commandDevnet(apps.dataDir, { command: "snapshot", name: "funded" });
    const lostProposals = proxy.block(/\/ClientTxPropose$/);
    await local.review(payee, "7");
    await local.confirm();
    await local.waitForStatus("pending", "delayed");
    await fund(await local.address(), 20n);
    await fund(payee, 30n);
    await local.home("the second deposit", ({ activity }) => activity.length === 2);
    await waitForBalance(remote, "30");

    await commandDevnet(apps.dataDir, { command: "revert", name: "funded" });
    expect((await waitForBalance(local, "100")).payments).toEqual([]);
    lostProposals[Symbol.dispose]();
    await local.go("/history");
    await localPage.getByText("Payments before the resync").click();
    expect(await localPage.locator("details[open]").textContent()).toMatch(/resync7\sMOB/);

    await fund(payee, 2n);
    await fund(payee, 3n);
    const resync = remotePage.getByRole("button", { name: "Resync" });
    await resync.waitFor();
    await remotePage.reload();
    await remote.unlock();
    await resync.click();
    await waitForBalance(remote, "5");
  },
);
