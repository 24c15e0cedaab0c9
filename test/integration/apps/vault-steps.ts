/** Steps for tests that need Playwright's Chromium-only features, such as DevTools sessions and storage state. */
import type { Locator, Page } from "playwright-core";
import { typeInto } from "../../testkit/browser/typing.ts";

export const PASSWORD = "plum rocket window tango";

export function button(page: Page, name: string): Locator {
  return page.getByRole("button", { name, exact: true });
}

export async function navigate(page: Page, path: string): Promise<void> {
  await page.evaluate((hash) => location.assign(hash), `#${path}`);
}

export function unlocked(page: Page): Promise<void> {
  return page.getByRole("navigation").first().waitFor();
}

/** Chooses the password for a new or restored wallet, and waits for the wallet to open. */
export async function createWallet(page: Page): Promise<void> {
  await typeInto(page.getByLabel("Confirm password", { exact: true }), PASSWORD);
  await enterPassword(page);
  await unlocked(page);
}

export async function enterPassword(page: Page, password = PASSWORD): Promise<void> {
  const field = page.getByLabel("Password", { exact: true });
  await typeInto(field, password);
  await field.press("Enter");
}

/** Starts restoring a wallet from a backup or phrase file. */
export async function chooseRestoreFile(page: Page, buffer: Buffer): Promise<void> {
  await button(page, "I already have a wallet").click();
  await page.locator("input[type=file]").setInputFiles({ name: "wallet", mimeType: "text/plain", buffer });
}
