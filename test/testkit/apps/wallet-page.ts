import { messages as credentialMessages } from "../../../apps/wallet/src/credentials/messages.ts";
import { messages as home } from "../../../apps/wallet/src/home/messages.ts";
import { messages as amounts } from "../../../apps/wallet/src/pay/amount/messages.ts";
import { messages as gifts } from "../../../apps/wallet/src/pay/gifts/messages.ts";
import { messages as pay } from "../../../apps/wallet/src/pay/messages.ts";
import { messages as swaps } from "../../../apps/wallet/src/pay/swaps/messages.ts";
import { messages as payments } from "../../../apps/wallet/src/payments/messages.ts";
import { messages as receive } from "../../../apps/wallet/src/receive/messages.ts";
import type { Status } from "../../../apps/wallet/src/session/payments/status.ts";
import { messages as accounts } from "../../../apps/wallet/src/settings/accounts/messages.ts";
import { messages as shell } from "../../../apps/wallet/src/shell/messages.ts";
import { messages as start } from "../../../apps/wallet/src/start/messages.ts";
import type { Driver } from "../browser/driver.ts";
import { byRole, containing, type Query, Screen, withText } from "./screen.ts";
import { readWalletView, type WalletView } from "./wallet-view.ts";

export const PASSWORD = "plum rocket window tango";

/** The title of the warning that another device has spent from the account. */
export const ALARM_TITLE = home.otherDeviceTitle;

const button = (name: string | RegExp) => byRole("button", name);
const field = (label: string) => byRole("textbox", label);
const inSheet = (query: Query): Query => ({ ...query, within: byRole("dialog") });

const SUBMIT: Query = { css: "form button[type=submit]" };
const HOLD: Query = { css: "button.hold" };
const UNLOCKED = byRole("navigation");
const LOCKED = button(start.unlock);
const ACCOUNT_SWITCH: Query = { css: "button:has(.account-switch-name)" };

/** Performs the last action of a transaction that is ready to be sent. It does not wait for the outcome. */
export type Confirm = () => Promise<void>;

/** The web wallet in one tab, as a user operates it. Amounts are decimals, in MOB unless stated otherwise. */
export class WalletPage {
  readonly screen: Screen;

  constructor(driver: Driver) {
    this.screen = new Screen(driver);
  }

  /** Loads the wallet in a tab. For a Playwright page, pass `chromiumDriver(page)`. */
  static async open(driver: Driver, url: string): Promise<WalletPage> {
    await driver.goto(url);
    return new WalletPage(driver);
  }

  /** Navigates to a route such as `/receive`, or to a link into the wallet, and waits for the next render. */
  async go(target: string): Promise<void> {
    await this.screen.driver.evaluate(
      (url) =>
        new Promise<void>((resolve) => {
          if (new URL(url, location.href).href === location.href) return resolve();
          addEventListener("hashchange", () => setTimeout(resolve), { once: true });
          location.assign(url);
        }),
      target.startsWith("/") ? `#${target}` : target,
    );
  }

  /** Reads the current screen without waiting. */
  view(): Promise<WalletView> {
    return this.screen.driver.evaluate(readWalletView, ALARM_TITLE);
  }

  /** Opens Home and returns it once it shows a balance and satisfies `isReady`. */
  async home(what = "a balance", isReady: (view: WalletView) => boolean = () => true): Promise<WalletView> {
    await this.go("/");
    return this.screen.until(what, async () => {
      const view = await this.view();
      return Object.keys(view.balances).length > 0 && isReady(view) && view;
    });
  }

  /** Opens Home and waits until the wallet has synced to exactly this block. */
  async waitForBlock(index: bigint): Promise<void> {
    await this.go("/");
    const text = home.asOfBlock(index.toLocaleString("en"));
    await this.screen.until(`block ${index}`, () =>
      // The note that names the block is collapsed.
      this.screen.driver.evaluate(
        (wanted) => [...document.querySelectorAll("p")].some(({ textContent }) => textContent === wanted),
        text,
      ),
    );
  }

  /** Opens the Activity page, scrolls to its end and returns its rows, newest first. It must not be empty. */
  async activity(): Promise<WalletView["activity"]> {
    await this.go("/history");
    await this.screen.until("the end of the activity", () =>
      this.screen.driver.evaluate(() => {
        // The last child is a placeholder as long as there are more rows to render.
        const last = document.querySelector(".entry-list > :last-child");
        last?.scrollIntoView();
        return last?.matches(".entry-list-page");
      }, null),
    );
    return (await this.view()).activity;
  }

  /** Chooses a password on the welcome screen, or after entering a recovery phrase. */
  async create(password = PASSWORD): Promise<void> {
    await this.screen.type(field(credentialMessages.password), password);
    await this.screen.type(field(credentialMessages.confirmPassword), password);
    await this.screen.click(SUBMIT);
    await this.screen.find(UNLOCKED);
  }

  /** Restores a wallet from the welcome screen. */
  async restore(phrase: string, password = PASSWORD): Promise<void> {
    await this.screen.click(button(start.haveWallet));
    await this.#enterPhrase(phrase);
    await this.create(password);
  }

  /** Waits for the wallet to start, and returns whether it asks for the password. */
  async isLocked(): Promise<boolean> {
    // A locked tab that has a gift's link shows the gift before it asks for the password.
    const GIFT = button(gifts.unlockWallet);
    const shown = await this.screen.first({ LOCKED, UNLOCKED, GIFT });
    if (shown === "GIFT") await this.screen.click(GIFT);
    return shown !== "UNLOCKED";
  }

  /** Types the password without submitting it. */
  enterPassword(password = PASSWORD): Promise<void> {
    return this.screen.type(field(credentialMessages.password), password);
  }

  async unlock(password = PASSWORD): Promise<void> {
    await this.enterPassword(password);
    await this.screen.click(LOCKED);
    await this.screen.find(UNLOCKED);
  }

  async lock(): Promise<void> {
    await this.screen.click(button(shell.lock));
    await this.screen.find(LOCKED);
  }

  /** Reveals the current account's recovery phrase. */
  async phrase(password = PASSWORD): Promise<string> {
    await this.go("/settings/phrase");
    await this.enterPassword(password);
    await this.screen.click(SUBMIT);
    await this.screen.hold(button(credentialMessages.holdToReveal));
    await this.screen.find(button(credentialMessages.hidePhrase));
    const words = await this.screen.all({ css: "ol li > :last-child" });
    return words.map(({ name }) => name).join(" ");
  }

  /** Restores another account and selects it. */
  async addAccount(name: string, phrase: string): Promise<void> {
    await this.go("/settings/accounts/add");
    await this.screen.type(field(accounts.name), name);
    await this.screen.click(button(accounts.restoreAccount));
    await this.#enterPhrase(phrase);
    await this.screen.find(withText(ACCOUNT_SWITCH.css, name));
  }

  /** Opens Home, and selects an account unless it is already selected. */
  async selectAccount(name: string): Promise<void> {
    if ((await this.home()).account === name) return;
    await this.screen.click(ACCOUNT_SWITCH);
    await this.screen.click(inSheet(button(containing(name))));
    await this.home(`the account "${name}"`, ({ account }) => account === name);
    await this.screen.gone(byRole("dialog"));
  }

  /** Requests 100 MOB from the faucet and waits for the account's first such payment. */
  async getTestFunds(): Promise<void> {
    await this.go("/");
    await this.screen.click(button(home.faucetRequest));
    await this.screen.find(byRole("link", containing("+100 MOB")));
  }

  /** Returns the current account's address. */
  async address(): Promise<string> {
    await this.go("/receive");
    return this.#copy(button(receive.copyAddress));
  }

  /** Enters a payment without opening its review. */
  async enterPayment(address: string, amount: string): Promise<void> {
    await this.go("/pay");
    await this.screen.paste(field(pay.to), address);
    await this.screen.type(field(amounts.amount), amount);
  }

  /** Enters a payment and waits for its review. */
  async review(address: string, amount: string): Promise<Confirm> {
    await this.enterPayment(address, amount);
    return this.submitForReview();
  }

  /** Enters a payment request that has an amount, and waits for its review. */
  async reviewRequest(request: string): Promise<Confirm> {
    await this.go("/pay");
    await this.screen.paste(field(pay.to), request);
    return this.waitForReview();
  }

  /** Submits the current form and waits until its review can be confirmed. */
  async submitForReview(): Promise<Confirm> {
    await this.screen.click(SUBMIT);
    return this.waitForReview();
  }

  /** Waits until the review on the screen can be confirmed. */
  async waitForReview(): Promise<Confirm> {
    await this.screen.first({ HOLD });
    return () => this.confirm();
  }

  /** Confirms the action under review, without waiting for its outcome. */
  confirm(): Promise<void> {
    return this.screen.hold(HOLD);
  }

  /** Sends a payment and waits for the network to confirm it. */
  async send(address: string, amount: string): Promise<void> {
    await this.review(address, amount);
    await this.confirm();
    await this.waitForStatus("confirmed");
  }

  /** Waits for a payment on the current screen to have one of these statuses. */
  async waitForStatus(...statuses: readonly Status[]): Promise<void> {
    await this.screen.find({ css: statuses.map((status) => `[data-status=${status}]`).join() });
  }

  /** Opens a payment's status page. Returns undefined unless it offers to send or cancel the payment. */
  async openUnsent(id: string): Promise<{ readonly send: Confirm; readonly cancel: Confirm } | undefined> {
    await this.go(`/pay/status/${encodeURIComponent(id)}`);
    const { attributes } = await this.screen.find({ css: `.status-page ~ [data-payment-id="${id}"]` });
    if (attributes["data-status"] !== "notSent") return undefined;
    const resolveWith = (action: Confirm) => async () => {
      await action();
      await this.screen.gone({ css: "[data-status=notSent]" });
    };
    return {
      send: resolveWith(() => this.confirm()),
      cancel: resolveWith(() => this.screen.click(button(payments.cancel))),
    };
  }

  async reviewGift(amount: string): Promise<Confirm> {
    await this.go("/gifts/new");
    await this.screen.type(field(amounts.amount), amount);
    return this.submitForReview();
  }

  /** Waits for a new gift's page, and returns the gift's link and the page's own URL. */
  async shareGift(): Promise<{ readonly link: string; readonly page: string }> {
    const link = await this.#copy(button(gifts.copyLink));
    return { link, page: await this.screen.driver.evaluate(() => location.href, null) };
  }

  /** Opens a gift link. Returns undefined if the wallet reports that the gift cannot be claimed. */
  async reviewClaim(link: string): Promise<Confirm | undefined> {
    await this.go(link);
    const claim = button(gifts.claimGift);
    const found = await this.screen.first({ claim, gone: byRole("link", gifts.otherGift) });
    return found === "claim" ? () => this.screen.click(claim) : undefined;
  }

  /** Opens the page of one of the account's gifts. Returns undefined if it has been claimed. */
  async reviewGiftCancellation(page: string): Promise<Confirm | undefined> {
    await this.go(page);
    const cancel = button(gifts.cancel.label);
    const claimed = withText("p", gifts.outcomes.claimed);
    return (await this.screen.first({ cancel, claimed })) === "cancel"
      ? this.#askToCancel(cancel)
      : undefined;
  }

  /** Offers eUSD in exchange for MOB, and returns the offer's link. The account must hold eUSD. */
  async createOffer(gives: string, wants: string): Promise<string> {
    await this.go("/pay/swap/new");
    await this.screen.find({ css: "select.amount-unit" });
    await this.screen.driver.evaluate(() => {
      const unit = document.querySelector<HTMLSelectElement>("select.amount-unit")!;
      unit.value = "eUSD";
      return unit.dispatchEvent(new Event("change", { bubbles: true }));
    }, null);
    await this.screen.type(field(swaps.youGive), gives);
    await this.screen.type(field(swaps.youReceive), wants);
    await this.submitForReview();
    await this.confirm();
    return this.#copy({ ...button(swaps.copyLink), within: await this.#expandOffer(gives) });
  }

  /** Opens an offer link. Returns undefined if the wallet reports that the offer is closed. */
  async reviewOffer(link: string): Promise<Confirm | undefined> {
    await this.go(link);
    const review = button(swaps.review);
    const found = await this.screen.first({ review, closed: byRole("link", swaps.otherOffer) });
    if (found === "closed") return undefined;
    await this.screen.click(review);
    await this.screen.first({ HOLD });
    return () => this.confirm();
  }

  /** Starts to cancel the account's offer of `gives` eUSD. Returns undefined if that offer is no longer listed. */
  async reviewOfferCancellation(gives: string): Promise<Confirm | undefined> {
    await this.go("/pay/swap");
    await this.screen.first({
      listed: byRole("heading", swaps.openOffers),
      empty: withText("main", swaps.empty),
    });
    if (!(await this.screen.has(offerOf(gives)))) return undefined;
    return this.#askToCancel({ ...button(swaps.cancel.label), within: await this.#expandOffer(gives) });
  }

  async #expandOffer(gives: string): Promise<Query> {
    const offer = offerOf(gives);
    const { attributes } = await this.screen.find(offer);
    if (attributes.open === undefined) await this.screen.click({ css: "summary", within: offer });
    return offer;
  }

  /** Clicks a cancel button. The sheet that opens has a button with the same name. */
  async #askToCancel(cancel: Query): Promise<Confirm> {
    await this.screen.click(cancel);
    await this.screen.first({ cancel: inSheet(cancel) });
    return () => this.screen.click(inSheet(cancel));
  }

  async #enterPhrase(phrase: string): Promise<void> {
    await this.screen.paste(field(credentialMessages.wordLabel(1)), phrase);
    await this.screen.find(withText("[role=status]", credentialMessages.phraseValid));
    await this.screen.click(SUBMIT);
  }

  /** Clicks a copy button and returns the text. It bypasses the clipboard, which all devices in a test would share. */
  async #copy(copyButton: Query): Promise<string> {
    const { screen } = this;
    await screen.driver.evaluate(() => {
      const { dataset } = document.documentElement;
      delete dataset.copied;
      navigator.clipboard.writeText = async (text) => {
        dataset.copied = text;
      };
    }, null);
    await screen.click(copyButton);
    return (await screen.find({ css: "html[data-copied]" })).attributes["data-copied"] ?? "";
  }
}

function offerOf(gives: string): Query {
  return withText("details", `${gives} eUSD`);
}
