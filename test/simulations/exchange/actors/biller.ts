import { decodePrintable } from "@mobilecoin-ts/account";
import type { Tx } from "@mobilecoin-ts/transaction";
import { z } from "zod";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { MIN_FEES } from "../bookkeeper/check-moves.ts";
import { u64 } from "../world/api-client.ts";
import { INVOICE_MOVES, START_TIME } from "../world/mortal-service.ts";
import { HOT, TOKENS, UNIT } from "../world/parties.ts";
import type { Bill } from "../world/records.ts";
import { LOWEST_MINIMUM_FEE } from "../world/unreliable-network.ts";
import type { World } from "../world/world.ts";
import { outputTo } from "./depositors.ts";

/** How customers pay invoices, in percent of the amount. Together, the stories reach every state. */
export const STORIES = [
  { isOverdue: false, shares: [60n, 40n] },
  { isOverdue: false, shares: [], isCancelled: true },
  { isOverdue: true, shares: [100n] },
  { isOverdue: false, shares: [99n], paysOtherToken: true },
  { isOverdue: true, shares: [50n] },
  { isOverdue: false, shares: [100n, 1n], isCancelled: true },
];

/**
 * Expiries before and after every run, in Unix seconds. Blocks carry real time, and the service has simulated time. The first is
 * recent enough for the service to watch its invoices over Fog.
 */
const [PAST, FUTURE] = [BigInt(START_TIME / 1000 - 60), 4_000_000_000n];

/** A value that covers any fee of a run, but is not worth a move. */
const DUST = 500n;
/** The time in which a healthy service notices that a move is due, and submits it. */
const MOVE_MARGIN_MS = 2_000;

const invoice = z
  .object({
    invoice: z.object({
      id: z.string(),
      state: z.string(),
      cancelled_at: u64.nullable(),
      subaddress_index: u64,
      payment_request: z.string(),
      received: z.object({ value: u64 }),
    }),
  })
  .transform((response) => response.invoice);
const accountStatus = z.object({
  account: z.object({ next_block_index: u64 }),
  backup_only_per_token: z.record(z.string(), u64).default({}),
});
const eventPage = z.object({
  invoice_events: z.array(z.object({ id: z.string() })),
  cursor: z.string().nullable(),
});

/** An actor that bills customers through invoices of the hot account, and follows the invoice events. */
export class Biller {
  readonly #world: World;
  #cursor: string | null = null;

  constructor(world: World) {
    this.#world = world;
  }

  /** Creates an invoice, which a customer then pays from its request code without writing a request id. */
  async bill(random: FuzzRandom, number: number): Promise<void> {
    const world = this.#world;
    const { network } = world;
    const { isOverdue, shares, paysOtherToken, isCancelled } = STORIES[number % STORIES.length]!;
    const amount = { value: BigInt(20 + random.below(20)) * UNIT, tokenId: random.pick(TOKENS) };
    const bill: Bill = {
      key: `invoice ${number}`,
      amount,
      isOverdue,
      hasTimestamps: network.archive === undefined,
    };
    world.records.bills.push(bill);
    const code = decodePrintable((await createInvoice(world, bill)).payment_request);
    if (code.kind !== "paymentRequest") throw new Error(`${bill.key} has no payment request`);
    if (isCancelled) await this.#cancel(bill);
    const { address, value, tokenId } = code.request;
    const payments = shares.map((share) => ({ value: (value * share) / 100n, tokenId }));
    if (paysOtherToken) payments.push({ value, tokenId: 1n - tokenId });
    for (const payment of payments) {
      const style = random.pick(["sender", "sender", "none"] as const);
      network.receive([outputTo(address, payment, style, network.hintFor(address))]);
      await world.clock.sleep(random.below(3_000));
    }
    world.count("invoices");
  }

  async #cancel(bill: Bill): Promise<void> {
    const world = this.#world;
    const cancel = () => world.api.http("/invoices/cancel", { id: bill.issued?.id }, invoice);
    const { cancelled_at } = await world.until(`cancelling ${bill.key}`, cancel);
    if (cancelled_at === null) world.report("wrongInvoice", `${bill.key} was not cancelled`);
    else bill.cancelledAt = cancelled_at;
    world.count("cancelledInvoices");
  }

  /**
   * Pays an invoice one unit less than a move requires, waits until a move would be due, and pays the last unit. The nodes
   * withhold the move until the account's status is recorded, because a move is otherwise pending for less than a block.
   * Call this before any other payment or fee change.
   */
  async holdFirstMove(): Promise<void> {
    const world = this.#world;
    const { clock, network, records } = world;
    const amount = { value: MIN_FEES * BigInt(LOWEST_MINIMUM_FEE), tokenId: 0n };
    const hasTimestamps = network.archive === undefined;
    const bill: Bill = { key: "the smallest invoice", amount, isOverdue: false, hasTimestamps };
    records.bills.push(bill);
    await this.#payNow(bill, [{ ...amount, value: amount.value - 1n }]);
    await clock.sleep(INVOICE_MOVES.delayMs + MOVE_MARGIN_MS);

    const withheld: Tx[] = [];
    network.dropped = withheld;
    await this.#payNow(bill, [{ ...amount, value: 1n }]);
    await world.until("the smallest move", async () => withheld[0]);
    await this.#recordStatusUntil("the status during a move");
    network.dropped = undefined;
    for (const tx of withheld) network.broadcast(tx);
    network.closeBlock();
    await this.#recordStatusUntil("the end of the smallest move", (funds) => funds === 0n);
    world.count("heldMoves");
  }

  /**
   * Pays a settled invoice again after the last withdrawal, and sends it dust in the other token. Records the account's status
   * until the payment has moved.
   */
  async payAfterClosing(): Promise<void> {
    const bill = this.#world.records.bills.find(({ key }) => key === "invoice 0")!;
    const { tokenId } = bill.amount;
    await this.#payNow(bill, [
      { value: UNIT, tokenId },
      { value: DUST, tokenId: 1n - tokenId },
    ]);
    await this.#recordStatusUntil("the move of the invoice funds", (funds) => funds <= DUST);
    this.#world.count("invoiceMoves");
  }

  /** Pays an invoice in a new block, and waits until the account has scanned that block. */
  async #payNow(bill: Bill, amounts: readonly Bill["amount"][]): Promise<void> {
    const { network } = this.#world;
    const code = decodePrintable((await createInvoice(this.#world, bill)).payment_request);
    if (code.kind !== "paymentRequest") throw new Error(`${bill.key} has no payment request`);
    const { address } = code.request;
    network.receive(amounts.map((amount) => outputTo(address, amount, "none", network.hintFor(address))));
    network.closeBlock();
    await this.#recordStatusUntil(`the payment of ${bill.key}`);
  }

  /** Records the account's status from the current block on, until `isDone` accepts the invoice funds of every token. */
  async #recordStatusUntil(goal: string, isDone: (funds: bigint) => boolean = () => true): Promise<void> {
    const world = this.#world;
    const { api, network, records } = world;
    const { blockCount } = network.ledger;
    await world.until(goal, async () => {
      const params = { account_id: world.accountIds.get(HOT) };
      const { account, backup_only_per_token: funds } = await api.rpc(
        "v2",
        "get_account_status",
        params,
        accountStatus,
      );
      if (account.next_block_index < blockCount) return undefined;
      records.backupReports.push({
        minBlocks: Number(account.next_block_index),
        maxBlocks: Number(network.ledger.blockCount),
        funds,
      });
      return Object.values(funds).every(isDone) || undefined;
    });
  }

  /** Records the ids of new events. */
  async readEvents(): Promise<true> {
    const { api, records } = this.#world;
    for (;;) {
      const query = new URLSearchParams({ redeliver: "true", ...(this.#cursor && { after: this.#cursor }) });
      const { invoice_events: events, cursor } = await api.http(
        `/invoices/events?${query}`,
        undefined,
        eventPage,
      );
      for (const { id } of events) records.invoiceEvents.add(id);
      this.#cursor = cursor;
      if (events.length === 0) return true;
    }
  }

  /** Records the last events, and the final state of each invoice. */
  async close(): Promise<void> {
    const world = this.#world;
    await world.until("the end of the invoice events", () => this.readEvents());
    for (const bill of world.records.bills) {
      const path = `/invoices?id=${bill.issued?.id}`;
      const { state, received, cancelled_at } = await world.until(bill.key, async () => {
        const found = await world.api.http(path, undefined, invoice);
        return found.state === "unknown" ? undefined : found;
      });
      bill.reported = { state, received: received.value, cancelledAt: cancelled_at ?? undefined };
    }
  }
}

/** Sends or repeats an invoice's request, and reports a response that differs from an earlier one. */
export async function createInvoice(world: World, bill: Bill) {
  const request = {
    account_id: world.accountIds.get(HOT),
    idempotency_key: bill.key,
    amount: { value: bill.amount.value, token_id: bill.amount.tokenId },
    expires_at: bill.isOverdue ? PAST : FUTURE,
    cancelled_at: bill.cancelledAt,
  };
  const created = await world.until(bill.key, () => world.api.http("/invoices", request, invoice));
  bill.issued ??= { id: created.id, subaddress: created.subaddress_index };
  if (bill.issued.id !== created.id || bill.issued.subaddress !== created.subaddress_index)
    world.report("wrongInvoice", `repeating the request of ${bill.key} returned another invoice`);
  return created;
}
