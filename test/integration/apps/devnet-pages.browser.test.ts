import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { findChromium } from "../../../scripts/find-program.ts";
import { RunningApps } from "../../testkit/apps/running-apps.ts";
import { WalletPage } from "../../testkit/apps/wallet-page.ts";
import { chromiumDriver } from "../../testkit/browser/chromium.ts";
import { pasteInto, typeInto } from "../../testkit/browser/typing.ts";

const chromiumPath = findChromium();

describe.skipIf(chromiumPath === undefined)("the pages that a devnet serves", () => {
  let apps: RunningApps;
  beforeAll(async () => {
    apps = await RunningApps.start(chromiumPath ?? "");
  });
  afterAll(() => apps?.[Symbol.asyncDispose]());

  test("the explorer loads without a failed request, and links to the tour", async () => {
    await using visitor = await apps.newVisitor({ serviceWorkers: "block" });
    const page = await visitor.newPage();
    const failed: string[] = [];
    page.on("response", (response) => response.ok() || failed.push(response.url()));
    await page.goto(apps.explorer);
    await page.getByText("Live", { exact: true }).waitFor();
    expect(failed).toEqual([]);
    const tour = page.getByRole("link", { name: "Back to the tour" });
    expect(await tour.getAttribute("href")).toBe(new URL("/", apps.explorer).href);
  });

  test("the faucet's form shows each problem at its field until the text changes", async () => {
    await using visitor = await apps.newVisitor();
    const page = await visitor.newPage();
    await page.goto(new URL("/faucet", apps.wallet).href);
    const submit = () => page.getByRole("button", { name: "Get coins" }).click();
    await submit();
    await page
      .locator(".field-error", { hasText: "Enter the address that should receive the coins." })
      .waitFor();
    await typeInto(page.getByLabel("Address"), "abc");
    expect(await page.locator(".field-error:not(:empty)").count()).toBe(0);
    await visitor.route("**/faucet", (route) => route.abort());
    await submit();
    await page.getByText("The faucet didn’t respond.").waitFor();
  });

  test("the wallet withdraws the faucet's failure when the connection returns", async () => {
    await using visitor = await apps.newVisitor({ serviceWorkers: "block" });
    const page = await visitor.newPage();
    const wallet = await WalletPage.open(chromiumDriver(page), apps.wallet);
    await wallet.create();
    const request = page.getByRole("button", { name: "Get test MOB" });
    const failure = page.getByText("Couldn’t reach the faucet");
    await request.waitFor();
    await visitor.setOffline(true);
    await request.click();
    await failure.waitFor();
    await visitor.setOffline(false);
    await failure.waitFor({ state: "detached" });

    // The browser reports no event if only the servers were unreachable.
    await visitor.route("**/*", (route) => route.abort());
    await request.click();
    await failure.waitFor();
    await page.getByRole("button", { name: "Try again" }).waitFor();
    await visitor.unrouteAll();
    await failure.waitFor({ state: "detached" });
  });

  test("the wallet explains a numbered phrase and an amount of 0, and translates the devnet's name", async () => {
    await using visitor = await apps.newVisitor({ serviceWorkers: "block" });
    const page = await visitor.newPage();
    const wallet = await WalletPage.open(chromiumDriver(page), apps.wallet);
    await wallet.create();
    await wallet.go("/pay");
    const words = "legal winner thank year wave sausage worth useful legal winner thank yellow".split(" ");
    await pasteInto(
      page.getByRole("textbox", { name: "To", exact: true }),
      words.map((word, i) => `${i + 1}. ${word}`).join(" "),
    );
    await page.getByText("This looks like a recovery phrase").waitFor();

    await wallet.enterPayment(await wallet.address(), "0");
    await page.keyboard.press("Enter");
    await page.getByText("Enter an amount above 0").waitFor();

    await wallet.go("/settings/look");
    await page.getByLabel("Language").selectOption("de");
    await page.getByRole("navigation").getByRole("link", { name: "Einstellungen" }).click();
    await page.getByText("Lokales Netzwerk").waitFor();
    expect(await page.getByText("Local network").count()).toBe(0);

    // German has the longest tab names. They must fit a narrow phone at the largest size that tabs use.
    await page.setViewportSize({ width: 320, height: 640 });
    const overhang = await page.locator(".nav-links").evaluate((tabs) => {
      document.documentElement.style.fontSize = "200%";
      return tabs.scrollWidth - tabs.clientWidth;
    });
    expect(overhang).toBe(0);
  });
});
