import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { generateMnemonic } from "@mobilecoin-ts/account";
import { DEVNET_TEST_PHRASE, devnetAccount } from "@mobilecoin-ts/devnet/access";
import { memoryStore, type Network, openWallet, parseNetwork } from "@mobilecoin-ts/sdk";
import { connectLedger } from "@mobilecoin-ts/sdk/files";
import type { Sandbox } from "../sandbox/sandbox.ts";
import type { Site } from "./site.ts";

export type Wallet = Awaited<ReturnType<typeof openWallet>>;

const MOB = 1_000_000_000_000n;
/** A transaction has at most 16 inputs, and each of the user's outputs is 1 MOB. */
const MAX_SPENDABLE = 16n * MOB;

/** A user who keeps only a recovery phrase and a published `wallets.json`, and opens a new wallet for each step. */
export class FogUser {
  readonly #sandbox: Sandbox;
  readonly #site: Site;
  readonly #account = generateMnemonic();
  readonly #senderStore = memoryStore();
  #description: Network | undefined;
  #balance = 0n;

  constructor(sandbox: Sandbox, site: Site) {
    this.#sandbox = sandbox;
    this.#site = site;
  }

  /** Pays the user from a funded account, and waits until Fog has found every payment so far. */
  async receive(count: number): Promise<void> {
    for (let i = 0; i < count; i++) await this.#pay();
  }

  async #pay(): Promise<void> {
    await using recipient = await openWallet({
      network: this.network,
      account: this.#account,
      store: memoryStore(),
    });
    const idempotencyKey = crypto.randomUUID();
    await this.#sandbox.eventually(() => this.payFromLedger(recipient.address, MOB, idempotencyKey));
    this.#balance += MOB;
    await this.checkBalance();
  }

  /** Makes one attempt to pay from a funded account without Fog. Its wallet is new, so it fetches the recipient's report. */
  async payFromLedger(to: Wallet["address"], amount: bigint, idempotencyKey: string): Promise<void> {
    await using ledger = connectLedger(this.#site.network.ledger, this.network);
    await using sender = await openWallet({
      network: ledger,
      account: DEVNET_TEST_PHRASE,
      store: this.#senderStore,
    });
    await sender.pay({ to, amount }, { idempotencyKey });
  }

  /**
   * Keeps paying the user until `outage` has settled and a payment has then arrived. Returns the number of payments, and the
   * longest time between two that a wallet found. A new sender fetches Fog's report for each, so none succeeds without Fog.
   */
  async receiveDuring(outage: () => Promise<void>): Promise<{ count: number; longestGapSeconds: number }> {
    const arrivals: number[] = [];
    const receiveOne = async () => {
      await this.#pay();
      arrivals.push(performance.now());
    };
    await receiveOne();

    let isOver = false;
    const keepPaying = async () => {
      while (!isOver) await receiveOne();
    };
    await Promise.all([keepPaying(), outage().finally(() => (isOver = true))]);
    await receiveOne();

    const gaps = arrivals.map((time, index) => time - (arrivals[index - 1] ?? time));
    return { count: arrivals.length, longestGapSeconds: Math.round(Math.max(...gaps) / 1000) };
  }

  /** Waits until a new wallet finds every payment. */
  checkBalance(): Promise<void> {
    return this.#waitForBalance(this.#account, this.#balance);
  }

  /** Pays another Fog account with rings and proofs from Fog. The amount needs as many outputs as one payment can spend. */
  async spend(): Promise<void> {
    const account = generateMnemonic();
    const amount = (this.#balance < MAX_SPENDABLE ? this.#balance : MAX_SPENDABLE) - MOB / 2n;
    await using sender = await openWallet({
      network: this.network,
      account: this.#account,
      store: memoryStore(),
    });
    await using recipient = await openWallet({ network: this.network, account, store: memoryStore() });
    const idempotencyKey = crypto.randomUUID();
    await this.#sandbox.eventually(() => sender.pay({ to: recipient.address, amount }, { idempotencyKey }));
    await this.#waitForBalance(account, amount);
  }

  #waitForBalance(account: string, expected: bigint): Promise<void> {
    const network = this.network;
    return this.#sandbox.eventually(async () => {
      await using wallet = await openWallet({ network, account, store: memoryStore() });
      const { total } = (await wallet.sync()).balance();
      assert.equal(total, expected, `expected a balance of ${expected} picoMOB, got ${total}`);
    });
  }

  /** Adopts the `wallets.json` that the playbook has downloaded last, and returns it. */
  updateNetwork(): Network {
    this.#description = undefined;
    return this.network;
  }

  /** Makes the chain grow with payments that do not involve Fog. */
  async addBlocks(count: number): Promise<void> {
    await using ledger = connectLedger(this.#site.network.ledger, this.network);
    await using sender = await openWallet({
      network: ledger,
      account: DEVNET_TEST_PHRASE,
      store: this.#senderStore,
    });
    for (let i = 0; i < count; i++)
      await sender.pay(
        { to: devnetAccount(1).defaultSubaddress, amount: MOB / 100n },
        { idempotencyKey: crypto.randomUUID() },
      );
  }

  get network(): Network {
    this.#description ??= parseNetwork(readFileSync(join(this.#site.directory, "wallets.json"), "utf8"));
    return this.#description;
  }
}
