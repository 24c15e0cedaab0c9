import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import { abortable, CodedError, pause } from "@mobilecoin-ts/runtime";
import { outcomeUnknown } from "../errors.ts";
import type { Intent } from "../intent.ts";
import type { WaitOptions } from "../prepared-payment.ts";
import { Leases } from "./leases.ts";
import { type StepOptions, Submission, type SubmissionContext } from "./submission.ts";
import { isAnswered, type SubmissionTask } from "./submission-state.ts";

/**
 * The pause before background tracking retries, in milliseconds. It applies after the ledger has been unreadable for a
 * long time.
 */
const UNREADABLE_PAUSE_MS = 5_000;

export interface TrackerOptions extends SubmissionContext {
  readonly random: RandomBytes;
  /** Whether submissions continue in the background when no caller is waiting. If true, the owner must call `close`. */
  readonly tracksInBackground: boolean;
}

/** Runs and tracks this process's payment submissions. Each payment has at most one submission. */
export class Tracker {
  readonly leases: Leases;
  readonly #options: TrackerOptions;
  readonly #submissions = new Map<string, Submission>();
  /** The calls that are waiting for a node to accept each submission, oldest first. */
  readonly #waiters = new Map<Submission, Set<{ readonly intent: Intent | undefined }>>();
  readonly #background = new Map<Submission, Promise<void>>();
  readonly #closing = new AbortController();

  constructor(options: TrackerOptions) {
    this.#options = options;
    this.leases = new Leases(
      options.journal,
      options.clock,
      (id) => this.find(id)?.state.intent !== undefined,
      async (record) => {
        await options.sync.syncLedger({ signal: this.closing });
        await abortable(options.settler.settle(record, { canRebuild: true }), this.closing);
      },
    );
    if (options.tracksInBackground) this.leases.watch(this.closing);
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

  /** Returns the payment's in-progress submission, or creates one for `task` if there is none. */
  submission(id: string, task: SubmissionTask): Submission {
    const submission =
      this.find(id) ?? new Submission(this.#options, id, task, bytesToHex(this.#options.random(8)));
    this.#submissions.set(id, submission);
    return submission;
  }

  /** Starts tracking any pending payments in the journal that this process is not submitting yet. */
  resume(): void {
    for (const { id, state } of this.#options.journal.open.values()) {
      if (state.kind === "pending" && this.find(id) === undefined)
        this.#track(this.submission(id, { isResumed: true }));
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
    const replaced = submission.replace(intent, signal);
    if (!this.#waiters.has(submission)) this.#track(submission);
    await abortable(replaced, signal).catch((error: unknown) => {
      options.signal?.throwIfAborted();
      const reason = error instanceof CodedError ? ` (${error.code})` : "";
      throw outcomeUnknown(
        `the pending transaction could not be replaced${reason} and can still land`,
        error,
      );
    });
  }

  /**
   * Runs a submission until a node accepts the payment or the submission ends. Transactions are built from the `intent`
   * of the call that has waited longest, so a concurrent retry cannot override that call's limits.
   *
   * The submission is cancelled if its last waiting caller aborts, but only if no node could have accepted the payment
   * yet.
   *
   * @throws SdkError `OutcomeUnknown`, or the signal's reason.
   */
  async accepted(submission: Submission, options: WaitOptions, intent?: Intent): Promise<void> {
    const signal = this.#combineSignals(options);
    const waiter = { intent };
    const waiters = this.#waiters.get(submission) ?? new Set();
    if (intent !== undefined && waiters.size === 0) submission.retryWith(intent);
    this.#waiters.set(submission, waiters.add(waiter));
    try {
      await this.#run(submission, () => isAnswered(submission.state), {
        ...options,
        signal,
        untilAccepted: true,
      });
      const { replacement } = submission.state;
      if (typeof replacement === "object" && !submission.hasEnded) throw replacement.error;
    } catch (error) {
      throw this.closing.aborted && error === this.closing.reason
        ? outcomeUnknown("the wallet was closed")
        : error;
    } finally {
      waiters.delete(waiter);
      const [next] = waiters;
      if (next === undefined) {
        this.#waiters.delete(submission);
        await this.#release(submission, signal);
      } else if (signal.aborted && next.intent !== undefined && submission.state.intent === intent) {
        submission.retryWith(next.intent);
      }
    }
  }

  /** Runs a submission until it ends. Throws the same errors as `accepted`. */
  ended(submission: Submission, options: WaitOptions): Promise<void> {
    return this.#run(submission, () => false, options);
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

  /** Cancels a submission for which no caller is waiting any longer, or continues it in the background. */
  async #release(submission: Submission, signal: AbortSignal): Promise<void> {
    const isWanted = () => this.#waiters.has(submission);
    const cancelled = signal.aborted ? submission.cancel(signal.reason, isWanted) : undefined;
    // If the wallet is closing, do not wait for a proposal in progress, because the caller receives no guaranteed
    // outcome anyway.
    if (cancelled !== undefined && !this.closing.aborted) await cancelled;
    if (!isWanted() && this.find(submission.id) === submission) this.#track(submission);
  }

  async #run(submission: Submission, isEnough: () => boolean, options: StepOptions): Promise<void> {
    const { clock, sync } = this.#options;
    const { signal, pollInterval = sync.source.pollInterval } = options;
    for (;;) {
      const blockerId = await abortable(submission.step(options), signal);
      if (this.find(submission.id) !== submission || isEnough()) return;
      signal?.throwIfAborted();
      if (blockerId === undefined) {
        await pause(clock, pollInterval, signal);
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
      // Ignore an unknown outcome of the blocking payment. The next step will also fail to read the ledger, and will
      // report the error.
      await this.#run(blocker, hasChanged, signal === undefined ? {} : { signal }).catch(() =>
        pause(clock, pollInterval, signal),
      );
    }
  }

  #track(submission: Submission): void {
    if (!this.#options.tracksInBackground || this.#background.has(submission)) return;
    const { closing: signal } = this;
    const run = async () => {
      while (!signal.aborted && !submission.hasEnded) {
        await this.ended(submission, { signal }).catch(() =>
          pause(this.#options.clock, UNREADABLE_PAUSE_MS, signal),
        );
      }
    };
    this.#background.set(
      submission,
      run().finally(() => this.#background.delete(submission)),
    );
  }
}
