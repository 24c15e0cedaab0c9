/** Runs the exchange guide's program unchanged, with the simulation's books and an unreliable connection to the service. */
import { setMaxListeners } from "node:events";
import {
  createServiceClient,
  type Deposit,
  type Settlement,
  type WithdrawalRequest,
} from "@mobilecoin-ts/client/service";
import { z } from "zod";
import { type Books, creditDeposits, payWithdrawals } from "../../../../examples/exchange/exchange.ts";
import { attempt } from "../world/api-client.ts";
import { b58, HOT, OUTSIDE, TOP_UP } from "../world/parties.ts";
import type { Order } from "../world/records.ts";
import { NotYet, type World } from "../world/world.ts";
import { deposit } from "./depositors.ts";

/** The program waits in real time, so its waits are short, and its requests take simulated time instead. */
const POLL_INTERVAL_MS = 4;
const MAX_LATENCY_MS = { GET: 3_000, POST: 800 };
/** The number of delayed requests that arrive after each restore. */
const LATE_REQUESTS = 5;
/** The number of seconds between deposits to a subaddress that an open withdrawal spends from. */
const TOP_UP_INTERVAL = 15;

const paymentCall = z.object({
  method: z.literal("build_and_submit_transaction"),
  params: z.object({ idempotency_key: z.string() }),
});

export interface Story {
  /** The fields that replace those of a valid request, so that it can never succeed. */
  readonly flaw?: Partial<WithdrawalRequest>;
  /** The time after which the customer cancels. */
  readonly cancelsAfterMs?: number;
  /** Whether no payment request reaches the service until the withdrawal is closed, or a late one arrives after a restore. */
  readonly isDelayed?: boolean;
  readonly usesOwnFunds?: boolean;
}

interface Withdrawal extends Story {
  readonly order: Order;
  readonly request: WithdrawalRequest;
  readonly cancelsAt: number;
  settlement?: Settlement;
  /** A payment request that is still on its way to the service. */
  lateRequest?: string;
  /** Whether a late request has arrived. It may have paid, which the program can confirm only by repeating the request. */
  hasArrived?: boolean;
}

export class GuideProgram implements Books {
  readonly #world: World;
  readonly #withdrawals = new Map<string, Withdrawal>();
  readonly #credited = new Set<string>();
  #cursor: string | undefined;
  #process = new AbortController();
  #lastError = "";

  constructor(world: World) {
    this.#world = world;
  }

  /** Starts the program, or kills and restarts it. The requests of a killed program still reach the service. */
  restart(): void {
    const world = this.#world;
    this.stop();
    this.#process = new AbortController();
    const { signal } = this.#process;
    setMaxListeners(0, signal);
    const random = world.newRandom();
    const service = createServiceClient({
      url: "http://wallet-service.invalid",
      // Time limits and the delays between retries are in real time.
      timeoutMs: 2 ** 30,
      maxRetries: 0,
      fetch: async ({ pathname, search }, { body }) => {
        await world.clock.sleep(random.below(MAX_LATENCY_MS[body ? "POST" : "GET"]));
        return this.#send(pathname + search, z.string().optional().parse(body));
      },
    });
    const onRetry = (error: unknown) => {
      this.#lastError = String(error);
      world.count("retries");
    };
    const options = { signal, onRetry, pollInterval: POLL_INTERVAL_MS };
    Promise.all([
      creditDeposits(service, this, this.#accountId, options),
      payWithdrawals(service, this, options),
    ]).catch((error: unknown) => {
      if (!signal.aborted) world.report("unavailable", `the guide's program ended: ${error}`);
    });
  }

  stop(): void {
    this.#process.abort();
  }

  /** Adds a withdrawal to the books, and resolves when the program has closed it. */
  async withdraw(order: Order, key: string, story: Story = {}): Promise<void> {
    const world = this.#world;
    const { customer, amount, to = { party: OUTSIDE, subaddress: customer } } = order;
    const { flaw, cancelsAfterMs, usesOwnFunds } = story;
    const request = {
      account_id: this.#accountId,
      idempotency_key: key,
      recipient_public_address: b58(world.address(to.party, to.subaddress)),
      amount,
      ...(usesOwnFunds && { spend_subaddress: b58(world.address(HOT, customer)) }),
      ...flaw,
    };
    const cancelsAt = world.clock.now() + (cancelsAfterMs ?? Number.POSITIVE_INFINITY);
    const withdrawal: Withdrawal = { ...story, order, request, cancelsAt };
    order.key = key;
    if (flaw !== undefined || cancelsAfterMs !== undefined)
      world.records.cancellations.set(key, { account: HOT });
    this.#withdrawals.set(key, withdrawal);
    let seconds = 0;
    await world.until(key, async () => {
      // Other withdrawals may have spent this subaddress's outputs.
      if (usesOwnFunds && seconds++ % TOP_UP_INTERVAL === 0)
        deposit(world, { party: HOT, subaddress: customer }, { ...amount, value: TOP_UP });
      return withdrawal.settlement ?? new NotYet(`the program's last error is ${this.#lastError}`);
    });
    await this.#deliverLate(withdrawal);
  }

  /** Delivers the newest delayed requests again. Call it when a restored service has just started. */
  async deliverLateRequests(): Promise<void> {
    const delayed = [...this.#withdrawals.values()].filter(({ lateRequest }) => lateRequest !== undefined);
    await Promise.all(delayed.slice(-LATE_REQUESTS).map((withdrawal) => this.#deliverLate(withdrawal)));
  }

  /** Checks that the program has credited the hot account's MOB deposits, which the bookkeeper compares with the ledger. */
  async checkDeposits(): Promise<void> {
    const world = this.#world;
    const deposits = [...world.records.deposits.values()].filter(
      ({ party, amount }) => party === HOT && amount.tokenId === 0n,
    );
    const expected = new Set(deposits.map(({ publicKey }) => publicKey));
    await world.until(
      "the program to credit all deposits",
      async () => deposits.every(({ publicKey }) => this.#credited.has(publicKey)) || undefined,
    );
    for (const publicKey of [...this.#credited].filter((key) => !expected.has(key)))
      world.report(
        "wrongFeed",
        `the program credited ${publicKey}, which is not a MOB deposit of the hot account`,
      );
  }

  async readCursor(): Promise<string | undefined> {
    return this.#cursor;
  }

  async credit({ public_key, cursor }: Deposit): Promise<void> {
    this.#credited.add(public_key);
    this.#cursor = cursor;
  }

  async listOpen() {
    const now = this.#world.clock.now();
    const open = [...this.#withdrawals.values()].filter(({ settlement }) => settlement === undefined);
    return open.map(({ request, cancelsAt }) => ({ request, cancel: now >= cancelsAt }));
  }

  async close(key: string, settlement: Settlement): Promise<void> {
    const world = this.#world;
    const withdrawal = this.#withdrawals.get(key);
    if (withdrawal === undefined)
      return world.report("wrongPayout", `the program closed the unknown key ${key}`);
    const earlier = withdrawal.settlement?.status;
    if (earlier === settlement.status) return;
    if (earlier !== undefined)
      return world.report("wrongPayout", `${key} was ${earlier}, and then ${settlement.status}`);
    withdrawal.settlement = settlement;
    if (settlement.status === "conflict")
      return world.report("wrongPayout", `${key} is a conflict: ${settlement.reason}`);
    const isPaid = settlement.status === "paid";
    const cancellation = world.records.cancellations.get(key);
    if (cancellation !== undefined) cancellation.result = isPaid ? "tooLate" : "cancelled";
    else if (!isPaid)
      world.report("unavailable", `the valid request ${key} was cancelled: ${settlement.reason}`);
    if (!isPaid) world.count(withdrawal.flaw ? "malformedRequests" : "programCancels");
    world.closeOrders([withdrawal.order], isPaid ? "succeeded" : "failed");
  }

  get #accountId(): string {
    return z.string().parse(this.#world.accountIds.get(HOT));
  }

  async #send(path: string, body: string | undefined): Promise<Response> {
    const { api, network } = this.#world;
    const key = body && paymentCall.safeParse(JSON.parse(body)).data?.params.idempotency_key;
    const withdrawal = this.#withdrawals.get(key ?? "");
    if (
      body &&
      withdrawal &&
      !withdrawal.settlement &&
      ((withdrawal.isDelayed && !withdrawal.hasArrived) || network.fails("apiRequestDelayed"))
    ) {
      withdrawal.lateRequest = body;
      throw new Error("the request timed out");
    }
    return api.forward(path, body);
  }

  async #deliverLate(withdrawal: Withdrawal): Promise<void> {
    const { lateRequest } = withdrawal;
    if (lateRequest === undefined) return;
    withdrawal.hasArrived = true;
    await attempt(this.#world.api.forward("/wallet/v2", lateRequest));
    this.#world.count("lateRequests");
  }
}
