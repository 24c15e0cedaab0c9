import { type Clock, growingPause, pause, TaskQueue } from "@mobilecoin-ts/runtime";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import type { PaymentFate } from "./payment-fate.ts";
import type { PreparedPayment, SubmittedPayment, WaitOptions } from "./prepared-payment.ts";
import type { Answer } from "./proposal.ts";

/** How long a payment that was accepted is waited for before it is proposed again, milliseconds. */
const RESUBMIT_INTERVAL_MS = 5_000;

/** After how long a payment is proposed again that nobody is known to have taken, the first time, milliseconds. */
const FIRST_PAUSE_MS = 100;

/** How long a ledger that cannot be read is tried again, milliseconds. */
const READ_PATIENCE_MS = 30_000;

/** What a payment that is prepared anew, a moment later, does not meet with again. */
const PASSING_REFUSALS: ReadonlySet<string> = new Set([
  "LedgerTxOutIndexOutOfBounds",
  "TombstoneBlockExceeded",
  "FeeMapDigestMismatch",
]);

/** Why a node did not take a transaction. */
export type Refusal = Extract<Answer, { readonly kind: "refused" }>;

/** What a payment needs of its wallet. */
export interface PaymentContext {
  readonly clock: Clock;
  /** Milliseconds between looks at the ledger, unless a caller wants others. */
  readonly pollInterval: number;
  readonly propose: (
    payment: PreparedPayment,
    options: { readonly attempt: number; readonly signal: AbortSignal | undefined },
  ) => Promise<Answer>;
  /** Reads the blocks that are new. */
  readonly sync: () => Promise<void>;
  readonly fateOf: (payment: PreparedPayment) => PaymentFate | Promise<PaymentFate>;
  /**
   * Builds a transaction for the payment. After a refusal it spends all that the refused one did, so that only one of them
   * can get into the ledger; undefined where building it anew would change nothing. Absent where one certain transaction
   * is to be submitted.
   */
  readonly build?: (
    refusal: Refusal | undefined,
    signal: AbortSignal | undefined,
  ) => Promise<PreparedPayment | undefined>;
  /** The outcome is final: what the payment spends is spent, or free again. */
  readonly release: () => void;
}

type End =
  | { readonly kind: "inLedger"; readonly blockIndex: BlockIndex }
  | { readonly kind: "failed"; readonly error: unknown };

/**
 * A payment on its way into the ledger, by one transaction after another if need be. It fails only when none of them can
 * get there any more, or when none ever reached a node: whoever then pays again pays once.
 */
export class PaymentUnderWay {
  readonly #context: PaymentContext;
  /** Those that may still get into the ledger; the last is the one to propose. */
  #attempts: readonly PreparedPayment[] = [];
  /** What is told of the payment: the transaction that was proposed last, or the one in the ledger. */
  #told: PreparedPayment | undefined;
  /** Whether a node may have taken any of them. */
  #mayBeTaken = false;
  /** Whether a node accepted the last. */
  #isAccepted = false;
  /** How often the last was proposed, and when it is to be again. */
  #proposals = 0;
  #proposeAt = Number.NEGATIVE_INFINITY;
  #unreadableSince: number | undefined;
  #end: End | undefined;
  /** Callers that wait for the same payment take turns. */
  readonly #steps = new TaskQueue();

  /**
   * @param payments that may still get into the ledger, the last of them the one to propose.
   * @param mayBeTaken whether any of them may have reached a node before.
   */
  constructor(context: PaymentContext, payments: readonly PreparedPayment[] = [], mayBeTaken = false) {
    this.#context = context;
    this.#mayBeTaken = mayBeTaken;
    for (const payment of payments) this.#use(payment);
  }

  get hasEnded(): boolean {
    return this.#end !== undefined;
  }

  /** Whether it has come to an end without being made. */
  get hasFailed(): boolean {
    return this.#end?.kind === "failed";
  }

  /**
   * Resolves when a node has accepted the payment, or it is in the ledger.
   *
   * @throws SdkError `Rejected`, `NodeUnavailable`, and as `confirmed`; what building throws.
   */
  async accepted(options: WaitOptions): Promise<SubmittedPayment> {
    await this.#advance(() => this.#isAccepted, options);
    // Set before anything is accepted.
    const told = () => this.#told!;
    return {
      get tx() {
        return told().tx;
      },
      get txHash() {
        return told().txHash;
      },
      get fee() {
        return told().fee;
      },
      get tombstoneBlock() {
        return told().tombstoneBlock;
      },
      get outputPublicKey() {
        return told().outputPublicKey;
      },
      get confirmationNumber() {
        return told().confirmationNumber;
      },
      confirmed: (waiting) => this.confirmed(waiting),
    };
  }

  /** As `SubmittedPayment.confirmed`. */
  async confirmed(options: WaitOptions = {}): Promise<bigint> {
    const blockIndex = await this.#advance(() => false, options);
    if (blockIndex === undefined) throw new Error("a payment was left before its end");
    return blockIndex;
  }

  /** Resolves when the outcome is final, whatever it is, or the signal is aborted. */
  async settled(signal: AbortSignal | undefined): Promise<void> {
    await this.confirmed(signal === undefined ? {} : { signal }).catch(() => undefined);
  }

  /** Goes on until it is enough, or the payment is in the ledger: then gives the index of its block. */
  async #advance(isEnough: () => boolean, options: WaitOptions): Promise<bigint | undefined> {
    const { signal, pollInterval = this.#context.pollInterval } = options;
    for (;;) {
      await this.#steps.run(async () => {
        if (this.#end !== undefined || isEnough()) return;
        this.#throwIfAborted(signal);
        if (this.#context.clock.now() >= this.#proposeAt) {
          // One that was just built goes out at once.
          do await this.#propose(options);
          while (this.#proposals === 0 && this.#end === undefined);
        }
        if (this.#end === undefined && !isEnough()) await this.#look(options);
      });
      if (this.#end?.kind === "failed") throw this.#end.error;
      if (this.#end !== undefined) return this.#end.blockIndex;
      if (isEnough()) return undefined;
      await pause(this.#context.clock, pollInterval, signal);
    }
  }

  #throwIfAborted(signal: AbortSignal | undefined): void {
    if (signal === undefined || !signal.aborted) return;
    if (!this.#mayBeTaken) this.#fail(signal.reason);
    throw signal.reason;
  }

  async #propose(options: WaitOptions): Promise<void> {
    const { signal, onRetry, resubmitInterval = RESUBMIT_INTERVAL_MS } = options;
    const { clock } = this.#context;
    const payment = this.#attempts.at(-1);
    if (payment === undefined) return this.#build(undefined, options);
    const answer = await this.#context.propose(payment, { attempt: this.#proposals, signal });
    this.#proposals++;
    const pauseMs = growingPause(this.#proposals, FIRST_PAUSE_MS, resubmitInterval);
    this.#proposeAt = clock.now() + (answer.kind === "accepted" ? resubmitInterval : pauseMs);
    switch (answer.kind) {
      case "accepted":
        this.#isAccepted = true;
        this.#mayBeTaken = true;
        return;
      case "perhapsInLedger":
        return;
      case "lost":
        this.#mayBeTaken = true;
        return onRetry?.(answer.error);
      case "notTaken":
        this.#throwIfAborted(signal);
        return this.#mayBeTaken ? onRetry?.(answer.error) : this.#fail(answer.error);
      case "refused": {
        await this.#build(answer, options);
        if (this.#attempts.at(-1) !== payment || this.#mayBeTaken) return;
        const { result, message } = answer;
        const error = new SdkError("Rejected", `the node rejected the payment: ${message}`, {
          data: { result },
          retryable: PASSING_REFUSALS.has(result),
        });
        return this.#fail(error);
      }
    }
  }

  /** Goes on with a transaction that is built anew, where the context can and there is a point. */
  async #build(refusal: Refusal | undefined, { signal, onRetry }: WaitOptions): Promise<void> {
    try {
      const payment = await this.#context.build?.(refusal, signal);
      if (payment !== undefined) this.#use(payment);
    } catch (error) {
      if (this.#mayBeTaken) onRetry?.(error);
      else this.#fail(error);
    }
  }

  #use(payment: PreparedPayment): void {
    this.#attempts = [...this.#attempts, payment];
    this.#told = payment;
    this.#isAccepted = false;
    this.#proposals = 0;
    this.#proposeAt = Number.NEGATIVE_INFINITY;
  }

  /** Asks the ledger what has become of the payment. */
  async #look(options: WaitOptions): Promise<void> {
    let fates: readonly { readonly payment: PreparedPayment; readonly fate: PaymentFate }[];
    try {
      await this.#context.sync();
      fates = await Promise.all(
        this.#attempts.map(async (payment) => ({ payment, fate: await this.#context.fateOf(payment) })),
      );
      this.#unreadableSince = undefined;
    } catch (error) {
      this.#bearWith(error);
      return options.onRetry?.(error);
    }
    for (const { payment, fate } of fates) {
      if (fate.kind !== "inLedger") continue;
      this.#told =
        fates.find((other) => other.fate.kind === "inLedger" && other.fate.isThisOne)?.payment ?? payment;
      return this.#finish({ kind: "inLedger", blockIndex: fate.blockIndex });
    }
    this.#attempts = fates.filter(({ fate }) => fate.kind === "open").map(({ payment }) => payment);
    if (this.#attempts.length > 0) return;
    // None of them can get into the ledger any more.
    this.#mayBeTaken = false;
    const spent = fates.find(({ fate }) => fate.kind === "spentByAnother");
    if (spent === undefined) return this.#fail(expired());
    this.#context.release();
    await this.#build(undefined, options);
    if (this.#attempts.length === 0 && this.#end === undefined) this.#fail(spentByAnother());
  }

  /** @throws SdkError `OutcomeUnknown` when the ledger could not be read for too long, or never will be. */
  #bearWith(error: unknown): void {
    const now = this.#context.clock.now();
    this.#unreadableSince ??= now;
    const isLasting = error instanceof SdkError && !error.retryable;
    if (!isLasting && now - this.#unreadableSince < READ_PATIENCE_MS) return;
    throw new SdkError(
      "OutcomeUnknown",
      "the ledger cannot be read, so nobody knows whether the payment was made; look at the account's activity before you pay again",
      { cause: error },
    );
  }

  #fail(error: unknown): void {
    this.#finish({ kind: "failed", error });
  }

  #finish(end: End): void {
    this.#end = end;
    this.#context.release();
  }
}

export function spentByAnother(): SdkError {
  return new SdkError(
    "SpentByAnotherPayment",
    "another payment used this money, from another device perhaps; this one was not made and can be made again",
    { retryable: true },
  );
}

export function expired(): SdkError {
  return new SdkError(
    "TombstonePassed",
    "the payment expired without entering the ledger; it can be made again",
    { retryable: true },
  );
}
