import { generateMnemonic } from "@mobilecoin-ts/account";
import { commandDevnet, type NetworkCommand } from "@mobilecoin-ts/devnet";
import { stopDevnet } from "@mobilecoin-ts/devnet/internal";
import { formatAmount, localNetwork, openWallet } from "@mobilecoin-ts/sdk";
import axe from "axe-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { findChromium } from "../../../scripts/find-program.ts";
import { RunningApps } from "../../testkit/apps/running-apps.ts";
import { WalletPage } from "../../testkit/apps/wallet-page.ts";
import { chromiumDriver } from "../../testkit/browser/chromium.ts";
import { pasteInto } from "../../testkit/browser/typing.ts";
import { startMobilecoin } from "../../testkit/cli/mobilecoin.ts";
import { findFreeBasePort } from "../../testkit/network/base-port.ts";
import { NETWORK_READY } from "../../testkit/package/quick-start.ts";
import { TourPage } from "./tour-page.ts";

const chromiumPath = findChromium();

describe.skipIf(chromiumPath === undefined)("the devnet's tour", () => {
  let apps: RunningApps;
  let portFlags: string[];
  const command = (sent: NetworkCommand) => commandDevnet(apps.dataDir, sent);
  const open = async () => TourPage.open(await apps.newVisitor(), apps.wallet);

  beforeAll(async () => {
    portFlags = ["--base-port", String(await findFreeBasePort())];
    apps = await RunningApps.start(chromiumPath ?? "", portFlags);
  });
  afterAll(() => apps[Symbol.asyncDispose]());

  test("works by keyboard, and is accessible in both themes and at a phone's width", async () => {
    await using tour = await open();
    const { page } = tour;
    await page.evaluate(axe.source);
    const check = async () => {
      for (const colorScheme of ["light", "dark"] as const) {
        for (const width of [1280, 320]) {
          await page.emulateMedia({ colorScheme });
          await page.setViewportSize({ width, height: 720 });
          expect(await page.evaluate("axe.run().then(({ violations }) => violations)")).toEqual([]);
          expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
        }
      }
    };
    await check();

    for (const name of ["Wallet", "Explorer", "Faucet", "network.json", "Send 12.5\u00a0MOB"]) {
      await page.keyboard.press("Tab");
      expect(await page.locator(":focus").textContent()).toBe(name);
    }
    await page.keyboard.press("Enter");
    expect(await tour.finish()).toBe("12.5 MOB");
    expect(await page.locator(":focus").textContent()).toMatch(/^Send/);
    await check();
  });

  test("keeps its balances after a reload, and works next to a second tab and the web wallet", async () => {
    await using visitor = await apps.newVisitor();
    const wallet = await WalletPage.open(chromiumDriver(await visitor.newPage()), apps.wallet);
    await wallet.create();
    const first = await TourPage.open(visitor, apps.wallet);
    const second = await TourPage.open(visitor, apps.wallet);
    expect(await Promise.all([first.pay(), second.pay()])).toEqual(["12.5 MOB", "12.5 MOB"]);

    await first.page.reload();
    expect(await first.readBalances()).toEqual(["87.4996 MOB", "12.5 MOB"]);
    expect(await first.readStates()).toBe("done done done done done done");
    expect(await first.pay()).toBe("25 MOB");
  });

  test("names the service that delays the faucet", async () => {
    await using tour = await open();
    await command({ command: "fail-fog", fault: "ingest-outage" });
    await tour.button.click();
    await tour.phone("Alice").getByText("Waiting for Fog ingest").waitFor();
    await command({ command: "heal" });
    expect(await tour.finish()).toBe("12.5 MOB");
  });

  test("reports a failing faucet on Alice's phone, and blames no validator", async () => {
    await using tour = await open();
    await tour.page.route("**/faucet", (route) => route.abort());
    await tour.button.click();
    await tour.phone("Alice").getByText("Waiting for the faucet:").waitFor();
    expect(await tour.readStates()).not.toContain("waiting");
    await tour.page.unroute("**/faucet");
    expect(await tour.finish()).toBe("12.5 MOB");
  });

  test("waits for a Fog report that passes attestation", async () => {
    await using tour = await open();
    await tour.pay();
    await command({ command: "fail-fog", fault: "wrong-measurement" });
    // A reload discards the cached report.
    await tour.page.reload();
    await tour.button.click();
    await tour.step("report").getByText("Waiting for Fog report:").waitFor();
    await command({ command: "heal" });
    expect(await tour.finish()).toBe("25 MOB");
    expect(await tour.step("report").textContent()).toContain("to Alice");
  });

  test("pays any address from the faucet's form", async () => {
    await using page = await (await apps.newVisitor()).newPage();
    await page.goto(new URL("/faucet", apps.wallet).href);
    const network = await localNetwork({ url: apps.wallet });
    await using wallet = await openWallet({ network, account: generateMnemonic() });
    const submit = async (address: string) => {
      await pasteInto(page.getByLabel("Address"), address);
      await page.getByRole("button", { name: "Get coins" }).click();
    };
    await submit("<b>");
    await page.getByText("This is not a complete MobileCoin address.").waitFor();
    await submit(` ${wallet.address} `);
    await page.getByText(/^Paid:/).waitFor();
    expect(formatAmount((await wallet.sync()).amounts().total)).toBe("100 MOB");
  });

  test("recovers from a revert and from a fresh devnet without a reload", async () => {
    await command({ command: "snapshot", name: "start" });
    await using tour = await open();
    await tour.pay();
    await using explorer = await (await apps.newVisitor()).newPage();
    await explorer.goto(new URL("/explorer/", apps.wallet).href);
    const live = explorer.getByText("Live", { exact: true });
    await live.waitFor();
    const readLatest = async () => Number(await explorer.locator(".chain-stats-block").textContent());
    const latest = await readLatest();

    await command({ command: "revert", name: "start" });
    await explorer.getByText("The chain has changed").waitFor();
    await live.waitFor();
    // The faucet's block and the payment's are gone.
    expect(await readLatest()).toBe(latest - 2);
    await tour.pay();
    expect(await tour.phone("Bob").getByText("Received").count()).toBe(1);
    expect(await tour.readBalances()).toEqual(["87.4996 MOB", "12.5 MOB"]);

    await stopDevnet(apps.dataDir);
    await tour.button.click();
    await tour.page.getByText(/^Waiting for Fog \w+.*: the devnet is not responding/).waitFor();
    const flags = [
      "--fresh",
      "--nodes",
      "1",
      "--no-wallet-service",
      "--data-dir",
      apps.dataDir,
      ...portFlags,
    ];
    await using fresh = startMobilecoin(["devnet", ...flags]);
    await fresh.says(NETWORK_READY);
    await tour.finish();
    expect(await tour.readBalances()).toEqual(["87.4996 MOB", "12.5 MOB"]);
  });
});
