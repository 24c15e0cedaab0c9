import type { Quote } from "@mobilecoin-ts/sdk";
import { createIdempotencyKey, type PageWallet } from "@mobilecoin-ts/sdk/worker";
import { type ReadonlySignal, signal } from "@preact/signals";
import type { DeviceAccess } from "../ledger-device/device-access.ts";
import type { Notes, Payments } from "../session/session.ts";
import { type FailureReason, failureReasonOf } from "./failure.ts";
import { isUnusualFee } from "./fees.ts";
import type { Payee } from "./payee.ts";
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

/** A draft with a valid amount. */
export interface Order extends Omit<Draft, "typed"> {
  /** The payment's idempotency key. */
  readonly id: string;
  /** The amount in smallest units. */
  readonly amount: bigint;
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
  /** Whether the payment is in the journal. Only then can it be confirmed, so that a reload cannot lose it. */
  readonly isPrepared?: boolean;
  /** Whether the user has asked a Ledger device to sign the payment. */
  readonly isSigning?: boolean;
}

export interface PayFlowOptions {
  readonly wallet: Pick<PageWallet, "quote" | "prepare" | "pay" | "submit">;
  readonly payments: Payments;
  readonly notes: Pick<Notes, "set">;
  /** The Ledger device that signs for the account, if any. */
  readonly device?: Pick<DeviceAccess, "use"> | undefined;
}

/** Holds a payment's draft and review across pages. Once the user confirms it, only the journal knows its status. */
export class PayFlow {
  readonly #options: PayFlowOptions;
  readonly #draft = signal<Draft | undefined>(undefined);
  readonly #check = signal<Check | undefined>(undefined);
  /** Resolves, when the payment under review has been built or has failed, to the function that releases its hold. */
  #preparation: Promise<() => Promise<void>> | undefined;

  constructor(options: PayFlowOptions) {
    this.#options = options;
  }

  get draft(): ReadonlySignal<Draft | undefined> {
    return this.#draft;
  }

  get check(): ReadonlySignal<Check | undefined> {
    return this.#check;
  }

  /** Starts a payment to `payee`. `typed` prefills the requested amount. */
  begin(payee: Payee, typed = "", tokenId = payee.asked?.tokenId ?? 0n): void {
    this.#draft.value = { payee, tokenId, typed, note: payee.asked?.note ?? "", redemption: "" };
  }

  change(change: Partial<Draft>): void {
    if (this.#draft.value !== undefined) this.#draft.value = { ...this.#draft.value, ...change };
  }

  /** Fetches a quote for the draft, then builds the payment while the user reviews it, unless a device has to sign it. */
  async review(amount: bigint): Promise<void> {
    const left = this.leaveReview();
    const draft = this.#draft.value;
    if (draft === undefined) return;
    const order: Order = { ...draft, id: createIdempotencyKey(), amount, note: draft.note.trim() };
    this.#check.value = { order, state: { is: "asking" } };
    await left;
    try {
      const quote = await this.#options.wallet.quote(payeeOf(order));
      if (isUnusualFee(quote.fee, order.tokenId)) this.#update(order, { is: "failed", reason: "feeTooHigh" });
      else if (quote.merges > 0) this.#update(order, { is: "inPieces", quote });
      else if (this.#update(order, { is: "ready", quote }) && this.#options.device === undefined) {
        this.#preparation = this.#prepare(order, quote);
        await this.#preparation;
      }
    } catch (error) {
      this.#update(order, { is: "failed", reason: failureReasonOf(error) });
    }
  }

  /** Builds the order under review, and has the user approve it on the Ledger device. It can then be confirmed. */
  async signOnDevice(order: Order): Promise<void> {
    const check = this.#check.value;
    if (check?.order !== order || check.state.is !== "ready" || this.#preparation !== undefined) return;
    this.#check.value = { ...check, isSigning: true };
    this.#preparation = this.#prepare(order, check.state.quote);
    await this.#preparation;
  }

  /** Repeats the review of an order after a failure or a merge. Does nothing if the user has left that review. */
  async reviewAgain(order: Order): Promise<void> {
    if (this.#check.value?.order === order) await this.review(order.amount);
  }

  /** Discards the prepared payment when the user leaves the review without confirming. */
  async leaveReview(): Promise<void> {
    const { payments, notes } = this.#options;
    const id = this.#check.value?.order.id;
    const preparation = this.#endReview();
    if (id === undefined || preparation === undefined) return;
    const release = await preparation;
    // If any of this fails, the payment appears as not sent, and the user can cancel it there.
    await notes.set(id, "").catch(() => {});
    await payments.cancel(id).catch(() => {});
    // The transaction may have expired during the review, which is not a failure to report.
    await payments.dismiss(id).catch(() => {});
    await release();
  }

  /**
   * Sends the order that the user confirmed. Returns its id, and a promise that resolves to whether a node accepted it. Returns
   * undefined if that order is not under review or not prepared.
   */
  confirm(order: Order): { readonly id: string; readonly isAccepted: Promise<boolean> } | undefined {
    const { order: reviewed, state, isPrepared } = this.#check.value ?? {};
    if (reviewed !== order || state?.is !== "ready" || !isPrepared) return undefined;
    const { payments, wallet, device } = this.#options;
    const preparation = this.#endReview();
    this.#draft.value = undefined;
    // Unlike `pay`, `submit` never rebuilds the transaction, which would need another approval on the device.
    const send = () =>
      device === undefined
        ? wallet.pay(payeeOf(order), optionsOf(order, state.quote))
        : wallet.submit(order.id);
    const isAccepted = payments
      .send(order.id, send)
      .then(
        () => true,
        // The status page shows the error together with the journal's status.
        () => false,
      )
      .finally(async () => (await preparation)?.());
    return { id: order.id, isAccepted };
  }

  #endReview(): Promise<() => Promise<void>> | undefined {
    const preparation = this.#preparation;
    this.#preparation = undefined;
    this.#check.value = undefined;
    return preparation;
  }

  async #prepare(order: Order, quote: Quote): Promise<() => Promise<void>> {
    const { payments, notes, wallet, device } = this.#options;
    const release = await payments.hold(order.id);
    try {
      if (order.note !== "") await notes.set(order.id, order.note);
      const prepare = () => wallet.prepare(payeeOf(order), optionsOf(order, quote));
      await (device?.use(prepare) ?? prepare());
      this.#update(order, { is: "ready", quote }, true);
    } catch (error) {
      this.#update(order, { is: "failed", reason: failureReasonOf(error) });
    }
    return release;
  }

  /** Updates the review, and returns whether it still shows this order. */
  #update(order: Order, state: Check["state"], isPrepared = false): boolean {
    const isCurrent = this.#check.value?.order === order;
    if (isCurrent) this.#check.value = { order, state, isPrepared };
    return isCurrent;
  }
}

function payeeOf({ payee, amount, tokenId }: Order) {
  return { to: payee.code, amount, tokenId };
}

function optionsOf({ id, payee, redemption }: Order, { fee }: Quote) {
  const options = { idempotencyKey: id, maxFee: fee };
  // Outputs sent to the burn address are public, so their memo must not identify the sender.
  return payee.isBurn ? { ...options, memos: { redemption: redemptionMemo(redemption) } } : options;
}
