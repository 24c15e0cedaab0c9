import { abortable, type Clock, pause } from "@mobilecoin-ts/runtime";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import { signerNeeded } from "../signing/account-keys.ts";
import type { WalletRecords } from "../store/wallet-records.ts";
import type { SyncOptions } from "../sync/account-source.ts";
import type { AccountSync } from "../sync/account-sync.ts";
import {
  cancelled,
  discarded,
  keyReused,
  notSendable,
  outcomeUnknown,
  outputReserved,
  rejected,
  rejectedWithoutKey,
} from "./errors.ts";
import { LedgerReader } from "./evidence/ledger-reader.ts";
import { SeriesLocks } from "./evidence/series.ts";
import { Settler } from "./evidence/settler.ts";
import { hasRequestedMemos, type Intent } from "./intent.ts";
import { externalAttempt } from "./journal/attempt.ts";
import { Journal } from "./journal/journal.ts";
import {
  failureOf,
  isDiscardedSince,
  needsTransaction,
  newRecord,
  type PaymentRecord,
  requireNotDiscarded,
  requireSameTerms,
  requireSendable,
} from "./journal/state.ts";
import { type BuildContext, hasOutdatedFees } from "./plan/build.ts";
import { Drafter } from "./plan/drafter.ts";
import { type Earmarks, Planner, requireAcceptableFee } from "./plan/planner.ts";
import { Reservations } from "./plan/reservations.ts";
import type { PreparedPayment, SubmitOptions, WaitOptions } from "./prepared-payment.ts";
import { hasOtherOptions, requestsReplacement } from "./submit/replacement.ts";
import type { SubmissionState } from "./submit/submission-state.ts";
import { Tracker } from "./submit/tracker.ts";
import type { RepeatOptions } from "./terms.ts";

/** The default number of blocks after which a transaction expires. */
export const TOMBSTONE_DISTANCE = 50n;

export interface PipelineOptions extends BuildContext {
  readonly sync: AccountSync;
  /**
   * The persistent storage for payments. If it is omitted, payments are kept in memory and make progress only while a
   * caller waits for them.
   */
  readonly records?: WalletRecords;
  readonly earmarks?: Earmarks;
  readonly clock: Clock;
  readonly tombstoneDistance: bigint | undefined;
  readonly knownBlockCount?: (() => bigint) | undefined;
  readonly targetOutputCount?: number | undefined;
  readonly softReservations?: boolean | undefined;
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
  readonly drafter: Drafter;
  readonly settler: Settler;
  readonly tracker: Tracker;
  readonly #options: PipelineOptions;

  constructor(options: PipelineOptions) {
    const { account, network, sync, records, earmarks, tombstoneDistance = TOMBSTONE_DISTANCE } = options;
    this.#options = options;
    const journal = new Journal(account, records);
    const ledger = new LedgerReader(sync.source, network);
    const reservations = new Reservations(journal, ledger.owned, options.softReservations === true);
    const planner = new Planner({ ...options, ledger, reservations, earmarks, tombstoneDistance });
    const settler = new Settler(account, ledger, journal, sync);
    const seriesLocks = new SeriesLocks(account, ledger);
    const drafter = new Drafter({ ...options, journal, settler, seriesLocks, planner, earmarks });
    const tracksInBackground = records !== undefined;
    this.tracker = new Tracker({ ...options, journal, planner, drafter, settler, tracksInBackground });
    this.journal = journal;
    this.ledger = ledger;
    this.planner = planner;
    this.drafter = drafter;
    this.settler = settler;
  }

  /** Syncs the account, then updates its open payments from the ledger. */
  async sync(options: SyncOptions = {}): Promise<void> {
    await this.#options.sync.sync(options);
    await this.settler.settleAll((id) => this.tracker.find(id)?.canRebuild === true);
    await abortable(this.tracker.leases.expire(), options.signal);
  }

  /** Loads the open payments that earlier or concurrent processes have stored. */
  async reload(): Promise<void> {
    await this.journal.refresh((id) => this.tracker.find(id) !== undefined);
  }

  /** Loads the open payments like `reload`, and then starts tracking those that are pending. */
  async resume(): Promise<void> {
    await this.reload();
    this.tracker.resume();
  }

  /**
   * Builds and stores a transaction without proposing it. If the stored payment does not need a new transaction,
   * returns that payment instead.
   */
  async prepare(intent: Intent, unsigned?: { readonly tombstoneDistance: bigint }): Promise<PaymentRecord> {
    if (unsigned === undefined) this.#requireSigner();
    const known = await this.#known(intent, undefined);
    requireSameTerms(
      { ...known, terms: this.tracker.find(intent.id)?.state.intent?.terms ?? known.terms },
      intent.terms,
    );
    const isOutdated = await this.#isOutdated(known, intent);
    const isUnsent = known.state.kind === "prepared" || known.state.kind === "unsigned";
    if (isUnsent && !isOutdated) requireAcceptableFee(known.attempts.at(-1)?.built.fee ?? 0n, intent);
    const outdatedId = isOutdated ? known.attempts.at(-1)?.id : undefined;
    const outdated = { outdatedId, replacesPending: known.state.kind === "pending" };
    if (!needsTransaction(known, outdated)) return known;
    await this.resume();
    const request = { type: "prepared", ...outdated, ...(unsigned && { unsigned }) } as const;
    const draft = await this.drafter.draft(intent, request, this.tracker.closing);
    if ("blocker" in draft) throw new Error("a prepared payment must not wait for another payment");
    return draft.record;
  }

  /**
   * Sends a payment, or resumes an existing payment with the same id. Resolves when a node has accepted the payment or
   * it is in the ledger. A pending transaction is replaced if the intent has another fee, inputs or tombstone block.
   */
  async pay(intent: Intent, waiting: WaitOptions): Promise<PaymentRecord> {
    this.#requireSigner();
    for (let hasReplaced = false; ; ) {
      const known = await this.#known(intent, waiting.signal);
      if (known.state.kind === "paid") return known;
      // A prepared transaction is reused only if no process has offered its inputs since.
      if (known.state.kind === "prepared") await this.#options.earmarks?.refresh();
      await this.reload();
      if (!hasReplaced && requestsReplacement(intent, known)) {
        hasReplaced = true;
        await this.tracker.replace(intent, waiting);
      }
      const submission = this.tracker.submission(intent.id, { intent });
      this.tracker.resume();
      // A concurrent call may be using the key without having stored anything yet.
      const concurrent = submission.state.record ?? submission.state.intent;
      if (concurrent !== undefined) requireSameTerms(newRecord(concurrent, 0n), intent.terms);
      await this.tracker.accepted(submission, waiting, intent);
      const { state } = submission;
      // A stored transaction that turns out to be stale does not satisfy this request. A payment that has waited is
      // never started again, because it may have been discarded.
      const isStale =
        submission.hasEnded && !state.hasBuilt && state.failure === undefined && state.ticket === undefined;
      if (isStale && state.record?.state.kind !== "paid") continue;
      if (await this.#hasJoinedDiscardedCall(state, intent)) continue;
      const record = outcomeOf(state);
      requireSameTerms(record, intent.terms);
      // A concurrent call may have built the transaction with its own options.
      const isBuiltForCall = hasReplaced || (state.intent === intent && state.builds.network !== undefined);
      if (isBuiltForCall || !requestsReplacement(intent, record)) return record;
    }
  }

  /**
   * Proposes a payment's stored transaction unchanged. Resolves when a node has accepted the transaction or the payment
   * is in the ledger.
   */
  async submit(id: string, waiting: SubmitOptions & RepeatOptions): Promise<PaymentRecord> {
    const { attempt: attemptId } = waiting;
    const { discardsAtStart } = waiting;
    // Another process may have recorded a rejection, which this submission must not erase.
    const mustRead = this.tracker.find(id) === undefined || attemptId !== undefined;
    const stored = mustRead ? await this.journal.read(id) : this.journal.open.get(id);
    if (stored !== undefined && (await this.#spendsReserved(stored, attemptId))) throw outputReserved();
    if (stored?.state.kind === "waiting") throw notSendable("the payment is still waiting for change");
    const running = this.tracker.find(id);
    if (attemptId !== undefined && stored !== undefined) {
      if (stored.state.kind === "paid") return stored;
      requireSendable(stored, attemptId);
      const isStarting = running !== undefined && stored.state.kind !== "pending";
      if (isStarting && running.state.attemptId !== attemptId) throw notSendable();
    }
    const started = running ?? this.tracker.submission(id, { attemptId, discardsAtStart });
    await this.tracker.accepted(started, waiting);
    const submission = started.state;
    if (submission.record?.state.kind === "undecided") {
      // Unlike the other outcomes, `undecided` depends on how much of the ledger the wallet has scanned.
      const { record } = await this.settler.settle(submission.record, {
        canRebuild: false,
        isThorough: true,
      });
      return outcomeOf({ record });
    }
    // Another process may have withdrawn the payment while this process was only tracking it.
    const wasWithdrawn = submission.failure === undefined && submission.record?.state.kind === "prepared";
    if (running !== undefined && wasWithdrawn) return this.submit(id, waiting);
    const { record } = submission;
    if (record?.state.kind === "refused" && record.hasGeneratedId)
      throw rejectedWithoutKey(record.state.result);
    if (
      attemptId !== undefined &&
      record?.state.kind === "pending" &&
      record.attempts.at(-1)?.id !== attemptId
    )
      throw outcomeUnknown("a concurrent call to pay has replaced this attempt");
    return outcomeOf(submission);
  }

  /**
   * Stores a transaction that was built elsewhere.
   *
   * @throws SdkError `IdempotencyKeyReused` if the id belongs to a different transaction.
   */
  async adopt(id: string, built: PreparedPayment, isSent: boolean): Promise<PaymentRecord> {
    const attempt = externalAttempt(built);
    const terms = {
      purpose: "adopted",
      tokenId: built.tx.prefix.feeTokenId,
      amount: 0n,
      recipients: [],
      detail: "",
    } as const;
    const record = await this.journal.apply({ id, terms }, { type: "adopted", attempt, isSent });
    if (!record.allAttempts.some((known) => known.id === attempt.id)) throw keyReused();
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
   * Waits until a payment is paid or can never be paid, regardless of which process submits it.
   *
   * @throws SdkError `UnknownPayment`, `StoredState`, or `OutcomeUnknown` if the wallet is closed first. Throws the
   * signal's reason if the signal aborts.
   */
  async ended(id: string, { signal, pollInterval }: WaitOptions): Promise<PaymentRecord> {
    const { clock, sync } = this.#options;
    const { closing } = this.tracker;
    let ended: PaymentRecord | undefined;
    const done = new AbortController();
    const unsubscribe = this.journal.subscribe((record) => {
      if (record.id !== id || !hasOutcome(record)) return;
      ended ??= record;
      done.abort();
    });
    const wake = AbortSignal.any([done.signal, closing, ...(signal === undefined ? [] : [signal])]);
    try {
      while (ended === undefined) {
        const submission = this.tracker.find(id);
        const isTracked = submission !== undefined;
        const record = isTracked ? undefined : await this.journal.read(id);
        if (record !== undefined && hasOutcome(record)) return record;
        signal?.throwIfAborted();
        if (closing.aborted) throw outcomeUnknown("the wallet was closed");
        if (record?.state.kind === "pending") this.tracker.resume();
        else if (!isTracked) await abortable(this.sync(), signal);
        // Background tracking ignores errors, but the wait can never end if the store's blocks are gone.
        else if (submission.state.unreadableSince !== undefined) await sync.checkLedger(signal);
        await pause(clock, pollInterval ?? sync.source.pollInterval, wake);
      }
      return ended;
    } catch (error) {
      // Do not propagate a retryable error, because it would suggest to the caller that paying again is safe.
      if (!(error instanceof SdkError && error.retryable)) throw error;
      throw outcomeUnknown("the payment's status cannot be read", error);
    } finally {
      unsubscribe();
    }
  }

  /**
   * Returns the journal's record of a payment, which may be in the state `new`.
   *
   * @throws SdkError `IdempotencyKeyReused`, `StoredState`, or `UnknownPayment` if a discard has cancelled the call.
   */
  async #known(payment: Intent, signal: AbortSignal | undefined): Promise<PaymentRecord> {
    const record = await this.journal.findOrNew(payment);
    requireNotDiscarded(record, payment);
    // Check the ledger now, because the stored record may be returned without a sync.
    if (record.state.kind !== "new") await this.#options.sync.checkLedger(signal);
    requireSameTerms(record, payment.terms);
    return record;
  }

  /** Returns whether a call failed only because it shared the submission of a repeated call that a discard cancelled. */
  async #hasJoinedDiscardedCall(state: SubmissionState, own: Intent): Promise<boolean> {
    const { intent, record, ticket } = state;
    if (intent === own || intent?.discardsAtStart === undefined) return false;
    if (record !== undefined || ticket !== undefined) return false;
    return isDiscardedSince(await this.journal.findOrNew(own), intent);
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
        this.#spendsReserved(record)
      );
    }
    if (kind !== "pending" || !built || !("tx" in built)) return false;
    // Only a call to `pay` rebuilds a transaction automatically, and it cannot if the transaction was signed offline.
    if (this.tracker.find(record.id)?.canRebuild && !isSignedOffline) return false;
    return hasOutdatedFees(built, await network.networkState());
  }

  /** Returns whether sending a stored transaction would break a reservation that any process has made since. */
  async #spendsReserved(record: PaymentRecord, attemptId?: string): Promise<boolean> {
    if (record.state.kind === "pending" || record.state.kind === "paid") return false;
    await this.reload();
    return this.planner.spendsReserved(record, attemptId);
  }

  #requireSigner(): void {
    if (this.#options.signer === undefined) throw signerNeeded();
  }
}

function hasOutcome(record: PaymentRecord): boolean {
  return record.state.kind === "paid" || failureOf(record) !== undefined;
}

/**
 * Returns a submission's record if the payment is pending or paid. Otherwise, throws the submission's error.
 */
export function outcomeOf({
  record,
  failure,
  ticket,
  isOriginator,
}: Partial<SubmissionState>): PaymentRecord {
  if (record?.state.kind === "paid") return record;
  // A retryable error would make the caller send the payment that was just cancelled.
  if (ticket !== undefined && record?.state.kind === "void" && record.state.reason === "discarded")
    throw cancelled();
  if (failure !== undefined || record === undefined) throw failure?.error;
  const { state } = record;
  if (state.kind === "pending") return record;
  // The call that has taken over may still send the payment, so the error must not invite a new one.
  const isTakenOver =
    ticket !== undefined && !isOriginator && !hasOutcome(record) && state.kind !== "abandoned";
  if (isTakenOver || state.kind === "waiting")
    throw outcomeUnknown("another call has taken over the payment");
  if (state.kind === "refused") throw rejected(state.result);
  if (state.kind === "abandoned" && record.attempts.at(-1)?.failure !== undefined) {
    throw outcomeUnknown("the newest transaction failed, but an earlier one can still land");
  }
  if (state.kind === "abandoned")
    throw outcomeUnknown("the payment was discarded after its transaction had left the wallet");
  if (state.kind === "new") throw outcomeUnknown("the payment is missing from the journal");
  if (state.kind !== "unsigned") throw failureOf(record) ?? discarded();
  throw new SdkError(
    "SpendKeyNeeded",
    "the payment is not signed yet: send its signingRequest to the signer, and pass the response to acceptSigned",
  );
}

/** Returns the index of the block that contains a finished payment. Throws the payment's error if it was not paid. */
export function blockIndexOf(record: PaymentRecord): BlockIndex {
  if (record.state.kind === "paid") return record.state.blockIndex;
  throw failureOf(record);
}
