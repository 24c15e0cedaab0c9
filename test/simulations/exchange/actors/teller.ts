import type { FuzzRandom } from "../../fuzz/random.ts";
import { attempt } from "../world/api-client.ts";
import { COLD, HOT, OUTSIDE, TOKENS, UNIT } from "../world/parties.ts";
import type { Location, Order } from "../world/records.ts";
import type { World } from "../world/world.ts";
import { deposit } from "./depositors.ts";
import type { GuideProgram, Story } from "./guide-program.ts";
import { payImpatiently } from "./impatient-payments.ts";
import {
  cancelWithKey,
  type KeyedPayment,
  payWithKey,
  sendWithKey,
  TOO_LOW_FEE,
  toPayment,
} from "./keyed-payments.ts";
import { payAndTrack } from "./one-call-payments.ts";
import type { Operator } from "./operator.ts";
import { payByGateway, payByGift, payByGrpc, payElsewhere, payOffline } from "./signed-payments.ts";
import type { Outcome } from "./statuses.ts";

/**
 * The payment methods to pick from at random. A method that is listed more often is picked more often. The methods that
 * use mobilecoind or the offline signer are rare, because they compute real proofs.
 */
export const METHODS = [
  ...["v2", "v1", "batch", "transfer", "ownFunds", "offline", "gift", "grpc", "gateway"],
  ...["v2", "v1", "batch", "transfer", "elsewhere", "v1", "v2", "elsewhere", "transfer"],
  ...["sendPayment", "payAddressCode"],
] as const;

/** The method `program` leaves the withdrawal to the guide's program, and `impatient` to a client that closes its connection. */
type Method = (typeof METHODS)[number] | "program" | "impatient";

/** The ways in which a withdrawal is cancelled. The guide's program handles all but `api`. */
export const CANCELLATIONS = [
  "malformed",
  "overtaken",
  "api",
  "customer",
  "overtaken",
  "api",
  "customer",
] as const;

const FLAWS: readonly NonNullable<Story["flaw"]>[] = [
  { recipient_public_address: "not an address" },
  { amount: { value: "-1", token_id: "0" } },
  { amount: { value: "1", token_id: "77" } },
  { amount: "1,5 MOB" },
];

const MAX_BATCH = 5;
const MAX_UNITS = 100;
/** The number of times that an order without a lock is paid with a new transaction before it is refunded. */
const MAX_PAYMENTS = 3;
const REPLAYED_PAYMENTS = 4;

/**
 * An actor that accepts and pays customers' orders. An order with an idempotency key never gets another one, and is refunded
 * only if it is cancelled in the ledger. Any other order has one transaction at a time, whose failure is final.
 */
export class Teller {
  readonly #world: World;
  readonly #operator: Operator;
  readonly #program: GuideProgram;
  readonly #paid: KeyedPayment[] = [];

  constructor(world: World, operator: Operator, program: GuideProgram) {
    this.#program = program;
    this.#world = world;
    this.#operator = operator;
  }

  async withdraw(random: FuzzRandom, method: Method): Promise<void> {
    const tokenId = ["v1", "gift", "gateway", "payAddressCode"].includes(method) ? 0n : random.pick(TOKENS);
    const size = method === "batch" ? 2 + random.below(MAX_BATCH - 1) : 1;
    const orders = await Promise.all(
      Array.from({ length: size }, () => this.takeOrder(random, method, tokenId)),
    );
    const order = orders[0]!;
    const name = `withdrawal ${order.number} (${method})`;
    if (method === "program") return this.#program.withdraw(order, name, { usesOwnFunds: random.once(4) });
    let outcome = await this.#pay(random, method, orders, name);
    for (let count = 2; outcome === "failed" && order.key === undefined && count <= MAX_PAYMENTS; count++) {
      this.#world.count("repayments");
      outcome = await this.#pay(random, method, orders, `${name}, payment ${count}`);
    }
    if (outcome === undefined) this.#world.count("unknownOutcomes");
    else this.#world.closeOrders(orders, outcome);
  }

  /** Makes a withdrawal that is then cancelled. It may be unknown to the service, pending, rejected, expired or paid by then. */
  async withdrawAndCancel(random: FuzzRandom, way: (typeof CANCELLATIONS)[number]): Promise<void> {
    const world = this.#world;
    const order = await this.takeOrder(random, way === "api" ? "v2" : "program", random.pick(TOKENS));
    const key = `cancelled withdrawal ${order.number} (${way})`;
    if (way !== "api") {
      const stories = {
        malformed: { flaw: random.pick(FLAWS) },
        overtaken: { isDelayed: true, cancelsAfterMs: 3_000 },
        customer: { cancelsAfterMs: random.below(2_000), usesOwnFunds: random.once(4) },
      };
      return this.#program.withdraw(order, key, stories[way]);
    }
    const payment = {
      ...toPayment(order, key),
      ...(random.once(4) && { from: order.customer }),
    };
    const tombstone = world.network.ledger.blockCount + 3n;
    const flaw = random.pick([{}, {}, { fee: TOO_LOW_FEE }, { fee: TOO_LOW_FEE, tombstone }]);
    await attempt(sendWithKey(world, { ...payment, ...flaw }));
    if ("tombstone" in flaw) await world.clock.sleep(5_000);
    world.closeOrders([order], await cancelWithKey(world, random, payment, { startsPlain: random.once(2) }));
  }

  /**
   * Repeats recent payments with their original idempotency keys, as an exchange would if it were unsure which payments
   * a restored service knows about.
   */
  async replay(random: FuzzRandom): Promise<void> {
    const replay = async (payment: KeyedPayment) => {
      if ((await payWithKey(this.#world, random, { ...payment, keepsKey: false })) === "succeeded")
        this.#world.count("replays");
      else this.#world.report("wrongPayout", `${payment.key} was reported as succeeded, and later as failed`);
    };
    await Promise.all(this.#paid.slice(-REPLAYED_PAYMENTS).map(replay));
  }

  /**
   * Creates an order and debits the customer. If the customer's balance is too low, the customer first makes a deposit.
   */
  async takeOrder(random: FuzzRandom, method: Method, tokenId: bigint): Promise<Order> {
    const world = this.#world;
    const { balances, orders } = world.records;
    const party = method === "offline" || method === "elsewhere" ? COLD : HOT;
    const customer = this.#operator.pickCustomer(random, party);
    const units = BigInt(1 + random.below(MAX_UNITS));
    const to = this.#payeeOf(random, method, customer);
    const required = (units + 1n) * UNIT;
    let depositedAt = Number.NEGATIVE_INFINITY;
    while (balances.of(customer, tokenId) < required) {
      // Another order may have used the previous deposit.
      if (world.clock.now() - depositedAt > 10_000) {
        deposit(world, { party, subaddress: customer }, { value: 2n * required, tokenId });
        depositedAt = world.clock.now();
      }
      await world.clock.sleep(500);
    }
    const number = orders.length + 1;
    const order: Order = {
      number,
      customer,
      to,
      method,
      refunds: [],
      amount: { value: units * UNIT + BigInt(number), tokenId },
    };
    orders.push(order);
    balances.debit(customer, order.amount);
    return order;
  }

  #payeeOf(random: FuzzRandom, method: Method, customer: number): Location | undefined {
    if (method === "gift") return undefined;
    const isInternal =
      method === "transfer" || (["batch", "grpc", "offline"].includes(method) && random.once(3));
    const party = random.once(4) ? COLD : HOT;
    const subaddress = this.#operator.pickCustomer(random, party);
    return isInternal && subaddress !== customer
      ? { party, subaddress }
      : { party: OUTSIDE, subaddress: customer };
  }

  /** Makes one payment, and returns undefined if its outcome cannot be learned. */
  async #pay(
    random: FuzzRandom,
    method: Method,
    orders: readonly Order[],
    name: string,
  ): Promise<Outcome | undefined> {
    const world = this.#world;
    const { customer, to, amount } = orders[0]!;
    if (to === undefined) return payByGift(world, name, amount.value);
    const single = { name, from: customer, to: world.address(to.party, to.subaddress), amount };
    if (method === "grpc") return payByGrpc(world, single);
    if (method === "sendPayment" || method === "payAddressCode")
      return payAndTrack(world, random, method, single);
    if (method === "impatient") return payImpatiently(world, random, single);
    if (method === "gateway") return payByGateway(world, single);
    if (method === "elsewhere") return payElsewhere(world, single);
    if (method === "offline") return payOffline(world, single);
    const usesOwnFunds = method === "ownFunds" || (method === "transfer" && random.once(2));
    const isV1 = method === "v1" || (method === "batch" && amount.tokenId === 0n && random.once(2));
    const payment: KeyedPayment = {
      version: isV1 ? "v1" : "v2",
      key: name,
      keepsKey: !random.once(3),
      payees: orders.flatMap(({ to, amount }) => (to === undefined ? [] : [{ to, amount }])),
      ...(usesOwnFunds && { from: customer }),
    };
    for (const order of orders) order.key = name;
    const outcome = await payWithKey(world, random, payment);
    if (outcome === "succeeded") this.#paid.push(payment);
    return outcome;
  }
}
