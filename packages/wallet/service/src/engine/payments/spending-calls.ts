/** Tracks an account's spending calls, and gathers the facts from which the SDK decides the outcome of their errors. */

import { CodedError } from "@mobilecoin-ts/runtime";
import { SdkError } from "@mobilecoin-ts/sdk";
import { markStopped } from "@mobilecoin-ts/sdk/internal";
import {
  decideOutcome,
  INTERNALS,
  RunningCalls,
  readKeyRejection,
  type UnknownReason,
} from "@mobilecoin-ts/sdk/internal/values";
import {
  hasUnknownOutcome,
  isUnsent,
  toInterruption,
  toUnknownOutcome,
  toUnpaidOutcome,
  type Uncertainty,
} from "./error-outcome.ts";
import type { LogsContext, PayingAccount, PaymentLogs } from "./payment-logs.ts";

/** The payment of a spending call. */
export interface Call {
  readonly idempotencyKey: string;
  readonly isFirstRequest?: boolean | undefined;
  /** Whether the call cancels the payment. Its error then describes the cancellation, and not the payment. */
  readonly isCancellation?: boolean;
}

const PAID = { outcome: "paid", status: { state: "paid", blockIndex: 0n }, isCancelled: false } as const;

const UNCERTAINTIES: Readonly<Record<UnknownReason, Uncertainty>> = {
  sent: "sent",
  exported: "exported",
  running: "elsewhere",
  elsewhere: "elsewhere",
  otherTerms: "unrecorded",
  unrecorded: "unrecorded",
  unreadable: "unreadable",
};

export class SpendingCalls {
  readonly #context: LogsContext;
  readonly #account: PayingAccount;
  readonly #logs: PaymentLogs;
  readonly #running = new RunningCalls();

  constructor(context: LogsContext, account: PayingAccount, logs: PaymentLogs) {
    this.#context = context;
    this.#account = account;
    this.#logs = logs;
  }

  /**
   * Runs a spending call, and adds its payment's outcome and idempotency key to any error.
   *
   * @param task Receives a signal that aborts if `abort` is called for the payment.
   */
  async run<T>(call: Call, task: (stopped: AbortSignal) => Promise<T>): Promise<T> {
    const { opened } = this.#account;
    try {
      return await this.track(call, task);
    } catch (error) {
      const reported = await this.#addOutcome(error, call);
      const isClosing = opened.isClosed || this.#context.shutdown?.aborted === true;
      // The APIs would report an abort as an unexpected failure.
      const isAbort = reported instanceof Error && reported.name === "AbortError";
      throw isClosing && isAbort ? toInterruption(reported, call) : reported;
    }
  }

  /**
   * Aborts a payment's calls. The wallet ends the calls that it is running, but it would treat one that reaches it after
   * the stop as a new request.
   */
  abort(idempotencyKey: string): void {
    this.#running.stop(idempotencyKey, stoppedByCancellation());
  }

  async waitForAborted(idempotencyKey: string): Promise<void> {
    for (const { stopped, finished } of this.#running.list(idempotencyKey))
      if (stopped.aborted) await finished;
  }

  /** Returns whether a call in progress may still send a payment. */
  isRunning(idempotencyKey: string): boolean {
    return this.#running.list(idempotencyKey).some(({ stopped }) => !stopped.aborted);
  }

  /** Returns the reason why a call's payment may be in the ledger, now or later, or undefined if it is unpaid. */
  async findUncertainty(call: Call, error?: unknown): Promise<Uncertainty | undefined> {
    const { idempotencyKey, isFirstRequest } = call;
    const { finality, horizon, queries } = this.#context;
    const { opened } = this.#account;
    // A concurrent call may send the payment after the journal has been read.
    const isRunning = this.isRunning(idempotencyKey);
    const payment = await opened.wallet.payment(idempotencyKey);
    if (payment === undefined && call.isCancellation) return "unrecorded";
    const log = payment && (await this.#logs.findStored(idempotencyKey));
    const equivalents = [];
    for (const other of log ? await this.#logs.findByOutputs(log.outputs) : []) {
      // A migrated log has no payment.
      if (other.status === "succeeded") equivalents.push(PAID);
      const twin = await queries.account(other.accountId).opened.wallet.payment(other.idempotencyKey);
      if (twin !== undefined) equivalents.push(twin);
    }
    const restoresWhenGenerated = isFirstRequest ? horizon.restoreCount : undefined;
    const decided = decideOutcome(payment, {
      error,
      equivalents,
      isRunning,
      mayBeElsewhere: finality.mayHaveLostTransaction(
        opened,
        log ?? { idempotencyKey, restoresWhenGenerated },
      ),
      // The horizon shows only that nothing more can land, and a sync checks only the payments that have a log.
      mayBeUnrecorded:
        !log && !isFirstRequest && (await opened.wallet[INTERNALS].hasSyncedLock(idempotencyKey)),
      wasReportedUnknown: hasUnknownOutcome(error),
    });
    if (decided.outcome === "unknown") return UNCERTAINTIES[decided.reason];
    return decided.outcome === "paid" ? "sent" : undefined;
  }

  /** Works like `run`, but leaves errors unchanged. */
  track<T>({ idempotencyKey, isCancellation }: Call, task: (stopped: AbortSignal) => Promise<T>): Promise<T> {
    // A cancellation never sends the payment.
    return isCancellation ? task(new AbortController().signal) : this.#running.run(idempotencyKey, {}, task);
  }

  async #addOutcome(error: unknown, call: Call): Promise<unknown> {
    // Such an error has its outcome and its advice already.
    if (error instanceof CodedError && error.data.uncertainty !== undefined) return error;
    // The error is still complete without the log's id.
    const log = await this.#logs.find(call.idempotencyKey).catch(() => undefined);
    const failed = { ...call, ...(log && { id: log.id }) };
    const rejection = readKeyRejection(error);
    // These errors reject the request permanently.
    const isFinal = rejection === "cancelled" || (error instanceof SdkError && error.is("GiftUnavailable"));
    if (isFinal && !call.isCancellation && !hasUnknownOutcome(error)) return toUnpaidOutcome(error, call);
    // An unreadable journal does not show that nothing was sent.
    const uncertainty = await this.findUncertainty(call, error).catch(() => "unreadable" as const);
    // The APIs report an unexpected error as such, with an unknown outcome.
    if (isUnsent(uncertainty) && !(error instanceof CodedError)) return error;
    if (uncertainty === undefined) return toUnpaidOutcome(error, failed);
    const advice = `check ${log ? `transaction log ${log.id}` : "the account's statement"}, or repeat the original request`;
    if (rejection === "otherTerms") return toUnknownOutcome(error, failed, uncertainty, advice);
    return toUnknownOutcome(error, failed, uncertainty);
  }
}

export function stoppedByCancellation(): SdkError {
  return new SdkError("UnknownPayment", "the call was stopped by a request to cancel its payment", {
    data: markStopped(),
  });
}
