/**
 * Every spend passes through a `SpendReview`. Nothing is signed or stored before the user confirms, so leaving a review
 * needs no cleanup. The fee that the review shows is the most that the spend can pay, and an unusual fee needs a step of
 * its own. A confirmation approves only the repeats that were on the screen when it started.
 */
import type { Quote } from "@mobilecoin-ts/sdk";
import { isRepeatedPayment, isUnusualFee, type RepeatCheck } from "@mobilecoin-ts/sdk/internal/values";
import { type Amount, type PageWallet, type PaymentOutcome, SdkError } from "@mobilecoin-ts/sdk/worker";
import { type ReadonlySignal, signal } from "@preact/signals";
import { type FailureReason, failureReasonOf } from "../errors/transfers/failure.ts";
import type { Disclosure } from "../session/index.ts";
import type { SpendIntents, SpendTerms } from "../session/payments/spend-intents.ts";
import type { AccountRepeat, RepeatList } from "./repeat-list.ts";

/** The fee for each transaction, its token, and the number of merges that must come first. */
export interface Cost extends Pick<Quote, "fee" | "tokenId" | "merges"> {
  /** The number of outputs that a swap or an offer can spend. See `MergeGoal.outputs`. */
  readonly outputs?: number;
}

/** An action that moves or commits funds. */
export interface Spend {
  /** The entry to add to the disclosure log after `send`, if any. */
  readonly action?: Disclosure["action"];
  /** The amount that counts toward the password threshold. It is omitted if the account only gets funds back. */
  readonly outflow?: Amount;
  /** The description to show until the journal has the spend. */
  readonly terms?: SpendTerms | undefined;
  /** The earlier payments that this one may repeat. Cancellations, claims, swaps and merges have none. */
  readonly repeats?: RepeatList | undefined;
  /** A fee that the user has allowed in the review that led to this one. */
  readonly allowedFee?: Amount;
  /** Returns the current cost. It must not sign or store anything. `limit` has the unusual fee that the user has allowed. */
  readonly quote: (limit: { readonly maxFee?: bigint }) => Promise<Cost>;
  /** Runs when the user confirms, and finishes before anything is stored or sent. */
  readonly onConfirm?: () => Promise<void>;
  /** Performs the spend. Returns the id of the payment whose status the user should see next, if there is one. */
  readonly send: (maxFee: bigint, repeats?: RepeatCheck) => Promise<string | undefined>;
  /** Reads the payment's outcome from the journal after `send` has failed. */
  readonly readOutcome?: () => Promise<PaymentOutcome>;
}

export type ReviewState =
  | { readonly is: "quoting" }
  /** The review continues only if the user allows this fee. */
  | { readonly is: "unusualFee"; readonly fee: Amount }
  /** `wasRejected` means that the last confirmation sent nothing, because it had not approved a repeat. */
  | { readonly is: "ready"; readonly cost: Cost; readonly wasRejected?: boolean }
  /** `inPieces` means that the amount is spread over more outputs than one transaction can spend. */
  | { readonly is: "inPieces"; readonly cost: Cost }
  | { readonly is: "sending"; readonly cost: Cost }
  | { readonly is: "failed"; readonly reason: FailureReason };

export class SpendReview {
  readonly spend: Spend;
  readonly #state = signal<ReviewState>({ is: "quoting" });
  readonly #intents: SpendIntents | undefined;
  #allowedFee: Amount | undefined;
  #isLeft = false;
  #wasConfirmed = false;
  #outcome: PaymentOutcome = "unpaid";

  constructor(spend: Spend, intents?: SpendIntents) {
    this.#intents = intents;
    this.spend = spend;
    this.#allowedFee = spend.allowedFee;
  }

  get state(): ReadonlySignal<ReviewState> {
    return this.#state;
  }

  /** The repeats to warn about. They can change while the review is open. */
  get repeats(): readonly AccountRepeat[] {
    return this.spend.repeats?.all.value ?? [];
  }

  get wasConfirmed(): boolean {
    return this.#wasConfirmed;
  }

  /** The spend's outcome after the last failure. */
  get outcome(): PaymentOutcome {
    return this.#outcome;
  }

  get isLeft(): boolean {
    return this.#isLeft;
  }

  /** Fetches the cost and then the repeats, or fetches them again after a failure or a merge. */
  async quote(): Promise<void> {
    if (this.#isLeft || this.#state.value.is === "sending") return;
    const quoting: ReviewState = { is: "quoting" };
    this.#state.value = quoting;
    let next = await this.#fetchCost();
    try {
      // A quote can fail because the earlier payment has spent the funds, so its warning matters then too.
      await this.spend.repeats?.load(next.is !== "failed");
    } catch (error) {
      if (next.is !== "failed") next = { is: "failed", reason: failureReasonOf(error) };
    }
    if (this.#state.value === quoting) this.#state.value = next;
  }

  /** Continues the review with the unusual fee that `shown` displays as its limit, unless that state is outdated. */
  async allowFee(shown: ReviewState): Promise<void> {
    if (shown !== this.#state.value || shown.is !== "unusualFee") return;
    this.#allowedFee = shown.fee;
    await this.quote();
  }

  /**
   * Performs the spend. Returns undefined if it failed or was rejected as a repeat, or if `shown` is not the current state
   * of an open review.
   *
   * @param shown the state that was on the screen when the user started to confirm
   * @param shownRepeats the repeats that were on the screen at that time
   */
  async confirm(
    shown: ReviewState,
    shownRepeats: readonly AccountRepeat[] = [],
  ): Promise<{ readonly id: string | undefined } | undefined> {
    if (this.#isLeft || shown !== this.#state.value || shown.is !== "ready") return undefined;
    const { cost } = shown;
    const { terms, repeats } = this.spend;
    const approved = shownRepeats.map(({ id }) => id);
    const pay = (check?: RepeatCheck) => this.spend.send(cost.fee, check);
    const send = () => repeats?.guard(approved, pay) ?? pay();
    try {
      // A warning that has appeared since then stops the spend before it leaves any trace.
      repeats?.requireApproved(approved);
      this.#state.value = { is: "sending", cost };
      this.#wasConfirmed = true;
      if (this.spend.onConfirm !== undefined) await this.spend.onConfirm();
      return {
        id: await (terms && this.#intents ? this.#intents.run(terms, send, () => !this.#isLeft) : send()),
      };
    } catch (error) {
      this.#state.value = await this.#explain(error, cost);
      return undefined;
    }
  }

  /** Ends the review. A spend that was already confirmed continues. */
  leave(): void {
    this.#isLeft = true;
  }

  async #fetchCost(): Promise<ReviewState> {
    const allowed = this.#allowedFee;
    try {
      const cost = await this.spend.quote(allowed === undefined ? {} : { maxFee: allowed.value });
      const { fee, tokenId } = cost;
      const isAllowed = tokenId === allowed?.tokenId && fee <= allowed.value;
      if (isUnusualFee(fee, tokenId) && !isAllowed) return { is: "unusualFee", fee: { value: fee, tokenId } };
      return cost.merges > 0 ? { is: "inPieces", cost } : { is: "ready", cost };
    } catch (error) {
      const data = error instanceof SdkError && error.is("FeeTooHigh") ? error.data : {};
      // The error names no token if the fee is above a given limit.
      const { fee, tokenId = allowed?.tokenId } = data;
      if (typeof fee === "bigint" && typeof tokenId === "bigint")
        return { is: "unusualFee", fee: { value: fee, tokenId } };
      return { is: "failed", reason: failureReasonOf(error) };
    }
  }

  /** Returns the state after a confirmation has failed. */
  async #explain(error: unknown, cost: Cost): Promise<ReviewState> {
    if (!isRepeatedPayment(error)) {
      this.#outcome = (await this.spend.readOutcome?.()) ?? "unknown";
      return { is: "failed", reason: failureReasonOf(error) };
    }
    // If this fails, the next confirmation reads the repeats itself, and is rejected again.
    await this.spend.repeats?.load().catch(() => {});
    return { is: "ready", cost, wasRejected: true };
  }
}

/** Returns whether a review's last confirmation was rejected as a repeat. */
export function isRejected(state: ReviewState | undefined): boolean {
  return state?.is === "ready" && state.wasRejected === true;
}

/** Returns the cost of one transaction, without checking the account's balance. */
export async function quoteFee(wallet: Pick<PageWallet, "minimumFee">, tokenId: bigint): Promise<Cost> {
  return { fee: await wallet.minimumFee(tokenId), tokenId, merges: 0 };
}
