/** Chooses and performs the users' actions. */
import { setTimeout as sleep } from "node:timers/promises";
import { messages as spendMessages } from "../../../apps/wallet/src/spend/messages.ts";
import { byRole, withText } from "../../testkit/apps/screen.ts";
import type { Confirm } from "../../testkit/apps/wallet-page.ts";
import type { FuzzRandom } from "../fuzz/random.ts";
import type { Actor, Intent } from "./record.ts";
import type { Tab, World } from "./world.ts";

const STEPS = [
  ...(["pay", "pay", "pay", "pay", "pay", "sendUnsent", "cancelUnsent", "payFromPhone", "wander"] as const),
  ...(["createGift", "createGift", "claimGift", "cancelGift"] as const),
  ...(["createOffer", "createOffer", "takeOffer", "cancelOffer"] as const),
  ...(["payEqual", "payUnselected", "changeFee"] as const),
  ...(["paySelf", "takeOwnOffer", "takeOwnOfferOnPhone"] as const),
] as const;
type Step = (typeof STEPS)[number];

const LAPTOP: Actor = { device: "laptop", account: "alice" };
const PHONE: Actor = { device: "phone", account: "alice" };
const PHONE_STEPS: readonly Step[] = ["payFromPhone", "payEqual", "payUnselected", "takeOwnOfferOnPhone"];

const NODE_ATTESTATION = /attest\.AttestedApi\/Auth$/;
const RING_QUERY = /FogMerkleProofAPI\/GetOutputs$/;

/**
 * The notice that appears if a stalled payment to the same recipient is stored during a confirmation. The user wants both
 * payments, and confirms again.
 */
const REJECTION = withText("[role=alert]", spendMessages.repeats.notSent);

/** The devnet's minimum fee, in picoMOB. */
const FEE = 400_000_000n;

/** The number of steps in a round, which attempts every kind of step. */
export const ROUND = STEPS.length;

/** The things that can happen around the moment that a user confirms a transaction. */
const INTERRUPTIONS = [
  "offlineBefore",
  "offlineAfter",
  "reloadInstead",
  "reloadAfter",
  "leaveInstead",
  "lockAfter",
  "switchAfter",
] as const;
type Interruption = (typeof INTERRUPTIONS)[number];

/** The longest delay between confirming and an interruption, in milliseconds. Building and submitting take about as long. */
const MAX_DELAY_MS = 600;

/** The limit for an account's open offers, each of which reserves an output. */
const MAX_OPEN_OFFERS = 2;

/** A gift or offer whose link the other users have. */
interface Shared {
  readonly owner: Actor;
  readonly amount: string;
  readonly link: string;
  /** The URL of the owner's page for a gift. */
  readonly page?: string;
  /** The accounts that have tried to take or cancel it. */
  readonly tried: Set<string>;
}

/** Deals cards in a random order and reshuffles when they run out, so that even a short walk covers all of them. */
class Deck<Card> {
  readonly #cards: readonly Card[];
  readonly #random: FuzzRandom;
  #remaining: Card[] = [];

  constructor(cards: readonly Card[], random: FuzzRandom) {
    this.#cards = cards;
    this.#random = random;
  }

  /** Draws a playable card. Cards that are not playable yet stay in the deck until it is reshuffled. */
  draw(isPlayable: (card: Card) => boolean = () => true): Card {
    if (!this.#remaining.some(isPlayable)) this.#remaining = [...this.#cards];
    const card = this.#random.pick(this.#remaining.filter(isPlayable));
    this.#remaining.splice(this.#remaining.indexOf(card), 1);
    return card;
  }
}

export class Walker {
  readonly #world: World;
  readonly #random: FuzzRandom;
  readonly #steps: Deck<Step>;
  readonly #interruptions: Deck<Interruption>;
  /** The actors other than the phone, whose payments are a step of their own because they raise the alarm. */
  readonly #actors: readonly Actor[];
  readonly #gifts: Shared[] = [];
  readonly #offers: Shared[] = [];
  readonly #canceledOffers = new Set<string>();
  #amountCount = 0;

  constructor(world: World, random: FuzzRandom) {
    this.#world = world;
    this.#random = random;
    this.#steps = new Deck(STEPS, random);
    this.#interruptions = new Deck(INTERRUPTIONS, random);
    this.#actors = world.actors.filter(({ device }) => device !== "phone");
  }

  /** Takes a few fixed steps. Requests are held or dropped, so no outcome depends on the machine's speed. */
  async followScript(): Promise<void> {
    const bob: Actor = { device: "bob", account: "bob" };
    await this.#pay(bob, "leaveInstead");
    await this.#reloadWhileBuilding(bob);
    // The laptop must not mistake the phone's payment for its own unsent payment of the same amount.
    const amount = this.#newAmount();
    await this.#leaveUnsent(LAPTOP, "savings", amount);
    await this.#payUnselected("bob", amount);
    await this.#changeFee(bob);
    await this.#pay(LAPTOP, undefined, "alice");
    await this.#takeOwnOffer(LAPTOP, PHONE);
  }

  async walk(stepCount: number): Promise<void> {
    for (let index = 0; index < stepCount; index++) {
      // A real alarm would hide false ones, so the phone stays idle at first.
      const isEarly = index < (2 * stepCount) / 3;
      const moves = this.#moves();
      const step = this.#steps.draw(
        (card) => moves[card].length > 0 && !(isEarly && PHONE_STEPS.includes(card)),
      );
      await this.#random.pick(moves[step])();
    }
  }

  /** Returns the possible ways to take each kind of step. */
  #moves(): Readonly<Record<Step, readonly (() => Promise<unknown>)[]>> {
    const anyActor = (move: (actor: Actor) => Promise<unknown>, actors = this.#actors) =>
      actors.map((actor) => () => move(actor));
    // Untouched links come first. After that, a second user races the first one or finds the link used. The first step of
    // each kind waits for an untouched link, so that a round completes one.
    const anyLink = (
      all: readonly Shared[],
      kind: "claimGift" | "cancelGift" | "takeOffer" | "cancelOffer",
      move: (actor: Actor, shared: Shared) => Promise<void>,
    ) => {
      const isOwner = kind === "cancelGift" || kind === "cancelOffer";
      const untouched = all.filter(({ tried }) => tried.size === 0);
      return (untouched.length > 0 || !this.#hasConfirmed(kind) ? untouched : all).flatMap((shared) =>
        this.#actors
          .filter(
            ({ account }) => (account === shared.owner.account) === isOwner && !shared.tried.has(account),
          )
          .map((actor) => () => {
            shared.tried.add(actor.account);
            return move(actor, shared);
          }),
      );
    };
    const canOffer = ({ account }: Actor) =>
      this.#offers.filter(({ owner }) => owner.account === account).length < MAX_OPEN_OFFERS;
    const cancelable = this.#offers.filter(({ owner }) => !this.#canceledOffers.has(owner.device));
    return {
      pay: anyActor((actor) => this.#pay(actor, this.#interruptions.draw())),
      payFromPhone: [() => this.#pay(PHONE, this.#maybeInterruption())],
      paySelf: anyActor((actor) => this.#pay(actor, this.#maybeInterruption(), actor.account)),
      takeOwnOffer: anyActor((actor) => this.#takeOwnOffer(actor, actor)),
      takeOwnOfferOnPhone: [() => this.#takeOwnOffer(LAPTOP, PHONE)],
      payEqual: [() => this.#payEqual()],
      payUnselected: [() => this.#payUnselected()],
      changeFee: anyActor((actor) => this.#changeFee(actor)),
      sendUnsent: anyActor((actor) => this.#resolveUnsent(actor, "sendNow")),
      cancelUnsent: anyActor((actor) => this.#resolveUnsent(actor, "cancel")),
      wander: anyActor((actor) => this.#wander(actor), this.#world.actors),
      createGift: anyActor((actor) => this.#createGift(actor)),
      claimGift: anyLink(this.#gifts, "claimGift", (actor, gift) =>
        this.#use(gift, { ...actor, kind: "claimGift", amount: gift.amount }, ({ wallet }) =>
          wallet.reviewClaim(gift.link),
        ),
      ),
      cancelGift: anyLink(this.#gifts, "cancelGift", (actor, gift) =>
        this.#use(gift, { ...actor, kind: "cancelGift", amount: gift.amount }, ({ wallet }) =>
          wallet.reviewGiftCancellation(gift.page ?? ""),
        ),
      ),
      createOffer: anyActor(
        async (actor) => this.#offers.push(await this.#createOffer(actor)),
        this.#actors.filter(canOffer),
      ),
      takeOffer: anyLink(this.#offers, "takeOffer", (actor, offer) =>
        this.#use(
          offer,
          { ...actor, kind: "takeOffer", amount: offer.amount, maker: offer.owner },
          ({ wallet }) => wallet.reviewOffer(offer.link),
        ),
      ),
      cancelOffer: anyLink(cancelable, "cancelOffer", (actor, offer) => {
        // Two cancellations would be indistinguishable to the oracle.
        this.#canceledOffers.add(actor.device);
        return this.#use(offer, { ...actor, kind: "cancelOffer", amount: offer.amount }, ({ wallet }) =>
          wallet.reviewOfferCancellation(offer.amount),
        );
      }),
    };
  }

  async #pay(
    actor: Actor,
    interruption: Interruption | undefined,
    to = this.#pickPayee(actor),
    amount = this.#newAmount(),
  ): Promise<Tab> {
    const intent: Intent = { ...actor, kind: "pay", amount, to };
    const tab = await this.#start(intent);
    const confirm = await tab.wallet.review(this.#world.addressOf(to), intent.amount);
    await this.#finish(tab, intent, confirm, interruption);
    return tab;
  }

  #pickPayee(actor: Actor): Actor["account"] {
    return this.#random.pick(this.#actors.filter(({ account }) => account !== actor.account)).account;
  }

  /** Sends one amount from two devices of an account, while the first payment may be unfinished. */
  async #payEqual(): Promise<void> {
    const interruption = this.#interruptions.draw((card) => card.endsWith("After"));
    const amount = this.#newAmount();
    await this.#pay(LAPTOP, interruption, "savings", amount);
    await this.#pay(PHONE, undefined, "bob", amount);
  }

  /** Spends on the phone from an account that none of the laptop's tabs shows. */
  async #payUnselected(to?: Actor["account"], amount?: string): Promise<void> {
    const tabs = this.#world.tabsOf("laptop");
    for (const tab of tabs) {
      await this.#world.setOffline(tab, false);
      await this.#world.select(tab, "savings");
    }
    await (await this.#pay(PHONE, undefined, to, amount)).wallet.waitForStatus("confirmed");
    await this.#random
      .pick(tabs)
      .wallet.home("the unselected account's warning", (view) => view.hasOtherAlarm);
  }

  /** Doubles the fee during a review. If the wallet then sends nothing, the user reviews and confirms again. */
  async #changeFee(actor: Actor): Promise<void> {
    const amount = this.#newAmount();
    const to = this.#pickPayee(actor);
    const intent = this.#random.pick<Intent>([
      { ...actor, amount, kind: "pay", to },
      { ...actor, amount, kind: "createGift" },
    ]);
    const tab = await this.#start(intent);
    const { wallet } = tab;
    await (intent.kind === "pay"
      ? wallet.review(this.#world.addressOf(to), amount)
      : wallet.reviewGift(amount));
    await this.#world.setFee(tab, 2n * FEE);
    const retry = byRole("button", spendMessages.tryAgain);
    for (let tries = 0; ; tries++) {
      // One more failure can come from a connection to the node that was restarted.
      if (tries === 3) throw new Error("the wallet keeps failing after a fee change");
      if ((await wallet.screen.first({ ready: { css: "button.hold" }, retry })) === "retry") {
        await wallet.screen.click(retry);
        continue;
      }
      const { name } = await wallet.screen.find(withText("dl", spendMessages.fee));
      await this.#logConfirmation(tab, intent, /[\d.]+/.exec(name)?.[0]);
      await wallet.confirm();
      const paid = { css: "[data-status=confirmed], .gift-summary" };
      if ((await wallet.screen.first({ paid, retry })) === "paid") break;
      await wallet.screen.click(retry);
    }
    await this.#world.setFee(tab, FEE);
  }

  async #logConfirmation(tab: Tab, intent: Intent, fee?: string): Promise<void> {
    const [review] = await tab.wallet.screen.all({ css: "[data-order-id]" });
    this.#world.log(tab, { type: "confirm", intent, fee, id: review?.attributes["data-order-id"] });
  }

  async #createGift(actor: Actor): Promise<void> {
    const intent: Intent = { ...actor, kind: "createGift", amount: this.#newAmount() };
    const tab = await this.#start(intent);
    const confirm = await tab.wallet.reviewGift(intent.amount);
    // An interrupted gift is never shared, so the first ones are left alone.
    const interruption = this.#gifts.length < 2 ? undefined : this.#maybeInterruption();
    if (interruption !== undefined) return this.#finish(tab, intent, confirm, interruption);
    this.#world.log(tab, { type: "confirm", intent });
    await confirm();
    const shared = await tab.wallet.shareGift();
    this.#gifts.push({ owner: actor, amount: intent.amount, ...shared, tried: new Set() });
  }

  async #createOffer(actor: Actor): Promise<Shared> {
    const amount = this.#newAmount();
    const tab = await this.#online(actor);
    this.#world.log(tab, { type: "action", text: `createOffer ${amount} by ${actor.account}` });
    return { owner: actor, amount, link: await tab.wallet.createOffer(amount, amount), tried: new Set() };
  }

  /** Creates an offer and takes it with the same account. It is never shared, so it reserves an output only briefly. */
  async #takeOwnOffer(maker: Actor, taker: Actor): Promise<void> {
    const { amount, link } = await this.#createOffer(maker);
    const intent: Intent = { ...taker, kind: "takeOffer", amount, maker };
    const tab = await this.#start(intent);
    const confirm = await tab.wallet.reviewOffer(link);
    if (confirm === undefined) throw new Error(`the wallet reports its own new offer of ${amount} as closed`);
    await this.#finish(tab, intent, confirm, undefined);
    await tab.wallet.waitForStatus("confirmed");
  }

  #hasConfirmed(kind: Intent["kind"]): boolean {
    return this.#world.events.some((event) => event.type === "confirm" && event.intent.kind === kind);
  }

  /** Takes or cancels a gift or offer. */
  async #use(
    shared: Shared,
    intent: Intent,
    review: (tab: Tab) => Promise<Confirm | undefined>,
  ): Promise<void> {
    const tab = await this.#start(intent);
    const confirm = await review(tab);
    // The first attempt of each kind is left alone, so that a short walk completes one.
    const isFirst = !this.#hasConfirmed(intent.kind);
    if (confirm !== undefined)
      await this.#finish(tab, intent, confirm, isFirst ? undefined : this.#maybeInterruption());
    else if (shared.tried.size === 1)
      throw new Error(`the wallet reports the unused link for ${shared.amount} as used`);
  }

  /** Sends or cancels one of an account's unsent payments, after leaving one unsent if there is none. */
  async #resolveUnsent(actor: Actor, type: "sendNow" | "cancel"): Promise<void> {
    const unsent = async () => {
      const tab = await this.#online(actor);
      return { tab, payment: (await tab.wallet.view()).payments.find(({ status }) => status === "notSent") };
    };
    let { tab, payment } = await unsent();
    if (payment === undefined) {
      await this.#leaveUnsent(actor);
      ({ tab, payment } = await unsent());
    }
    const actions = payment && (await tab.wallet.openUnsent(payment.id));
    if (payment === undefined || actions === undefined) return;
    this.#world.log(tab, { type, id: payment.id });
    await (type === "cancel" ? actions.cancel() : actions.send());
  }

  /** Confirms a payment that is signed but stays unsent, because the wallet cannot open a session with a node. */
  async #leaveUnsent(actor: Actor, to?: Actor["account"], amount?: string): Promise<void> {
    const tabs = this.#world.tabsOf(actor.device);
    const { context } = tabs[0]!;
    // Reloading ends the current sessions.
    for (const tab of tabs) await this.#interrupt(tab, actor, "reloadAfter");
    await context.route(NODE_ATTESTATION, (route) => route.abort());
    await (await this.#pay(actor, undefined, to, amount)).wallet.waitForStatus("notSent");
    await context.unroute(NODE_ATTESTATION);
  }

  /** Confirms a payment, and reloads while the wallet waits for the outputs of its rings. */
  async #reloadWhileBuilding(actor: Actor): Promise<void> {
    const intent: Intent = { ...actor, kind: "pay", amount: this.#newAmount(), to: this.#pickPayee(actor) };
    const tab = await this.#start(intent);
    const confirm = await tab.wallet.review(this.#world.addressOf(intent.to), intent.amount);
    let isHeld = false;
    await tab.context.route(RING_QUERY, () => {
      isHeld = true;
    });
    await this.#logConfirmation(tab, intent);
    await confirm();
    await tab.wallet.screen.until("the request for the rings", async () => isHeld);
    await this.#interrupt(tab, actor, "reloadAfter");
    await tab.context.unroute(RING_QUERY);
  }

  /** Does something unrelated to any transaction, while the device may be offline. */
  async #wander(actor: Actor): Promise<void> {
    const tab = await this.#world.select(this.#tabOf(actor), actor.account);
    await this.#world.setOffline(tab, this.#random.once(2));
    await this.#interrupt(tab, actor, this.#random.pick(["reloadAfter", "lockAfter"]));
    await this.#world.select(tab, actor.account);
  }

  async #start(intent: Intent): Promise<Tab> {
    const tab = await this.#online(intent);
    this.#world.log(tab, { type: "start", intent });
    return tab;
  }

  async #finish(
    tab: Tab,
    intent: Intent,
    confirm: Confirm,
    interruption: Interruption | undefined,
  ): Promise<void> {
    if (interruption === "offlineBefore") await this.#world.setOffline(tab, true);
    if (!interruption?.endsWith("Instead")) {
      await this.#logConfirmation(tab, intent);
      await confirm();
      await sleep(this.#random.below(MAX_DELAY_MS));
    }
    if (interruption?.endsWith("After") && (await tab.wallet.screen.has(REJECTION))) await confirm();
    if (interruption !== undefined) await this.#interrupt(tab, intent, interruption);
    if (interruption === undefined || interruption === "offlineBefore") {
      const status = { css: "[data-status]:not([data-status=sending])" };
      const shown = await tab.wallet.screen.first({ status, error: byRole("alert") });
      for (const { name } of await tab.wallet.screen.all(byRole("alert")))
        this.#world.log(tab, { type: "action", text: `  shows the error "${name}"` });
      if (await tab.wallet.screen.has(REJECTION)) return this.#finish(tab, intent, confirm, undefined);
      // An error in a sheet blocks the rest of the page until the user leaves it.
      if (shown === "error" && (await tab.wallet.screen.has({ css: "dialog[open] button" })))
        await tab.wallet.go("/");
    }
  }

  async #interrupt(tab: Tab, { device, account }: Actor, interruption: Interruption): Promise<void> {
    const { wallet } = tab;
    const log = (text: string) => this.#world.log(tab, { type: "action", text });
    if (interruption === "offlineAfter") await this.#world.setOffline(tab, true);
    if (interruption === "reloadAfter" || interruption === "reloadInstead") {
      log("reload");
      await wallet.screen.driver.reload();
    }
    if (interruption === "leaveInstead") {
      log("leave the review");
      await wallet.go("/");
    }
    if (interruption === "lockAfter") {
      log("lock");
      await wallet.go("/");
      await wallet.lock();
    }
    if (interruption === "switchAfter") {
      const other = this.#world.actors.find((actor) => actor.device === device && actor.account !== account);
      await this.#world.select(tab, other?.account ?? account);
    }
  }

  async #online(actor: Actor): Promise<Tab> {
    const tab = this.#tabOf(actor);
    await this.#world.setOffline(tab, false);
    return this.#world.select(tab, actor.account);
  }

  #tabOf({ device }: Actor): Tab {
    return this.#random.pick(this.#world.tabsOf(device));
  }

  #maybeInterruption(): Interruption | undefined {
    return this.#random.once(2) ? this.#interruptions.draw() : undefined;
  }

  /** Returns an amount that differs from all others by more than a fee, and has no trailing zero. */
  #newAmount(): string {
    return (1.005 + this.#amountCount++ / 100).toFixed(3);
  }
}
