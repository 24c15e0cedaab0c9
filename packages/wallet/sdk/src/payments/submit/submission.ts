import { abortable, type Clock, CodedError, growingPause, TaskQueue } from "@mobilecoin-ts/runtime";
import { SdkError } from "../../error.ts";
import type { NetworkState, PaymentAccess } from "../../network/ledger-access.ts";
import type { AccountKeys } from "../../signing/account-keys.ts";
import type { AccountSync } from "../../sync/account-sync.ts";
import { outcomeUnknown, rejected } from "../errors.ts";
import type { Settler } from "../evidence/settler.ts";
import { hasRequestedMemos, type Intent, satisfiesIntent } from "../intent.ts";
import type { Journal } from "../journal/journal.ts";
import { liveAttempts, type PaymentEvent, type PaymentRecord } from "../journal/state.ts";
import type { Drafter } from "../plan/drafter.ts";
import type { Planner } from "../plan/planner.ts";
import type { PreparedPayment, WaitOptions } from "../prepared-payment.ts";
import { propose, type Rejection } from "./proposal.ts";

/** The default wait before an accepted transaction is proposed again, in milliseconds. */
const RESUBMIT_INTERVAL_MS = 5_000;

/**
 * The initial retry delay for a proposal, in milliseconds. It applies while no node is known to have accepted the
 * transaction.
 */
const FIRST_BACKOFF_MS = 100;

/** How long to retry failed ledger reads before callers receive `OutcomeUnknown`, in milliseconds. */
const READ_TIMEOUT_MS = 30_000;

/**
 * How long a rejected payment waits for another payment's change, in milliseconds. The wait is limited because two
 * rejected payments could be waiting for each other.
 */
const CHANGE_TIMEOUT_MS = 20_000;

/**
 * The maximum number of times that a transaction is rebuilt because of a rejection or an output key collision. Without
 * a limit, either could recur indefinitely.
 */
const MAX_REBUILDS = 10;

/**
 * The number of output key collisions after which the wallet looks up the keys on the network. A collision is a
 * proposal that fails because one of its output public keys is already in the ledger.
 *
 * A lookup through Fog reduces privacy, so the wallet first waits to see whether a normal sync reveals the cause.
 */
const COLLISIONS_BEFORE_PROBE = 3;

export interface SubmissionContext {
  readonly account: AccountKeys;
  readonly network: PaymentAccess;
  readonly sync: AccountSync;
  readonly journal: Journal;
  readonly planner: Planner;
  readonly drafter: Drafter;
  readonly settler: Settler;
  readonly clock: Clock;
}

/**
 * The work that a submission performs.
 *
 * - An `Intent`: build transactions as needed and send them.
 * - `submit`: send a stored transaction.
 * - `resume`: continue a pending payment.
 */
export type SubmissionTask = Intent | "submit" | "resume";

/**
 * Submits one payment from this process and retries until it is in the ledger. The payment's state is stored in the
 * journal. A submission holds only its retry timers and the results of its own proposals.
 */
export class Submission {
  readonly id: string;
  /** The intent used to build transactions. Undefined if the submission can only propose a stored transaction. */
  intent: Intent | undefined;
  /** The latest record. It is undefined until the submission has started. */
  record: PaymentRecord | undefined;
  /** The error that ended the submission. It is set only if the payment record does not explain the failure. */
  failure: { readonly error: unknown } | undefined;
  isAccepted = false;
  hasBuilt = false;
  readonly #context: SubmissionContext;
  readonly #isResumed: boolean;
  readonly #sender: string;
  readonly #steps = new TaskQueue();
  /**
   * Whether a node may have accepted a transaction that can still be confirmed. Once this is true, only the ledger can
   * decide the payment's outcome.
   */
  #mayBeAccepted = false;
  /** The network state that was used for the current intent's most recent transaction. */
  #builtFor: NetworkState | undefined;
  /**
   * The last result code with which a node rejected a still-valid transaction. Once a node has seen a payment, the
   * payment never returns to `prepared`.
   */
  #rejection: string | undefined;
  /**
   * Whether this submission moved the payment to the pending state. If so, it is the only sender of proposals until
   * another submission starts working on the same payment.
   */
  #isOriginator = false;
  #rebuilds = 0;
  /** The device error that stopped a rebuild. A rebuild prompts the user, so only a caller's retry starts another. */
  #deviceFailure: CodedError<string> | undefined;
  #blockedSince: number | undefined;
  #proposals = { of: "", count: 0, collisions: 0, dueAt: 0 };
  #shouldProbe = false;
  #unreadableSince: number | undefined;

  /** @param sender A name for this submission that no other process uses. */
  constructor(context: SubmissionContext, id: string, task: SubmissionTask, sender: string) {
    this.#context = context;
    this.id = id;
    this.intent = typeof task === "object" ? task : undefined;
    this.#isResumed = task === "resume";
    this.#sender = sender;
  }

  get hasEnded(): boolean {
    return this.failure !== undefined || (this.record !== undefined && this.record.state.kind !== "pending");
  }

  get canRebuild(): boolean {
    return this.intent !== undefined && this.#rebuilds < MAX_REBUILDS && this.#deviceFailure === undefined;
  }

  /**
   * Switches to the intent from a caller's retry, so that later rebuilds use its options. The retry must have the same
   * terms.
   */
  retryWith(intent: Intent): void {
    if (intent === this.intent) return;
    this.intent = intent;
    this.#builtFor = undefined;
    this.#rebuilds = 0;
    this.#deviceFailure = undefined;
  }

  /** Applies a new revision of the record. */
  update(record: PaymentRecord): void {
    // If a node has accepted the payment from this process, a rejection in another process does not end the payment.
    if (record.state.kind === "refused" && this.isAccepted) return;
    if (this.record !== undefined && !this.hasEnded) this.record = record;
  }

  /**
   * Performs the next steps of the submission as needed: builds a transaction, proposes it and checks the ledger.
   * Concurrent calls run sequentially.
   *
   * @returns The id of another payment that has to finish first, if there is one.
   * @throws SdkError `OutcomeUnknown` if the ledger has been unreadable for too long, or if a device failure leaves the
   * payment pending before any node is known to have accepted it. The submission can continue after this error.
   */
  step(options: WaitOptions, isEnough: () => boolean): Promise<string | undefined> {
    const isDone = () => this.hasEnded || isEnough() || options.signal?.aborted === true;
    return this.#steps.run(async () => {
      if (isDone()) return undefined;
      const blocker = await this.#obtainTransaction(options.signal);
      if (blocker !== undefined) return blocker;
      // A replacement for a rejected transaction is proposed immediately.
      for (let due = this.#due(); due !== undefined && !isDone(); due = this.#due(due)) {
        await this.#propose(due, options);
      }
      if (!isDone()) await this.#check(options);
      // Otherwise, the caller would wait until the transaction expires.
      if (this.#deviceFailure !== undefined && !this.isAccepted && !isDone())
        throw rebuildFailed(this.#deviceFailure);
      return undefined;
    });
  }

  /**
   * Cancels the submission with `error`. Does nothing if a node may have accepted one of its transactions, or if
   * `isWanted` returns true.
   */
  async cancel(error: unknown, isWanted: () => boolean): Promise<void> {
    if (this.#mayBeAccepted || this.#isResumed) return;
    await this.#steps.run(async () => {
      if (this.hasEnded || isWanted()) return;
      if (this.record === undefined) this.failure = { error };
      else await this.#withdraw(error);
    });
  }

  /**
   * Starts the submission, or builds a replacement if all of its transactions have failed. Returns the id of another
   * payment that has to finish first, if there is one.
   */
  async #obtainTransaction(signal: AbortSignal | undefined): Promise<string | undefined> {
    const { record } = this;
    if (record !== undefined && (this.#newest() !== undefined || !this.canRebuild)) return undefined;
    try {
      if (record === undefined) {
        const blocker = await this.#start(signal);
        this.#isOriginator =
          this.record?.state.kind === "pending" && this.record.state.sender === this.#sender;
        return blocker;
      }
      if (liveAttempts(record).length === 0) this.#mayBeAccepted = false;
      const blocker = await this.#draft("rebuilt", signal);
      if (blocker === undefined && record.attempts.at(-1)?.failure === "outputTaken") this.#rebuilds++;
      return blocker;
    } catch (error) {
      if (signal?.aborted && error === signal.reason) return undefined;
      if (record !== undefined) {
        this.#rebuilds = MAX_REBUILDS;
        const verdict = { failures: new Map() };
        // If the store fails here, the next check applies the event again.
        await this.#apply({ type: "observed", terms: record.terms, verdict, canRebuild: false }).catch(
          () => {},
        );
      }
      if (record === undefined || this.record?.state.kind === "void") this.failure = { error };
      return undefined;
    }
  }

  async #start(signal: AbortSignal | undefined): Promise<string | undefined> {
    const { account, journal, planner, sync } = this.#context;
    const { intent } = this;
    const stored = journal.open.get(this.id);
    if (this.#isResumed) {
      this.record = stored ?? (await journal.read(this.id));
      return undefined;
    }
    if (stored?.state.kind === "refused") this.#rejection = stored.state.result;
    const isPending = stored?.state.kind === "pending";
    const isUsable =
      intent !== undefined &&
      stored?.state.kind === "prepared" &&
      hasRequestedMemos(stored, intent, account) &&
      satisfiesIntent(stored, intent, sync.source.outputs, (input) => planner.isReserved(input, this.id));
    if (intent !== undefined && !isPending && !isUsable) return this.#draft("started", signal);
    this.record = await journal.apply(this.id, {
      type: "submitted",
      sender: this.#sender,
      ...(intent && { terms: intent.terms }),
    });
    return undefined;
  }

  async #draft(type: "started" | "rebuilt", signal: AbortSignal | undefined): Promise<string | undefined> {
    if (this.intent === undefined) return undefined;
    const draft = await this.#context.drafter.draft(this.intent, { type, sender: this.#sender }, signal);
    if ("blocker" in draft) return draft.blocker;
    // Keep the final record if the journal reported the outcome while the draft was being built. A journal without a
    // store forgets a payment once it has ended.
    if (!this.hasEnded) this.record = draft.record;
    this.#builtFor = draft.network ?? this.#builtFor;
    this.hasBuilt ||= draft.network !== undefined;
    return undefined;
  }

  /** Returns the newest transaction if it is signed and can still be included in a block. */
  #newest(): { readonly id: string; readonly built: PreparedPayment } | undefined {
    const attempt = this.record?.attempts.at(-1);
    if (attempt === undefined || attempt.failure !== undefined || !("tx" in attempt.built)) return undefined;
    return { id: attempt.id, built: attempt.built };
  }

  /**
   * Returns the id of the transaction (attempt) that is due to be proposed, or undefined if there is none. The id
   * passed as `previous` is never returned.
   */
  #due(previous?: string): string | undefined {
    const id = this.#newest()?.id;
    if (id === undefined || id === previous) return undefined;
    if (id === this.#proposals.of) return this.#context.clock.now() >= this.#proposals.dueAt ? id : undefined;
    this.#proposals = { of: id, count: 0, collisions: 0, dueAt: Number.NEGATIVE_INFINITY };
    return id;
  }

  async #propose(attemptId: string, options: WaitOptions): Promise<void> {
    const { signal, onRetry, resubmitInterval = RESUBMIT_INTERVAL_MS } = options;
    const { network, clock } = this.#context;
    const state = this.record?.state;
    if (state?.kind === "pending" && state.sender !== undefined && state.sender !== this.#sender) {
      // Once this event is stored, the submission that started the payment can no longer conclude that nothing was
      // sent.
      await this.#apply({ type: "joined", sender: this.#sender }).catch((error: unknown) => onRetry?.(error));
    }
    const attempt = this.#newest();
    const current = this.record?.state;
    const isAllowed = current?.kind === "pending" && (current.sender ?? this.#sender) === this.#sender;
    if (!isAllowed || attempt?.id !== attemptId) return;

    const proposals = this.#proposals;
    const response = await propose(network, attempt.built.tx, { attempt: proposals.count++, signal });
    const backoff = growingPause(proposals.count, FIRST_BACKOFF_MS, resubmitInterval);
    proposals.dueAt = clock.now() + (response.kind === "accepted" ? resubmitInterval : backoff);
    if (response.kind === "rejected") return this.#handleRejection(response, options);
    if (response.kind !== "unreached") this.#mayBeAccepted = true;
    else if (!signal?.aborted) await this.#withdraw(response.error);
    if (response.kind === "accepted") this.isAccepted = true;
    if (response.kind === "outputExists")
      this.#shouldProbe = ++proposals.collisions >= COLLISIONS_BEFORE_PROBE;
    if ("error" in response && !this.hasEnded && !signal?.aborted) onRetry?.(response.error);
  }

  /**
   * Handles a node's rejection. Rebuilds the transaction if the network's rules have changed. Otherwise, fails the
   * submission if that is safe.
   */
  async #handleRejection({ result, message }: Rejection, options: WaitOptions): Promise<void> {
    const { onRetry, signal } = options;
    this.#rejection = result;
    const rejectedId = this.#newest()?.id;
    let error: unknown = rejected(result, message);
    try {
      if (this.canRebuild && (await abortable(this.#isOutdated(result), signal))) {
        await this.#draft("rebuilt", signal);
        if (this.#newest()?.id !== rejectedId) {
          this.#rebuilds++;
          return;
        }
      }
    } catch (cause) {
      if (signal?.aborted) return;
      error = cause;
      if (cause instanceof CodedError && cause.code.startsWith("Device")) this.#deviceFailure = cause;
    }
    if (this.#waitsForChange(error)) return onRetry?.(error);
    // Check the ledger first, because nodes also reject a transaction that landed long ago.
    if (!this.#mayBeAccepted) await this.#check({ ...options, onRetry: () => {} }).catch(() => {});
    await this.#withdraw(error, rejectedId);
    // The process that started the payment may have recorded the same rejection.
    if (!this.#isOriginator) await this.#context.journal.find(this.id).catch(() => {});
    if (!this.hasEnded) onRetry?.(error);
  }

  /**
   * Returns whether to retry a failed rebuild later. A retry may succeed if another payment's change provides the
   * missing funds.
   */
  #waitsForChange(error: unknown): boolean {
    const { drafter, clock } = this.#context;
    if (this.intent === undefined || drafter.blockerOf(this.intent, error) === undefined) return false;
    this.#blockedSince ??= clock.now();
    return clock.now() - this.#blockedSince < CHANGE_TIMEOUT_MS;
  }

  async #isOutdated(result: string): Promise<boolean> {
    const before = this.#builtFor;
    if (before === undefined || result.startsWith("TombstoneBlock")) return true;
    const { blockVersion, minimumFees } = await this.#context.network.networkState();
    return (
      blockVersion !== before.blockVersion ||
      minimumFees.size !== before.minimumFees.size ||
      [...minimumFees].some(([tokenId, fee]) => before.minimumFees.get(tokenId) !== fee)
    );
  }

  /**
   * Withdraws the payment and fails the submission with `error`. Does nothing if a node is known to have accepted the
   * payment. The journal decides whether the withdrawal is allowed.
   */
  async #withdraw(error: unknown, rejectedId?: string): Promise<void> {
    // Once a node has accepted the payment, the call has returned, so the caller would not learn of the failure.
    if (this.#mayBeAccepted || this.isAccepted || this.hasEnded || !this.#isOriginator) return;
    // The node that rejected the transaction may still have forwarded it. In that case, a retry without an idempotency
    // key would pay twice, so the submission retries by itself. It cannot do that after a device failure.
    const isRetryUnsafe = this.intent?.hasGeneratedId === true && this.#rejection !== undefined;
    if (isRetryUnsafe && error instanceof CodedError && error.retryable && error !== this.#deviceFailure)
      return;
    // To recover from a failed rebuild, the caller would reconnect the device or change an option such as `maxFee`, and
    // retry. That retry could also pay twice.
    const cause = error instanceof SdkError ? error : this.#deviceFailure;
    if (isRetryUnsafe && cause !== undefined && cause.code !== "Rejected") error = rebuildFailed(cause);
    try {
      const { kind } = (
        await this.#apply({ type: "withdrawn", sender: this.#sender, result: this.#rejection, rejectedId })
      ).state;
      if (kind === "prepared" || kind === "refused") this.failure = { error };
    } catch (cause) {
      // The journal still lists the payment as pending, so it will be proposed again.
      this.failure = { error: outcomeUnknown("the wallet's store is unavailable", cause) };
    }
  }

  async #check({ onRetry, signal }: WaitOptions): Promise<void> {
    const { sync, settler, clock } = this.#context;
    try {
      await sync.syncLedger(signal && { signal });
      if (this.record === undefined || this.hasEnded) return;
      const options = { canRebuild: this.canRebuild, probes: this.#shouldProbe };
      const before = this.record;
      const { record } = await abortable(settler.settle(before, options), signal);
      if (this.record === before) this.record = record;
      this.#shouldProbe = false;
      this.#unreadableSince = undefined;
    } catch (error) {
      if (signal?.aborted) return;
      this.#unreadableSince ??= clock.now();
      const isPermanent = error instanceof SdkError && !error.retryable;
      if (isPermanent || clock.now() - this.#unreadableSince >= READ_TIMEOUT_MS) {
        throw outcomeUnknown("the ledger cannot be read", error);
      }
      onRetry?.(error);
    }
  }

  async #apply(event: PaymentEvent): Promise<PaymentRecord> {
    const record = await this.#context.journal.apply(this.id, event);
    this.update(record);
    return record;
  }
}

function rebuildFailed(cause: CodedError<string>): SdkError {
  return outcomeUnknown(`a node rejected the transaction, and rebuilding it failed (${cause.code})`, cause);
}
