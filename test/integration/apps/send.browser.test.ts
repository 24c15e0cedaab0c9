import { AccountKey, encodePrintable, readPrintable } from "@mobilecoin-ts/account";
import { commandDevnet } from "@mobilecoin-ts/devnet";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { CONFIRMED_PREFIX } from "../../../apps/wallet/src/browser/local-storage.ts";
import { VAULT_DATABASE } from "../../../apps/wallet/src/vault/stored-vault.ts";
import { findChromium } from "../../../scripts/find-program.ts";
import { RunningApps } from "../../testkit/apps/running-apps.ts";
import { PASSWORD, WalletPage } from "../../testkit/apps/wallet-page.ts";
import { chromiumDriver } from "../../testkit/browser/chromium.ts";
import { pasteInto, typeInto } from "../../testkit/browser/typing.ts";
import { mobilecoinHere } from "../../testkit/cli/mobilecoin.ts";
import { startBlockingProxy } from "./blocking-proxy.ts";

const chromiumPath = findChromium();

/** Matches the URL of every call to a node or to Fog, but not the wallet's own files. */
const ANY_CALL = /\/[\w.]+\.\w+\/[A-Z]\w+$/;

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

describe.skipIf(chromiumPath === undefined)("payments in the web wallet", () => {
  let apps: RunningApps;
  beforeAll(async () => {
    apps = await RunningApps.start(chromiumPath ?? "");
  });
  afterAll(() => apps?.[Symbol.asyncDispose]());

  test("after a reload just after Confirm, says that nothing was sent only while the store proves it", async () => {
    await using visitor = await apps.newVisitor({ serviceWorkers: "block" });
    const page = await visitor.newPage();
    const wallet = await WalletPage.open(chromiumDriver(page), apps.wallet);
    await wallet.create();
    await wallet.getTestFunds();
    await wallet.review(await wallet.address(), "1");
    // The payment cannot be built without the network.
    await visitor.route(ANY_CALL, () => {});
    await wallet.confirm();
    await page.waitForFunction(
      (prefix) => Object.keys(localStorage).some((key) => key.startsWith(prefix)),
      CONFIRMED_PREFIX,
    );
    await page.reload();
    await visitor.unrouteAll();
    await wallet.unlock();
    await page.getByText("This payment stopped before it was sent").waitFor();
    expect(page.url()).toContain("#/pay/status/");

    await page.reload();
    await page.evaluate(async (vault) => {
      for (const { name = vault } of await indexedDB.databases())
        if (name !== vault) indexedDB.deleteDatabase(name);
    }, VAULT_DATABASE);
    await wallet.unlock();
    await page.getByText("The wallet can’t tell whether this payment went through").waitFor();
  });

  test("offers the devnet's account devnet-1 as a test recipient, and logs no CORS error", async () => {
    await using visitor = await apps.newVisitor({ serviceWorkers: "block" });
    const page = await visitor.newPage();
    const logged: string[] = [];
    page.on("console", (message) => logged.push(message.text()));
    const wallet = await WalletPage.open(chromiumDriver(page), apps.wallet);
    await wallet.create();
    await wallet.getTestFunds();
    await wallet.go("/pay");
    await page.getByRole("button", { name: /devnet-1/ }).click();
    await typeInto(page.getByRole("textbox", { name: "Amount", exact: true }), "1");
    await wallet.submitForReview();
    await wallet.confirm();
    await wallet.waitForStatus("confirmed");

    const { out } = await mobilecoinHere(["activity", "devnet-1", "--data-dir", apps.dataDir]);
    expect(out).toMatch(/received +1 MOB/);
    expect(logged.filter((text) => text.includes("CORS"))).toEqual([]);
  });

  test("enters each token's maximum after Max, and promises no privacy from simulated enclaves", async () => {
    await using visitor = await apps.newVisitor({ serviceWorkers: "block" });
    const page = await visitor.newPage();
    const amount = page.getByRole("textbox", { name: "Amount", exact: true });
    const token = page.getByRole("combobox", { name: "Token" });
    const wallet = await WalletPage.open(chromiumDriver(page), apps.wallet);
    await wallet.create();
    const to = await wallet.address();
    // The first payment adds a notice to the page, which would move the faucet's button.
    await wallet.getTestFunds();
    await commandDevnet(apps.dataDir, { command: "pay", to, amount: 7_000_000n, tokenId: 1n });
    await wallet.enterPayment(to, "1");
    await token.waitFor();
    await page.getByRole("button", { name: "Max", exact: true }).click();
    await expect.poll(() => amount.inputValue()).toBe("99.9996");
    await token.selectOption("eUSD");
    await expect.poll(() => amount.inputValue()).toMatch(/^6\.99\d+$/);

    await page.getByRole("button", { name: "Continue", exact: true }).click();
    await page.getByText("Who can see this payment").click();
    const servers = page.getByRole("heading", { name: "Servers" }).locator("..");
    expect(await servers.textContent()).toMatch(/which coins you spend.*no secure enclaves/s);
    expect(await servers.textContent()).not.toContain("Can’t see");

    await page.goBack();
    await token.selectOption("MOB");
    await expect.poll(() => amount.inputValue()).toBe("99.9996");
    await typeInto(amount, "5");
    await token.selectOption("eUSD");
    await page.getByText(/6\.998976\seUSD available/).waitFor();
    expect(await amount.inputValue()).toBe("5");
  });

  test("merges small outputs for a swap, keeps each form's input after Back, and funds a gift with Max", async () => {
    await using makerVisitor = await apps.newVisitor({ serviceWorkers: "block" });
    const maker = await WalletPage.open(chromiumDriver(await makerVisitor.newPage()), apps.wallet);
    await maker.create();
    const fund = (to: string, amount: bigint, tokenId: bigint) =>
      commandDevnet(apps.dataDir, { command: "pay", to, amount, tokenId });
    await fund(await maker.address(), 7_000_000n, 1n);

    await using visitor = await apps.newVisitor({ serviceWorkers: "block" });
    const page = await visitor.newPage();
    const button = (name: string) => page.getByRole("button", { name, exact: true });
    const field = (name: string) => page.getByRole("textbox", { name, exact: true });
    const mergePage = page.getByRole("heading", { name: "Merge funds first" });
    const wallet = await WalletPage.open(chromiumDriver(page), apps.wallet);
    await wallet.create();
    const address = await wallet.address();
    for (let count = 0; count < 18; count++) await fund(address, 10n ** 12n, 0n);
    await wallet.home("18 MOB", ({ balances }) => balances.MOB === "18");

    await wallet.reviewGift("2");
    await page.goBack();
    await page.getByRole("dialog").waitFor({ state: "hidden" });
    expect(await field("Amount").inputValue()).toBe("2");

    const expectBackToKeep = async (name: string, text: string) => {
      await typeInto(field(name), text);
      for (const goBack of [() => page.getByRole("link", { name: "Back" }).click(), () => page.goBack()]) {
        await button("Review").click();
        await mergePage.waitFor();
        await goBack();
        expect(await field(name).inputValue()).toBe(text);
      }
    };
    await expectBackToKeep("Amount", "17.5");
    await wallet.go("/pay/swap/new");
    await typeInto(field("You receive"), "3");
    await expectBackToKeep("You give", "17.5");

    await wallet.go(await maker.createOffer("2", "17.5"));
    await button("Review").click();
    await mergePage.waitFor();
    await page.goBack();
    await button("Review").click();
    await button("Merge funds").click();
    await wallet.waitForReview();
    await wallet.confirm();
    await wallet.waitForStatus("confirmed");
    await wallet.home("the swap", ({ balances }) => balances.eUSD === "1.998976");
    await maker.home("the swap", ({ balances }) => balances.MOB === "17.5");

    await wallet.go("/gifts/new");
    const token = page.getByRole("combobox", { name: "Token" });
    await token.selectOption("eUSD");
    await button("Max").click();
    expect(await field("Amount").inputValue()).toBe("1.997952");
    await token.selectOption("MOB");
    await wallet.submitForReview();
    await wallet.confirm();
    const { link } = await wallet.shareGift();
    await wallet.home("no MOB", ({ balances }) => (balances.MOB ?? "0") === "0");
    await (await maker.reviewClaim(link))?.();
    // The merge, the gift and the claim each cost 0.0004 MOB.
    await maker.home("the gift", ({ balances }) => balances.MOB === "17.9988");
  });

  test("sends a fiat amount to another of the user's accounts, behind the password threshold, and cancels a payment", async () => {
    using proxy = await startBlockingProxy();
    await using visitor = await apps.newVisitor({ serviceWorkers: "block", proxy: { server: proxy.url } });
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
    await typeInto(page.getByLabel("Account name"), "Savings");
    await button("Create account").click();
    await page.waitForURL(({ hash }) => !hash.endsWith("/add"));
    await wallet.getTestFunds();
    await wallet.go("/settings/lock");
    await page.getByLabel("Require password for large payments").click();
    await typeInto(page.getByLabel("Large payment threshold"), "10");
    await button("Save amount").click();
    await button("Save amount").waitFor({ state: "detached" });

    await wallet.go("/pay");
    await page.getByRole("region", { name: "Your accounts" }).getByRole("button").click();
    await typeInto(amount, "100.");
    await page.getByText("Not enough left for the network fee").waitFor();
    expect(await button("Continue").isDisabled()).toBe(true);

    const to = page.getByRole("textbox", { name: "To", exact: true });
    const note = page.getByRole("textbox", { name: /^Note/ });
    const ownAccount = page.getByRole("region", { name: "Your accounts" }).getByRole("button");
    await typeInto(note, "Rent");
    for (const [back, forward] of [
      [() => page.getByRole("link", { name: "Back" }).click(), button("Continue")],
      [() => page.goBack(), ownAccount],
    ] as const) {
      await back();
      expect(await to.inputValue()).toBe(address);
      await forward.click();
      expect([await amount.inputValue(), await note.inputValue()]).toEqual(["100.", "Rent"]);
    }
    await wallet.home("100 MOB", ({ balances }) => balances.MOB === "100");
    await wallet.go("/pay");
    expect(await to.inputValue()).toBe("");
    await ownAccount.click();
    expect([await amount.inputValue(), await note.inputValue()]).toEqual(["", ""]);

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
    await typeInto(amount, "5");
    await page.getByText("20 MOB (test funds, no real value)").waitFor();
    expect(priceRequests).toEqual([
      "https://api.coingecko.com/api/v3/simple/price?ids=mobilecoin&vs_currencies=gbp&include_last_updated_at=true",
    ]);

    await button("Continue").click();
    await button("Hold to send 20 MOB").waitFor();
    await page.goBack();
    await button("Enter in MOB").waitFor();
    expect(await amount.inputValue()).toBe("5");
    await wallet.submitForReview();
    await button("Show all").click();
    await expect.poll(() => page.locator(".payee-address code").textContent()).toBe(address);
    await wallet.confirm();
    const password = page.getByLabel("Password", { exact: true });
    await typeInto(password, "not the password");
    await password.press("Enter");
    await page.getByText("Incorrect password").waitFor();
    expect(page.url()).toMatch(/#\/pay\/check$/);
    await typeInto(password, PASSWORD);
    await password.press("Enter");
    await page.locator("[data-status=confirmed]").waitFor();

    // A requested amount is fixed until the user chooses to change it.
    const own = readPrintable(address);
    if (own.kind !== "publicAddress") throw new Error(`expected an address, got ${own.kind}`);
    const request = { address: own.address, value: 2n * 10n ** 12n, tokenId: 0n, memo: "", paymentId: 7n };
    await wallet.reviewRequest(encodePrintable({ kind: "paymentRequest", request }));
    await page.getByText("Payment request for 2 MOB").waitFor();
    await page.getByRole("link", { name: "Back" }).click();
    expect(await amount.isEditable()).toBe(false);
    await button("Change amount").click();
    await typeInto(amount, "1");
    expect(await button("Max").count()).toBe(1);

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
    await typeInto(page.getByLabel("Price URL"), "https://rates.example/mob");
    await button("Load prices").click();
    await page.getByText("Restart to connect to rates.example").waitFor();
    await page.reload();
    await wallet.unlock();
    await wallet.go("/settings/rates");
    await page.getByRole("radio", { name: /^0\.25/ }).click();
    await page.getByText("1 MOB ≈ £0.25").waitFor();
  });

  test("a payment link survives a lock and a reload, and no history entry holds it after Confirm", async () => {
    await using visitor = await apps.newVisitor({ serviceWorkers: "block" });
    const page = await visitor.newPage();
    const devtools = await visitor.newCDPSession(page);
    const listHistory = async () =>
      (await devtools.send("Page.getNavigationHistory")).entries.map(({ url }) => url);
    const wallet = await WalletPage.open(chromiumDriver(page), apps.wallet);
    await wallet.create();
    const address = AccountKey.random().defaultSubaddress;
    const request = { address, value: 20n * 10n ** 12n, tokenId: 0n, memo: "<b>Order 7</b>", paymentId: 7n };
    const code = encodePrintable({ kind: "paymentRequest", request });
    const back = `return=${encodeURIComponent("https://shop.invalid/7")}`;
    const returnLink = page.getByRole("link", { name: "Return to shop.invalid" });

    // Without funds, it opens on the amount page. This visit stays in the history.
    const link = encodeURIComponent(`mob:///b58/${code}?total=${request.value}`);
    await wallet.go(`/pay?code=${link}&${back}`);
    await returnLink.waitFor();
    expect(page.url()).toContain("#/pay/amount?");
    await wallet.getTestFunds();
    await wallet.go("/settings/lock");
    await page.getByLabel("Require password for large payments").click();
    await typeInto(page.getByLabel("Large payment threshold"), "10");
    await page.getByRole("button", { name: "Save amount" }).click();
    await page.getByRole("button", { name: "Save amount" }).waitFor({ state: "detached" });

    // A Fog server that the user has not allowed keeps a request from its review.
    const foreign = { ...request, address: { ...address, fogReportUrl: "fog://fog.invalid" } };
    await wallet.go(`/pay?code=${encodePrintable({ kind: "paymentRequest", request: foreign })}`);
    await page.getByText(/fog\.invalid/).waitFor();
    expect(page.url()).toContain("#/pay/amount?");

    await wallet.go(`/pay?code=${code}&${back}`);
    for (const interrupt of [() => wallet.lock(), () => page.reload()]) {
      await wallet.waitForReview();
      await interrupt();
      await page.getByText("Unlock your wallet to review it").waitFor();
      await wallet.unlock();
    }
    await wallet.waitForReview();
    expect(await page.locator(".request-claims").textContent()).toMatch(/<b>Order 7<\/b>.*shop\.invalid/);
    expect(await page.locator("button:focus").count()).toBe(0);

    // The amount page, the review after it and the password sheet each move through the history.
    await page.getByRole("link", { name: "Back" }).click();
    await wallet.submitForReview();
    await page.goBack();
    await wallet.submitForReview();
    const whileSending = Promise.withResolvers<string[]>();
    await visitor.route(/\/ClientTxPropose$/, async (route) => {
      whileSending.resolve(await listHistory());
      await route.fallback();
    });
    await wallet.confirm();
    await wallet.enterPassword();
    await page.keyboard.press("Enter");
    const holding = (await whileSending.promise).filter((url) => url.includes(code));
    expect(holding).toEqual([expect.stringContaining("code=mob")]);
    await returnLink.waitFor();
    const status = page.url();

    await page.goForward();
    await page.waitForURL(status);
    await page.reload();
    const { entries } = await devtools.send("Page.getNavigationHistory");
    const earlier = entries.find(({ url }) => url.includes(code));
    await devtools.send("Page.navigateToHistoryEntry", { entryId: earlier?.id ?? -1 });
    await expect.poll(async () => (await listHistory()).filter((url) => url.includes(code))).toEqual([]);
    await wallet.unlock();
    await returnLink.waitFor();
    expect(page.url()).toBe(status);
  });

  test("reports a typo, finds a pasted address, and does not claim to know the result while Fog lags", async () => {
    await using visitor = await apps.newVisitor({ serviceWorkers: "block" });
    const page = await visitor.newPage();
    const wallet = await WalletPage.open(chromiumDriver(page), apps.wallet);
    await wallet.create();
    await wallet.getTestFunds();
    const payee = encodePrintable({ kind: "publicAddress", address: AccountKey.random().defaultSubaddress });
    await wallet.go("/pay");
    const to = page.getByRole("textbox", { name: "To", exact: true });
    await pasteInto(to, `${payee.slice(0, 50)}0${payee.slice(51)}`);
    await page.getByText("has a typo").waitFor();
    await pasteInto(to, `Pay me at\n${payee.slice(0, 60)}\n${payee.slice(60)}.`);
    await typeInto(page.getByRole("textbox", { name: "Amount", exact: true }), "3");
    await wallet.submitForReview();

    await commandDevnet(apps.dataDir, { command: "fail-fog", fault: "ledger-behind" });
    try {
      await wallet.confirm();
      await wallet.waitForStatus("pending", "delayed");
      await wallet.go("/");
      await page.locator(".outbox").waitFor();
      expect(await page.getByText("Updated just now").count()).toBe(0);
      await page.getByText("can’t see the result of this payment yet").waitFor();
      await page.getByText("Showing your last known balance").waitFor();
    } finally {
      await commandDevnet(apps.dataDir, { command: "heal" });
    }
    await page.getByText("Updated just now").waitFor();
  });

  test("a payment that is stopped offline stays stopped in two tabs and across a reload, and is canceled later", async () => {
    using proxy = await startBlockingProxy();
    await using visitor = await apps.newVisitor({ serviceWorkers: "block", proxy: { server: proxy.url } });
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
  });

  test("after a revert, a wallet resyncs on a devnet without resending a payment, and asks first elsewhere", async () => {
    using proxy = await startBlockingProxy();
    const fund = (to: string, mob: bigint) =>
      commandDevnet(apps.dataDir, { command: "pay", to, amount: mob * 10n ** 12n, tokenId: 0n });
    const waitForBalance = (wallet: WalletPage, mob: string) =>
      wallet.home(`${mob} MOB`, ({ balances }) => balances.MOB === mob);
    const openPage = async () =>
      (await apps.newVisitor({ serviceWorkers: "block", proxy: { server: proxy.url } })).newPage();

    await using localPage = await openPage();
    const local = await WalletPage.open(chromiumDriver(localPage), apps.wallet);
    await local.create();
    await using remotePage = await openPage();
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
  });
});
