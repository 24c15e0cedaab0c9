import type { Bubble } from "@mobilecoin-ts/client";
import { CHAT_ACCOUNTS, CHAT_USERS } from "../world/parties.ts";
import { Device } from "./device.ts";
import { listRooms, ROOMS } from "./messenger.ts";
import type { Review, Stage, Tab } from "./tab.ts";

const ACTION_COUNT = 45;

interface Order {
  readonly to: string;
  readonly amount: bigint;
  readonly idempotencyKey?: string;
}

/** Three users with two devices each, who act at random and without waiting for each other. */
export class Users {
  readonly devices: readonly Device[];
  readonly #stage: Stage;
  readonly #keyedOrders = new Map<string, Order>();
  readonly #running: Promise<unknown>[] = [];
  #lastAmount = 1000n;

  constructor(stage: Stage) {
    this.#stage = stage;
    this.devices = CHAT_ACCOUNTS.slice(0, CHAT_USERS.length).flatMap((account) =>
      ["A", "B"].map((letter) => new Device(stage, account, `${account.user}.${letter}`)),
    );
    stage.messenger.recipients.push(...this.devices);
  }

  /** Acts while faults occur, then stops the faults and waits for every action to end. */
  async play(): Promise<void> {
    const { world, messenger } = this.#stage;
    const { random, faults } = world;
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
      [3, () => messenger.edit()],
      [3, () => messenger.forward()],
      [1, (device) => this.#loseStore(device)],
      [1, (device) => this.#replaceWallet(device)],
    ];
    const weighted = actions.flatMap(([weight, action]) => Array.from({ length: weight }, () => action));
    for (let i = 0; i < ACTION_COUNT; i++) {
      random.pick(weighted)(random.pick(this.devices));
      await world.sleepUpTo(random.pick([1, 4, 12]));
    }

    await world.sleepUpTo(10);
    faults.isActive = false;
    for (const device of this.devices) {
      device.holdBlocks = 0;
      for (const { process } of device.runningTabs) process.dieIn(Infinity);
    }
    await Promise.all(this.#running);
  }

  #start(device: Device, label: string, action: (tab: Tab, room: string) => Promise<unknown>): void {
    const { random, plan } = this.#stage.world;
    const tab = device.open(plan.features.has("secondProcess") ? random.below(2) : 0);
    if (plan.features.has("crashes") && random.once(2))
      tab.process.dieIn(random.below(random.pick([200, 600, 1500])));
    this.#running.push(tab.attempt(label, () => action(tab, random.pick(listRooms(device.user)))));
  }

  #createOrder({ origin: { account } }: Tab, room: string): Order {
    const members = ROOMS.get(room)?.filter((member) => member !== account.user) ?? [];
    return { to: this.#stage.world.random.pick(members), amount: ++this.#lastAmount };
  }

  async #pay(tab: Tab, room: string, order: Order): Promise<void> {
    const { conversation } = await tab.read(room);
    await this.#decide(tab, room, await conversation.review(order));
  }

  /** Pays with one of the user's two app keys. A repeated key usually has its first terms. */
  #payWithKey(tab: Tab, room: string): Promise<void> {
    const { world, record } = this.#stage;
    const idempotencyKey = `${tab.origin.account.user} gift ${world.random.pick([1, 1, 2])}`;
    const first = this.#keyedOrders.get(idempotencyKey);
    const order =
      first && !world.random.once(4) ? first : { ...this.#createOrder(tab, room), idempotencyKey };
    if (first === undefined) this.#keyedOrders.set(idempotencyKey, order);
    else record.counts.repeatedKeys++;
    record.appKeys.set(order.amount, idempotencyKey);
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

  async #request(tab: Tab, room: string): Promise<void> {
    const { world, record } = this.#stage;
    const { conversation } = await tab.read(room);
    const expiresAt = world.random.once(6) ? Date.now() + 10 * world.blockMs : undefined;
    await conversation.request({ ...this.#createOrder(tab, room), expiresAt });
    record.counts.requests++;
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
    for (const device of this.devices.filter((candidate) => candidate.user === user)) {
      this.#start(device, "pay a request", async (tab) => {
        await tab.sync();
        for (const room of listRooms(user)) {
          const { bubbles } = (await tab.read(room)).conversation;
          const review = bubbles.find(({ actions }) => actions.decline !== undefined)?.actions.review;
          if (review !== undefined) return this.#decide(tab, room, await review());
        }
      });
    }
  }

  async #press(tab: Tab, accepts: (bubble: Bubble) => boolean): Promise<void> {
    const { world, record } = this.#stage;
    await tab.sync();
    const buttons: (() => Promise<void>)[] = [];
    for (const room of listRooms(tab.origin.account.user)) {
      const { conversation } = await tab.read(room);
      for (const { kind, amount, status, actions } of conversation.bubbles.filter(accepts)) {
        const add = (count: keyof typeof record.counts | undefined, action: () => Promise<void>) =>
          buttons.push(() => {
            world.log(tab.name, `acts on the ${status} ${kind} of ${amount?.value}: ${count ?? "review"}`);
            if (count !== undefined) record.counts[count]++;
            return action();
          });
        const { review, cancel, decline, withdraw } = actions;
        const pay = async () => review && this.#decide(tab, room, await review());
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

  #loseStore(device: Device): void {
    if (!this.#stage.world.plan.features.has("storeLoss")) return;
    this.#stage.record.counts.lostStores++;
    device.loseStore();
  }

  /** Moves a device to the user's second account. The user's other device keeps the first one until it is chosen too. */
  #replaceWallet(device: Device): void {
    const account = CHAT_ACCOUNTS.findLast(({ user }) => user === device.user);
    if (account !== device.account) {
      this.#stage.record.counts.replacedWallets++;
      device.loseStore(account);
    }
    this.#start(device, "share the address", (tab) => tab.shareAddress());
  }
}
