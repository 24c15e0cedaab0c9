/**
 * Two web wallets in the same state show the same route, and a block pays only one of them. Their requests must be equal
 * (T1 in `docs/internals/threat-model.md`). `wallet-routes.test.ts` fails if a route is missing from the list.
 */
import { commandDevnet } from "@mobilecoin-ts/devnet";
import type { BrowserContext, Page, Request } from "playwright-core";
import { describe, expect, test } from "vitest";
import { messages as receive } from "../../../apps/wallet/src/receive/messages.ts";
import { findChromium } from "../../../scripts/find-program.ts";
import { RunningApps } from "../../testkit/apps/running-apps.ts";
import { WalletPage } from "../../testkit/apps/wallet-page.ts";
import { chromiumDriver } from "../../testkit/browser/chromium.ts";
import { typeInto } from "../../testkit/browser/typing.ts";
import { WALLET_ROUTES, type WalletRoute } from "./wallet-routes.ts";

const chromiumPath = findChromium();

const MOB = 10n ** 12n;
/** The time without requests after which a wallet counts as idle. A slower reaction can be missed, but fails no test. */
const QUIET_MS = 300;
/** A timer can add requests to any block, whereas a leak adds them to every one. */
const MAX_ROUNDS = 6;
/** Offers and payments expire after 50 blocks, so the test replaces them after this many. */
const RENEWAL_BLOCKS = 40;

const poll = <T>(read: () => T) => expect.poll(read, { timeout: 200_000, interval: 20 });

/** Records a browser's requests, including those for files. */
class Traffic {
  #names: string[] = [];
  #lastActivity = 0;
  readonly #running = new Set<Request>();

  constructor(context: BrowserContext) {
    context.on("request", (request) => {
      const name = new URL(request.url()).pathname;
      // The height check and the resubmission of the pending payment run on timers.
      if (/\/(WaitForBlock|GetLastBlockInfo|ClientTxPropose)$/.test(name)) return;
      this.#names.push(name);
      this.#running.add(request);
      this.#lastActivity = performance.now();
    });
    const finish = (request: Request) => {
      if (this.#running.delete(request)) this.#lastActivity = performance.now();
    };
    context.on("requestfinished", finish).on("requestfailed", finish);
  }

  async settle(): Promise<void> {
    this.#lastActivity = performance.now();
    await poll(() => this.#running.size === 0 && performance.now() - this.#lastActivity > QUIET_MS).toBe(
      true,
    );
  }

  /**
   * Waits until the wallet has synced a new block since the last `take`. On a devnet, such a sync downloads a block before
   * and after its scan. The next held request shows nothing, because it leaves before the scan.
   */
  async waitForSync(): Promise<void> {
    await poll(() => this.#names.filter((name) => name.endsWith("/GetBlocks")).length).toBeGreaterThan(1);
  }

  /** Returns the requests since the last call. */
  take(): readonly string[] {
    return this.#names.splice(0).sort();
  }
}

class User {
  readonly wallet: WalletPage;
  readonly traffic: Traffic;
  readonly page: Page;
  address = "";
  #offers = 0;
  readonly #links = new Map<WalletRoute, string>();

  constructor(page: Page) {
    this.page = page;
    this.wallet = new WalletPage(chromiumDriver(page));
    this.traffic = new Traffic(page.context());
  }

  async create(url: string): Promise<void> {
    await this.page.goto(url);
    await this.wallet.create();
    this.address = await this.wallet.address();
  }

  async createGiftAndRequest(): Promise<void> {
    const { wallet, page } = this;
    await wallet.home("both tokens", ({ balances }) => Object.keys(balances).length > 1);
    await (await wallet.reviewGift("1"))();
    const gift = await wallet.shareGift();
    this.#links.set("/gifts/:gift", gift.page).set("/gifts/take", gift.link);

    await wallet.go("/receive/new");
    await page.getByRole("button", { name: receive.create }).click();
    await page.waitForURL(/#\/receive\/\d+/);
    this.#links.set("/receive/:request", page.url());

    this.#links.set("/history/:entry", await this.#findLink("/history", "/history/", ".entry-list"));
    const account = await this.#findLink("/settings/accounts", "/settings/accounts/", "main li");
    for (const name of ["accounts", "drill", "phrase"] as const)
      this.#links.set(`/settings/${name}/:account`, account.replace("/accounts/", `/${name}/`));
  }

  /** Creates an offer, and a payment that stays pending because no node receives it. */
  async createOfferAndPayment(): Promise<void> {
    const { wallet, page } = this;
    this.#links.set("/pay/swap/take", await wallet.createOffer(String(++this.#offers), "10"));
    const proposed = new Promise((resolve) => page.context().route(/ClientTxPropose$/, resolve));
    await (await wallet.review(this.address, `0.${this.#offers}`))();
    await proposed;
    await page.waitForURL(/#\/pay\/status\//);
    this.#links.set("/pay/status/:payment", page.url());
    this.#links.set("/gifts/funding/:payment", page.url().replace("/pay/status/", "/gifts/funding/"));
  }

  async open(route: WalletRoute): Promise<void> {
    if (route === "/pay/amount") await this.wallet.enterPayment(this.address, "2");
    else if (route === "/pay/check") await this.wallet.review(this.address, "2");
    else if (route === "/people/:contact") await this.#addContact();
    else {
      const link = this.#links.get(route) ?? route;
      expect(link, `the test has no link to ${route}`).not.toContain("/:");
      await this.wallet.go(link);
    }
    await this.page.locator("main h1").first().waitFor({ state: "attached" });
    expect(new URL(this.page.url()).hash).toMatch(new RegExp(`^#${route.replace(/:\w+/, "[^/]+")}(\\?|$)`));
  }

  async expectOpenOfferAndPayment(): Promise<void> {
    await this.open("/pay/status/:payment");
    await this.wallet.waitForStatus("sending", "pending", "delayed");
    await this.open("/pay/swap");
    await this.page.locator("details", { hasText: new RegExp(`${this.#offers}\\seUSD`) }).waitFor();
  }

  async #addContact(): Promise<void> {
    await this.wallet.go(`/people/add?code=${this.address}`);
    await typeInto(this.page.getByRole("textbox", { name: "Name" }), "Ann");
    await this.page.locator("form button[type=submit]").click();
    await this.page.waitForURL(/#\/people\/(?!add)./);
  }

  async #findLink(route: string, prefix: string, container: string): Promise<string> {
    await this.wallet.go(route);
    return (await this.page.locator(`${container} a[href^="#${prefix}"]`).first().getAttribute("href")) ?? "";
  }
}

describe.skipIf(chromiumPath === undefined)("the web wallet", () => {
  test("sends the same requests on every route, whether or not a block pays it", async () => {
    await using apps = await RunningApps.start(chromiumPath ?? "");
    const openUser = async () =>
      new User(await (await apps.newVisitor({ serviceWorkers: "block" })).newPage());
    const paid = await openUser();
    const unpaid = await openUser();
    const both = <T>(step: (user: User) => Promise<T>) => Promise.all([step(paid), step(unpaid)]);
    const pay = ({ address: to }: User, amount: bigint, tokenId = 0n) =>
      commandDevnet(apps.dataDir, { command: "pay", to, amount, tokenId });

    await both((user) => user.create(apps.wallet));
    for (const user of [paid, unpaid]) {
      // Each pending payment and each offer reserves an output.
      for (let i = 0; i < 3; i++) await pay(user, 10n * MOB);
      for (let i = 0; i < 2; i++) await pay(user, 50_000_000n, 1n);
    }
    await both((user) => user.createGiftAndRequest());
    await both((user) => user.createOfferAndPayment());

    let blocks = 0;
    const recordBlock = async () => {
      await both(({ traffic }) => traffic.settle());
      for (const { traffic } of [paid, unpaid]) traffic.take();
      blocks++;
      await pay(paid, MOB);
      await both(({ traffic }) => traffic.waitForSync());
      await both(({ traffic }) => traffic.settle());
      return { ifPaid: paid.traffic.take(), ifUnpaid: unpaid.traffic.take() };
    };

    for (const route of WALLET_ROUTES) {
      if (blocks >= RENEWAL_BLOCKS) {
        await both((user) => user.expectOpenOfferAndPayment());
        await both((user) => user.createOfferAndPayment());
        blocks = 0;
      }
      await both((user) => user.open(route));
      let seen = await recordBlock();
      const isEqual = () => String(seen.ifPaid) === String(seen.ifUnpaid);
      for (let round = 1; round < MAX_ROUNDS && !isEqual(); round++) seen = await recordBlock();
      expect.soft(seen.ifPaid, route).toEqual(seen.ifUnpaid);
    }
    await both((user) => user.expectOpenOfferAndPayment());
  });
});
