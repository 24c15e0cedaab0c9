/**
 * Sequences of events that random faults produce too rarely. The drills run one after another on a network without
 * other faults. The bookkeeper judges the payments that result.
 */
import { CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { keyImagesOf, type Tx } from "@mobilecoin-ts/transaction";
import { z } from "zod";
import { readLedger } from "../../../testkit/bookkeeper/read-ledger.ts";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { type ApiClient, ApiError, anything, attempt } from "../world/api-client.ts";
import {
  addressOf,
  b58,
  HOT,
  OUTSIDE,
  PETTY_CASH_KEY,
  SUPERVISED_KEY,
  TOP_UP,
  UNIT,
} from "../world/parties.ts";
import type { Order } from "../world/records.ts";
import { LONGEST_LIFETIME } from "../world/storage.ts";
import { HIGHEST_MINIMUM_FEE } from "../world/unreliable-network.ts";
import { NotYet, type World } from "../world/world.ts";
import { cancelPayment } from "./cancellations.ts";
import { deposit, outputTo } from "./depositors.ts";
import type { GuideProgram } from "./guide-program.ts";
import {
  builtPayment,
  cancelWithKey,
  createParams,
  type KeyedPayment,
  payWithKey,
  sendWithKey,
  TOO_LOW_FEE,
  toPayment,
} from "./keyed-payments.ts";
import { sendOnce } from "./one-call-payments.ts";
import { createApiKey, type Operator } from "./operator.ts";
import { RecoveryDrill } from "./recovery.ts";
import { awaitOutcome, loggedStatus } from "./statuses.ts";
import type { Teller } from "./teller.ts";

/** A subaddress of the hot account that has one output, so that each of its payments waits for the previous change. */
const TILL = 1;
/** The number of approval requests on each side of a restore. There are enough for any reused ids to overlap. */
const APPROVAL_REQUESTS = 6;

const walletStatus = z.object({ sync_status: z.object({ state: z.string() }) });

/** A payment that was sent, and the id of its log. */
interface SentPayment {
  readonly order: Order;
  readonly payment: KeyedPayment;
  readonly logId: string | undefined;
}

export class Drills {
  readonly #world: World;
  readonly #teller: Teller;
  readonly #operator: Operator;
  readonly #program: GuideProgram;
  readonly #random: FuzzRandom;

  constructor(world: World, teller: Teller, operator: Operator, program: GuideProgram) {
    this.#program = program;
    this.#world = world;
    this.#teller = teller;
    this.#operator = operator;
    this.#random = world.newRandom();
  }

  async run(): Promise<void> {
    const world = this.#world;
    world.isDrilling = true;
    await this.#submitOutdatedProposal();
    const expired = await this.#outage();
    await this.#cancelTooLate();
    await this.#redirectApproval();
    // A failure takes long to become final after a restore, so these drills take their backups before the first one.
    const recover = await new RecoveryDrill(world, this.#teller, this.#operator, this.#program).prepare();
    const restore = await this.#prepareRestore(expired);
    await this.#loseRetry();
    await restore();
    await recover();
    world.isDrilling = false;
    world.count("drills");
  }

  /** Builds a payment twice with different fees, and submits the older proposal. */
  async #submitOutdatedProposal(): Promise<void> {
    const world = this.#world;
    const order = await this.#takeOrder();
    const name = "the payment with an outdated proposal";
    const payment = toPayment(order, name);
    const params = createParams(world, payment);
    const build = async (fee: bigint) => {
      const built = await world.until(name, () =>
        world.api.rpc("v2", "build_transaction", { ...params, fee_value: fee }, builtPayment),
      );
      return { fee, request: { ...built, account_id: params.account_id } };
    };
    const submit = ({ fee, request }: Awaited<ReturnType<typeof build>>) => {
      order.fee = fee;
      return world.api.rpc("v2", "submit_transaction", request, loggedStatus);
    };
    const [older, newer] = [await build(UNIT), await build(this.#random.pick([UNIT / 2n, 40n * UNIT]))];
    let log = await attempt(submit(older));
    if (log instanceof ApiError) log = await world.until(name, () => submit(newer));
    await this.#cancelIfFailed({ order, payment, logId: log.id });
  }

  /**
   * Makes the nodes drop all transactions for a while. In that time, a payment expires, an API key with queued
   * withdrawals is revoked, another wallet spends the inputs of pending payments, and the minimum fee rises.
   */
  async #outage(): Promise<SentPayment> {
    const world = this.#world;
    const { network } = world;
    deposit(world, { party: HOT, subaddress: TILL }, { value: 10n * TOP_UP, tokenId: 0n });
    const [first, expiring, ...queued] = await Promise.all([
      this.#takeOrder(),
      this.#takeOrder(),
      ...Array.from({ length: 3 }, () => this.#takeOrder()),
    ]);
    const dropped: Tx[] = [];
    network.dropped = dropped;
    const blocking = { ...toPayment(first, "the till's payment"), from: TILL, keepsKey: true };
    await world.until(blocking.key, () =>
      sendWithKey(world, { ...blocking, tombstone: this.#blockAfter(LONGEST_LIFETIME) }),
    );
    const expired = await this.#sendExpiring(expiring);
    const { id, api } = await createApiKey(world, "withdrawals", { scopes: ["submit"] });
    const disturb = async () => {
      await this.#awaitOutcome(expired.payment.key, expired.logId);
      await world.api.http("/keys/revoke", { id }, anything);
      for (const order of queued) order.isRevoked = true;
      if (this.#random.once(4)) await world.service.restart();
      this.#spendInputs(dropped);
      network.setMinimumFee(HIGHEST_MINIMUM_FEE);
      network.dropped = undefined;
    };
    await Promise.all([
      disturb(),
      payWithKey(world, world.newRandom(), blocking).then((outcome) => world.closeOrders([first], outcome)),
      ...queued.map((order, route) => attempt(this.#payFromTill(api, order, route))),
      ...(["ownFunds", "sendPayment", "payAddressCode"] as const).map((method) =>
        this.#teller.withdraw(world.newRandom(), method),
      ),
    ]);
    for (const order of queued)
      if (order.key !== undefined) await this.#program.withdraw(order, order.key, { cancelsAfterMs: 0 });
    return expired;
  }

  /** Sends a payment that expires soon. */
  async #sendExpiring(order: Order): Promise<SentPayment> {
    const world = this.#world;
    const payment = { ...toPayment(order, "the expiring payment"), from: order.customer };
    deposit(world, { party: HOT, subaddress: order.customer }, { value: TOP_UP, tokenId: 0n });
    const { logId } = await world.until(payment.key, () =>
      sendWithKey(world, { ...payment, tombstone: this.#blockAfter(4n) }),
    );
    return { order, payment, logId };
  }

  #payFromTill(api: ApiClient, order: Order, route: number): Promise<unknown> {
    const world = this.#world;
    const name = `queued withdrawal ${order.number}`;
    if (route === 0) return sendWithKey(world, { ...toPayment(order, name), from: TILL }, api);
    const payment = { name, from: TILL, to: addressOf(OUTSIDE, order.customer), amount: order.amount };
    return sendOnce(world, api, route === 1 ? "sendPayment" : "payAddressCode", payment);
  }

  /** Acts as another wallet of the hot account, which moves an input of each transaction to the change subaddress. */
  #spendInputs(transactions: readonly Tx[]): void {
    const world = this.#world;
    const { network } = world;
    const keyImages = new Map(
      transactions
        .flatMap(({ signature }) => keyImagesOf(signature).slice(0, 1))
        .map((one) => [bytesToHex(one), one]),
    );
    // Only the outputs matter here, and the other accounts' inputs cannot be resolved with the hot account's key.
    const blocks = network.ledger.entries.map((block) =>
      block.map(({ outputs }) => ({ outputs, keyImages: [] })),
    );
    const hot = { key: HOT.key, subaddresses: this.#operator.addressCount(HOT) };
    for (const coin of readLedger(blocks, [hot]).flatMap(({ outputs }) => outputs)) {
      const keyImage = keyImages.get(coin.keyImage);
      const subaddress = Number(coin.subaddress);
      if (keyImage === undefined || subaddress === TILL) continue;
      const hint = network.hintFor(world.address(HOT, 0));
      network.receive(
        [outputTo(HOT.key.subaddress(CHANGE_SUBADDRESS), coin.amount, "none", hint)],
        [keyImage],
      );
      // With new funds, the service could build the payment again.
      deposit(world, { party: HOT, subaddress }, { ...coin.amount, value: TOP_UP });
      world.count("conflicts");
    }
  }

  /** Cancels a payment that the nodes hold back, and then release just ahead of its cancellation. */
  async #cancelTooLate(): Promise<void> {
    const world = this.#world;
    const { network } = world;
    const order = await this.#takeOrder();
    const payment = toPayment(order, "the payment that is cancelled too late");
    const dropped: Tx[] = [];
    network.dropped = dropped;
    await world.until(payment.key, () => sendWithKey(world, payment));
    const release = async () => {
      await world.clock.sleep(1_500);
      network.dropped = undefined;
      for (const tx of dropped) network.broadcast(tx);
    };
    const [outcome] = await Promise.all([
      cancelWithKey(world, this.#random, payment, { startsPlain: true }),
      release(),
    ]);
    world.closeOrders([order], outcome);
  }

  /**
   * Cancels a payment with a restricted key, and then requests one that fits its limit only without that fee. Call it
   * before the trading day, while the minimum fee is at its lowest and no restore has used up the limit.
   */
  async cancelWithinLimit(): Promise<void> {
    const world = this.#world;
    const { account, dailyLimits } = PETTY_CASH_KEY;
    const { api } = await createApiKey(world, "petty cash", {
      scopes: ["read", "submit"],
      daily_limits: { ...dailyLimits },
    });
    const send = (key: string, value: bigint, fee?: bigint) => {
      const params = {
        account_id: world.accountIds.get(account),
        recipient_public_address: b58(addressOf(OUTSIDE, 0)),
        amount: { value, token_id: 1n },
        idempotency_key: key,
        fee_value: fee,
      };
      return api.rpc("v2", "build_and_submit_transaction", params, loggedStatus);
    };
    const key = "the cancelled petty payment";
    await attempt(send(key, 10n, TOO_LOW_FEE));
    await cancelPayment(world, this.#random, {
      key,
      repeat: () => send(key, 10n),
      feeTokenId: 1n,
      startsPlain: this.#random.once(2),
      account,
      api,
    });
    if (world.records.cancellations.get(key)?.result !== "cancelled")
      world.report("unavailable", "a restricted key could not cancel a payment within its limit");
    await attempt(send("the petty payment above the limit", 200n));
  }

  /** Restores a backup that lacks the pending retry of an expired payment. The retry lands after the service has synced. */
  async #loseRetry(): Promise<void> {
    const world = this.#world;
    const { network, service } = world;
    const order = await this.#takeOrder();
    const payment = toPayment(order, "the payment whose retry is lost");
    const submit = (built: object) =>
      world.api.rpc(
        "v2",
        "submit_transaction",
        { ...built, account_id: world.accountIds.get(HOT) },
        loggedStatus,
      );
    const send = (lifetime: bigint) =>
      world.until(payment.key, async () => {
        const params = createParams(world, { ...payment, tombstone: this.#blockAfter(lifetime) });
        const built = await world.api.rpc("v2", "build_transaction", params, builtPayment);
        return { built, logId: (await submit(built)).id };
      });
    const dropped: Tx[] = [];
    network.dropped = dropped;
    const { built: expired, logId } = await send(4n);
    const submitExpired = async () => {
      const result = await attempt(submit(expired));
      // Until the restored service has found the retry, it returns the failure from its backup, and marks it as such.
      if (result instanceof ApiError ? result.code === "TransactionFailed" : !result.hadFailedInBackup)
        world.report("wrongPayout", "submitting a superseded transaction returned a payment status");
    };
    await this.#awaitOutcome(payment.key, logId);
    const backup = await service.backUp();
    const retry = await send(LONGEST_LIFETIME);
    await submitExpired();
    await service.restart({ backup });
    await this.#awaitSync();
    await submitExpired();
    // The client's first status request precedes the block.
    const settled = this.#cancelIfFailed({ order, payment, logId });
    await world.clock.sleep(1_000);
    network.dropped = undefined;
    for (const tx of dropped) network.broadcast(tx);
    await settled;
    if ((await this.#awaitOutcome(payment.key, logId)) === "failed") return;
    await submitExpired();
    await world.until("the landed retry to be accepted again", () => submit(retry.built));
    world.count("lostRetries");
  }

  /** Waits for a payment's outcome, cancels it if it fails, and closes its order. */
  async #cancelIfFailed({ order, payment, logId }: SentPayment): Promise<void> {
    const world = this.#world;
    let outcome = await this.#awaitOutcome(payment.key, logId);
    if (outcome === "failed")
      outcome = await cancelWithKey(world, this.#random, payment, { wasUnpaid: true });
    world.closeOrders([order], outcome);
  }

  /** Gets a payment approved, and then requests the same amount for another allowed payee. */
  async #redirectApproval(): Promise<void> {
    const world = this.#world;
    const api = await this.#createSupervisedKey("redirected payment");
    const amount = { value: 105n * UNIT, token_id: 0n };
    const request = (payee: number) => {
      const params = {
        account_id: world.accountIds.get(SUPERVISED_KEY.account),
        recipient_public_address: b58(addressOf(OUTSIDE, payee)),
        amount,
      };
      return attempt(api.rpc("v2", "build_and_submit_transaction", params, anything));
    };
    await request(0);
    for (const pending of await this.#operator.listApprovalRequests()) {
      if (pending.payout.payees[0]?.amount.value === amount.value) await this.#operator.decide(pending, true);
    }
    await request(1);
  }

  async #createSupervisedKey(name: string): Promise<ApiClient> {
    const settings = { scopes: ["submit"], approval_above: { ...SUPERVISED_KEY.approvalAbove } };
    return (await createApiKey(this.#world, name, settings)).api;
  }

  /**
   * Returns a function that restores a backup which lacks two things: the retry that paid an expired payment, and
   * approval requests that the operator has reviewed but not yet approved.
   */
  async #prepareRestore(expired: SentPayment): Promise<() => Promise<void>> {
    const world = this.#world;
    const { service } = world;
    const api = await this.#createSupervisedKey("large payments");
    const backup = await service.backUp();
    await this.#requestLargePayments(api, 110n * UNIT);
    const reviewed = await this.#operator.listApprovalRequests();
    await payWithKey(world, this.#random, { ...expired.payment, keepsKey: true });

    const approveLate = async () => {
      await this.#requestLargePayments(api, 900n * UNIT, 2);
      for (const request of reviewed) await attempt(this.#operator.decide(request, true));
      await this.#requestLargePayments(api, 900n * UNIT);
    };
    return async () => {
      await service.restart({ backup, dropsDerivedTables: this.#random.once(2) });
      await this.#awaitSync();
      await Promise.all([this.#cancelIfFailed(expired), approveLate()]);
    };
  }

  /**
   * Requests payments that need approval. Each request is retried until it is accepted or is awaiting approval.
   *
   * @param times How often each request is made. This varies the distance between the requests in the audit log.
   */
  async #requestLargePayments(api: ApiClient, lowest: bigint, times = 1): Promise<void> {
    const world = this.#world;
    for (let i = 0; i < APPROVAL_REQUESTS * times; i++) {
      const value = lowest + BigInt(Math.floor(i / times));
      const params = {
        account_id: world.accountIds.get(SUPERVISED_KEY.account),
        recipient_public_address: b58(addressOf(OUTSIDE, 0)),
        amount: { value, token_id: 0n },
        idempotency_key: `large payment of ${value}`,
      };
      await world.until(params.idempotency_key, async () => {
        const result = await attempt(api.rpc("v2", "build_and_submit_transaction", params, anything));
        if (result instanceof ApiError && result.code !== "ApprovalNeeded") throw result;
        return true;
      });
    }
  }

  #awaitSync(): Promise<true> {
    const world = this.#world;
    return world.until("the restored service to sync", async () => {
      // Requests at regular intervals could always arrive just after a new block.
      await world.clock.sleep(this.#random.below(1_000));
      const { sync_status: sync } = await world.api.rpc("v2", "get_wallet_status", {}, walletStatus);
      return sync.state === "synced" || new NotYet(`the state is ${sync.state}`);
    });
  }

  #awaitOutcome(name: string, logId: string | undefined) {
    return awaitOutcome(this.#world, this.#random, name, { logId });
  }

  #takeOrder(): Promise<Order> {
    return this.#teller.takeOrder(this.#world.newRandom(), "v2", 0n);
  }

  #blockAfter(count: bigint): bigint {
    return this.#world.network.ledger.blockCount + count;
  }
}
