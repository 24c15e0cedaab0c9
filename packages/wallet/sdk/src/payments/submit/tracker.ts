import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import { abortable, pause } from "@mobilecoin-ts/runtime";
import { isInvariantError } from "@mobilecoin-ts/runtime/internal";
import { isCodedError } from "../../error.ts";
import { isBlockedByAttestation } from "../../network/untrusted-enclave.ts";
import { outcomeUnknown } from "../model/errors.ts";
import type { WaitOptions } from "../model/prepared-payment.ts";
import { canonicalTerms, type PaymentTerms } from "../model/terms.ts";
import type { Intent } from "../plan/intent.ts";
import { Leases } from "./leases.ts";
import { isStale } from "./result.ts";
import { RunningCalls } from "./running-calls.ts";
import { type StepOptions, Submission, type SubmissionContext } from "./submission.ts";
import { hasWork, isAnswered, type SubmissionTask } from "./submission-state.ts";
import { type PaceOptions, TrackingPace } from "./tracking-pace.ts";

/**
 * The pause before background tracking retries, in milliseconds. It applies after the ledger has been unreadable for a
 * long time.
 */
const UNREADABLE_PAUSE_MS = 5_000;

/** How long the tracking of an accepted merge waits for the rest of its round, in milliseconds. */
const ROUND_WAIT_MS = 5_000;

/** The maximum number of syncs that wait for a lagging source before untrusted nodes are reported. */
const MAX_CATCH_UP_SYNCS = 20;

interface Waiter extends WaitOptions {
  /** Called each time that background tracking finds that untrusted enclaves or a failed assertion block the payment. */
  readonly onBlocked: (error: unknown) => void;
}

export interface TrackerOptions extends SubmissionContext, PaceOptions {
  readonly random: RandomBytes;
}

/** A call that sends a payment. Its terms are undefined if it sends a stored transaction. */
interface Call {
  readonly id: string;
  readonly terms?: PaymentTerms;
}

interface CallDetails {
  /** Only `send` calls take turns. A `composite` call, such as a sweep, makes one after its merges, and `prepare` sends nothing. */
  readonly kind: "send" | "composite" | "prepare";
  /** The terms, if the call has fixed them from its start. */
  readonly terms?: PaymentTerms | undefined;
  hasResult?: boolean;
  /** The submission that the call last ran. */
  submission?: Submission;
}

/** Runs and tracks this process's payment submissions. Each payment has at most one submission. */
export class Tracker {
  readonly leases: Leases;
  /** The calls in progress. A payment that is still being built has a call, but no record. */
  readonly calls = new RunningCalls<CallDetails>();
  readonly #options: TrackerOptions;
  readonly #submissions = new Map<string, Submission>();
  readonly #waiters = new Set<Waiter & { readonly id: string }>();
  /** The signal of the call that last ran each submission. */
  readonly #lastSignals = new WeakMap<Submission, AbortSignal>();
  /** The `resubmitInterval` that a caller last specified for each submission. Background tracking continues with it. */
  readonly #resubmitIntervals = new WeakMap<Submission, number>();
  readonly #background = new Map<Submission, Promise<void>>();
  readonly #closing = new AbortController();
  /** Aborts to start tracking the merges that are waiting for the rest of their round. */
  #roundEnd = new AbortController();

  constructor(options: TrackerOptions) {
    this.#options = options;
    this.leases = new Leases(
      options.journal,
      options.clock,
      (id) => this.find(id)?.state.intent !== undefined,
      async (record) => {
        await options.sync.syncLedger({ acceptsLag: true, signal: this.closing });
        await abortable(options.settler.settle(record, { canRebuild: true }), this.closing);
      },
    );
    this.leases.watch(this.closing);
    options.journal.subscribe((record) => {
      const submission = this.#submissions.get(record.id);
      submission?.update(record);
      if (submission?.hasEnded) this.#submissions.delete(record.id);
    });
  }

  /** A signal that aborts when `close` is called. */
  get closing(): AbortSignal {
    return this.#closing.signal;
  }

  /** Returns the running submission of a payment. */
  find(id: string): Submission | undefined {
    if (this.#submissions.get(id)?.hasEnded) this.#submissions.delete(id);
    return this.#submissions.get(id);
  }

  /** Returns whether this process may still send a payment, whatever the journal has stored so far. */
  isBusy(id: string): boolean {
    const mayStart = ({ kind, hasResult, submission }: CallDetails) =>
      kind !== "prepare" && !hasResult && (submission === undefined || isStale(submission.state));
    return this.find(id) !== undefined || this.calls.list(id).some(mayStart);
  }

  /** Applies a waiting caller's `onRetry`, `pollInterval` and `resubmitInterval` to background tracking. Returns an unsubscribe function. */
  addWaiter(id: string, options: Waiter): () => void {
    const waiter = { ...options, id };
    this.#waiters.add(waiter);
    this.#endRound();
    return () => this.#waiters.delete(waiter);
  }

  /** Returns the payment's in-progress submission, or creates one for `task` if there is none. */
  submission(id: string, task: SubmissionTask): Submission {
    const submission =
      this.find(id) ?? new Submission(this.#options, id, task, bytesToHex(this.#options.random(8)));
    this.#submissions.set(id, submission);
    return submission;
  }

  /** Starts tracking the pending payments that this process is not submitting yet. By default, it checks the whole journal. */
  resume(ids: Iterable<string> = this.#options.journal.open.keys()): void {
    for (const id of ids) {
      if (this.#options.journal.open.get(id)?.state.kind === "pending" && this.find(id) === undefined)
        this.#track(this.submission(id, { isResumed: true }));
    }
  }

  /**
   * Runs one call that sends a payment. The calls for a payment take turns, so a concurrent retry cannot override the limits
   * of an earlier call. After the last one, the submission continues in the background. If the call that ran it has aborted,
   * it is cancelled instead, unless a later call takes it over or a node may have accepted the payment.
   *
   * @param task Must await `waitForTurn` before it calls `accepted`. That function returns whether there were earlier calls.
   * @throws SdkError `OutcomeUnknown` if the wallet is closed.
   */
  async call<T>(
    { id, terms }: Call,
    options: WaitOptions,
    task: (waitForTurn: () => Promise<boolean>, stopped: AbortSignal) => Promise<T>,
  ): Promise<T> {
    const earlier = this.#listSending(id);
    const call = this.calls.start(id, { kind: "send", terms });
    try {
      return await task(async () => {
        for (const other of earlier) await abortable(other.finished, this.#combineSignals(options));
        return earlier.length > 0;
      }, call.stopped);
    } catch (error) {
      throw this.closing.aborted && error === this.closing.reason
        ? outcomeUnknown("the wallet was closed")
        : error;
    } finally {
      call.hasResult = true;
      await this.#cancelIfAborted(id).finally(() => {
        call.finish();
        if (this.#listSending(id).length === 0) this.#leave(id);
      });
    }
  }

  /**
   * Replaces a pending payment's transaction with one that has the options of a caller's retry.
   *
   * @throws SdkError `OutcomeUnknown` if the build fails, because the earlier transaction is still pending. Throws the
   * signal's reason if the signal aborts.
   */
  async replace(intent: Intent, options: WaitOptions): Promise<void> {
    const signal = this.#combineSignals(options);
    const submission = this.submission(intent.id, { isResumed: true });
    await abortable(submission.replace(intent, signal), signal).catch((error: unknown) => {
      options.signal?.throwIfAborted();
      const reason = isCodedError(error) ? ` (${error.code})` : "";
      throw outcomeUnknown(
        `the pending transaction could not be replaced${reason} and can still land`,
        error,
      );
    });
  }

  /**
   * Runs a submission until a node accepts the payment or the submission ends. Use it only during the turn of a `call`.
   *
   * @param intent The source of any transaction that is built from now on.
   * @throws SdkError `OutcomeUnknown`, or the signal's reason.
   */
  async accepted(submission: Submission, options: WaitOptions, intent?: Intent): Promise<void> {
    const signal = this.#combineSignals(options);
    if (intent !== undefined) submission.retryWith(intent);
    this.#lastSignals.set(submission, signal);
    if (options.resubmitInterval !== undefined)
      this.#resubmitIntervals.set(submission, options.resubmitInterval);
    const [call] = this.#listSending(submission.id);
    if (call !== undefined) call.submission = submission;
    await this.#run(submission, () => isAnswered(submission.state), {
      ...options,
      signal,
      untilAccepted: true,
    });
    const { replacement } = submission.state;
    if (typeof replacement === "object" && !submission.hasEnded) throw replacement.error;
    this.#lastSignals.delete(submission);
  }

  /** Stops background tracking, and ends waiting payments. Pending payments stay in the journal for the next process. */
  async close(): Promise<void> {
    this.#closing.abort();
    const cancellations = [...this.#submissions.values()]
      .filter(({ state }) => state.ticket !== undefined && state.record === undefined)
      .map((submission) => submission.cancel(this.closing.reason, () => false));
    await Promise.all([...this.#background.values(), ...cancellations, this.leases.stopped()]);
  }

  #combineSignals({ signal }: WaitOptions): AbortSignal {
    return AbortSignal.any([this.closing, signal ?? this.closing]);
  }

  #listWaiters(id: string): Waiter[] {
    return [...this.#waiters].filter((waiter) => waiter.id === id);
  }

  /** Returns the shortest interval that a waiting caller has requested, or else the one that the payment was sent with. */
  #findResubmitInterval(submission: Submission): number | undefined {
    const requested = this.#listWaiters(submission.id).flatMap((waiter) => waiter.resubmitInterval ?? []);
    return requested.length > 0 ? Math.min(...requested) : this.#resubmitIntervals.get(submission);
  }

  #listSending(id: string) {
    return this.calls.list(id).filter(({ kind }) => kind === "send");
  }

  async #cancelIfAborted(id: string): Promise<void> {
    const submission = this.find(id);
    const signal = submission && this.#lastSignals.get(submission);
    if (submission === undefined || !signal?.aborted) return;
    const { intent } = submission.state;
    const canTakeOver = ({ hasResult, terms }: CallDetails) =>
      !hasResult && terms !== undefined && canonicalTerms(terms) === canonicalTerms(intent?.terms ?? terms);
    const isWanted = () => this.#listSending(id).some(canTakeOver);
    if (isWanted()) return;
    const cancelled = submission.cancel(signal.reason, isWanted);
    // If the wallet is closing, do not wait for a proposal in progress, because the caller receives no guaranteed
    // outcome anyway.
    if (!this.closing.aborted) await cancelled;
  }

  /** Continues a payment's submission in the background after its last call. */
  #leave(id: string): void {
    const submission = this.find(id);
    if (submission === undefined) return;
    this.#lastSignals.delete(submission);
    this.#track(submission);
  }

  async #run(submission: Submission, isEnough: () => boolean, options: StepOptions): Promise<void> {
    const { clock, sync } = this.#options;
    const { signal, pollInterval = sync.source.pollInterval } = options;
    const pace = new TrackingPace(this.#options);
    const isSyncDue = () => {
      const requested = this.#listWaiters(submission.id).flatMap((waiter) => waiter.pollInterval ?? []);
      return pace.isDue(sync.latest, Math.min(...requested));
    };
    const isFinished = () => this.find(submission.id) !== submission || isEnough();
    const isPaced = options.pollInterval === undefined;
    // Only a later proposal counts, because the device's clock or the nodes may have been corrected since.
    const earlierFailure = submission.attestationFailure;
    // The first step has its own sync, because the caller may be retrying after a failed one. If a node has accepted the
    // payment and Fog will announce its block, that sync would only delay the next one.
    const isFirstSyncDue = () =>
      options.isSyncDue?.() !== false && !(submission.state.isAccepted && sync.confirmCurrent());
    const first = isPaced ? { ...options, isSyncDue: isFirstSyncDue } : options;
    for (let step = first; ; step = isPaced ? { ...options, isSyncDue } : options) {
      const before = submission.state;
      const resubmitInterval = this.#findResubmitInterval(submission);
      const blockerId = await abortable(
        submission.step({ ...step, ...(resubmitInterval !== undefined && { resubmitInterval }) }),
        signal,
      );
      const failure =
        submission.attestationFailure === earlierFailure ? undefined : submission.attestationFailure;
      if (failure !== undefined && !isFinished()) await this.#catchUp(isFinished, signal);
      if (isFinished()) return;
      signal?.throwIfAborted();
      if (failure !== undefined) throw failure;
      const { proposals, isAccepted } = submission.state;
      if (proposals.of !== before.proposals.of || isAccepted !== before.isAccepted) pace.restart();

      if (blockerId === undefined) {
        const { latest } = sync;
        const isStepDue = () =>
          sync.latest !== latest || isSyncDue() || hasWork(submission.state, clock.now());
        do await pace.tick(signal, pollInterval);
        while (isPaced && !signal?.aborted && !isFinished() && !isStepDue());
        continue;
      }
      // Track the blocking payment in the background, so that tracking continues even if this caller stops waiting for
      // it.
      this.resume();
      const blocker = this.submission(blockerId, { isResumed: true });
      // The payment may have been discarded, or sent by another process.
      const readKind = () => this.#options.journal.open.get(submission.id)?.state.kind;
      const kind = readKind();
      const hasChanged = () => submission.hasEnded || readKind() !== kind;
      await this.#run(blocker, hasChanged, signal === undefined ? {} : { signal }).catch((error: unknown) => {
        if (isBlockedByAttestation(error)) throw error;
        // Ignore any other unknown outcome of the blocking payment. The next step will also fail to read the ledger, and
        // will report the error.
        return pause(clock, pollInterval, signal);
      });
    }
  }

  /** Settles the payments in the blocks that the nodes already have, which needs no attested node. Never throws. */
  async #catchUp(isFinished: () => boolean, signal: AbortSignal | undefined): Promise<void> {
    const { network, sync, settler, clock } = this.#options;
    try {
      const { blockCount } = await abortable(network.networkState(), signal);
      for (let syncs = 0; syncs < MAX_CATCH_UP_SYNCS; syncs++) {
        await sync.syncLedger({ acceptsLag: true, ...(signal && { signal }) });
        const isCurrent = sync.source.outputs.blockCount >= blockCount;
        await abortable(
          settler.settleAll((id) => this.find(id)?.canRebuild === true),
          signal,
        );
        if (isCurrent || isFinished()) return;
        await pause(clock, sync.source.pollInterval, signal);
      }
    } catch {
      // The caller reports an unknown outcome, which is also true if the ledger cannot be read.
    }
  }

  #endRound(): void {
    this.#roundEnd.abort();
    this.#roundEnd = new AbortController();
  }

  #track(submission: Submission): void {
    if (this.#background.has(submission)) return;
    const { closing: signal } = this;
    const onRetry = (reason: unknown) => {
      for (const waiter of this.#listWaiters(submission.id)) waiter.onRetry?.(reason);
    };
    const run = async () => {
      const { clock, sync } = this.#options;
      const { intent, isAccepted } = submission.state;
      // A sync for each merge would delay the next one. The wait ends once any payment needs a sync.
      if (intent?.hasSuccessor && isAccepted && this.#listWaiters(submission.id).length === 0)
        await pause(clock, ROUND_WAIT_MS, AbortSignal.any([signal, this.#roundEnd.signal]));
      else this.#endRound();

      while (!signal.aborted && !submission.hasEnded) {
        const { latest } = sync;
        // The merges of a round share their first sync.
        const isSyncDue = () => intent?.hasSuccessor === undefined || sync.latest === latest;
        await this.#run(submission, () => false, { signal, onRetry, isSyncDue }).catch((error: unknown) => {
          if (isBlockedByAttestation(error) || isInvariantError(error))
            for (const waiter of this.#listWaiters(submission.id)) waiter.onBlocked(error);
          return pause(clock, UNREADABLE_PAUSE_MS, signal);
        });
      }
    };
    this.#background.set(
      submission,
      run().finally(() => this.#background.delete(submission)),
    );
  }
}
