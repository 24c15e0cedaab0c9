/**
 * Every spend passes through a `SpendReview`. Nothing is signed or stored before the user confirms, so leaving a review
 * needs no cleanup. The fee that the review shows is the most that the spend can pay.
 */
import type { Quote } from "@mobilecoin-ts/sdk";
import { isUnusualFee } from "@mobilecoin-ts/sdk/internal/values";
import type { Amount, PageWallet, PaymentOutcome } from "@mobilecoin-ts/sdk/worker";
import { type ReadonlySignal, signal } from "@preact/signals";
import { type FailureReason, failureReasonOf } from "../errors/transfers/failure.ts";
import type { Disclosure } from "../session/index.ts";
import type { SpendIntents, SpendTerms } from "../session/payments/spend-intents.ts";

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
  /** Returns the current cost. It must not sign or store anything. */
  readonly quote: () => Promise<Cost>;
  /** Runs when the user confirms, and finishes before anything is stored or sent. */
  readonly onConfirm?: () => Promise<void>;
  /** Performs the spend. Returns the id of the payment whose status the user should see next, if there is one. */
  readonly send: (maxFee: bigint) => Promise<string | undefined>;
  /** Reads the payment's outcome from the journal after `send` has failed. */
  readonly readOutcome?: () => Promise<PaymentOutcome>;
}

export type ReviewState =
  | { readonly is: "quoting" }
  /** `inPieces` means that the amount is spread over more outputs than one transaction can spend. */
  | { readonly is: "ready" | "inPieces" | "sending"; readonly cost: Cost }
  | { readonly is: "failed"; readonly reason: FailureReason };

export class SpendReview {
  readonly spend: Spend;
  readonly #state = signal<ReviewState>({ is: "quoting" });
  readonly #intents: SpendIntents | undefined;
  #isLeft = false;
  #wasConfirmed = false;
  #outcome: PaymentOutcome = "unpaid";

  constructor(spend: Spend, intents?: SpendIntents) {
    this.#intents = intents;
    this.spend = spend;
  }

  get state(): ReadonlySignal<ReviewState> {
    return this.#state;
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

  /** Fetches the cost, or fetches it again after a failure or a merge. */
  async quote(): Promise<void> {
    if (this.#isLeft || this.#state.value.is === "sending") return;
    const quoting: ReviewState = { is: "quoting" };
    this.#state.value = quoting;
    const next = await this.spend
      .quote()
      .then(judgeCost, (error: unknown): ReviewState => ({ is: "failed", reason: failureReasonOf(error) }));
    if (this.#state.value === quoting) this.#state.value = next;
  }

  /**
   * Performs the spend. Returns undefined if it failed, or if `shown` is not the current state of an open review.
   *
   * @param shown the state that was on the screen when the user confirmed
   */
  async confirm(shown: ReviewState): Promise<{ readonly id: string | undefined } | undefined> {
    if (this.#isLeft || shown !== this.#state.value || shown.is !== "ready") return undefined;
    this.#state.value = { is: "sending", cost: shown.cost };
    this.#wasConfirmed = true;
    const { terms } = this.spend;
    const send = () => this.spend.send(shown.cost.fee);
    try {
      if (this.spend.onConfirm !== undefined) await this.spend.onConfirm();
      return {
        id: await (terms && this.#intents ? this.#intents.run(terms, send, () => !this.#isLeft) : send()),
      };
    } catch (error) {
      this.#outcome = (await this.spend.readOutcome?.()) ?? "unknown";
      const reason = failureReasonOf(error);
      this.#state.value = { is: "failed", reason: reason === "feeTooHigh" ? "feeChanged" : reason };
      return undefined;
    }
  }

  /** Ends the review. A spend that was already confirmed continues. */
  leave(): void {
    this.#isLeft = true;
  }
}

function judgeCost(cost: Cost): ReviewState {
  if (isUnusualFee(cost.fee, cost.tokenId)) return { is: "failed", reason: "feeTooHigh" };
  return { is: cost.merges > 0 ? "inPieces" : "ready", cost };
}

/** Returns the cost of one transaction, without checking the account's balance. */
export async function quoteFee(wallet: Pick<PageWallet, "minimumFee">, tokenId: bigint): Promise<Cost> {
  return { fee: await wallet.minimumFee(tokenId), tokenId, merges: 0 };
}
