/** A messenger and a ledger in memory, whose users open chats on any kind of wallet. */
import { AccountKey } from "@mobilecoin-ts/account";
import { type Bubble, type Chat, type OpenWallet, openChat, openWallet } from "@mobilecoin-ts/client";
import { mainnet, memoryStore, type Store } from "@mobilecoin-ts/sdk";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { openWallet as openInWorker, type PageWallet } from "@mobilecoin-ts/sdk/worker";
import { serveWallets } from "@mobilecoin-ts/sdk/worker/serve";
import { expect, onTestFinished } from "vitest";
import { SimulatedPhone } from "../../../packages/wallet/sdk/src/react-native/testing/simulated-phone.ts";

export const MOB = 10n ** 12n;
export const FEE = 400_000_000n;
export const ROOM = "room";
export const DOMAIN = "example.org";
export const KINDS = ["direct", "worker", "React Native"] as const;

export const mob = (count: bigint) => ({ value: count * MOB, tokenId: 0n });
export const poll = <T>(read: () => T) => expect.poll(read, { interval: 5 });

type Message = Parameters<Chat["read"]>[1][number];

interface DeviceOptions {
  readonly kind?: (typeof KINDS)[number];
  /** Selects the account. Defaults to one for each user id. */
  readonly seed?: string;
  readonly store?: Store;
  readonly history?: "paged";
}

export class Messenger {
  readonly ledger = new MemoryLedger();
  readonly messages: Message[] = [];
  /** While this is set, `send` rejects with it. */
  outage: Error | undefined;
  #lastId = 0;

  constructor() {
    this.ledger.readTime = () => BigInt(Math.floor(Date.now() / 1000));
    this.ledger.fund(AccountKey.random().defaultSubaddress, Array<bigint>(30).fill(1n));
  }

  post(author: string, text: string): Message {
    const message = { id: `message ${++this.#lastId}`, author, text };
    this.messages.push(message);
    return message;
  }

  /** Returns the messages of one kind, with their parsed fields. */
  list(kind: string): (Message & { readonly fields: Record<string, unknown> })[] {
    return this.messages
      .map((message) => ({ ...message, fields: JSON.parse(message.text) }))
      .filter(({ fields }) => fields.kind === kind);
  }

  /** Opens a device for a new user, who has three outputs of 10 MOB and has shared an address. */
  async join(user: string, options: DeviceOptions = {}): Promise<Device> {
    const device = await this.open(user, options);
    this.ledger.fund(device.wallet.address, Array<bigint>(3).fill(10n * MOB));
    await device.read();
    this.post(user, await device.chat.addressMessage());
    return device;
  }

  async open(user: string, options: DeviceOptions = {}): Promise<Device> {
    const { kind = "direct", seed = user, store = memoryStore(), history = "full" } = options;
    const account = { rootEntropy: new TextEncoder().encode(seed.padEnd(32)) };
    const phone = new SimulatedPhone(this.ledger);
    const openers = {
      direct: () => openWallet({ account, network: this.ledger, store, history }),
      "React Native": () => phone.open({ account, store, history }),
      worker: () => {
        const { port1, port2 } = new MessageChannel();
        serveWallets({ network: this.ledger, store }, port2);
        port2.start();
        onTestFinished(() => port1.close());
        return openInWorker({ account, network: mainnet, worker: port1, history });
      },
    };
    const device = new Device(this, user, await openers[kind](), store, phone);
    onTestFinished(() => device.close());
    return device;
  }
}

export class Device {
  readonly wallet: OpenWallet | PageWallet;
  readonly chat: Chat;
  readonly store: Store;
  readonly phone: SimulatedPhone;
  readonly #messenger: Messenger;

  constructor(
    messenger: Messenger,
    user: string,
    wallet: Device["wallet"],
    store: Store,
    phone: SimulatedPhone,
  ) {
    this.#messenger = messenger;
    this.wallet = wallet;
    this.store = store;
    this.phone = phone;
    const send = async (_id: string, text: string) => {
      if (messenger.outage !== undefined) throw messenger.outage;
      messenger.post(user, text);
    };
    this.chat = openChat(wallet, { domain: DOMAIN, user, send });
  }

  /** Syncs, and reads the room. */
  async read(messages: readonly Message[] = this.#messenger.messages) {
    await this.wallet.sync();
    return this.chat.read(ROOM, messages);
  }

  async listBubbles(messages?: readonly Message[]): Promise<readonly Bubble[]> {
    return (await this.read(messages)).bubbles;
  }

  async listStatuses(messages?: readonly Message[]): Promise<readonly string[]> {
    return (await this.listBubbles(messages)).map(({ status, reason }) => reason ?? status);
  }

  async pay(to: string, amount: string, idempotencyKey?: string) {
    const review = await (await this.read()).review({ to, amount, idempotencyKey });
    return review.confirm();
  }

  async close(): Promise<void> {
    await this.chat.close();
    await this.wallet.close();
  }
}
