/**
 * A payment's state belongs to the wallet, and not to a component. Its idempotency key is replaced only after the SDK has
 * reported `paid` or `unpaid`, so no sequence of clicks, renders and remounts pays twice.
 */

// Unlike the worker's `createIdempotencyKey`, this one works both with and without Web Crypto.
import {
  checkAction,
  createIdempotencyKey,
  decideOutcome,
  INTERNALS,
  isBlockedByAttestation,
  isKeyError,
  readKeyRejection,
  readOutcome,
  SdkError,
  stopAndReject,
} from "@mobilecoin-ts/sdk/internal/values";
import type { Payment, PaymentOutcome } from "@mobilecoin-ts/sdk/worker";
import { type Topic, type Watch, watchChanges } from "./change-feed.ts";
import { ExternalStore, toError } from "./external-store.ts";
import type { FlowWallet } from "./flow-wallet.ts";
import {
  createCall,
  type KeyFacts,
  type PaymentCall,
  type PaymentCheck,
  readArguments,
  readKey,
  repeatCall,
} from "./payment-call.ts";
import { getCancellations } from "./payment-cancellation.ts";
import type { PayReviewed } from "./payment-review.ts";
import { getFeed, listUnfinished } from "./wallet-feed.ts";

interface PaymentState {
  readonly status: "idle" | "pending" | PaymentOutcome;
  readonly payment: Payment | undefined;
  readonly error: ReturnType<typeof toError> | undefined;
}

export const IDLE: PaymentState = { status: "idle", payment: undefined, error: undefined };

function keyConflict(problem: string): SdkError {
  return new SdkError("InvalidPayment", `the idempotency key differs from ${problem}`, {
    data: { outcome: "unknown" },
  });
}

export function hasCode(error: unknown, code: SdkError["code"]): boolean {
  return error instanceof SdkError && error.is(code);
}

/** Returns whether a call failed because of its address or another argument, so that only a corrected call can succeed. */
export function hasInvalidArguments({ payment, error }: PaymentState): boolean {
  // A retry can still resolve an earlier call's payment.
  if (payment?.outcome === "unknown") return false;
  if (!(error instanceof SdkError)) return error?.name === "AccountError";
  return error.is("InvalidPayment") && (error.data.reason ?? error.data.obstacle) === undefined;
}

export function wasCancelled({ payment, error }: PaymentState): boolean {
  return payment?.isCancelled === true || readKeyRejection(error) === "cancelled";
}

function hasEnded({ status: { state } }: Payment): boolean {
  return state === "paid" || state === "void" || state === "undecided";
}

/** Returns a string that changes whenever a payment's receipt may change, or undefined if there is none to send. */
export function identifyReceipt(payment: Payment | undefined): string | undefined {
  if (payment?.recipients.length !== 1) return undefined;
  const { state } = payment.status;
  return state === "underWay" || state === "paid" ? `${payment.txHash} ${payment.id}` : undefined;
}

export interface SenderState extends PaymentState {
  /** Whether a read has found no payment for the key. */
  readonly wasAbsent?: boolean;
  readonly nextStep?: Awaited<ReturnType<FlowWallet[typeof INTERNALS]["findNextStep"]>>;
  readonly cancelError?: Error | undefined;
  /** Defined while untrusted enclaves keep the payment from being sent or tracked. */
  readonly attestationError?: Error | undefined;
  readonly loadedReceipt?: { readonly id: string; readonly text: string };
}

export class PaymentSender extends ExternalStore<SenderState> {
  readonly #wallet: FlowWallet;
  readonly #appKey: string | undefined;
  #key: string | undefined;
  /** The call that started the payment, unless that happened before the wallet was opened. */
  #call: PaymentCall | undefined;
  /** The terms of the saved call that the state shows. */
  #shownTermsId: string | undefined;
  #watch: Watch | undefined;
  /** The number of running calls. A call with a higher fee can overtake one that is stuck. */
  #calls = 0;
  /** Whether the app chose the current key, so that other devices may use it too. */
  #isAppKey: boolean;
  /** The error that rejected the app's key for other terms, if this store does not show whether another device has paid it. */
  #conflict: Error | undefined;
  /** Whether the last call failed with an unknown outcome. That stands until the journal has the payment. */
  #wasReportedUnknown = false;
  /** Increases with each read, call and reset, so that the result of an older read is dropped. */
  #generation = 0;
  #saving = Promise.resolve();

  constructor(wallet: FlowWallet, appKey: string | undefined) {
    super(IDLE);
    this.#wallet = wallet;
    this.#appKey = appKey;
    this.#key = appKey;
    this.#isAppKey = appKey !== undefined;
    if (appKey === undefined) this.#adopt(getFeed(wallet).interrupted[0]);
  }

  readonly pay: PayReviewed = (to, options, ...rest) =>
    this.#payWithKey(options?.idempotencyKey ?? this.#appKey, to, options, ...rest);

  findKeyConflict(key: string | undefined): Error | undefined {
    if (key === undefined || key === this.#key) return undefined;
    if (this.#appKey !== undefined) return keyConflict("the hook's own; pass the key only to `usePayment`");
    if (this.#key === undefined) return undefined;
    const { status, payment, error } = this.read();
    // If the ledger has rejected the key, the status stays `unknown`, although this request can never land.
    const isRejected = isKeyError(error) && payment?.outcome !== "unknown";
    if (status !== "pending" && (status !== "unknown" || isRejected)) return undefined;
    return keyConflict(
      "that of a payment that can still land; wait for it, or pass each key to its own `usePayment`",
    );
  }

  get nextKey(): string | undefined {
    return this.read().status === "unknown" ? this.#key : this.#appKey;
  }

  /** Resolves when the latest call has been saved or has ended. */
  whenSaved(): Promise<void> {
    return this.#saving;
  }

  readonly readSaved = async () => {
    const key = this.#key;
    const wasStopped = this.read().payment?.isCancelRequested;
    const pay: PayReviewed = (to, options, merges, check) => {
      const { payment, nextStep } = this.read();
      if (options?.idempotencyKey !== key) throw keyConflict("that of the reviewed payment; omit it");
      // A review that was open during a stop must not reopen the payment.
      if (!wasStopped && payment?.isCancelRequested) return;
      const isStuck = nextStep === "approveFee" && payment?.status.state === "underWay";
      if (!isStuck || payment.id !== key) return this.#payWithKey(key, to, options, merges, check);
      const call = createCall(this.#wallet, to, { ...options, idempotencyKey: key }, merges);
      this.#call = call;
      void this.#send(key, (hooks) => call.send({ ...hooks, raisesFee: true }), check);
    };
    const { payees, options } = await readArguments(this.#wallet, key, this.#call);
    // With the key, the quote can use the funds that this payment holds.
    return { payees, options: key === undefined ? options : { ...options, idempotencyKey: key }, pay };
  };

  #payWithKey(key: string | undefined, ...[to, options, merges, check]: Parameters<PayReviewed>): void {
    if (options?.idempotencyKey !== undefined && key !== this.#key) this.#adopt(undefined);
    const { status } = this.read();
    if (status === "pending" || status === "paid") return;
    const knownKey = status === "unknown" ? this.#key : key;
    const idempotencyKey = knownKey ?? createIdempotencyKey();
    if (idempotencyKey !== this.#key) this.#forgetKey();
    this.#isAppKey ||= options?.idempotencyKey !== undefined;
    const origin = knownKey === undefined && { keyless: {} };
    const call = createCall(this.#wallet, to, { ...options, ...origin, idempotencyKey }, merges);
    if (status !== "unknown" || knownKey === undefined) this.#call = call;
    void this.#send(idempotencyKey, call.send, check);
  }

  readonly retry = (): void => {
    const key = this.#key;
    const state = this.read();
    const isOpen = state.status === "unknown" || state.status === "unpaid";
    if (key === undefined || !isOpen || state.payment?.isCancelRequested || wasCancelled(state)) return;
    const known = { own: this.#call, shownTermsId: this.#shownTermsId };
    void this.#send(key, (hooks) => repeatCall(this.#wallet, key, known, { ...hooks, isRetry: true }));
  };

  readonly cancel = async (...args: readonly unknown[]): Promise<void> => {
    const { payment } = this.read();
    try {
      checkAction("cancel", args);
    } catch (error) {
      return stopAndReject(error, payment, this.#wallet.cancel.bind(this.#wallet));
    }
    if (payment !== undefined) await getCancellations(this.#wallet).request(payment);
  };

  readonly reset = (): void => {
    const { status } = this.read();
    const mayLand = status === "pending" || (status === "unknown" && this.#key !== undefined);
    if (this.#appKey !== undefined || mayLand) return;
    const others = getFeed(this.#wallet).interrupted.filter(({ id }) => id !== this.#key);
    this.#adopt(listUnfinished(this.#wallet).find((open) => others.some(({ id }) => id === open.id)));
  };

  protected start(): () => void {
    const watch = watchChanges(this.#wallet, () => void this.#refresh());
    this.#watch = watch;
    const unsubscribe = getCancellations(this.#wallet).subscribe((id) => {
      if (id === this.#key) void this.#refresh();
    });
    void this.#refresh();
    return () => {
      unsubscribe();
      watch.stop();
      this.#watch = undefined;
    };
  }

  #adopt(payment: Payment | undefined): void {
    this.#generation++;
    this.#forgetKey();
    this.#key = payment?.id;
    this.#call = undefined;
    this.update({
      ...(payment ? this.#describe({ payment }) : IDLE),
      nextStep: undefined,
      cancelError: undefined,
      attestationError: undefined,
    });
    if (this.#watch !== undefined) void this.#refresh();
  }

  /** Discards the facts that apply only to the current key. */
  #forgetKey(): void {
    this.#isAppKey = false;
    this.#conflict = undefined;
    this.#wasReportedUnknown = false;
  }

  async #send(key: string, send: PaymentCall["send"], check?: PaymentCheck): Promise<void> {
    this.#generation++;
    this.#calls++;
    const payment = key === this.#key ? this.read().payment : undefined;
    this.#key = key;
    this.update({
      status: "pending",
      payment,
      error: undefined,
      nextStep: undefined,
      cancelError: undefined,
      attestationError: undefined,
    });
    void this.#follow(true);
    let endSaving = () => {};
    this.#saving = new Promise((resolve) => {
      endSaving = resolve;
    });
    const onSaved = () => {
      endSaving();
      void this.#refresh();
    };
    const result = await send({ check, onSaved }).then(
      (sent) => this.#describe({ payment: sent }),
      (error: unknown) => this.#describeFailure(key, error),
    );
    this.#calls--;
    this.update(result);
    endSaving();
    await this.#refresh();
  }

  /** Prefers the stored payment's outcome, because an error never reports `paid`. */
  async #describeFailure(key: string, thrown: unknown): Promise<Partial<PaymentState>> {
    const error = toError(thrown);
    const { outcome } = readOutcome(thrown);
    if (hasCode(error, "RepeatedPayment")) {
      // The key is dropped, because a second tap with it would make the payment that the wallet has just rejected.
      this.#key = undefined;
      return { status: outcome, payment: undefined, error };
    }
    const found = await readKey(this.#wallet, key).catch(() => "unreadable" as const);
    if (found === "unreadable") return { status: decideOutcome(found).outcome, error };
    const isConflict = this.#isAppKey && readKeyRejection(error) === "otherTerms";
    // If another tab's running call caused the rejection, the outcome is unknown only while that call runs.
    if (isConflict && found.isRunning) return this.#describe(found, error);
    if (isConflict && (found.payment?.outcome ?? "unpaid") === "unpaid") this.#conflict = error;
    this.#wasReportedUnknown = outcome !== "unpaid";
    return this.#describe(found, error);
  }

  #describe(
    { payment, isRecorded = true, isRunning = false, termsId, rejection }: Partial<KeyFacts>,
    error = rejection,
  ): PaymentState {
    this.#shownTermsId = termsId;
    const wasReportedUnknown = this.#wasReportedUnknown && !isRecorded;
    const { outcome } = decideOutcome(payment, {
      error: this.#conflict ?? rejection,
      isRunning,
      wasReportedUnknown,
    });
    const isSending = payment?.status.state === "underWay" || payment?.status.state === "waiting";
    // A request with other terms was not paid, even if the key's payment was.
    const isResolved =
      outcome === "paid"
        ? readKeyRejection(error) === undefined
        : outcome === "unpaid" &&
          (hasCode(error, "OutcomeUnknown") || readKeyRejection(error) === "otherTerms");
    return {
      payment,
      status: isSending && !error ? "pending" : outcome,
      error: isResolved ? undefined : error,
    };
  }

  /** Follows the key's changes. Not every change of an open payment is an event, so one is also read at each poll. */
  async #follow(polls: boolean): Promise<void> {
    const topics: Topic[] = this.#key === undefined ? [] : [`payment ${this.#key}`];
    await this.#watch?.follow(...topics, ...(polls ? (["poll"] as const) : []));
  }

  async #refresh(): Promise<void> {
    const key = this.#key;
    const generation = ++this.#generation;
    const wasCalling = this.#calls > 0;
    // If a read fails, the state stays unchanged, and the next poll repeats the read.
    await this.#follow(key !== undefined);
    if (key === undefined) return;
    const found = await readKey(this.#wallet, key).catch(() => undefined);
    if (found === undefined || generation !== this.#generation) return;
    const { payment, isRunning } = found;
    const previous = this.read();
    if (payment === undefined) {
      if (!previous.wasAbsent) this.update({ wasAbsent: true });
      return this.#follow(false);
    }
    const error = previous.payment?.outcome === payment.outcome ? previous.error : undefined;
    this.update(wasCalling ? { payment } : this.#describe(found, error));
    // The user now sees that the payment was made, even if its call has failed. A lost call only keeps rejecting repeats.
    if (this.read().status === "paid") this.#wallet[INTERNALS].acknowledge(key).catch(() => {});
    const hasReceipt = await this.#loadReceipt(payment);
    const isSettled = await this.#loadNextStep(payment, generation);
    if (hasReceipt && isSettled && generation === this.#generation)
      await this.#follow(isRunning || !hasEnded(payment));
  }

  /** Loads the payment's next step. Returns false if the next poll has to repeat the read. */
  async #loadNextStep(payment: Payment, generation: number): Promise<boolean> {
    const mayNeedStep = payment.isCancelRequested || payment.outcome === "unknown";
    const nextStep = mayNeedStep
      ? await this.#wallet[INTERNALS].findNextStep(payment.id).catch(toError)
      : undefined;
    if (generation !== this.#generation) return false;
    const attestationError = isBlockedByAttestation(nextStep) ? nextStep : undefined;
    if (attestationError?.message !== this.read().attestationError?.message)
      this.update({ attestationError });
    if (nextStep instanceof Error) return false;
    const isCancelling = nextStep === "resumeCancellation";
    const cancelError = isCancelling ? getCancellations(this.#wallet).readError(payment.id) : undefined;
    const shown = this.read();
    if (nextStep !== shown.nextStep || cancelError !== shown.cancelError)
      this.update({ nextStep, cancelError });
    return nextStep !== "approveFee";
  }

  /** Loads the payment's receipt if it has a new one. Returns false if the read fails. */
  async #loadReceipt(payment: Payment): Promise<boolean> {
    const id = identifyReceipt(payment);
    if (id === undefined || id === this.read().loadedReceipt?.id) return true;
    const receipts = await payment.receipts().catch(() => undefined);
    const text = receipts?.[0]?.text;
    if (text !== undefined && id === identifyReceipt(this.read().payment))
      this.update({ loadedReceipt: { id, text } });
    return receipts !== undefined;
  }
}
