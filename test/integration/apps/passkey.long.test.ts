import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { findChromium } from "../../../scripts/find-program.ts";
import { RunningApps } from "../../testkit/apps/running-apps.ts";
import { button, createWallet, enterPassword, navigate, PASSWORD, unlocked } from "./vault-steps.ts";

const chromiumPath = findChromium();

describe("unlocking the web wallet with a passkey", () => {
  if (chromiumPath === undefined) {
    test.skip("no Chromium found (set CHROMIUM_PATH)", () => {});
    return;
  }
  let apps: RunningApps;
  beforeAll(async () => {
    apps = await RunningApps.start(chromiumPath);
  });
  afterAll(() => apps?.[Symbol.asyncDispose]());

  /** Creates a wallet in a browser with a virtual platform authenticator, and opens the security settings. */
  async function openSettings({ hasPrf = true, hostname = "localhost" } = {}) {
    const context = await apps.newVisitor();
    const page = await context.newPage();
    const devtools = await context.newCDPSession(page);
    await devtools.send("WebAuthn.enable");
    const { authenticatorId } = await devtools.send("WebAuthn.addVirtualAuthenticator", {
      options: {
        ...{ protocol: "ctap2", ctap2Version: "ctap2_1", transport: "internal", hasPrf },
        ...{ hasResidentKey: true, hasUserVerification: true, isUserVerified: true },
      },
    });
    await page.goto(Object.assign(new URL(apps.wallet), { hostname }).href);
    await createWallet(page);
    await navigate(page, "/settings/lock");
    return {
      page,
      credentials: async () =>
        (await devtools.send("WebAuthn.getCredentials", { authenticatorId })).credentials,
      setVerified: (isUserVerified: boolean) =>
        devtools.send("WebAuthn.setUserVerified", { authenticatorId, isUserVerified }),
      [Symbol.asyncDispose]: () => context.close(),
    };
  }

  const toggle = (page: Page) => page.getByLabel("Unlock with a passkey");
  async function enrolled(page: Page): Promise<void> {
    await page.getByRole("dialog").waitFor({ state: "hidden" });
    await expect.poll(() => toggle(page).isChecked()).toBe(true);
  }
  async function enroll(page: Page): Promise<void> {
    await toggle(page).click();
    await enterPassword(page);
    await enrolled(page);
  }

  test("enrolls with the password, unlocks after a reload and can be removed", async () => {
    await using wallet = await openSettings();
    const { page } = wallet;
    await toggle(page).click();
    await enterPassword(page, "not the password");
    await page.getByText("Incorrect password").waitFor();
    expect(await wallet.credentials()).toEqual([]);
    await enterPassword(page);
    await enrolled(page);

    await navigate(page, "/settings/phrase");
    await page.reload();
    await button(page, "Unlock with passkey").click();
    await page.getByRole("heading", { name: "Recovery phrase" }).waitFor();
    await page.getByLabel("Password", { exact: true }).waitFor();
    expect(await page.locator(".phrase-word").count()).toBe(0);

    await navigate(page, "/settings/lock");
    await expect.poll(() => toggle(page).isChecked()).toBe(true);
    await toggle(page).click();
    await expect.poll(() => toggle(page).isChecked()).toBe(false);
    await button(page, "Lock now").click();
    await button(page, "Unlock").waitFor();
    expect(await button(page, "Unlock with passkey").count()).toBe(0);
  });

  test("stays locked without user verification, and falls back to the password", async () => {
    await using wallet = await openSettings();
    const { page } = wallet;
    await enroll(page);
    await button(page, "Lock now").click();
    await wallet.setVerified(false);
    await button(page, "Unlock with passkey").click();
    await page.getByText("canceled or couldn’t be verified").waitFor();
    await enterPassword(page, PASSWORD);
    await unlocked(page);
  });

  test("supports authenticators that evaluate the PRF only during authentication", async () => {
    await using wallet = await openSettings();
    const { page } = wallet;
    // The virtual authenticator always evaluates at creation if it is given an input, so remove the input.
    await page.evaluate(() => {
      const create = navigator.credentials.create.bind(navigator.credentials);
      navigator.credentials.create = (options) => {
        delete options?.publicKey?.extensions?.prf?.eval;
        return create(options);
      };
    });
    await enroll(page);
    // Creation and the follow-up authentication each count once.
    expect(await wallet.credentials()).toMatchObject([{ signCount: 2 }]);
    await button(page, "Lock now").click();
    await button(page, "Unlock with passkey").click();
    await unlocked(page);
  });

  test("reports an authenticator without PRF", async () => {
    await using wallet = await openSettings({ hasPrf: false });
    await toggle(wallet.page).click();
    await enterPassword(wallet.page);
    await wallet.page.getByText("passkey provider can’t unlock the wallet").waitFor();
    expect(await toggle(wallet.page).isChecked()).toBe(false);
  });

  test("explains that an IP address cannot have a passkey", async () => {
    await using wallet = await openSettings({ hostname: "127.0.0.1" });
    await wallet.page.getByText("Passkeys don’t work on an IP address").waitFor();
    expect(await toggle(wallet.page).isDisabled()).toBe(true);
  });
});
