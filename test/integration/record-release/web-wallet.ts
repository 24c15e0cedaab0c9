import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { findChromium } from "../../../scripts/find-program.ts";
import { launchChromium } from "../../testkit/browser/chromium.ts";
import { typeInto } from "../../testkit/browser/typing.ts";

/** Creates a wallet with 100 MOB in the web wallet at `url`, and writes its backup and browser storage to a directory. */
export async function recordWebWallet(url: string, release: string): Promise<void> {
  const executablePath = findChromium();
  if (executablePath === undefined) throw new Error("no Chromium found; set CHROMIUM_PATH");
  await using browser = await launchChromium(executablePath);
  const context = await browser.newContext({
    locale: "en-GB",
    permissions: ["clipboard-read", "clipboard-write"],
  });
  context.setDefaultTimeout(120_000);
  const page = await context.newPage();
  const click = (name: string) => page.getByRole("button", { name, exact: true }).click();
  const navigate = (path: string) => page.evaluate((hash) => location.assign(hash), `#${path}`);

  const password = "released wallet password";
  await page.goto(url);
  for (const label of ["Confirm password", "Password"])
    await typeInto(page.getByLabel(label, { exact: true }), password);
  await page.keyboard.press("Enter");
  await click("Get test MOB");
  await page.getByRole("link", { name: /\+100\sMOB/ }).waitFor();
  await navigate("/receive");
  await click("Copy address");
  const address = await page.evaluate(() => navigator.clipboard.readText());
  await navigate("/settings/accounts");
  const download = page.waitForEvent("download");
  await click("Download backup");
  await (await download).saveAs(join(release, "web-wallet.backup"));
  // Locking saves the synced state.
  await navigate("/settings/lock");
  await click("Lock now");
  await page.getByRole("button", { name: "Unlock", exact: true }).waitFor();
  await context.storageState({ path: join(release, "web-wallet-storage.json"), indexedDB: true });
  const expected = { password, accountName: "My account", address };
  writeFileSync(join(release, "web-wallet-expected.json"), `${JSON.stringify(expected, null, 2)}\n`);
}
