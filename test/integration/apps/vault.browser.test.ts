import { readFileSync } from "node:fs";
import { AccountKey, encodePrintable, generateMnemonic, mnemonicFromEntropy } from "@mobilecoin-ts/account";
import { formatNetwork, parseNetwork } from "@mobilecoin-ts/sdk";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { findChromium } from "../../../scripts/find-program.ts";
import { RunningApps } from "../../testkit/apps/running-apps.ts";
import { WalletPage } from "../../testkit/apps/wallet-page.ts";
import { chromiumDriver } from "../../testkit/browser/chromium.ts";
import { pasteInto, typeInto } from "../../testkit/browser/typing.ts";
import {
  button,
  chooseRestoreFile,
  createWallet,
  enterPassword,
  navigate,
  PASSWORD,
  unlocked,
} from "./vault-steps.ts";

const chromiumPath = findChromium();

describe("restoring and protecting the web wallet", () => {
  if (chromiumPath === undefined) {
    test.skip("no Chromium found (set CHROMIUM_PATH)", () => {});
    return;
  }
  const phrase = generateMnemonic();
  let apps: RunningApps;
  let page: Page;
  beforeAll(async () => {
    apps = await RunningApps.start(chromiumPath);
    page = await (await apps.newVisitor()).newPage();
  });
  afterAll(() => apps?.[Symbol.asyncDispose]());

  test("restores a UTF-16 phrase file and keeps the link that was opened", async () => {
    await page.goto(`${apps.wallet}#/settings/lock`);
    await chooseRestoreFile(page, Buffer.from(`\uFEFF${phrase}\r\n`, "utf16le"));
    await page.getByText("This recovery phrase is valid").waitFor();
    await button(page, "Continue").click();

    // A rejected password is replaced by the next one, which stays in its field.
    const password = page.getByLabel("Password", { exact: true });
    await typeInto(password, "short");
    await password.press("Enter");
    await page.locator("[aria-invalid]").waitFor();
    await page.keyboard.type(PASSWORD, { delay: 20 });
    expect(await password.inputValue()).toBe(PASSWORD);

    for (const goBack of [() => button(page, "Back").click(), () => page.goBack()]) {
      await goBack();
      await page.getByText("This recovery phrase is valid").waitFor();
      expect(await page.locator(".phrase-text").allTextContents()).toEqual(phrase.split(" "));
      await button(page, "Continue").click();
      expect(await password.inputValue()).toBe(PASSWORD);
    }

    // Leaving the restore steps discards the phrase.
    await button(page, "Back").click();
    await page.getByText("This recovery phrase is valid").waitFor();
    await button(page, "Back").click();
    await button(page, "I already have a wallet").click();
    await pasteInto(page.getByLabel("Word 1", { exact: true }), phrase);
    await page.getByText("This recovery phrase is valid").waitFor();
    await button(page, "Continue").click();
    expect(await password.inputValue()).toBe("");
    await createWallet(page);
    await page.getByRole("heading", { name: "Security" }).waitFor();
  });

  test("mentions a linked offer before there is a wallet", async () => {
    await using visitor = await apps.newVisitor({ serviceWorkers: "block" });
    const tab = await visitor.newPage();
    await tab.goto(`${apps.wallet}#/pay/swap/take?offer=abc&v=1`);
    await tab.getByText("This link holds an offer").waitFor();
  });

  test("takes a phrase in parts, with or without paste events, and erases the database of an account that was not restored", async () => {
    await using visitor = await apps.newVisitor({ serviceWorkers: "block" });
    const tab = await visitor.newPage();
    const listStores = async () => {
      const databases = await tab.evaluate(() => indexedDB.databases());
      return databases.filter(({ name }) => name?.startsWith("mobilecoin-wallet "));
    };
    await (await WalletPage.open(chromiumDriver(tab), apps.wallet)).create();
    await expect.poll(listStores).toHaveLength(1);
    await tab.reload();

    // A rejection that arrives while the user types the next attempt must not select it.
    // The next key removes the rejection, so the page records that it has appeared.
    await tab.evaluate(() => {
      new MutationObserver(() => {
        if (document.body.textContent.includes("Incorrect password")) document.body.dataset.rejected = "";
      }).observe(document.body, { childList: true, characterData: true, subtree: true });
    });
    await enterPassword(tab, "wrong");
    const rejection = tab.locator("body[data-rejected]");
    let typed = "";
    do {
      await tab.keyboard.type("x");
      typed += "x";
    } while ((await rejection.count()) === 0);
    await tab.keyboard.type("y");
    expect(await tab.getByLabel("Password", { exact: true }).inputValue()).toMatch(new RegExp(`${typed}y$`));

    await button(tab, "Forgot password?").click();
    await button(tab, "Restore wallet").click();
    const numbered = generateMnemonic()
      .split(" ")
      .map((word, index) => `${index + 1}. ${word}`);
    await pasteInto(tab.getByLabel("Word 1", { exact: true }), numbered.slice(0, 12).join(" "));
    // A phone's keyboard inserts the clipboard's text without a paste event.
    await tab.getByLabel("Word 13", { exact: true }).focus();
    await tab.evaluate(
      (text) => document.execCommand("insertText", false, text),
      numbered.slice(12).join(" "),
    );
    await tab.getByText("This recovery phrase is valid").waitFor();
    await button(tab, "Continue").click();
    await createWallet(tab);
    await expect.poll(listStores).toHaveLength(2);

    await navigate(tab, "/settings/accounts/erase");
    await tab.getByRole("button", { name: /^Hold to erase/ }).hover();
    await tab.mouse.down();
    await button(tab, "Create wallet").waitFor();
    await expect.poll(listStores).toEqual([]);
  });

  test("rejects a gift reminder that is mistyped or in the past", async () => {
    // The day and the month are both 12, so their order does not matter.
    for (const [keys, error] of [
      ["121227", "Enter a date with a four-digit year"],
      ["12122020", "Choose today or a later date"],
      ["121220261", "Enter a date with a four-digit year"],
    ] as const) {
      await navigate(page, "/gifts/new");
      await page.getByLabel("Remind me if unclaimed by").pressSequentially(keys);
      await page.getByText(error).waitFor();
      await navigate(page, "/settings/lock");
      await page.getByRole("heading", { name: "Security" }).waitFor();
    }
  });

  test("requires the password to weaken security settings", async () => {
    const toggle = page.getByLabel("Require password for large payments");
    const autoLock = page.getByLabel("Lock when inactive for");
    const limit = page.getByLabel("Large payment threshold");
    const cancel = async () => {
      await page.getByRole("dialog", { name: "Enter your password" }).waitFor();
      await page.keyboard.press("Escape");
      await page.getByRole("dialog").waitFor({ state: "hidden" });
    };
    await toggle.click();
    await typeInto(limit, "500");
    await limit.press("Enter");
    await cancel();
    await toggle.click();
    await cancel();
    await autoLock.selectOption("0");
    await cancel();
    expect([await toggle.isChecked(), await autoLock.inputValue()]).toEqual([true, "10"]);

    await page.reload();
    await enterPassword(page);
    expect([await limit.inputValue(), await autoLock.inputValue()]).toEqual(["100", "10"]);
    await toggle.click();
    await enterPassword(page);
    await limit.waitFor({ state: "detached" });
  });

  test("finds funds sent to the phrase's address without Fog", async () => {
    const { defaultSubaddress } = AccountKey.fromMnemonic(phrase);
    const address = encodePrintable({ kind: "publicAddress", address: defaultSubaddress });
    const funded = await page.request.post(new URL("../faucet", apps.wallet).href, { data: { address } });
    expect(funded.ok()).toBe(true);
    await navigate(page, "/");
    await page.getByRole("link", { name: "Scan for funds" }).click();
    // The faucet's payment may not be in a block yet.
    await expect
      .poll(async () => {
        await navigate(page, "/settings/accounts/scan");
        await page.getByRole("button", { name: /^(Start scan|Scan new blocks|Resume)$/ }).click();
        await page.getByText(/Recovery scan (complete|interrupted)/).waitFor();
        await navigate(page, "/");
        await page.waitForTimeout(1_000);
        return page.locator("main").textContent();
      })
      .toMatch(/\+100\sMOB/);
    expect(await page.getByRole("link", { name: "Scan for funds" }).count()).toBe(0);
  });

  test("moves the recovered funds, so that a restore finds them without a scan", async () => {
    const wallet = await WalletPage.open(chromiumDriver(page), `${apps.wallet}#/settings/accounts/scan`);
    await page.getByRole("button", { name: /^Move 99.9996\sMOB$/ }).click();
    await page
      .getByRole("dialog")
      .getByText(/0.0004/)
      .first()
      .waitFor();
    await wallet.screen.hold({ css: "button.hold" });
    await page.getByText("Confirmed").first().waitFor();
    await wallet.go("/settings/accounts/scan");
    await page.getByText("its available balance will appear without a scan").waitFor();

    const other = await (await apps.newVisitor({ serviceWorkers: "block" })).newPage();
    const restored = await WalletPage.open(chromiumDriver(other), apps.wallet);
    await restored.restore(phrase);
    expect(Object.values((await restored.home()).balances)).toContain("99.9996");
    await other.close();
  });

  test("asks about a restored backup's Fog provider, and offers a scan after switching", async () => {
    await navigate(page, "/settings/accounts");
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: "Download backup" }).click();
    const other = await (await apps.newVisitor({ serviceWorkers: "block" })).newPage();
    let original = "";
    await other.route("**/network.json", async (route) => {
      const response = await route.fetch();
      const network = parseNetwork(await response.text(), { baseUrl: route.request().url() });
      original = formatNetwork(network);
      await route.fulfill({
        response,
        body: formatNetwork({ ...network, fog: { ...network.fog!, reportId: "2" } }),
      });
    });
    await other.goto(apps.wallet);
    await chooseRestoreFile(other, readFileSync(await (await download).path()));
    await enterPassword(other);
    await other.getByRole("heading", { name: "Your backup uses a different Fog provider" }).waitFor();
    await button(other, "Switch provider").click();
    await enterPassword(other);
    await other.getByText("Your Fog provider has changed").waitFor();

    // This is the choice that Settings stores for a custom network.
    await other.evaluate(
      (file) => localStorage.setItem("mobilecoin-wallet network", `file ${file}`),
      original,
    );
    await other.reload();
    await enterPassword(other);
    await other.getByRole("heading", { name: "Your wallet last used a different Fog provider" }).waitFor();
    await button(other, "Switch provider").click();
    await enterPassword(other);
    await other.getByText("Your Fog provider has changed").waitFor();
    await other.close();
  });

  test("confirms a short phrase, and leaves Send when another tab removes the account", async () => {
    const words = mnemonicFromEntropy(new Uint8Array(16).fill(9)).split(" ");
    await navigate(page, "/settings/accounts/add");
    await typeInto(page.getByLabel("Account name"), "Savings");
    await button(page, "Restore an account").click();
    await page.getByLabel("Word 1", { exact: true }).pressSequentially(`${words.join(" ")} `);
    for (const goBack of [() => page.getByRole("link", { name: "Back" }).click(), () => page.goBack()]) {
      await goBack();
      expect(await page.getByLabel("Account name").inputValue()).toBe("Savings");
      await button(page, "Restore an account").click();
      await page.getByLabel("Word 13", { exact: true }).waitFor();
    }
    await button(page, "Continue").click();
    await page.getByLabel("Word 13", { exact: true }).waitFor();
    await button(page, "Continue with 12 words").click();
    await button(page, "Continue with 12 words").waitFor({ state: "detached" });
    await navigate(page, "/pay");

    const other = await page.context().newPage();
    await other.goto(`${apps.wallet}#/settings/accounts`);
    await enterPassword(other);
    await other.getByRole("link", { name: /Savings/ }).click();
    await button(other, "Remove account").click();
    await button(other, "Verify").waitFor();
    for (const [index, word] of words.entries()) {
      const field = other.getByLabel(`Word ${index + 1}`, { exact: true });
      if (await field.isVisible()) await typeInto(field, word);
    }
    await button(other, "Verify").click();
    await other.getByText("Enter your password to remove this account.").waitFor();
    await enterPassword(other);
    await page.getByText("“Savings” was removed from this wallet").waitFor();
    await expect.poll(() => new URL(page.url()).hash).toBe("#/");
    // Only the remaining account has received a payment.
    await page.getByRole("link", { name: /\+100\sMOB/ }).waitFor();
    await other.close();
  });

  test("asks for a missing account name after the phrase, and keeps the phrase after Back", async () => {
    await using visitor = await apps.newVisitor({ serviceWorkers: "block" });
    const tab = await visitor.newPage();
    const wallet = await WalletPage.open(chromiumDriver(tab), apps.wallet);
    await wallet.create();
    await wallet.go("/settings/accounts/add");
    await button(tab, "Restore an account").click();
    await pasteInto(tab.getByLabel("Word 1", { exact: true }), generateMnemonic());
    const name = tab.getByLabel("Account name");
    const submitPhrase = async () => {
      await tab.getByText("This recovery phrase is valid").waitFor();
      await button(tab, "Continue").click();
      await name.waitFor();
    };
    await submitPhrase();
    await tab.goBack();
    await submitPhrase();

    await button(tab, "Continue").click();
    await tab.locator("[aria-invalid]").waitFor();
    await typeInto(name, "Rent");
    await button(tab, "Continue").click();
    await name.waitFor({ state: "detached" });
    expect((await wallet.home()).account).toBe("Rent");
  });

  test("keeps the keys through a lock after site data is cleared, and saves them again", async () => {
    const devtools = await page.context().newCDPSession(page);
    const { origin } = new URL(apps.wallet);
    await devtools.send("Storage.clearDataForOrigin", { origin, storageTypes: "all" });
    const warning = page.getByText("Don’t close or reload this tab");
    await page.getByRole("link", { name: "View recovery phrase" }).click();
    await enterPassword(page);
    await page.getByRole("button", { name: "Hold to reveal" }).waitFor();

    await navigate(page, "/settings/lock");
    await button(page, "Lock now").click();
    await button(page, "Unlock").waitFor();
    await warning.waitFor();
    await enterPassword(page);
    await button(page, "Save wallet again").click();
    await warning.waitFor({ state: "detached" });

    await navigate(page, "/settings/accounts");
    await page.reload();
    await enterPassword(page);
    await unlocked(page);
    await page.getByRole("link", { name: /My account.*verified on/ }).waitFor();
  });
});
