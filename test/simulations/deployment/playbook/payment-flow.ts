/** Keeps two senders paying Fog users, and measures what those three kinds of wallet experience during a failure. */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { generateMnemonic } from "@mobilecoin-ts/account";
import { memoryStore, openWallet } from "@mobilecoin-ts/sdk";
import type { Sandbox } from "../sandbox/sandbox.ts";
import type { FogUser, Wallet } from "./fog-user.ts";

const MOB = 1_000_000_000_000n;
const AMOUNT = MOB / 100n;
const PAYMENT_INTERVAL_MS = 5_000;
/** A sender cannot spend its change until Fog has found it, so it needs one output for each payment in 90 seconds. */
const SENDER_OUTPUTS = 18;
/** The payments continue for this long after a failure, so that they also cover the expiry of every lease. */
const OBSERVATION_MS = 45_000;

export interface Outage {
  readonly payments: number;
  /** The longest time from the first attempt at a payment until a node accepted it. */
  readonly payingSeconds: number;
  /** The longest time from a payment's acceptance until it was in the recipient's balance. */
  readonly arrivalSeconds: number;
}

type Pay = (to: Wallet["address"], idempotencyKey: string) => Promise<unknown>;

export class PaymentFlow {
  readonly #sandbox: Sandbox;
  readonly #user: FogUser;
  readonly #senderAccount = generateMnemonic();

  constructor(sandbox: Sandbox, user: FogUser) {
    this.#sandbox = sandbox;
    this.#user = user;
  }

  /** Funds the sender that uses Fog. */
  async prepare(): Promise<void> {
    await using sender = await this.#open(this.#senderAccount);
    for (let i = 0; i < SENDER_OUTPUTS; i++) {
      const key = crypto.randomUUID();
      await this.#sandbox.eventually(() => this.#user.payFromLedger(sender.address, MOB, key));
    }
    await this.#sandbox.eventually(async () =>
      assert.equal((await sender.sync()).balance().total, BigInt(SENDER_OUTPUTS) * MOB),
    );
  }

  /**
   * Runs `failure` while payments flow, and waits until the recipients have them all. One sender is an open Fog wallet, which has
   * sessions to lose. The other is opened for each payment, so it has no cached report.
   */
  async measure(failure: () => Promise<void>): Promise<Outage> {
    await using sender = await this.#open(this.#senderAccount);
    const senders: Pay[] = [
      (to, idempotencyKey) => sender.pay({ to, amount: AMOUNT }, { idempotencyKey }),
      (to, idempotencyKey) => this.#user.payFromLedger(to, AMOUNT, idempotencyKey),
    ];
    const streams = senders.map((pay) => ({ pay, started: Promise.withResolvers<void>() }));
    let isOver = false;
    const disturb = async () => {
      await Promise.all(streams.map(({ started }) => started.promise));
      await failure();
      await sleep(OBSERVATION_MS);
    };
    const [outages] = await Promise.all([
      Promise.all(streams.map(({ pay, started }) => this.#stream(pay, started.resolve, () => isOver))),
      disturb().finally(() => (isOver = true)),
    ]);
    return {
      payments: outages.reduce((sum, { payments }) => sum + payments, 0),
      payingSeconds: Math.max(...outages.map(({ payingSeconds }) => payingSeconds)),
      arrivalSeconds: Math.max(...outages.map(({ arrivalSeconds }) => arrivalSeconds)),
    };
  }

  /** Pays a new recipient, whose wallet stays open, until `isOver` returns true. */
  async #stream(pay: Pay, onArrival: () => void, isOver: () => boolean): Promise<Outage> {
    await using recipient = await this.#open(generateMnemonic());
    const durations: number[] = [];
    const arrivals: Promise<number>[] = [];
    const waitForPayment = async (count: number) => {
      const accepted = performance.now();
      await this.#sandbox.eventually(async () => {
        const { total } = (await recipient.sync()).balance();
        assert.ok(total >= BigInt(count) * AMOUNT, `the recipient lacks payment ${count}`);
      });
      onArrival();
      return performance.now() - accepted;
    };

    while (!isOver()) {
      const start = performance.now();
      const interval = sleep(PAYMENT_INTERVAL_MS);
      const key = crypto.randomUUID();
      await this.#sandbox.eventually(() => pay(recipient.address, key));
      durations.push(performance.now() - start);
      arrivals.push(waitForPayment(durations.length));
      await interval;
    }

    const delays = await Promise.all(arrivals);
    assert.equal((await recipient.sync()).balance().total, BigInt(durations.length) * AMOUNT);
    const findLongest = (times: readonly number[]) => Math.ceil(Math.max(...times) / 1000);
    return {
      payments: durations.length,
      payingSeconds: findLongest(durations),
      arrivalSeconds: findLongest(delays),
    };
  }

  #open(account: string): Promise<Wallet> {
    return openWallet({ network: this.#user.network, account, store: memoryStore() });
  }
}
