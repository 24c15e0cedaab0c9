/** The devnet, the browser tabs and the record of one walk. */
import { readFile } from "node:fs/promises";
import { mnemonicFromEntropy } from "@mobilecoin-ts/account";
import { commandDevnet } from "@mobilecoin-ts/devnet";
import type { BrowserContext, Page } from "playwright-core";
import { messages as activityMessages } from "../../../apps/wallet/src/activity/messages.ts";
import { CONFIRMED_PREFIX } from "../../../apps/wallet/src/browser/local-storage.ts";
import { messages as historyMessages } from "../../../apps/wallet/src/home/history/messages.ts";
import { messages as start } from "../../../apps/wallet/src/start/messages.ts";
import type { RunningApps } from "../../testkit/apps/running-apps.ts";
import { ALARM_TITLE, WalletPage } from "../../testkit/apps/wallet-page.ts";
import { readWalletView, type WalletView } from "../../testkit/apps/wallet-view.ts";
import { chromiumDriver } from "../../testkit/browser/chromium.ts";
import { WINDOW } from "../../testkit/browser/driver.ts";
import type { FuzzRandom } from "../fuzz/random.ts";
import type { AccountName, Actor, DeviceName, FinalView, Sighting, Statement, WalkEvent } from "./record.ts";

/** The accounts on each device. */
const ACCOUNTS: Readonly<Record<DeviceName, readonly [AccountName, ...AccountName[]]>> = {
  laptop: ["alice", "savings"],
  phone: ["alice"],
  bob: ["bob"],
  spare: ["alice", "savings", "bob"],
};

/** An account's initial outputs. It needs several, because each unsent payment and open offer reserves one. */
const FUNDS = [
  ...["20", "21", "22", "23", "24", "25"].map((amount) => ({ amount, tokenId: "0" })),
  ...["30", "31", "32"].map((amount) => ({ amount, tokenId: "1" })),
];

export interface Tab {
  readonly name: string;
  readonly device: DeviceName;
  readonly context: BrowserContext;
  readonly page: Page;
  readonly wallet: WalletPage;
}

export class World {
  readonly events: WalkEvent[] = [];
  readonly tabs: Tab[] = [];
  readonly phrases: ReadonlyMap<AccountName, string>;
  readonly #addresses = new Map<AccountName, string>();
  readonly #offline = new Set<DeviceName>();
  readonly #apps: RunningApps;

  constructor(apps: RunningApps, random: FuzzRandom) {
    this.#apps = apps;
    const names = new Set(Object.values(ACCOUNTS).flat());
    this.phrases = new Map([...names].map((name) => [name, mnemonicFromEntropy(random.bytes(32))]));
  }

  /** Funds the accounts, restores them on their devices and opens the laptop's second tab. */
  async setUp(): Promise<void> {
    const [laptop, phone, bob] = await Promise.all([
      this.#addDevice("laptop"),
      this.#addDevice("phone"),
      this.#addDevice("bob"),
    ]);
    await Promise.all([...this.#addresses.values()].map((address) => this.#fund(address)));
    this.tabs.push(laptop, await this.#openTab("laptop", laptop.context, "laptop 2"), phone, bob);
    for (const { device, account } of [...this.actors].reverse()) {
      const { wallet } = await this.select(this.tabsOf(device)[0]!, account);
      await wallet.home("the initial funds", ({ balances }) => balances.eUSD === "93");
    }
  }

  get actors(): readonly Actor[] {
    return (["laptop", "phone", "bob"] as const).flatMap((device) =>
      ACCOUNTS[device].map((account) => ({ device, account })),
    );
  }

  tabsOf(device: DeviceName): readonly Tab[] {
    return this.tabs.filter((tab) => tab.device === device);
  }

  addressOf(account: AccountName): string {
    return this.#addresses.get(account)!;
  }

  log(
    { device, name }: Pick<Tab, "device" | "name">,
    event: DistributiveOmit<WalkEvent, "device" | "tab">,
  ): void {
    this.events.push({ device, tab: name, ...event });
  }

  async setOffline(tab: Tab, isOffline: boolean): Promise<void> {
    if (this.#offline.has(tab.device) === isOffline) return;
    this.log(tab, { type: "action", text: isOffline ? "go offline" : "go online" });
    await tab.context.setOffline(isOffline);
    if (isOffline) this.#offline.add(tab.device);
    else this.#offline.delete(tab.device);
  }

  /** Restarts the network with another minimum fee, in picoMOB. */
  async setFee(tab: Tab, minimumFee: bigint): Promise<void> {
    this.log(tab, { type: "action", text: `the fee changes to ${minimumFee}` });
    await commandDevnet(this.#apps.dataDir, { command: "change-rules", rules: { minimumFee } });
  }

  /** Unlocks a tab if necessary, and shows an account's Home. */
  async select(tab: Tab, account: AccountName): Promise<Tab> {
    if (await tab.wallet.isLocked()) {
      this.log(tab, { type: "action", text: "unlock" });
      await tab.wallet.unlock();
    }
    const label = labelOf(tab.device, account);
    if ((await tab.wallet.home()).account !== label)
      this.log(tab, { type: "action", text: `switch to ${account}` });
    await tab.wallet.selectAccount(label);
    return tab;
  }

  /** Brings a device online, and waits until none of an account's payments is in progress. */
  async settle({ device, account }: Actor): Promise<Tab> {
    const tab = this.tabsOf(device)[0]!;
    await this.setOffline(tab, false);
    await this.select(tab, account);
    await tab.wallet.home("all pending payments to finish", ({ payments }) =>
      payments.every(({ status }) => !["sending", "pending", "delayed"].includes(status)),
    );
    return tab;
  }

  /** Reads an account's screens once the wallet has synced to `blockIndex`. */
  async finalView(actor: Actor, blockIndex: bigint): Promise<FinalView> {
    const { wallet } = await this.settle(actor);
    await wallet.waitForBlock(blockIndex);
    const rows = await wallet.activity();
    await this.#waitForInterrupted(wallet, actor);
    const { balances, payments } = await wallet.home();
    const categoryOf = (title: string) => {
      if (title === activityMessages.categories.selfTransfer) return "selfTransfer";
      if (title.startsWith(activityMessages.transferTo(""))) return "sent";
      if (title.startsWith(activityMessages.sentTo("")) || title === activityMessages.burned) return "sent";
      if (title.startsWith(activityMessages.transferFrom(""))) return "received";
      return Object.entries(activityMessages.categories).find(([, label]) => label === title)?.[0];
    };
    const activity = rows.map(({ title, ...row }) => ({ ...row, category: categoryOf(title) }));
    return { ...actor, balances, activity, outbox: payments.map(({ id }) => id) };
  }

  /** Restores every account on the spare device, and exports all devices' statements as of `blockIndex`. */
  async readStatements(blockIndex: bigint): Promise<readonly Statement[]> {
    this.tabs.push(await this.#addDevice("spare"));
    const restored = ACCOUNTS.spare.map((account): Actor => ({ device: "spare", account }));
    const statements: Statement[] = [];
    for (const actor of [...this.actors, ...restored]) {
      const { wallet, page } = await this.settle(actor);
      await wallet.waitForBlock(blockIndex);
      await wallet.activity();
      await page.getByRole("button", { name: historyMessages.export }).click();
      await page.getByRole("dialog").getByText("JSON", { exact: true }).click();
      const [download] = await Promise.all([
        page.waitForEvent("download"),
        page.getByRole("dialog").getByRole("button", { name: historyMessages.download }).click(),
      ]);
      statements.push({ ...actor, rows: JSON.parse(await readFile(await download.path(), "utf8")) });
    }
    return statements;
  }

  /** Opens Home and waits for the payments that were interrupted before being stored, which it lists asynchronously. */
  async #waitForInterrupted(wallet: WalletPage, { account }: Actor): Promise<void> {
    const ids = this.events.flatMap((event) =>
      event.type === "confirm" && event.intent.account === account ? (event.id ?? []) : [],
    );
    await wallet.home();
    await wallet.screen.until("the interrupted payments", async () => {
      const keys = await wallet.screen.driver.evaluate(() => Object.keys(localStorage), null);
      const { payments } = await wallet.view();
      return ids
        .filter((id) => keys.some((key) => key.startsWith(CONFIRMED_PREFIX) && key.endsWith(id)))
        .every((id) => payments.some((payment) => payment.id === id));
    });
  }

  async #addDevice(device: DeviceName): Promise<Tab> {
    const tab = await this.#openTab(device, await this.#apps.newVisitor({ viewport: WINDOW }), device);
    for (const [index, account] of ACCOUNTS[device].entries()) {
      const phrase = this.phrases.get(account)!;
      if (index === 0) await tab.wallet.restore(phrase);
      else await tab.wallet.addAccount(account, phrase);
      this.#addresses.set(account, await tab.wallet.address());
    }
    // Reloading offline requires the service worker.
    await tab.wallet.screen.driver.evaluate(() => navigator.serviceWorker.ready.then(() => null), null);
    return tab;
  }

  /** Opens a tab that records its screen after every change to the DOM, so that it misses no brief status. */
  async #openTab(device: DeviceName, context: BrowserContext, name: string): Promise<Tab> {
    const page = await context.newPage();
    let shown = new Set<string>();
    await page.exposeFunction("recordView", (view: WalletView) => {
      const sightings = new Map(sightingsOf(device, view).map((seen) => [JSON.stringify(seen), seen]));
      for (const [key, seen] of sightings) if (!shown.has(key)) this.log({ device, name }, seen);
      shown = new Set(sightings.keys());
    });
    await page.addInitScript(`
      new MutationObserver(() => recordView((${readWalletView})(${JSON.stringify(ALARM_TITLE)})))
        .observe(document, { subtree: true, childList: true, characterData: true, attributeFilter: ["data-status"] });
    `);
    return {
      name,
      device,
      context,
      page,
      wallet: await WalletPage.open(chromiumDriver(page), this.#apps.wallet),
    };
  }

  async #fund(address: string): Promise<void> {
    for (const funds of FUNDS) {
      const response = await fetch(new URL("../faucet", this.#apps.wallet), {
        method: "POST",
        headers: { "content-type": "application/json" },
        body: JSON.stringify({ address, ...funds }),
      });
      if (!response.ok) throw new Error(`the faucet failed: ${await response.text()}`);
    }
  }
}

type DistributiveOmit<T, Key extends PropertyKey> = T extends unknown ? Omit<T, Key> : never;

/** Returns an account's name in the wallet, which names the first account on a device itself. */
function labelOf(device: DeviceName, account: AccountName): string {
  return ACCOUNTS[device][0] === account ? start.accountName : account;
}

function sightingsOf(device: DeviceName, view: WalletView): Sighting[] {
  const sightings: Sighting[] = view.payments.map((payment) => ({ type: "status", ...payment }));
  const account = ACCOUNTS[device].find((name) => labelOf(device, name) === view.account);
  if (account === undefined) return sightings;
  for (const [token, amount] of Object.entries(view.balances)) {
    sightings.push({ type: "balance", account, token, amount });
  }
  if (view.hasAlarm) sightings.push({ type: "alarm", account });
  return sightings;
}
