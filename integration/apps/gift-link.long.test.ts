import { expect, test } from "vitest";
import { findChromium } from "../../scripts/find-program.ts";
import { RunningApps } from "../../testkit/apps/running-apps.ts";
import { byRole } from "../../testkit/apps/screen.ts";
import { WalletPage } from "../../testkit/apps/wallet-page.ts";
import { chromiumDriver } from "../../testkit/browser/chromium.ts";

const chromiumPath = findChromium();
const summary = (pattern: RegExp) => ({ css: ".gift-summary", name: pattern.source });

test.skipIf(chromiumPath === undefined)(
  "a gift link shows the gift before onboarding and unlocking",
  async () => {
    await using apps = await RunningApps.start(chromiumPath ?? "");
    const [sending, receiving] = [
      await apps.newVisitor({ permissions: ["clipboard-read", "clipboard-write"] }),
      await apps.newVisitor({ serviceWorkers: "block" }),
    ];
    const sender = await WalletPage.open(chromiumDriver(await sending.newPage()), apps.wallet);
    await sender.create();
    await sender.getTestFunds();
    await sender.go("/gifts/new");
    await sender.screen.fill(byRole("textbox", "Amount"), "5");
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
  },
);
