import type { Payee, PayOptions } from "@mobilecoin-ts/sdk";
import { SdkError } from "@mobilecoin-ts/sdk/react-native";
import type { Amount, PageWallet } from "@mobilecoin-ts/sdk/worker";
import { type Watch, watchChanges } from "./change-feed.ts";
import { ExternalStore, toError } from "./external-store.ts";
import type { CallArguments, PaymentCheck } from "./payment-call.ts";

type Pay = (to: Payee | readonly Payee[], options?: Omit<PayOptions, "idempotencyKey">) => void;

/** Starts a payment. If its funds are spread over too many outputs, it sends up to `merges` merges and retries. */
export type PayReviewed = (
  to: Parameters<Pay>[0],
  options: Parameters<Pay>[1],
  merges: number,
  check: PaymentCheck,
) => void;

interface Sender {
  readonly pay: PayReviewed;
  /** Returns the arguments of the current key's saved call, and a function that pays under that key. */
  readSaved(): Promise<CallArguments & { readonly pay: PayReviewed }>;
}

/** Returns whether a payment may merge. A merge spends any output, pays the change subaddress and skips `authorize`. */
function allowsMerges({ from, changeTo, inputs, maxInputValue, authorize }: PayOptions = {}): boolean {
  return [from, changeTo, inputs, maxInputValue, authorize].every((option) => option === undefined);
}

interface ReviewState {
  readonly quote: Readonly<Record<"amount" | "fee" | "total", Amount>> | undefined;
  readonly isReviewing: boolean;
  readonly error: Error | undefined;
}

export const NO_REVIEW: ReviewState = { quote: undefined, isReviewing: false, error: undefined };

/** A review belongs to one component, so that a quote for one contact never appears in another conversation. */
export class PaymentReview extends ExternalStore<ReviewState> {
  readonly #wallet: PageWallet;
  readonly #sender: Sender;
  readonly #check: PaymentCheck;
  #reviewed: (() => void) | undefined;
  /** Increases with each review and dismissal, so that a late quote is dropped. */
  #generation = 0;
  /** Repeats a quote that needs the change of a pending payment. */
  #requote: (() => void) | undefined;
  #watch: Watch | undefined;

  constructor(wallet: PageWallet, sender: Sender, check: PaymentCheck) {
    super(NO_REVIEW);
    this.#check = check;
    this.#wallet = wallet;
    this.#sender = sender;
  }

  readonly review = (to?: Parameters<Pay>[0], { ...options }: Parameters<Pay>[1] = {}): void => {
    this.dismiss();
    this.update({ isReviewing: true });
    if (to === undefined) return void this.#reviewSaved(options);
    // The copies keep later edits of a form's objects from changing what `confirm` pays.
    const payees = [to].flat().map((payee) => ({ ...payee }));
    this.#quote(this.#sender.pay, payees, options);
  };

  async #reviewSaved(overrides: Parameters<Pay>[1]): Promise<void> {
    const generation = this.#generation;
    const saved = await this.#sender.readSaved().catch(toError);
    if (generation !== this.#generation) return;
    if (saved instanceof Error) return this.update({ isReviewing: false, error: saved });
    // The fee that the user confirms replaces the saved fee and limit.
    const { maxFee: _approved, fee: _fee, ...options } = saved.options;
    this.#quote(saved.pay, [saved.payees].flat(), { ...options, ...overrides });
  }

  #quote(pay: PayReviewed, payees: readonly Payee[], options: Parameters<Pay>[1], hasWaited = false): void {
    const generation = this.#generation;
    this.#setRequote(undefined);
    // The tokens are read first, because a payment can finish before the quote's error arrives.
    const pendingTokens = this.#wallet.openPayments
      .filter(({ status }) => status.state === "underWay")
      .map(({ tokenId }) => tokenId);
    const needsChange = (error: unknown): boolean => {
      if (!(error instanceof SdkError)) return false;
      if (error.is("InsufficientFunds")) {
        const { tokenId, required } = error.data;
        return pendingTokens.includes(tokenId) && this.#wallet.snapshot.balance(tokenId).total >= required;
      }
      // Fog can report a payment's inputs as spent before it returns the change.
      const isLagging = error.retryable && error.data.blocksBehind !== undefined;
      return isLagging && (hasWaited || pendingTokens.length > 0);
    };
    Promise.all([this.#wallet.quote(payees, options), this.#check?.()]).then(
      ([quoted]) => {
        const { tokenId, amount, fee } = quoted;
        if (generation !== this.#generation) return;
        const merges = allowsMerges(options) ? quoted.merges : 0;
        const total = allowsMerges(options) ? quoted.total : amount + fee;
        const inToken = (value: bigint) => ({ value, tokenId });
        this.#reviewed = () => pay(payees, { ...options, maxFee: inToken(fee) }, merges, this.#check);
        const quote = { amount: inToken(amount), fee: inToken(total - amount), total: inToken(total) };
        this.update({ quote, isReviewing: false });
      },
      (error: unknown) => {
        if (generation !== this.#generation) return;
        if (needsChange(error)) this.#setRequote(() => this.#quote(pay, payees, options, true));
        else this.update({ isReviewing: false, error: toError(error) });
      },
    );
  }

  readonly confirm = (): void => {
    const reviewed = this.#reviewed;
    if (reviewed === undefined) return;
    this.dismiss();
    reviewed();
  };

  readonly pay: Pay = (to, options) => {
    this.dismiss();
    this.#sender.pay(to, options, 0, this.#check);
  };

  readonly dismiss = (): void => {
    this.#generation++;
    this.#reviewed = undefined;
    this.#setRequote(undefined);
    this.update(NO_REVIEW);
  };

  protected start(): () => void {
    this.#watch = watchChanges(this.#wallet, () => this.#requote?.());
    this.#setRequote(this.#requote);
    return this.#watch.stop;
  }

  #setRequote(requote: (() => void) | undefined): void {
    this.#requote = requote;
    void this.#watch?.follow(...(requote ? (["poll", "block", "outputs"] as const) : []));
  }
}
