// Measures unlocking with a long history. The past payments are synthetic, so the wallet is cut off from the devnet.
import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import type { Store } from "@mobilecoin-ts/sdk";
import type { Page } from "playwright-core";
import { messages as home } from "../../apps/wallet/src/home/messages.ts";
import { MemoryFogNetwork } from "../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import type { RunningApps } from "../../test/testkit/apps/running-apps.ts";
import { WalletPage } from "../../test/testkit/apps/wallet-page.ts";
import { chromiumDriver } from "../../test/testkit/browser/chromium.ts";
import { measure, type StepTimes } from "../browser/measured-page.ts";
import { createPastPayments, MOB } from "../wallet-history/past-payments.ts";

/** How long measuring continues after Home is shown, so that deferred work counts too, in milliseconds. */
const SETTLE_MS = 1_000;

/** The time allowed for the first unlock to review all payments on a busy machine, in milliseconds. */
const REVIEW_TIMEOUT_MS = 900_000;

/** Creates a wallet with `count` past payments, and returns a function that measures one unlock. */
export async function prepareUnlock(apps: RunningApps, count: number): Promise<() => Promise<StepTimes>> {
  const words = generateMnemonic();
  const payee = AccountKey.random().defaultSubaddress;
  const ledger = await MemoryFogNetwork.create();
  ledger.fund(payee, new Array(20).fill(MOB));
  for (let i = 0; i < count; i++) ledger.append([]);
  const { store } = await createPastPayments(ledger, payee, count, AccountKey.fromMnemonic(words));

  const visitor = await apps.newVisitor();
  const page = await visitor.newPage();
  const wallet = await WalletPage.open(chromiumDriver(page), apps.wallet);
  await wallet.restore(words);
  await page.getByText(home.updatedJustNow).waitFor();
  await visitor.route("**", (route) =>
    route.request().method() === "POST" ? route.abort() : route.continue(),
  );
  await page.reload();
  await replaceWalletStore(page, store);

  const unlock = async () => {
    await page.keyboard.press("Enter");
    await page.waitForSelector(`a[href^='#/history/${count}-']`);
    await page.waitForTimeout(SETTLE_MS);
  };
  // The first unlock reviews every payment in the background, as a real wallet does when it makes them. The wallet
  // tries to sync only after it has saved the result.
  await wallet.enterPassword();
  await unlock();
  await page.getByText(home.offline).waitFor({ timeout: REVIEW_TIMEOUT_MS });
  await page.reload();
  return async () => {
    await wallet.enterPassword();
    await page.waitForTimeout(SETTLE_MS);
    const times = await measure(page, unlock);
    await page.reload();
    return times;
  };
}

async function replaceWalletStore(page: Page, store: Store): Promise<void> {
  const lines: string[] = [];
  for (const name of await store.names(""))
    lines.push(`${name} ${Buffer.from((await store.get(name))!).toString("base64")}`);
  await page.evaluate(async (text) => {
    const found = (await indexedDB.databases()).find(({ name }) => name?.startsWith("mobilecoin-wallet "));
    if (found?.name === undefined) throw new Error("the wallet has not created its store");
    const opening = indexedDB.open(found.name);
    await new Promise((onsuccess, onerror) => Object.assign(opening, { onsuccess, onerror }));
    const records = opening.result.transaction("records", "readwrite").objectStore("records");
    records.clear();
    for (const line of text.split("\n")) {
      const [name, base64 = ""] = line.split(" ");
      const binary = atob(base64);
      records.put(
        new Uint8Array(binary.length).map((_, i) => binary.charCodeAt(i)),
        name,
      );
    }
    await new Promise((oncomplete, onabort) => Object.assign(records.transaction, { oncomplete, onabort }));
    opening.result.close();
  }, lines.join("\n"));
}
