import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import { abortable, pause } from "@mobilecoin-ts/runtime";
import { outcomeUnknown } from "../errors.ts";
import type { WaitOptions } from "../prepared-payment.ts";
import { Submission, type SubmissionContext, type SubmissionTask } from "./submission.ts";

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
  readonly #options: TrackerOptions;
  readonly #submissions = new Map<string, Submission>();
  readonly #waiters = new Map<Submission, number>();
  readonly #background = new Map<Submission, Promise<void>>();
  readonly #closing = new AbortController();

  constructor(options: TrackerOptions) {
    this.#options = options;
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

  /** Returns whether a caller is still waiting for a node to accept the submission. */
  hasWaiters(submission: Submission): boolean {
    return this.#waiters.has(submission);
  }

  /** Starts tracking any pending payments in the journal that this process is not submitting yet. */
  resume(): void {
    for (const { id, state } of this.#options.journal.open.values()) {
      if (state.kind === "pending" && this.find(id) === undefined) this.#track(this.submission(id, "resume"));
    }
  }

  /**
   * Runs a submission until a node accepts the payment or the submission ends.
   *
   * The submission is cancelled if its last waiting caller aborts, but only if no node could have accepted the payment
   * yet.
   *
   * @throws SdkError `OutcomeUnknown`, or the signal's reason.
   */
  async accepted(submission: Submission, options: WaitOptions): Promise<void> {
    const signal = AbortSignal.any([this.closing, ...(options.signal === undefined ? [] : [options.signal])]);
    this.#waiters.set(submission, (this.#waiters.get(submission) ?? 0) + 1);
    try {
      await this.#run(submission, () => submission.isAccepted, { ...options, signal });
    } catch (error) {
      throw this.closing.aborted && error === this.closing.reason
        ? outcomeUnknown("the wallet was closed")
        : error;
    } finally {
      const others = (this.#waiters.get(submission) ?? 1) - 1;
      if (others > 0) this.#waiters.set(submission, others);
      else this.#waiters.delete(submission);
      const cancelled =
        others === 0 && signal.aborted
          ? submission.cancel(signal.reason, () => this.hasWaiters(submission))
          : undefined;
      // If the wallet is closing, do not wait for a proposal in progress, because the caller receives no guaranteed
      // outcome anyway.
      if (cancelled !== undefined && !this.closing.aborted) await cancelled;
      if (!this.hasWaiters(submission) && this.find(submission.id) === submission) this.#track(submission);
    }
  }

  /** Runs a submission until it ends. Throws the same errors as `accepted`. */
  ended(submission: Submission, options: WaitOptions): Promise<void> {
    return this.#run(submission, () => false, options);
  }

  /** Stops background tracking. Pending payments stay in the journal for the next process. */
  async close(): Promise<void> {
    this.#closing.abort();
    await Promise.all(this.#background.values());
  }

  async #run(submission: Submission, isEnough: () => boolean, options: WaitOptions): Promise<void> {
    const { clock, sync } = this.#options;
    const { signal, pollInterval = sync.source.pollInterval } = options;
    for (;;) {
      const blockerId = await abortable(submission.step(options, isEnough), signal);
      if (this.find(submission.id) !== submission || isEnough()) return;
      signal?.throwIfAborted();
      if (blockerId === undefined) {
        await pause(clock, pollInterval, signal);
        continue;
      }
      // Track the blocking payment in the background, so that tracking continues even if this caller stops waiting for
      // it.
      this.resume();
      // Ignore an unknown outcome of the blocking payment. The next step will also fail to read the ledger, and will
      // report the error.
      await this.ended(this.submission(blockerId, "resume"), signal === undefined ? {} : { signal }).catch(
        () => pause(clock, pollInterval, signal),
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
