import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { messages as activityMessages } from "../../../apps/wallet/src/activity/messages.ts";
import { STORAGE_KEYS } from "../../../apps/wallet/src/browser/local-storage.ts";
import { messages as contacts } from "../../../apps/wallet/src/contacts/messages.ts";
import { messages as credentialMessages } from "../../../apps/wallet/src/credentials/messages.ts";
import { messages as home } from "../../../apps/wallet/src/home/messages.ts";
import { messages as amounts } from "../../../apps/wallet/src/pay/amount/messages.ts";
import { messages as pay } from "../../../apps/wallet/src/pay/messages.ts";
import { messages as start } from "../../../apps/wallet/src/start/messages.ts";
import { findChromium } from "../../../scripts/find-program.ts";
import { RunningApps } from "../../testkit/apps/running-apps.ts";
import { byRole, containing } from "../../testkit/apps/screen.ts";
import { PASSWORD, WalletPage } from "../../testkit/apps/wallet-page.ts";
import { chromiumDriver } from "../../testkit/browser/chromium.ts";
import { Keyboard } from "./keyboard.ts";

/** The payment's row in the recipient's activity. */
const VERIFIED_PAYMENT = byRole(
  "link",
  new RegExp(`Alice ${activityMessages.verifiedSender} .*\\+12\\.5 MOB`),
);
const chromiumPath = findChromium();
const summary = (pattern: RegExp) => ({ css: ".gift-summary", name: pattern.source });

// These checks need Chromium's automation features. journeys.ts covers the main journeys in every engine.
describe("a new user's first minutes with the web wallet on a local network", () => {
  if (chromiumPath === undefined) {
    test.skip("no Chromium found (set CHROMIUM_PATH)", () => {});
    return;
  }
  let apps: RunningApps;
  let alice: { readonly page: Page; readonly wallet: WalletPage };
  let bob: typeof alice;
  /** The host names requested by pages, workers and service workers. */
  const requestedHosts = new Set<string>();

  const visit = async () => {
    const visitor = await apps.newVisitor();
    visitor.on("request", (request) => requestedHosts.add(new URL(new URL(request.url()).origin).hostname));
    const page = await visitor.newPage();
    return { page, wallet: await WalletPage.open(chromiumDriver(page), apps.wallet) };
  };

  beforeAll(async () => {
    apps = await RunningApps.start(chromiumPath);
    [alice, bob] = await Promise.all([visit(), visit()]);
    await bob.wallet.create();
  });
  afterAll(() => apps?.[Symbol.asyncDispose]());

  test("creates a wallet, gets test funds and sends a payment using only the keyboard", async () => {
    const { screen } = alice.wallet;
    const keyboard = new Keyboard(alice.page, screen);
    await keyboard.type(credentialMessages.password, PASSWORD);
    await keyboard.type(credentialMessages.confirmPassword, PASSWORD);
    await keyboard.press(start.createWallet);
    await keyboard.press(home.faucetRequest);
    await screen.find(byRole("link", containing("+100 MOB")));

    await keyboard.press(home.send);
    await keyboard.paste(pay.to, await bob.wallet.address());
    await keyboard.type(amounts.amount, "12.5");
    await keyboard.press(pay.continue);
    await keyboard.hold(pay.holdToSend("12.5 MOB"));
    await alice.wallet.waitForStatus("confirmed");
  });

  test("names a verified sender once they are saved as a contact", async () => {
    const { screen } = bob.wallet;
    await bob.wallet.go("/people/add");
    await screen.type(byRole("textbox", contacts.name), "Alice");
    await screen.paste(byRole("textbox", contacts.address), await alice.wallet.address());
    await screen.click(byRole("button", contacts.save));
    await screen.find(byRole("heading", "Alice"));
    await bob.wallet.go("/");
    await screen.find(VERIFIED_PAYMENT);
  });

  test("opens offline and shows its activity", async () => {
    await bob.page.evaluate(() => navigator.serviceWorker.ready);
    await bob.page.context().setOffline(true);
    await bob.page.reload();
    await bob.wallet.unlock();
    await bob.wallet.screen.find(VERIFIED_PAYMENT);
    await bob.page.context().setOffline(false);
  });

  test("deletes all of its own data and no other app's data", async () => {
    await bob.page.evaluate(() => {
      localStorage.setItem("explorer-api", "https://explorer.example/api/v1");
      indexedDB.open("other-app");
    });
    await bob.wallet.go("/settings/accounts/erase");
    await bob.page.getByRole("checkbox").click();
    await Promise.all([bob.page.waitForEvent("load"), bob.wallet.confirm()]);
    await bob.wallet.screen.find(byRole("button", start.createWallet));
    const remaining = await bob.page.evaluate(async () => ({
      keys: Object.keys(localStorage),
      databases: (await indexedDB.databases()).map(({ name }) => name).sort(),
    }));
    // After the restart, the wallet has reloaded its network configuration and has an empty vault.
    expect(remaining).toEqual({
      keys: expect.arrayContaining(["explorer-api"]),
      databases: ["mobilecoin-vault", "other-app"],
    });
    expect(remaining.keys).not.toContain(STORAGE_KEYS.account);
  });

  test("contacts only its own server and the network's services", async () => {
    expect([...requestedHosts]).toEqual([new URL(apps.wallet).hostname]);

    let requests = 0;
    const otherServer = createServer((_, response) => {
      requests++;
      response.writeHead(200, { "access-control-allow-origin": "*" }).end();
    });
    await new Promise<void>((resolve) => otherServer.listen(0, "127.0.0.1", resolve));
    const url = `http://127.0.0.1:${(otherServer.address() as AddressInfo).port}/`;
    const tryFetch = (address: string) =>
      fetch(address).then(
        () => "allowed",
        () => "blocked",
      );
    const workers = alice.page.workers();
    expect(workers).not.toEqual([]);
    const outcomes = [
      alice.page.evaluate(tryFetch, url),
      ...workers.map((worker) => worker.evaluate(tryFetch, url)),
    ];
    expect(new Set(await Promise.all(outcomes))).toEqual(new Set(["blocked"]));
    expect(requests).toBe(0);
    otherServer.close();
  });

  test("a gift link shows the gift before onboarding and unlocking", async () => {
    await using sending = await apps.newVisitor({ permissions: ["clipboard-read", "clipboard-write"] });
    await using receiving = await apps.newVisitor({ serviceWorkers: "block" });
    const sender = await WalletPage.open(chromiumDriver(await sending.newPage()), apps.wallet);
    await sender.create();
    await sender.getTestFunds();
    await sender.go("/gifts/new");
    await sender.screen.type(byRole("textbox", "Amount"), "5");
    await sender.screen.click(byRole("button", "Review"));
    await sender.confirm();
    await sender.screen.click(byRole("button", "Copy link"));
    await sender.screen.find(byRole("button", "Copied"));
    const link = await sender.screen.driver.evaluate(() => navigator.clipboard.readText(), null);
    const code = /#\/gifts\/take\?code=(\w+)$/.exec(link)?.[1] ?? "";

    const requests: string[] = [];
    receiving.on("request", (request) => requests.push(request.url().split("#")[0] ?? ""));
    const recipient = await WalletPage.open(chromiumDriver(await receiving.newPage()), link);
    await recipient.screen.find(summary(/^5 ?MOB Ready to claim/));
    await recipient.screen.click(byRole("button", "Create wallet"));
    await recipient.create();
    await recipient.screen.find(byRole("button", "Claim gift"));

    // Release 0.2 shared gifts as Send links.
    await recipient.screen.driver.goto("about:blank");
    await recipient.screen.driver.goto(`${apps.wallet}#/pay?code=${code}`);
    await recipient.screen.find(summary(/^5 ?MOB Ready to claim/));
    await recipient.screen.click(byRole("button", "Unlock wallet"));
    expect(await recipient.isLocked()).toBe(true);
    expect(await recipient.screen.all({ css: ".notice" })).toEqual([]);
    await recipient.unlock();

    // The tab closes while the claim waits for the network.
    await recipient.screen.first({ claim: byRole("button", "Claim gift") });
    await receiving.route("**/*", (route) =>
      route.request().method() === "POST" ? undefined : route.fallback(),
    );
    await recipient.screen.click(byRole("button", "Claim gift"));
    await recipient.go("/");
    await recipient.screen.find({ css: ".outbox-item:has([data-status=sending])", name: "Gift claim" });
    await recipient.screen.driver.goto("about:blank");
    await receiving.unrouteAll();
    await recipient.screen.driver.goto(apps.wallet);
    await recipient.unlock();
    await recipient.screen.find({ css: "[data-status=interrupted]" });
    await recipient.go(link);
    await recipient.screen.click(byRole("button", "Claim gift"));
    await recipient.screen.find({ css: "[data-status=confirmed]" });
    await recipient.home();
    await recipient.screen.gone({ css: "[data-status=interrupted]" });

    await sender.screen.find(summary(/Claimed$/));
    expect(requests.filter((url) => url.includes(code))).toEqual([]);
  });
});
