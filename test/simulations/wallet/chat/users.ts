import type { Bubble } from "@mobilecoin-ts/client";
import { MAX_INPUTS } from "@mobilecoin-ts/transaction";
import { COIN_VALUE } from "../world/fixtures.ts";
import { CHAT_ACCOUNTS, CHAT_USERS, type ChatAccount } from "../world/parties.ts";
import { Device } from "./device.ts";
import { DIRECT, GROUP, listRooms, RESTORED_USER, ROOMS } from "./messenger.ts";
import { parseFields } from "./oracle/read-facts.ts";
import type { Review } from "./oracle/record.ts";
import type { Stage, Tab } from "./tab.ts";

const ACTION_COUNT = 45;

interface Order {
  readonly to: string;
  readonly amount: { readonly value: bigint; readonly tokenId: bigint };
  readonly idempotencyKey?: string;
}

/** An order that a device repeats with its key until it is paid, as a bot does. */
export interface Payout {
  readonly device: Device;
  readonly account: ChatAccount;
  readonly room: string;
  readonly order: Order;
}

/** Reads a room, and returns the review of an order in it. */
export async function reviewOrder(tab: Tab, room: string, order: Order): Promise<Review> {
  const { conversation } = await tab.read(room);
  return tab.review(order.amount.value, () => conversation.review(order));
}

/** Three users with two devices each, who act at random and without waiting for each other. A fourth id may join. */
export class Users {
  readonly devices: Device[];
  readonly payouts: Payout[] = [];
  readonly #stage: Stage;
  readonly #keyedOrders = new Map<string, Order>();
  readonly #running: Promise<unknown>[] = [];
  #lastAmount = 1000n;

  constructor(stage: Stage) {
    this.#stage = stage;
    this.devices = CHAT_ACCOUNTS.slice(0, CHAT_USERS.length).flatMap((account) =>
      ["A", "B"].map((letter) => new Device(stage, account.user, account, `${account.user}.${letter}`)),
    );
    stage.messenger.recipients.push(...this.devices);
  }

  /** Acts while faults occur, then stops the faults and waits for every action to end. */
  async play(): Promise<void> {
    const { world, messenger } = this.#stage;
    const { random, faults } = world;
    if (random.once(2)) {
      const { user } = random.pick(this.devices);
      for (const device of this.devices) device.isUnsigned = device.user === user;
    }
    await Promise.all(
      this.devices.filter((_, i) => i % 2 === 0).map((device) => device.open().shareAddress()),
    );

    faults.isActive = true;
    const actions: readonly (readonly [weight: number, (device: Device) => void])[] = [
      [
        4,
        (device) =>
          this.#start(device, "pay", (tab, room) => this.#pay(tab, room, this.#createOrder(tab, room))),
      ],
      [3, (device) => this.#start(device, "pay with a key", (tab, room) => this.#payWithKey(tab, room))],
      [4, (device) => this.#start(device, "request", (tab, room) => this.#request(tab, room))],
      [6, () => this.#pressAnyButton()],
      [2, ({ user }) => this.#payRequestOnBothDevices(user)],
      [2, (device) => this.#payThroughSlowNode(device)],
      [2, (device) => this.#payOutDuringReplacement(device)],
      [2, (device) => this.#start(device, "pay and close", (tab, room) => this.#payAndClose(tab, room))],
      [1, () => this.#payAfterReplacementElsewhere()],
      [1, (device) => this.#payRequestFromBothAccounts(device)],
      [1, () => messenger.copyAddress()],
      [1, () => this.#withdrawAndDelete()],
      [3, () => messenger.edit()],
      [3, () => messenger.forward()],
      [1, (device) => this.#loseStore(device)],
      [1, (device) => this.#replaceWallet(device)],
    ];
    const restoreAt = random.below(ACTION_COUNT);
    const weighted = actions.flatMap(([weight, action]) => Array.from({ length: weight }, () => action));
    for (let i = 0; i < ACTION_COUNT; i++) {
      if (i === restoreAt) this.#restorePhrase(random.pick(this.devices).account);
      random.pick(weighted)(random.pick(this.devices));
      await world.sleepUpTo(random.pick([1, 4, 12]));
    }

    await world.sleepUpTo(10);
    faults.isActive = false;
    for (const device of this.devices) {
      device.holdBlocks = 0;
      for (const { process } of device.runningTabs) process.dieIn(Infinity);
    }
    // An action can start further actions.
    while (this.#running.length > 0) await Promise.all(this.#running.splice(0));
    await this.#declineOneRequest();
  }

  /** Declines a request that is still open, which few random actions do. */
  async #declineOneRequest(): Promise<void> {
    for (const tab of this.devices.flatMap(({ runningTabs }) => runningTabs)) {
      for (const room of listRooms(tab.origin.user)) {
        const { bubbles } = (await tab.read(room)).conversation;
        const decline = bubbles.find(({ actions }) => actions.decline)?.actions.decline;
        if (decline === undefined) continue;
        this.#stage.record.counts.declines++;
        return tab.attempt("decline", decline);
      }
    }
  }

  #start(device: Device, label: string, action: (tab: Tab, room: string) => Promise<unknown>): void {
    const { random, plan, faults } = this.#stage.world;
    const tab = device.open(plan.features.has("secondProcess") ? random.below(2) : 0);
    if (faults.isActive && plan.features.has("crashes") && random.once(2))
      tab.process.dieIn(random.below(random.pick([200, 600, 1500])));
    const rooms = listRooms(device.user).filter(
      (room) => (ROOMS.get(room) ?? []).filter((member) => this.#hasJoined(member)).length > 1,
    );
    this.#running.push(tab.attempt(label, () => action(tab, random.pick(rooms))));
  }

  #createOrder({ origin: { user, account } }: Tab, room: string): Order {
    const { random, plan } = this.#stage.world;
    const members = ROOMS.get(room)?.filter((member) => member !== user && this.#hasJoined(member)) ?? [];
    const tokenId = plan.features.has("secondToken") && random.once(3) ? 1n : 0n;
    const needsMerge = plan.features.has("merges") && account === CHAT_ACCOUNTS[0] && tokenId === 0n;
    const value = ++this.#lastAmount + (needsMerge && random.once(2) ? BigInt(MAX_INPUTS) * COIN_VALUE : 0n);
    return { to: random.pick(members), amount: { value, tokenId } };
  }

  #hasJoined(member: string): boolean {
    return this.devices.some(({ user }) => user === member);
  }

  async #pay(tab: Tab, room: string, order: Order): Promise<void> {
    await this.#decide(tab, room, await reviewOrder(tab, room, order));
  }

  async #payAndClose(tab: Tab, room: string): Promise<void> {
    await tab.confirmAndClose(room, await reviewOrder(tab, room, this.#createOrder(tab, room)));
  }

  /** Pays with a key through a slow node. The payee replaces the wallet meanwhile, and the payer retries with the key. */
  #payOutDuringReplacement(device: Device): void {
    const { world, record } = this.#stage;
    const { random } = world;
    device.holdBlocks = random.pick([3, 40, 40]);
    this.#start(device, "a payout", async (tab, room) => {
      const terms = this.#createOrder(tab, room);
      const order = { ...terms, idempotencyKey: `payout ${terms.amount.value}` };
      record.appKeys.set(order.amount.value, order.idempotencyKey);
      this.payouts.push({ device, account: device.account, room, order });
      const review = await reviewOrder(tab, room, order);
      const paying = tab.attempt("a payout", () => tab.confirm(room, review));
      await tab.pause(6);
      if (!world.faults.isActive) return paying;

      const payee = random.pick(this.devices.filter(({ user }) => user === order.to));
      if (payee.user !== RESTORED_USER) this.#replaceWallet(payee);
      await (random.once(3) ? tab.pause(20) : paying);
      device.holdBlocks = 0;
      const devices = this.devices.filter(({ user }) => user === device.user);
      for (const retrier of random.once(3) ? devices : [device])
        this.#start(retrier, "a payout's retry", (other) => this.#pay(other, room, order));
    });
  }

  /** Lets a user share a new address in a direct room only. The other member then pays that user in the group. */
  #payAfterReplacementElsewhere(): void {
    const { random } = this.#stage.world;
    const devices = this.devices.filter(({ user }) => listRooms(user).includes(DIRECT));
    const payee = random.pick(devices);
    const payer = random.pick(devices.filter(({ user }) => user !== payee.user));
    this.#replaceWallet(payee, [DIRECT]);
    this.#start(payer, "pay in another room", async (tab) => {
      await tab.pause(20);
      await this.#pay(tab, GROUP, { ...this.#createOrder(tab, GROUP), to: payee.user });
    });
  }

  /** Pays a request, replaces the wallet, and pays that request again if it is still offered. */
  #payRequestFromBothAccounts(device: Device): void {
    this.#start(device, "pay a request", async (tab) => {
      const request = await this.#payFirstRequest(tab);
      if (request === undefined || !this.#stage.world.faults.isActive) return;
      this.#replaceWallet(device);
      this.#start(device, "pay a request again", (other) =>
        this.#press(other, ({ kind, requestId }) => kind === "request" && requestId === request.requestId),
      );
    });
  }

  /** Pays with one of the user's two app keys. A repeated key usually has its first terms. */
  #payWithKey(tab: Tab, room: string): Promise<void> {
    const { world, record } = this.#stage;
    const idempotencyKey = `${tab.origin.user} gift ${world.random.pick([1, 1, 2])}`;
    const first = this.#keyedOrders.get(idempotencyKey);
    const order =
      first && !world.random.once(4) ? first : { ...this.#createOrder(tab, room), idempotencyKey };
    if (first === undefined) this.#keyedOrders.set(idempotencyKey, order);
    else record.counts.repeatedKeys++;
    record.appKeys.set(order.amount.value, idempotencyKey);
    return this.#pay(tab, room, order);
  }

  /** Looks at a review while more messages arrive, and then closes it, confirms it or clicks twice. */
  async #decide(tab: Tab, room: string, review: Review): Promise<void> {
    const { random } = this.#stage.world;
    await tab.pause(random.pick([1, 1, 15]));
    await Promise.all(
      Array.from({ length: random.pick([0, 1, 1, 1, 1, 1, 1, 2]) }, () => tab.confirm(room, review)),
    );
  }

  async #request(tab: Tab, room: string): Promise<{ readonly to: string; readonly requestId: bigint }> {
    const { world, record } = this.#stage;
    const { conversation } = await tab.read(room);
    const expiresAt = world.random.once(6) ? Date.now() + 10 * world.blockMs : undefined;
    const order = this.#createOrder(tab, room);
    const requestId = await conversation.request({ ...order, expiresAt });
    record.counts.requests++;
    return { to: order.to, requestId };
  }

  /** Lets one user answer, on one device or on both at once. */
  #pressAnyButton(): void {
    const { random } = this.#stage.world;
    const { user } = random.pick(this.devices);
    const devices = this.devices.filter((device) => device.user === user);
    for (const device of random.once(3) ? devices : [random.pick(devices)])
      this.#start(device, "a button", (tab) => this.#press(tab, () => true));
  }

  #payRequestOnBothDevices(user: string): void {
    for (const device of this.devices.filter((candidate) => candidate.user === user))
      this.#start(device, "pay a request", (tab) => this.#payFirstRequest(tab));
  }

  /** Reviews the first request that the user can pay, and returns its bubble. */
  async #payFirstRequest(tab: Tab): Promise<Bubble | undefined> {
    await tab.sync();
    for (const room of listRooms(tab.origin.user)) {
      const { bubbles } = (await tab.read(room)).conversation;
      const request = bubbles.find(({ actions }) => actions.decline && actions.review);
      if (request === undefined) continue;
      await this.#payBubble(tab, room, request);
      return request;
    }
    return undefined;
  }

  async #payBubble(tab: Tab, room: string, { amount, actions: { review } }: Bubble): Promise<void> {
    if (amount === undefined || review === undefined) throw new Error("the bubble cannot be paid");
    await this.#decide(tab, room, await tab.review(amount.value, review));
  }

  async #press(tab: Tab, accepts: (bubble: Bubble) => boolean): Promise<void> {
    const { world, record } = this.#stage;
    await tab.sync();
    const buttons: (() => Promise<void>)[] = [];
    for (const room of listRooms(tab.origin.user)) {
      const { conversation } = await tab.read(room);
      for (const bubble of conversation.bubbles.filter(accepts)) {
        const { kind, amount, status, actions } = bubble;
        const add = (count: keyof typeof record.counts | undefined, action: () => Promise<void>) =>
          buttons.push(() => {
            world.log(tab.name, `acts on the ${status} ${kind} of ${amount?.value}: ${count ?? "review"}`);
            if (count !== undefined) record.counts[count]++;
            return action();
          });
        const { review, cancel, decline, withdraw } = actions;
        const pay = () => this.#payBubble(tab, room, bubble);
        if (review) for (let i = 0; i < 3; i++) add(kind === "payment" ? "retries" : undefined, pay);
        if (cancel) for (let i = 0; i < 3; i++) add("cancellations", cancel);
        if (decline) add("declines", decline);
        if (withdraw && world.random.once(3)) add("withdrawals", withdraw);
      }
    }
    if (buttons.length > 0) await world.random.pick(buttons)();
  }

  /** Pays through a node that holds the payment, and acts on its bubble while it is pending or after it has failed. */
  #payThroughSlowNode(device: Device): void {
    const { random } = this.#stage.world;
    device.holdBlocks = 3 + random.below(30);
    if (random.once(2))
      this.#start(device, "pay", (tab, room) => this.#pay(tab, room, this.#createOrder(tab, room)));
    else
      this.#start(device, "a request", (tab) =>
        this.#press(tab, ({ actions }) => actions.review !== undefined),
      );
    this.#start(device, "an unsent payment", async (tab) => {
      await tab.pause(35);
      if (!random.once(4)) device.holdBlocks = 0;
      await this.#press(tab, ({ messageId }) => messageId === undefined);
    });
  }

  /** Lets a requester withdraw a request and delete that message, and then lets the payer try to pay. */
  #withdrawAndDelete(): void {
    this.#start(this.#stage.world.random.pick(this.devices), "withdraw", async (tab, room) => {
      const { to, requestId } = await this.#request(tab, room);
      await tab.pause(6);
      const { bubbles } = (await tab.read(room)).conversation;
      await bubbles.find((bubble) => bubble.requestId === requestId)?.actions.withdraw?.();
      await tab.pause(10);
      for (const device of this.devices.filter(({ user }) => user === to)) {
        const messages = device.listMessages(room);
        const kept = messages.filter(({ text }) => parseFields(text)?.kind !== "withdraw");
        this.#stage.record.counts.deletedWithdrawals += messages.length - kept.length;
        device.load(room, kept);
        this.#start(device, "pay a withdrawn request", (payer) =>
          this.#press(payer, (bubble) => bubble.requestId === requestId),
        );
      }
    });
  }

  #loseStore(device: Device): void {
    if (!this.#stage.world.plan.features.has("storeLoss")) return;
    this.#stage.record.counts.lostStores++;
    device.loseStore();
  }

  /**
   * Moves a device to the user's other account, and shares its address, sometimes in only one room. The user's other
   * device keeps its account until it is chosen too.
   */
  #replaceWallet(device: Device, rooms?: string[]): void {
    const { world, record } = this.#stage;
    const account = CHAT_ACCOUNTS.find((other) => other.user === device.user && other !== device.account);
    if (account !== undefined) {
      record.counts.replacedWallets++;
      device.loseStore(account);
    }
    this.#start(device, "share the address", (tab, room) =>
      tab.shareAddress(rooms ?? (world.random.once(3) ? [room] : undefined)),
    );
  }

  /** Adds a device that has a user's account under another id. It loads the earlier messages of its rooms. */
  #restorePhrase(account: ChatAccount): void {
    const { record, messenger } = this.#stage;
    const device = new Device(this.#stage, RESTORED_USER, account, `${RESTORED_USER}.A`);
    for (const room of listRooms(RESTORED_USER)) device.load(room, messenger.list(room));
    this.devices.push(device);
    messenger.recipients.push(device);
    record.counts.restoredPhrases++;
    this.#start(device, "share the address", (tab) => tab.shareAddress());
  }
}
