import type { Quote } from "@mobilecoin-ts/sdk";
import type { PageWallet } from "@mobilecoin-ts/sdk/worker";
import { type ReadonlySignal, signal } from "@preact/signals";
import type { PagePayment } from "../session/session.ts";
import { type FailureReason, failureReasonOf } from "./failure.ts";
import { isUnusualFee } from "./fees.ts";
import type { MeantPayment, MeantPayments } from "./meant-payments.ts";
import { type Payee, understand } from "./payee.ts";
import { redemptionMemo } from "./redemption.ts";

/** The payment details that the user has entered so far. */
export interface Draft {
  readonly payee: Payee;
  readonly tokenId: bigint;
  /** The amount as it was typed. */
  readonly typed: string;
  readonly note: string;
  readonly redemption: string;
}

export interface Order extends MeantPayment {
  readonly payee: Payee;
}

/** A payment under review, before the user confirms it. */
export interface Check {
  readonly order: Order;
  readonly state:
    | { readonly is: "asking" }
    | { readonly is: "ready"; readonly quote: Quote }
    /** The amount is spread over more outputs than one payment can spend. */
    | { readonly is: "inPieces"; readonly quote: Quote }
    | { readonly is: "failed"; readonly reason: FailureReason };
}

export type Outcome =
  | { readonly state: "leaving" }
  | { readonly state: "underWay" }
  | { readonly state: "paid"; readonly blockIndex: bigint }
  /** No funds left the account. */
  | { readonly state: "notPaid"; readonly reason: FailureReason | "interrupted" }
  /** The payment may or may not have been sent. */
  | { readonly state: "unknown" };

/** A confirmed payment, held until the user dismisses its outcome. */
export interface Result {
  readonly order: Order;
  readonly outcome: Outcome;
}

export interface PayFlowOptions {
  readonly wallet: Pick<PageWallet, "quote" | "prepare" | "discard" | "pay" | "payment" | "readCode">;
  readonly meant: Promise<MeantPayments>;
  /** Called once for each payment that a node accepts. */
  readonly onPaid: (order: Order) => void;
  readonly now?: () => Date;
}

/**
 * How long an unsubmitted payment resumes automatically after confirmation, in milliseconds. After that, the user is
 * asked.
 */
const GOES_ON_FOR_MS = 10 * 60_000;

/**
 * Manages an account's payments one at a time, from choosing the recipient to the outcome. It outlives the pages that
 * display it.
 */
export class PayFlow {
  readonly #options: PayFlowOptions;
  readonly #draft = signal<Draft | undefined>(undefined);
  readonly #check = signal<Check | undefined>(undefined);
  readonly #result = signal<Result | undefined>(undefined);
  /** Settles when building the payment under review succeeds or fails. */
  #prepared: Promise<unknown> = Promise.resolve();

  constructor(options: PayFlowOptions) {
    this.#options = options;
  }

  get draft(): ReadonlySignal<Draft | undefined> {
    return this.#draft;
  }

  get check(): ReadonlySignal<Check | undefined> {
    return this.#check;
  }

  get result(): ReadonlySignal<Result | undefined> {
    return this.#result;
  }

  /** Starts a payment to `payee`. `typed` prefills the requested amount. */
  begin(payee: Payee, typed = "", tokenId = payee.asked?.tokenId ?? 0n): void {
    this.#draft.value = { payee, tokenId, typed, note: payee.asked?.note ?? "", redemption: "" };
  }

  change(change: Partial<Draft>): void {
    if (this.#draft.value !== undefined) this.#draft.value = { ...this.#draft.value, ...change };
  }

  /** Fetches a quote for the draft, then builds the payment while the user reviews it. */
  async look(amount: bigint): Promise<void> {
    this.leaveCheck();
    const draft = this.#draft.value;
    if (draft === undefined) return;
    const { payee, tokenId, note, redemption } = draft;
    const order: Order = {
      ...{ id: crypto.randomUUID(), payee, code: payee.code, tokenId, amount, maxFee: 0n },
      ...{ note: note.trim(), redemption, at: this.#now() },
    };
    const tell = (state: Check["state"], asked = order) => {
      const isCurrent = this.#check.value?.order.id === order.id;
      if (isCurrent) this.#check.value = { order: asked, state };
      return isCurrent;
    };
    this.#check.value = { order, state: { is: "asking" } };
    try {
      const quote = await this.#options.wallet.quote(payeeOf(order));
      if (isUnusualFee(quote.fee, tokenId)) tell({ is: "failed", reason: "feeTooHigh" });
      else if (quote.merges > 0) tell({ is: "inPieces", quote });
      else {
        const asked = { ...order, maxFee: quote.fee };
        if (tell({ is: "ready", quote }, asked)) this.#prepared = this.#prepare(asked);
      }
    } catch (error) {
      tell({ is: "failed", reason: failureReasonOf(error) });
    }
  }

  /** Discards the prepared payment when the user leaves the review. */
  leaveCheck(): void {
    const { order, state } = this.#check.value ?? {};
    this.#check.value = undefined;
    if (order === undefined || state?.is !== "ready") return;
    const prepared = this.#prepared;
    // If discarding fails, the payment eventually expires.
    void prepared.then(() => this.#options.wallet.discard(order.id)).catch(() => {});
  }

  /** Sends the reviewed payment. */
  async pay(): Promise<void> {
    const check = this.#check.value;
    if (check?.state.is !== "ready") return;
    this.#check.value = undefined;
    this.#draft.value = undefined;
    await this.#make({ ...check.order, at: this.#now() });
  }

  /** Retries a payment that was not sent. */
  async again(): Promise<void> {
    const result = this.#result.value;
    if (result?.outcome.state === "notPaid") await this.#make({ ...result.order, at: this.#now() });
  }

  /** Dismisses the outcome. A pending payment continues. */
  async dismiss(): Promise<void> {
    const result = this.#result.value;
    this.#result.value = undefined;
    if (result !== undefined) await this.#forget(result.order.id);
  }

  /** Resumes the payments that the user confirmed before the page closed. */
  async resume(): Promise<void> {
    const { meant, wallet } = this.#options;
    for (const payment of (await meant).all) {
      const understood = await understand(payment.code, wallet, []);
      if (understood.kind !== "payee") continue;
      const order = { ...payment, payee: understood.payee };
      const made = await wallet.payment(payment.id);
      const hasLeft = made !== undefined && made.status.state !== "prepared";
      if (hasLeft) void this.#follow(order, made);
      else if (this.#now().getTime() - payment.at.getTime() < GOES_ON_FOR_MS) void this.#make(order);
      else this.#tell(order, { state: "notPaid", reason: "interrupted" });
    }
  }

  async #prepare(order: Order): Promise<void> {
    try {
      await this.#options.wallet.prepare(payeeOf(order), payOptionsOf(order));
    } catch {
      // `pay` builds the payment again, or reports the error.
    }
  }

  async #make(order: Order): Promise<void> {
    const { meant, wallet } = this.#options;
    this.#tell(order, { state: "leaving" });
    try {
      // Persist the idempotency key so that it survives a crash.
      await (await meant).add(order);
    } catch {
      return this.#tell(order, { state: "notPaid", reason: "storage" });
    }
    await this.#prepared;
    try {
      const payment = await wallet.pay(payeeOf(order), payOptionsOf(order));
      this.#options.onPaid(order);
      await this.#follow(order, payment);
    } catch (error) {
      await this.#explain(order, error);
    }
  }

  async #follow(order: Order, payment: PagePayment): Promise<void> {
    const { status } = payment;
    if (status.state === "paid") return this.#tell(order, status);
    this.#tell(order, { state: "underWay" });
    try {
      this.#tell(order, { state: "paid", blockIndex: await payment.confirmed() });
    } catch (error) {
      await this.#explain(order, error);
    }
  }

  /**
   * Determines the outcome after an error. The wallet's stored state, not the error, shows whether the payment was
   * submitted.
   */
  async #explain(order: Order, error: unknown): Promise<void> {
    let payment: PagePayment | undefined;
    try {
      payment = await this.#options.wallet.payment(order.id);
    } catch {
      return this.#tell(order, { state: "unknown" });
    }
    const state = payment?.status.state;
    if (payment !== undefined && state === "paid") return this.#follow(order, payment);
    if (payment === undefined || state !== "underWay") {
      return this.#tell(order, { state: "notPaid", reason: failureReasonOf(error) });
    }
    this.#tell(order, { state: "unknown" });
    try {
      this.#tell(order, { state: "paid", blockIndex: await payment.confirmed() });
    } catch (reason) {
      // A closed wallet has no further information. The next session resumes the payment.
      if (failureReasonOf(reason) !== "unexpected") await this.#explain(order, reason);
    }
  }

  #tell(order: Order, outcome: Outcome): void {
    const shown = this.#result.value;
    const isNewer = outcome.state === "leaving" || shown === undefined;
    if (isNewer || shown.order.id === order.id) this.#result.value = { order, outcome };
    if (outcome.state === "paid") void this.#forget(order.id).catch(() => {});
  }

  async #forget(id: string): Promise<void> {
    await (await this.#options.meant).remove(id);
  }

  #now(): Date {
    return this.#options.now?.() ?? new Date();
  }
}

function payeeOf({ code, amount, tokenId }: Order) {
  return { to: code, amount, tokenId };
}

function payOptionsOf({ id, maxFee, payee, redemption }: Order) {
  const options = { idempotencyKey: id, maxFee };
  // Outputs sent to the burn address are public, so their memo must not identify the sender.
  return payee.isBurn ? { ...options, memos: { redemption: redemptionMemo(redemption) } } : options;
}
