/**
 * Tracks an account's spending calls, and decides the outcome that their errors report. An error says `unpaid` only if
 * the journal, the calls in progress and a restore all leave no way for the payment to be in the ledger.
 */
import { CodedError } from "@mobilecoin-ts/runtime";
import { SdkError } from "@mobilecoin-ts/sdk";
import { markStopped } from "@mobilecoin-ts/sdk/internal";
import {
  hasUnknownOutcome,
  isUnsent,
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

/** A call that may still send its payment. */
interface RunningCall {
  readonly idempotencyKey: string;
  readonly controller: AbortController;
  readonly ended: Promise<void>;
}

export class SpendingCalls {
  readonly #context: LogsContext;
  readonly #account: PayingAccount;
  readonly #logs: PaymentLogs;
  readonly #running = new Set<RunningCall>();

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
    try {
      return await this.track(call, task);
    } catch (error) {
      throw await this.#addOutcome(error, call);
    }
  }

  /**
   * Aborts a payment's calls. The wallet ends the calls that it is running, but it would treat one that reaches it after
   * the stop as a new request.
   */
  abort(idempotencyKey: string): void {
    for (const { controller } of this.#list(idempotencyKey)) controller.abort(stoppedByCancellation());
  }

  async waitForAborted(idempotencyKey: string): Promise<void> {
    for (const { controller, ended } of this.#list(idempotencyKey))
      if (controller.signal.aborted) await ended;
  }

  /** Returns whether a call in progress may still send a payment. */
  isRunning(idempotencyKey: string): boolean {
    return this.#list(idempotencyKey).some(({ controller }) => !controller.signal.aborted);
  }

  #list(key: string): readonly RunningCall[] {
    return [...this.#running].filter(({ idempotencyKey }) => idempotencyKey === key);
  }

  /** Returns the reason why a call's payment may be in the ledger, now or later, or undefined if it is unpaid. */
  async findUncertainty(call: Call): Promise<Uncertainty | undefined> {
    const { idempotencyKey, isFirstRequest } = call;
    const { finality, horizon, queries } = this.#context;
    const { opened } = this.#account;
    // A concurrent call may send the payment after the journal has been read.
    const isBusy = this.isRunning(idempotencyKey);
    const payment = await opened.wallet.payment(idempotencyKey);
    if (payment === undefined && call.isCancellation) return "unrecorded";
    if (payment?.isCancelled) return undefined;
    // The ledger has a payment with this key and other terms.
    if (payment?.status.state === "void" && payment.status.reason === "keyReused") return "unrecorded";
    const log = payment && (await this.#logs.findStored(idempotencyKey));
    const payments = payment ? [payment] : [];
    // Transactions that create the same payee outputs make the same payment.
    for (const other of log ? await this.#logs.findByOutputs(log.outputs) : []) {
      if (other.status === "succeeded") return "sent";
      const twin = await queries.account(other.accountId).opened.wallet.payment(other.idempotencyKey);
      if (twin !== undefined) payments.push(twin);
    }
    const states = payments.filter(({ outcome }) => outcome !== "unpaid").map(({ status }) => status.state);
    if (states.some((state) => !["prepared", "unsigned", "waiting"].includes(state))) return "sent";
    if (states.length > 0) return states.includes("waiting") ? "elsewhere" : "exported";
    const known = log ?? {
      idempotencyKey,
      restoresWhenGenerated: isFirstRequest ? horizon.restoreCount : undefined,
    };
    if (isBusy || finality.mayHaveLostTransaction(opened, known)) return "elsewhere";
    // The horizon shows only that nothing more can land, and a sync checks only the payments that have a log.
    const mayHaveLanded = log === undefined && !isFirstRequest;
    return mayHaveLanded && (await opened.wallet.hasSyncedLock(idempotencyKey)) ? "unrecorded" : undefined;
  }

  /** Works like `run`, but leaves errors unchanged. */
  async track<T>(
    { idempotencyKey, isCancellation }: Call,
    task: (stopped: AbortSignal) => Promise<T>,
  ): Promise<T> {
    const controller = new AbortController();
    // A cancellation never sends the payment.
    if (isCancellation) return task(controller.signal);
    const { promise: ended, resolve: end } = Promise.withResolvers<void>();
    const running = { idempotencyKey, controller, ended };
    this.#running.add(running);
    try {
      return await task(controller.signal);
    } finally {
      this.#running.delete(running);
      end();
    }
  }

  async #addOutcome(error: unknown, call: Call): Promise<unknown> {
    // Such an error has its outcome and its advice already.
    if (error instanceof CodedError && error.data.uncertainty !== undefined) return error;
    // The error is still complete without the log's id.
    const log = await this.#logs.find(call.idempotencyKey).catch(() => undefined);
    const failed = { ...call, ...(log && { id: log.id }) };
    const isReused = error instanceof SdkError && error.is("IdempotencyKeyReused");
    const isCancelled = isReused && error.data.by === "cancellation";
    // These errors reject the request permanently.
    const isFinal = isCancelled || (error instanceof SdkError && error.is("GiftUnavailable"));
    if (isFinal && !call.isCancellation && !hasUnknownOutcome(error)) return toUnpaidOutcome(error, call);
    // An unreadable journal does not show that nothing was sent.
    const found = await this.findUncertainty(call).catch(() => "unreadable" as const);
    if (isReused && !isCancelled) {
      const advice = `check ${log ? `transaction log ${log.id}` : "the account's statement"}, or repeat the original request`;
      return toUnknownOutcome(error, failed, found ?? "unrecorded", advice);
    }
    const uncertainty = found ?? (hasUnknownOutcome(error) ? "elsewhere" : undefined);
    // The APIs report an unexpected error as such, with an unknown outcome.
    if (isUnsent(uncertainty) && !(error instanceof CodedError)) return error;
    return uncertainty ? toUnknownOutcome(error, failed, uncertainty) : toUnpaidOutcome(error, failed);
  }
}

export function stoppedByCancellation(): SdkError {
  return new SdkError("UnknownPayment", "the call was stopped by a request to cancel its payment", {
    data: markStopped(),
  });
}
