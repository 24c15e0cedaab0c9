/** A ledger in memory with a payer and a shop. The shop's balance shows what was paid, whatever a client reports. */
import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { type Chat, type OpenWallet, openChat, openWallet } from "@mobilecoin-ts/client";
import { DEVNET_TEST_PHRASE } from "@mobilecoin-ts/devnet/access";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { type Tx, txHash } from "@mobilecoin-ts/transaction";
import { onTestFinished, vi } from "vitest";

export const MOB = 10n ** 12n;
export const ROOM = "room";

/** A payment to the shop. `to` is its address, or one of its requests. */
export interface Order {
  readonly to: string;
  readonly amount: bigint;
}

export class World {
  readonly ledger: MemoryLedger;
  readonly messages: Parameters<Chat["read"]>[1][number][] = [];
  readonly shop: OpenWallet;
  /** The hashes of the transactions that nodes accept, but never include. */
  readonly #stuck = new Set<string>();
  #sticksNext = false;

  private constructor(ledger: MemoryLedger, shop: OpenWallet) {
    this.ledger = ledger;
    this.shop = shop;
    const propose = ledger.propose.bind(ledger);
    ledger.propose = (tx: Tx) => {
      const hash = String(txHash(tx));
      if (this.#sticksNext) this.#stuck.add(hash);
      this.#sticksNext = false;
      if (this.#stuck.has(hash)) ledger.fates.unshift("forgotten");
      return propose(tx);
    };
  }

  static async create(): Promise<World> {
    onTestFinished(() => void vi.useRealTimers());
    const ledger = new MemoryLedger();
    ledger.readTime = () => BigInt(Math.floor(Date.now() / 1000));
    ledger.fund(AccountKey.random().defaultSubaddress, Array<bigint>(20).fill(1n));
    ledger.fund(
      AccountKey.fromMnemonic(DEVNET_TEST_PHRASE).defaultSubaddress,
      Array<bigint>(4).fill(20n * MOB),
    );
    const shop = await openWallet({ account: generateMnemonic(), network: ledger });
    onTestFinished(() => shop.close());
    return new World(ledger, shop);
  }

  /** Opens a user's chat in the room, and shares their address. The caller closes it. */
  async joinRoom(wallet: OpenWallet, user: string): Promise<Chat> {
    const post = (text: string) =>
      void this.messages.push({ id: `${this.messages.length}`, author: user, text });
    const chat = openChat(wallet, { domain: "example.org", user, send: async (_room, text) => post(text) });
    post(await chat.addressMessage());
    return chat;
  }

  /** Lets the shop share its address in the room, and request an amount from the payer there. Returns the request's code. */
  async requestInRoom(amount: bigint): Promise<string> {
    const chat = await this.joinRoom(this.shop, "shop");
    await (await chat.read(ROOM, this.messages)).request({ to: "payer", amount });
    await chat.close();
    const { content } = JSON.parse(this.messages.at(-1)?.text ?? "{}");
    return String(content);
  }

  /** Runs a task with the payer's wallet on another device. */
  async onOtherDevice(task: (wallet: OpenWallet) => Promise<unknown>): Promise<void> {
    await using wallet = await openWallet({ account: DEVNET_TEST_PHRASE, network: this.ledger });
    await task(wallet);
  }

  /** Keeps the next transaction undecided. */
  stickNext(): void {
    this.#sticksNext = true;
  }

  /** Makes payments fail before they have a transaction, until the result is disposed. */
  failBuilding(): Disposable {
    return vi.spyOn(this.ledger, "provenTxOuts").mockRejectedValue(new Error("no proofs"));
  }

  /** Suspends the next payment while it builds its transaction. Resolves `reached` then. */
  suspendNext(): { readonly reached: Promise<void>; readonly resume: () => void } {
    const reached = Promise.withResolvers<void>();
    const resumed = Promise.withResolvers<void>();
    const read = this.ledger.provenTxOuts.bind(this.ledger);
    this.ledger.provenTxOuts = async (indices) => {
      this.ledger.provenTxOuts = read;
      reached.resolve();
      await resumed.promise;
      return read(indices);
    };
    return { reached: reached.promise, resume: resumed.resolve };
  }

  advance(ms: number): void {
    vi.setSystemTime(Date.now() + ms);
  }

  async readReceived(): Promise<bigint> {
    return (await this.shop.sync()).balance().total;
  }
}
