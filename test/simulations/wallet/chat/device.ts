import type { ChatAccount } from "../world/parties.ts";
import { PlainRecords } from "../world/plain-records.ts";
import type { Message } from "./oracle/record.ts";
import { type Stage, Tab } from "./tab.ts";

/** A wallet store, the messages that have reached it, and the tabs that share both. */
export class Device {
  readonly user: string;
  account: ChatAccount;
  store: PlainRecords;
  /** The number of blocks for which the device's node holds each payment to another account. */
  holdBlocks = 0;
  /** Whether the device's app cannot sign, so that its messages count only because the server reports its address. */
  isUnsigned = false;
  readonly #stage: Stage;
  readonly #name: string;
  readonly #inbox = new Map<string, readonly Message[]>();
  readonly #tabs = new Map<number, Tab>();

  constructor(stage: Stage, user: string, account: ChatAccount, name: string) {
    this.#stage = stage;
    this.#name = name;
    this.user = user;
    this.account = account;
    this.store = new PlainRecords(name);
  }

  get runningTabs(): Tab[] {
    return [...this.#tabs.values()].filter(({ process }) => !process.isDead);
  }

  /** Returns a tab, and starts it if it is not running. */
  open(index = 0): Tab {
    const known = this.#tabs.get(index);
    if (known !== undefined && !known.process.isDead) return known;
    const tab = new Tab(this.#stage, this, `${this.#name}${index + 1}`);
    this.#tabs.set(index, tab);
    return tab;
  }

  listMessages(room: string): readonly Message[] {
    return this.#inbox.get(room) ?? [];
  }

  deliver(room: string, message: Message): void {
    this.#inbox.set(room, [...this.listMessages(room), message]);
    for (const tab of this.runningTabs) tab.show(room);
  }

  /** Replaces a room's messages without notifying the tabs. */
  load(room: string, messages: readonly Message[]): void {
    this.#inbox.set(room, messages);
  }

  /** Crashes all tabs, and continues with an empty store, which may be for another account. */
  loseStore(account = this.account): void {
    const { world, record } = this.#stage;
    world.log(this.#name, `loses store ${this.store.name}`);
    record.lostStores.add(this.store.name);
    for (const { process } of this.runningTabs) process.kill();
    this.account = account;
    this.store = new PlainRecords(`${this.store.name}'`);
  }
}
