import { abortable } from "@mobilecoin-ts/runtime";
import { SdkError } from "../error.ts";
import { isUntrusted } from "../network/untrusted-enclave.ts";
import { signerNeeded } from "../signing/account-keys.ts";
import type { WalletRecords } from "../store/wallet-records.ts";
import type { LedgerSyncOptions } from "../sync/account-sync.ts";
import { findCallRecord } from "./calls/call-records.ts";
import { type GuardParts, type Protect, RepeatGuard } from "./calls/repeat-guard.ts";
import { runStoppable } from "./calls/stoppable-call.ts";
import { LedgerReader } from "./evidence/ledger-reader.ts";
import { SeriesLocks } from "./evidence/series.ts";
import { Settler } from "./evidence/settler.ts";
import { externalAttempt } from "./journal/attempt.ts";
import { Journal } from "./journal/journal.ts";
import { readRequestId } from "./journal/request-id.ts";
import {
  acceptsTerms,
  explainStop,
  isBeingSent,
  isCancelled,
  isStoppedFor,
  needsTransaction,
  type PaymentRecord,
  requireNotDiscarded,
  requireNotStopped,
  requireSameTerms,
  requireSendable,
} from "./journal/state.ts";
import { readValue } from "./model/arguments.ts";
import {
  beingCancelled,
  blockedByAttestation,
  keyCancelled,
  keyReused,
  notSendable,
  outcomeUnknown,
  outputReserved,
} from "./model/errors.ts";
import { isKeyError } from "./model/key-errors.ts";
import { cancellationIdOf } from "./model/payment-ids.ts";
import type { PreparedPayment, SubmitOptions, WaitOptions } from "./model/prepared-payment.ts";
import { dependsOnKey, type NamedTerms, type RepeatOptions, UNKNOWN_TERMS } from "./model/terms.ts";
import { type BuildContext, hasOutdatedFees } from "./plan/build.ts";
import { Drafter } from "./plan/drafter.ts";
import { hasRequestedMemos, type Intent, type RepeatOrder } from "./plan/intent.ts";
import { MergeLeases } from "./plan/merge-leases.ts";
import { type Earmarks, Planner, requireAcceptableFee } from "./plan/planner.ts";
import { Reservations } from "./plan/reservations.ts";
import { hasOtherOptions, requestsReplacement } from "./submit/replacement.ts";
import {
  hasFinished,
  isStale,
  isWithdrawnElsewhere,
  requireAccepted,
  requireSubmitted,
} from "./submit/result.ts";
import type { SubmissionState, SubmissionTask } from "./submit/submission-state.ts";
import { Takeover } from "./submit/takeover.ts";
import { Tracker } from "./submit/tracker.ts";
import { type PaceOptions, TrackingPace } from "./submit/tracking-pace.ts";
import { findSweep, findSweepTerms } from "./sweep-records.ts";

/** The default number of blocks after which a transaction expires. */
export const TOMBSTONE_DISTANCE = 50n;

export interface PipelineOptions extends BuildContext, PaceOptions, Pick<GuardParts, "findRepeats"> {
  readonly records: WalletRecords;
  readonly earmarks: Earmarks;
  readonly tombstoneDistance: bigint | undefined;
  readonly knownBlockCount?: (() => bigint) | undefined;
  readonly targetOutputCount?: number | undefined;
  readonly softReservations?: boolean | undefined;
  readonly acceptsUnusualFees?: boolean | undefined;
}

/**
 * The payment pipeline. Every payment from an account passes through these stages:
 *
 *     intent → Planner → build and sign (Drafter) → Journal → Submission (Tracker) → Settler → Journal
 */
export class Pipeline {
  readonly journal: Journal;
  readonly ledger: LedgerReader;
  readonly planner: Planner;
  readonly mergeLeases: MergeLeases;
  readonly drafter: Drafter;
  readonly settler: Settler;
  readonly tracker: Tracker;
  readonly repeats: RepeatGuard;
  readonly #options: PipelineOptions;
  readonly #takeover: Takeover;

  constructor(options: PipelineOptions) {
    const { account, network, sync, records, tombstoneDistance = TOMBSTONE_DISTANCE } = options;
    this.#options = options;
    const journal = new Journal(account, records);
    const ledger = new LedgerReader(sync.source, network, options.clock, options.blocks);
    const reservations = new Reservations(journal, ledger.owned, options.softReservations === true);
    const mergeLeases = new MergeLeases(records);
    const planner = new Planner({ ...options, ledger, reservations, mergeLeases, tombstoneDistance });
    const settler = new Settler(account, ledger, journal, sync);
    const seriesLocks = new SeriesLocks(account, ledger);
    const drafter = new Drafter({ ...options, journal, settler, seriesLocks, planner });
    this.tracker = new Tracker({ ...options, journal, planner, drafter, settler, ledger });
    this.#takeover = new Takeover({
      journal,
      tracker: this.tracker,
      clock: options.clock,
      reload: () => this.reload(),
    });
    this.repeats = new RepeatGuard({
      records,
      journal,
      tracker: this.tracker,
      clock: options.clock,
      findRepeats: options.findRepeats,
      readBlockCount: () => ledger.owned.blockCount,
    });
    this.journal = journal;
    this.ledger = ledger;
    this.planner = planner;
    this.mergeLeases = mergeLeases;
    this.drafter = drafter;
    this.settler = settler;
  }

  /** The error of the latest sync, if it failed. */
  get syncFailure(): unknown {
    return this.#options.sync.latest.failure?.error;
  }

  /** Syncs the account, then updates its open payments from the ledger. */
  async sync(options: LedgerSyncOptions = {}): Promise<void> {
    await this.#options.sync.sync(options);
    await this.settler.settleAll((id) => this.tracker.find(id)?.canRebuild === true);
    await abortable(this.tracker.leases.expire(), options.signal);
  }

  /** Loads the open payments that earlier or concurrent processes have stored, and resumes those that stay pending. */
  async reload(): Promise<void> {
    await this.journal.refresh((id) => this.tracker.find(id) !== undefined);
    this.#takeover.reviewAll();
  }

  /** Loads the open payments like `reload`, and immediately starts tracking those that are pending. */
  async resume(): Promise<void> {
    await this.reload();
    this.tracker.resume();
  }

  /** Stops all background work. See `Tracker.close`. */
  async close(): Promise<void> {
    await Promise.all([this.tracker.close(), this.#takeover.stopped()]);
    await this.repeats.marks.flush();
  }

  /**
   * Builds and stores a transaction without proposing it. If the stored payment does not need a new transaction,
   * returns that payment instead.
   */
  async prepare(intent: Intent, unsigned?: { readonly tombstoneDistance: bigint }): Promise<PaymentRecord> {
    if (unsigned === undefined) this.requireSigner();
    return this.tracker.calls.run(intent.id, { kind: "prepare" }, (stopped) =>
      runStoppable(
        this,
        { ...intent, signal: this.tracker.closing, stopped },
        ({ signal, discardsAtStart }) => this.#prepare({ ...intent, discardsAtStart }, unsigned, signal),
      ),
    );
  }

  async #prepare(
    intent: Intent,
    unsigned: { readonly tombstoneDistance: bigint } | undefined,
    signal: AbortSignal,
  ): Promise<PaymentRecord> {
    const known = await this.#known(intent, signal);
    // A concurrent call may be using the key without having stored anything yet.
    const claimed = known.state.kind === "new" ? this.tracker.find(intent.id)?.state.intent : undefined;
    if (claimed !== undefined) requireSameTerms({ ...known, terms: claimed.terms }, intent.terms);
    if (known.state.kind !== "paid") await this.#reloadForSending(intent.id);
    const isOutdated = await this.#isOutdated(known, intent);
    const isUnsent = known.state.kind === "prepared" || known.state.kind === "unsigned";
    if (isUnsent && !isOutdated) requireAcceptableFee(known.attempts.at(-1)?.built.fee ?? 0n, intent);
    const outdatedId = isOutdated ? known.attempts.at(-1)?.id : undefined;
    const outdated = { outdatedId, replacesPending: known.state.kind === "pending" };
    if (!needsTransaction(known, outdated)) return known;
    this.tracker.resume();
    const request = { type: "prepared", ...outdated, ...(unsigned && { unsigned }) } as const;
    const draft = await this.drafter.draft(intent, request, signal);
    if ("blocker" in draft) throw new Error("a prepared payment must not wait for another payment");
    return draft.record;
  }

  /**
   * Sends a payment, or resumes an existing payment with the same id. Resolves when a node has accepted the payment or
   * it is in the ledger. A pending transaction is replaced if the intent has another fee, inputs or tombstone block.
   */
  async pay(request: Intent, waiting: WaitOptions): Promise<PaymentRecord> {
    this.requireSigner();
    return this.tracker.call(request, waiting, (waitForTurn, stopped) =>
      runStoppable(this, { ...request, signal: waiting.signal, stopped }, ({ signal, discardsAtStart }) =>
        this.#pay({ ...request, discardsAtStart }, { ...waiting, signal }, waitForTurn),
      ),
    );
  }

  async #pay(
    intent: Intent,
    waiting: WaitOptions,
    waitForTurn: () => Promise<boolean>,
  ): Promise<PaymentRecord> {
    if (intent.onAdmitted !== undefined && mayPay(await this.journal.findOrNew(intent), intent))
      await intent.onAdmitted();
    let known = await this.#known(intent, waiting.signal);
    if (known.state.kind === "paid") return known;
    // A replacement does not wait for its turn, because the earlier calls may be stuck with the old transaction.
    const hasReplaced = await this.#replaceIfRequested(intent, known, waiting);
    if (await waitForTurn()) {
      known = await this.#known(intent, waiting.signal);
      if (!hasReplaced) await this.#replaceIfRequested(intent, known, waiting);
    }
    while (known.state.kind !== "paid") {
      // A prepared transaction is reused only if no process has offered its inputs since.
      if (known.state.kind === "prepared") await this.#options.earmarks.refresh();
      await this.#reloadForSending(intent.id);
      const state = await this.#send(intent.id, { intent }, waiting);
      if (!isStale(state)) return requireAccepted(state, intent.terms);
      known = await this.#known(intent, waiting.signal);
    }
    return known;
  }

  /**
   * Proposes a payment's stored transaction unchanged. Resolves when a node has accepted the transaction or the payment
   * is in the ledger.
   */
  async submit(id: string, waiting: SubmitOptions & RepeatOptions, protect: Protect): Promise<PaymentRecord> {
    return this.tracker.call({ id }, waiting, (waitForTurn, stopped) =>
      runStoppable(this, { ...waiting, id, stopped }, (scope) =>
        this.#submit(id, { ...waiting, ...scope }, waitForTurn, protect),
      ),
    );
  }

  async #submit(
    id: string,
    waiting: SubmitOptions & RepeatOptions,
    waitForTurn: () => Promise<boolean>,
    protect: Protect,
  ): Promise<PaymentRecord> {
    const { attempt: attemptId, discardsAtStart } = waiting;
    let stored = await this.#readSendable(id, waiting);
    if (stored.state.kind !== "paid" && (await waitForTurn())) stored = await this.#readSendable(id, waiting);
    while (stored.state.kind !== "paid") {
      const { guard } = protect(this.#toOrder(stored));
      const state = await this.#send(id, { attemptId, discardsAtStart, guard }, waiting);
      if (!isWithdrawnElsewhere(state)) return requireSubmitted(await this.#recheck(state), attemptId);
      stored = await this.#readSendable(id, waiting);
    }
    return stored;
  }

  /**
   * Stores a transaction that was built elsewhere.
   *
   * @throws SdkError `IdempotencyKeyReused` if the id belongs to a different transaction, and any error from
   * `requireNotStopped`.
   */
  async adopt(
    id: string,
    built: PreparedPayment,
    isSent: boolean,
    isPrivate = false,
  ): Promise<PaymentRecord> {
    const attempt = { ...externalAttempt(built), isExposed: isSent || !isPrivate };
    const terms = {
      purpose: "adopted",
      tokenId: built.tx.prefix.feeTokenId,
      amount: 0n,
      recipients: [],
      detail: "",
    } as const;
    // A stopped payment's transaction must not be sent under another id either.
    for (const other of [...this.journal.open.values()]) {
      if (other.id !== id && other.attempts.some((known) => known.id === attempt.id))
        requireNotStopped(await this.journal.read(other.id), {});
    }
    const record = await this.journal.apply({ id, terms }, { type: "adopted", attempt, isSent });
    if (!record.allAttempts.some((known) => known.id === attempt.id)) throw keyReused({ outcome: "unknown" });
    this.tracker.resume();
    return record;
  }

  /** Discards a payment. Throws the same errors as `Journal.apply` and `Leases.settleIfInherited`. */
  async discard(id: string): Promise<PaymentRecord> {
    await this.tracker.leases.settleIfInherited(await this.journal.read(id));
    await this.drafter.distrustIfInherited(await this.journal.read(id));
    return this.journal.apply(id, { type: "discarded" });
  }

  /**
   * Stores a cancel request and ends the key's calls, without using the network. Returns the key's record, which is `new`
   * if the store has no payment. Throws the store's errors.
   */
  async stop(id: string, isFinal = false): Promise<PaymentRecord> {
    const known = await this.journal.find(id);
    if (known !== undefined) await this.drafter.distrustIfInherited(known);
    const { records } = this.#options;
    const terms =
      known?.terms ??
      (await findSweepTerms(records, id)) ??
      (await findCallRecord(records, id))?.terms ??
      UNKNOWN_TERMS;
    const record = await this.journal.apply({ id, terms }, { type: "cancelRequested", isFinal });
    if (record.cancelRequest !== undefined) this.tracker.calls.stop(id, explainStop(record));
    return record;
  }

  /**
   * Returns the record of a requested payment, unless a cancel request rejects the request. The ledger is checked first,
   * because the key may have paid nevertheless.
   *
   * @throws SdkError `IdempotencyKeyReused`, `IdempotencyKeyContested`, and any error from `requireNotStopped`.
   */
  async admit(payment: NamedTerms & RepeatOptions, signal: AbortSignal | undefined): Promise<PaymentRecord> {
    let record = await this.journal.findOrNew(payment);
    if (isCancelled(record)) throw keyCancelled();
    if (record.cancelRequest === undefined) return record;
    if (isStoppedFor(record, payment)) {
      requireSameTerms(record, payment.terms);
      const interrupted = AbortSignal.any([this.tracker.closing, signal ?? this.tracker.closing]);
      try {
        await this.sync({ signal: interrupted });
        // An adopted transaction has no lock, so the sync has already checked it.
        if (dependsOnKey(payment.terms))
          await abortable(
            this.drafter.check(payment, { probes: record.cancelRequest === "barred" }),
            interrupted,
          );
      } catch (error) {
        signal?.throwIfAborted();
        // Other errors are ignored, because the stop also applies offline.
        if (isKeyError(error)) throw error;
      }
      record = await this.journal.findOrNew(payment);
      requireNotStopped(record, payment);
    }
    if (record.state.kind !== "paid") await this.#reloadForSending(payment.id);
    return record;
  }

  /**
   * Waits until a payment is paid or can never be paid, regardless of which process submits it.
   *
   * @param isEnough Selects other states that end the wait.
   * @throws SdkError `UnknownPayment`, `StoredState`, or `OutcomeUnknown` if the wallet is closed first or untrusted
   * enclaves block the payment. Throws the signal's reason if the signal aborts.
   */
  async waitForEnd(id: string, options: WaitOptions, isEnough = hasFinished): Promise<PaymentRecord> {
    const { signal, pollInterval } = options;
    const { clock, sync } = this.#options;
    const { closing } = this.tracker;
    let ended: PaymentRecord | undefined;
    const done = new AbortController();
    const unsubscribe = this.journal.subscribe((record) => {
      if (record.id !== id || !isEnough(record)) return;
      ended ??= record;
      done.abort();
    });
    let blocked: unknown;
    const onBlocked = (error: unknown) => {
      blocked = error;
      done.abort();
    };
    const removeWaiter = this.tracker.addWaiter(id, { ...options, onBlocked });
    const pace = new TrackingPace(this.#options);
    let read = { endedAt: Number.NEGATIVE_INFINITY };
    const wake = AbortSignal.any([done.signal, closing, ...(signal === undefined ? [] : [signal])]);
    try {
      while (ended === undefined) {
        const submission = this.tracker.find(id);
        const isTracked = submission !== undefined;
        // Another process may have recorded an outcome that this one cannot see in the ledger.
        const record = isTracked && blocked === undefined ? undefined : await this.journal.read(id);
        if (record !== undefined && isEnough(record)) return record;
        signal?.throwIfAborted();
        if (closing.aborted) throw outcomeUnknown("the wallet was closed");
        if (blocked !== undefined) throw blocked;
        if (record?.state.kind === "pending") this.tracker.resume();
        else if (pace.isDue(read, pollInterval)) {
          if (!isTracked) await abortable(this.sync(), signal);
          // Background tracking ignores errors, but the wait can never end if the store's blocks are gone.
          else if (submission.state.unreadableSince !== undefined) await sync.checkLedger(signal);
          read = { endedAt: clock.now() };
        }
        await pace.tick(wake, pollInterval);
      }
      return ended;
    } catch (error) {
      if (isUntrusted(error)) throw blockedByAttestation(error);
      // Do not propagate a retryable error, because it would suggest to the caller that paying again is safe.
      if (!(error instanceof SdkError && error.retryable)) throw error;
      throw outcomeUnknown("the payment's status cannot be read", error);
    } finally {
      unsubscribe();
      removeWaiter();
    }
  }

  /**
   * Returns the journal's record of a payment, which may be in the state `new`.
   *
   * @throws SdkError `StoredState`, `UnknownPayment` if a discard has cancelled the call, and any error from `admit`.
   */
  async #known(payment: Intent, signal: AbortSignal | undefined): Promise<PaymentRecord> {
    const record = await this.admit(payment, signal);
    requireNotDiscarded(record, payment);
    // Check the ledger now, because the stored record may be returned without a sync.
    if (record.state.kind !== "new") await this.#options.sync.checkLedger(signal);
    requireSameTerms(record, payment.terms);
    return record;
  }

  /** Loads the open payments before one is sent. @throws SdkError `OutcomeUnknown` if it is being cancelled. */
  async #reloadForSending(id: string): Promise<void> {
    await this.reload();
    // A stop lets a new request reopen a failed payment, but that would race the cancellation.
    if (isBeingSent(this.journal.open.get(cancellationIdOf(id)))) throw beingCancelled();
  }

  /** Replaces a pending transaction if the intent requests that, and returns whether it did. */
  async #replaceIfRequested(intent: Intent, known: PaymentRecord, waiting: WaitOptions): Promise<boolean> {
    if (!requestsReplacement(intent, known)) return false;
    await this.#reloadForSending(intent.id);
    await this.tracker.replace(intent, waiting);
    return true;
  }

  /** Runs a payment's submission, or a new one for `task`, until a node accepts the payment or the submission ends. */
  async #send(id: string, task: SubmissionTask, waiting: WaitOptions): Promise<SubmissionState> {
    const submission = this.tracker.submission(id, task);
    this.tracker.resume();
    await this.tracker.accepted(submission, waiting, task.intent);
    return submission.state;
  }

  /**
   * Returns the record of a payment that is paid or can be submitted.
   *
   * @throws SdkError `UnknownPayment`, `InvalidPayment`, `OutputReserved`, `FeeTooHigh` or `OutcomeUnknown`.
   */
  async #readSendable(id: string, options: SubmitOptions): Promise<PaymentRecord> {
    const { attempt: attemptId, signal } = options;
    // A running submission reads the record itself, so that a rejection in another process does not end it.
    const tracked = attemptId === undefined && this.tracker.find(id) ? this.journal.open.get(id) : undefined;
    let stored = tracked ?? (await this.journal.read(id));
    // Only a call that builds a new transaction can reopen a stopped payment, so `submit` counts as an earlier call.
    if (stored.cancelRequest !== undefined)
      stored = await this.admit({ ...stored, discardsAtStart: 0 }, signal);
    const { kind } = stored.state;
    if (kind === "paid") return stored;
    if (kind === "waiting") throw notSendable("the payment is still waiting for change");
    if (kind !== "pending") {
      await this.#reloadForSending(id);
      if (await this.planner.spendsReserved(stored, attemptId)) throw outputReserved();
    }
    if (attemptId !== undefined) requireSendable(stored, attemptId);
    const attempt = stored.attempts.findLast((other) => other.id === (attemptId ?? other.id));
    const maxFee = readValue(this.#options.network, options.maxFee, stored.terms.tokenId, "maxFee");
    requireAcceptableFee(attempt?.built.fee ?? 0n, { maxFee });
    return stored;
  }

  #toOrder({ id, terms, attempts }: PaymentRecord): RepeatOrder {
    const attempt = attempts.at(-1);
    const paymentRequestId = attempt && readRequestId(this.#options.account, attempt);
    return { id, terms, paymentRequestId, requestIds: terms.recipients.map(() => paymentRequestId) };
  }

  /** Checks an `undecided` payment again. Unlike other results, it depends on how much of the ledger was scanned. */
  async #recheck(state: SubmissionState): Promise<Partial<SubmissionState>> {
    if (state.record?.state.kind !== "undecided") return state;
    const { record } = await this.settler.settle(state.record, { canRebuild: false, isThorough: true });
    return { record };
  }

  /** Returns whether `prepare` has to replace the stored transaction of a payment. */
  async #isOutdated(record: PaymentRecord, intent: Intent): Promise<boolean> {
    const { account, network } = this.#options;
    const { kind } = record.state;
    const { built, isSignedOffline } = record.attempts.at(-1) ?? {};
    if (kind === "prepared" || kind === "unsigned") {
      return (
        hasOtherOptions(intent, record) ||
        intent.terms.changeSubaddress !== record.terms.changeSubaddress ||
        !hasRequestedMemos(record, intent, account) ||
        this.planner.spendsReserved(record)
      );
    }
    if (kind !== "pending" || !built || !("tx" in built)) return false;
    // Only a call to `pay` rebuilds a transaction automatically, and it cannot if the transaction was signed offline.
    if (this.tracker.find(record.id)?.canRebuild && !isSignedOffline) return false;
    return hasOutdatedFees(built, await network.networkState());
  }

  /** Checks that the wallet can sign. For `action`, see `signerNeeded`. @throws SdkError `SpendKeyNeeded`. */
  requireSigner(action?: string): void {
    if (this.#options.signer === undefined) throw signerNeeded(action);
  }

  /** Returns whether a sweep has fixed its amount for an idempotency key. */
  async hasSweep(id: string): Promise<boolean> {
    return (await findSweep(this.#options.records, id)) !== undefined;
  }
}

function mayPay(record: PaymentRecord, { terms }: Intent): boolean {
  return record.state.kind !== "paid" && !isCancelled(record) && acceptsTerms(record, terms);
}
