import { createIdempotencyKey } from "@mobilecoin-ts/sdk/worker";
import { type ReadonlySignal, signal } from "@preact/signals";
import { redemptionMemo } from "../codes/redemption.ts";
import type { Payee } from "../recipients/payee.ts";
import { paymentSpend, type Spender } from "../spend/payment-spend.ts";
import type { Spend } from "../spend/spend-review.ts";
import type { AmountEntry } from "./amount/amount-entry.ts";

/** The payment details that the user has entered so far. */
export interface Draft extends AmountEntry {
  readonly payee: Payee;
  readonly note: string;
  readonly redemption: string;
  /** The page that the payment's link leads back to. */
  readonly returnUrl?: URL | undefined;
}

/** A draft with a valid amount. */
export interface Order extends Omit<Draft, keyof AmountEntry> {
  readonly tokenId: bigint;
  /** The payment's idempotency key. */
  readonly id: string;
  /** The amount in smallest units. */
  readonly amount: bigint;
  /**
   * Whether the review opened straight from a request, so that the user has not seen the amount page. A request with an
   * amount does that, unless the account lacks the funds, must merge them first, or may not contact the recipient's Fog.
   */
  readonly isDirect?: boolean;
}

/** Holds a payment's draft and order across pages, in memory only. */
export class PayFlow {
  readonly #draft = signal<Draft | undefined>(undefined);
  readonly #order = signal<Order | undefined>(undefined);

  get draft(): ReadonlySignal<Draft | undefined> {
    return this.#draft;
  }

  /** The order under review. */
  get order(): ReadonlySignal<Order | undefined> {
    return this.#order;
  }

  /** Starts a payment to `payee`. `typed` prefills the requested amount. */
  begin(payee: Payee, typed = "", tokenId = payee.asked?.tokenId): void {
    this.#draft.value = { payee, tokenId, typed, note: payee.asked?.note ?? "", redemption: "" };
  }

  /** Returns the draft if it is for the same address or request as `payee`. */
  findDraft({ code, address, asked }: Payee): Draft | undefined {
    const draft = this.#draft.peek();
    const isSameAddress = draft?.payee.address === address && (draft.payee.asked ?? asked) === undefined;
    return isSameAddress || draft?.payee.code === code ? draft : undefined;
  }

  discardDraft(): void {
    this.#draft.value = undefined;
  }

  change(change: Partial<Draft>): void {
    if (this.#draft.value !== undefined) this.#draft.value = { ...this.#draft.value, ...change };
  }

  /** Turns the draft into a new order. */
  review(amount: bigint, { isDirect = false } = {}): void {
    const draft = this.#draft.value;
    this.#order.value = draft && {
      ...draft,
      id: createIdempotencyKey(),
      amount,
      tokenId: draft.tokenId ?? 0n,
      isDirect,
      note: draft.note.trim(),
    };
  }

  leaveReview(): void {
    this.#order.value = undefined;
  }

  /** Returns the spend for an order. Sending it clears the draft, unless the user has started another one. */
  createSpend(spender: Spender, order: Order): Spend {
    const { payee, redemption } = order;
    const draft = this.#draft.peek();
    // Outputs sent to the burn address are public, so their memo must not identify the sender.
    const options = payee.isBurn ? { memos: { redemption: redemptionMemo(redemption) } } : {};
    const spend = paymentSpend(spender, { ...order, to: payee.code, options });
    const send: Spend["send"] = async (...approval) => {
      // Clear it first, so that going back while the payment is being built does not offer to send it again.
      if (this.#draft.value === draft) this.#draft.value = undefined;
      try {
        return await spend.send(...approval);
      } catch (error) {
        this.#draft.value ??= draft;
        throw error;
      }
    };
    return { ...spend, send };
  }
}
