import type { Payee, PayOptions } from "@mobilecoin-ts/sdk";
import {
  checkAction,
  checkCall,
  checkNonPaying,
  INTERNALS,
  isBlockedByAttestation,
  SdkError,
} from "@mobilecoin-ts/sdk/internal/values";
import type { Amount } from "@mobilecoin-ts/sdk/worker";
import { type Watch, watchChanges } from "./change-feed.ts";
import { ExternalStore, toError } from "./external-store.ts";
import type { FlowWallet } from "./flow-wallet.ts";
import type { CallArguments, PaymentCheck } from "./payment-call.ts";
import { addShortfallAdvice } from "./shortfall-advice.ts";
import { getFeed } from "./wallet-feed.ts";

type Pay = (to: Payee | readonly Payee[], options?: PayOptions) => void;

/** Starts a payment. If its funds are spread over too many outputs, it sends up to `merges` merges and retries. */
export type PayReviewed = (
  to: Parameters<Pay>[0],
  options: Parameters<Pay>[1],
  merges: number,
  check: PaymentCheck,
) => void;

interface Sender {
  read(): { readonly status: string };
  subscribe(listener: () => void): () => void;
  readonly pay: PayReviewed;
  /** The key that `pay` would use, unless it would create one. */
  readonly nextKey: string | undefined;
  /** Returns an error if a call cannot use the key that its caller passed. */
  findKeyConflict(key: string | undefined): Error | undefined;
  /** Returns the arguments of the current key's saved call, and a function that pays under that key. */
  readSaved(): Promise<CallArguments & { readonly pay: PayReviewed }>;
}

/** Returns whether a payment may merge. A merge spends any output, pays the change subaddress and skips `authorize`. */
function allowsMerges({ from, changeTo, inputs, maxInputValue, authorize }: PayOptions = {}): boolean {
  return [from, changeTo, inputs, maxInputValue, authorize].every((option) => option === undefined);
}

function isHeld(error: Error): boolean {
  return error instanceof SdkError && error.data.reserved !== undefined;
}

interface ReviewState {
  readonly quote: Readonly<Record<"amount" | "fee" | "total", Amount>> | undefined;
  /** The quoted call, and its warning if another payment may have replaced it by the time of the quote. */
  readonly quotedCall:
    | { readonly read: () => Promise<CallArguments>; readonly warning: Error | undefined }
    | undefined;
  readonly isReviewing: boolean;
  /** The shortfall that a pending payment causes, while the quote waits for its change. */
  readonly waitReason: Error | undefined;
  readonly error: Error | undefined;
}

export const NO_REVIEW: ReviewState = {
  quote: undefined,
  quotedCall: undefined,
  isReviewing: false,
  waitReason: undefined,
  error: undefined,
};

/** A review belongs to one component, so that a quote for one contact never appears in another conversation. */
export class PaymentReview extends ExternalStore<ReviewState> {
  readonly #wallet: FlowWallet;
  readonly #sender: Sender;
  readonly #check: PaymentCheck;
  #reviewed: (() => void) | undefined;
  /** Whether the latest review is for the sender's saved payment, and not for a new one. */
  #isForSaved = false;
  /** Increases with each review and dismissal, so that a late quote is dropped. */
  #generation = 0;
  /** Repeats a quote that needs the change of a pending payment. */
  #requote: (() => void) | undefined;
  #watch: Watch | undefined;
  /** The component's latest argument to `usePayment`, which is checked together with each call. */
  hookOptions: unknown;

  constructor(wallet: FlowWallet, sender: Sender, check: PaymentCheck) {
    super(NO_REVIEW);
    this.#check = check;
    this.#wallet = wallet;
    this.#sender = sender;
  }

  readonly review = (...[to, ...rest]: Partial<Parameters<Pay>>): void => {
    this.dismiss();
    this.#isForSaved = to === undefined;
    const call = this.#reportError(() =>
      checkNonPaying(() => this.#checkCall([to === undefined ? [] : to, ...rest])),
    );
    if (call === undefined) return;
    this.update({ isReviewing: true });
    if (to === undefined) void this.#reviewSaved(call.options);
    else this.#quote(this.#sender.pay, call.payees, call.options);
  };

  /** Returns a copy of a call's arguments. It throws if they are invalid. */
  #checkCall(args: Parameters<Pay>): { readonly payees: Payee[]; readonly options: PayOptions } {
    const [to, options = {}] = checkCall("pay", args, { hookOptions: this.hookOptions });
    this.#requireUsableKey(options);
    // The copies keep later edits of a form's objects from changing what `confirm` pays.
    return { payees: [to].flat(), options };
  }

  #requireUsableKey({ idempotencyKey }: PayOptions): void {
    const conflict = this.#sender.findKeyConflict(idempotencyKey);
    if (conflict !== undefined) throw conflict;
  }

  /** Runs an action that takes no arguments. If it was given one other than an event, this reports an error instead. */
  runAction(name: string, args: readonly unknown[], action: () => void): void {
    this.#reportError(() => {
      checkAction(name, args);
      action();
    });
  }

  #reportError<Result>(task: () => Result): Result | undefined {
    try {
      return task();
    } catch (error) {
      this.dismiss();
      this.update({ error: toError(error) });
      return undefined;
    }
  }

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
    // The payments are read before and after the quote, because one can finish or start while it runs.
    const before = this.#wallet.openPayments.filter(({ status }) => status.state === "underWay");
    const listPending = () => [
      ...before,
      ...this.#wallet.openPayments.filter(({ status }) => status.state === "underWay"),
    ];
    const listHolders = (tokenId: bigint) =>
      listPending()
        .filter((payment) => payment.tokenId === tokenId)
        .map(({ id }) => id);
    const needsChange = async (error: unknown): Promise<boolean> => {
      if (!(error instanceof SdkError)) return false;
      if (error.is("InsufficientFunds")) {
        const { tokenId, required } = error.data;
        if (this.#wallet.snapshot.balance(tokenId).total < required) return false;
        return this.#mayReturnChange(listHolders(tokenId));
      }
      // Fog can report a payment's inputs as spent before it returns the change.
      const isLagging = error.retryable && error.data.blocksBehind !== undefined;
      return isLagging && (hasWaited || listPending().length > 0);
    };
    const { nextKey } = this.#sender;
    const call = {
      payees,
      options: { ...(nextKey !== undefined && { idempotencyKey: nextKey }), ...options },
    };
    const load = async () => {
      const [quoted] = await Promise.all([this.#wallet.quote(payees, options), this.#check?.()]);
      // The quote has synced, and must never appear before its warning.
      return { quoted, warning: await this.#wallet[INTERNALS].findReplacement(payees, call.options) };
    };
    load().then(
      ({ quoted, warning }) => {
        const { tokenId, amount, fee } = quoted;
        if (generation !== this.#generation) return;
        const merges = allowsMerges(options) ? quoted.merges : 0;
        const total = allowsMerges(options) ? quoted.total : amount + fee;
        const inToken = (value: bigint) => ({ value, tokenId });
        this.#reviewed = () => {
          // Another component may have started a payment since the review.
          this.#requireUsableKey(options ?? {});
          pay(payees, { ...options, maxFee: inToken(fee) }, merges, this.#check);
        };
        const quote = { amount: inToken(amount), fee: inToken(total - amount), total: inToken(total) };
        this.update({ ...NO_REVIEW, quote, quotedCall: { read: async () => call, warning } });
      },
      async (thrown: unknown) => {
        const waits = await needsChange(thrown);
        if (generation !== this.#generation) return;
        const error = this.#isForSaved ? addShortfallAdvice(thrown, "review") : toError(thrown);
        if (!waits) return this.update({ ...NO_REVIEW, error });
        const isShort = thrown instanceof SdkError && thrown.is("InsufficientFunds");
        const holders = isShort ? listHolders(thrown.data.tokenId) : [];
        this.#awaitChange(holders, () => this.#quote(pay, payees, options, true));
        this.update({ waitReason: isHeld(error) ? error : undefined });
      },
    );
  }

  /**
   * Calls `requote` once a payment in `holders` has ended or none of them can return change, or at the next poll if there
   * are none. An incoming payment must not end the wait, because the wallet's requests would then reveal it.
   */
  #awaitChange(holders: readonly string[], requote: () => void): void {
    const isPending = (id: string) =>
      this.#wallet.openPayments.some((payment) => payment.id === id && payment.status.state === "underWay");
    const check = async () => {
      const isWaiting = holders.every(isPending) && (await this.#mayReturnChange(holders));
      if (!isWaiting && this.#requote === check) requote();
    };
    this.#setRequote(check);
  }

  /** Returns whether one of these pending payments can land without the user's approval. */
  async #mayReturnChange(ids: readonly string[]): Promise<boolean> {
    // The next poll repeats a failed read.
    const steps = await Promise.all(ids.map((id) => this.#wallet[INTERNALS].findNextStep(id).catch(toError)));
    return steps.some((step) => step !== "approveFee" && !isBlockedByAttestation(step));
  }

  readonly confirm = (...args: readonly unknown[]): void => {
    const reviewed = this.#reviewed;
    if (reviewed === undefined) return;
    this.dismiss();
    this.runAction("confirm", args, reviewed);
  };

  readonly pay: Pay = (...args) => {
    this.dismiss();
    const call = this.#reportError(() => this.#checkCall(args));
    if (call !== undefined) this.#sender.pay(call.payees, call.options, 0, this.#check);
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
    const stops = [this.#watch.stop, ...this.#clearOutdatedErrors()];
    return () => {
      for (const stop of stops) stop();
    };
  }

  /**
   * Clears a failed review's error when a call starts, so that it cannot hide that call's error. For a saved payment, any
   * new status or a restored connection also clears it. Returns the unsubscribe functions.
   */
  #clearOutdatedErrors(): readonly (() => void)[] {
    const feed = getFeed(this.#wallet);
    const readFacts = () => ({
      status: this.#sender.read().status,
      isOnline: feed.read().error === undefined,
    });
    let before = readFacts();
    const check = () => {
      const now = readFacts();
      const hasNewStatus = now.status !== before.status;
      const hasReconnected = now.isOnline && !before.isOnline;
      before = now;
      const isOutdated = this.#isForSaved
        ? hasNewStatus || hasReconnected
        : hasNewStatus && now.status === "pending";
      if (isOutdated && this.read().error !== undefined) this.dismiss();
    };
    return [this.#sender.subscribe(check), feed.subscribe(check)];
  }

  #setRequote(requote: (() => void) | undefined): void {
    this.#requote = requote;
    void this.#watch?.follow(...(requote ? (["poll", "block", "payments"] as const) : []));
  }
}
