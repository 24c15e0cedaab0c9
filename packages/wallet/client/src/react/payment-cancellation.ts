import { SdkError } from "@mobilecoin-ts/sdk/react-native";
import type { PageWallet, Payment } from "@mobilecoin-ts/sdk/worker";
import { addShortfallAdvice } from "./shortfall-advice.ts";
import { getFeed } from "./wallet-feed.ts";

/** Lets a cancellation succeed after a fee increase, without accepting any fee that a node reports. */
const CANCELLATION_FEE_FACTOR = 25n;

/** The longest wait after a lasting failure, such as a fee above the limit. */
const MAX_BACKOFF_POLLS = 32;

/** Sends the cancellation that a user has requested, and resumes it at most once per poll. */
export class PaymentCancellation {
  readonly #wallet: PageWallet;
  readonly #onEnded: (id: string, error: Error | undefined) => void;
  readonly #running: string[] = [];
  #backoff = 1;
  #nextPoll = 0;

  constructor(wallet: PageWallet, onEnded: (id: string, error: Error | undefined) => void) {
    this.#wallet = wallet;
    this.#onEnded = onEnded;
  }

  async request({ id, tokenId, fee: ownFee }: Payment): Promise<void> {
    // The limit only protects the fee, so a failure to read it must not keep the payment from being stopped.
    const saved =
      ownFee === undefined ? await this.#wallet.readSavedCall(id).catch(() => undefined) : undefined;
    const fee = ownFee ?? saved?.repetition?.options.maxFee;
    const limit =
      typeof fee === "bigint" ? { maxFee: { value: fee * CANCELLATION_FEE_FACTOR, tokenId } } : {};
    await this.#run(id, { ...limit, savesCall: true });
  }

  /** Returns whether a running call has submitted the cancellation, so that the error of an earlier call is outdated. */
  isSending(id: string): boolean {
    if (!this.#running.includes(id)) return false;
    return this.#wallet.openPayments.some(
      ({ cancels, status }) => cancels === id && status.state === "underWay",
    );
  }

  resumeIfDue(id: string): void {
    if (this.#running.includes(id) || getFeed(this.#wallet).read().polls < this.#nextPoll) return;
    // `onEnded` reports the error.
    this.#run(id, { resumesCall: true }).catch(() => {});
  }

  async #run(id: string, options: Parameters<PageWallet["cancel"]>[1]): Promise<void> {
    this.#running.push(id);
    const error = await this.#wallet.cancel(id, options).then(
      () => undefined,
      (thrown: unknown) => addShortfallAdvice(thrown, "cancellation"),
    );
    this.#running.splice(this.#running.indexOf(id), 1);
    const isLasting = error instanceof SdkError && !error.retryable;
    this.#backoff = isLasting ? Math.min(2 * this.#backoff, MAX_BACKOFF_POLLS) : 1;
    this.#nextPoll = getFeed(this.#wallet).read().polls + this.#backoff;
    this.#onEnded(id, error);
    if (error !== undefined) throw error;
  }
}
