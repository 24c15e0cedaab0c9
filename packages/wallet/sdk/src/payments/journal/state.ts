/** The payment state machine. See docs/internals/adr/0007 for a diagram and the reasoning behind each transition. */

import { assertInvariant } from "@mobilecoin-ts/runtime/internal";
import type { BlockIndex, TxOut } from "@mobilecoin-ts/transaction";
import { SdkError } from "../../error.ts";
import {
  beingCancelled,
  discarded,
  discardedDuringCall,
  discardedWhileWaiting,
  expired,
  interrupted,
  keyBarred,
  keyCancelled,
  keyContested,
  keyReused,
  keyStoredWithOtherTerms,
  notSendable,
  outputTaken,
  paymentStopped,
  spentByAnother,
} from "../model/errors.ts";
import type { PaymentOutcome } from "../model/outcome.ts";
import type { RecordedOutput } from "../model/outputs.ts";
import { canonicalTerms, type NamedTerms, type PaymentTerms, type RepeatOptions } from "../model/terms.ts";
import type { Attempt, AttemptFailure, AttemptSummary } from "./attempt.ts";
import { recordAttempts } from "./attempt-history.ts";

/**
 * The reason why a payment can never be included in a block. `outputTaken` means that another transaction used the
 * public key of one of the payment's outputs. `keyReused` means that the idempotency key was used for a payment with
 * different terms. `interrupted` means that the call to `pay` or its process ended before it had stored a transaction.
 */
export type VoidReason = "expired" | "inputSpent" | "discarded" | "outputTaken" | "keyReused" | "interrupted";

export type PaymentState =
  /** No payment is stored yet. The store has a record in this state only to hold a `cancelRequest`, `discards` or `revision`. */
  | { readonly kind: "new" }
  /**
   * A call to `pay` is waiting for another payment's change. `ticket` identifies this wait, so that a build which
   * finishes after the wait has ended is not stored. For `leaseEnd`, see submit/leases.ts.
   */
  | { readonly kind: "waiting"; readonly ticket: string; readonly leaseEnd: bigint }
  | { readonly kind: "unsigned" }
  | { readonly kind: "prepared" }
  /**
   * The payment is being submitted. `sender` identifies the submission that is proposing it. It is undefined if another
   * submission may also have proposed a transaction that can still be confirmed.
   */
  | { readonly kind: "pending"; readonly sender: string | undefined }
  | { readonly kind: "refused"; readonly result: string }
  /**
   * The wallet has stopped proposing the payment. However, a copy of its transaction exists outside the wallet and can
   * still be included in a block.
   */
  | { readonly kind: "abandoned" }
  | { readonly kind: "undecided" }
  /** `isCancelled` means that the other payment of the reason `keyReused` is a cancellation. */
  | { readonly kind: "void"; readonly reason: VoidReason; readonly isCancelled?: true }
  | {
      readonly kind: "paid";
      readonly blockIndex: BlockIndex;
      readonly outputs: readonly RecordedOutput[];
      /** The public key of the lock, if the transaction was built elsewhere. */
      readonly lock?: Uint8Array | undefined;
      /** The fee that the lock's memo records. */
      readonly fee?: bigint | undefined;
    };

/** A payment together with the transactions of its current attempts. */
export interface PaymentRecord extends PaymentSummary {
  readonly attempts: readonly Attempt[];
}

/** Everything that the journal stores about one payment, except for its transactions. */
export interface PaymentSummary extends NamedTerms {
  readonly state: PaymentState;
  /**
   * The transactions built for this payment, oldest first. Failed ones are dropped when a new one is added. A paid
   * record keeps only the confirmed transaction.
   */
  readonly attempts: readonly AttemptSummary[];
  /** The current attempts and those that were dropped from `attempts`, oldest first. */
  readonly allAttempts: readonly AttemptSummary[];
  /**
   * The first lock generation that may still be free. A generation numbers one of the payment's possible lock outputs
   * (see lock.ts). Undefined if the payment has no lock.
   */
  readonly generation: number | undefined;
  /**
   * Whether a third party has used one of this payment's output keys. If so, later transactions use random keys for the
   * required outputs.
   */
  readonly hasCollided: boolean;
  /** The number of times that a caller has discarded or cancelled the payment, even if it had already stopped. */
  readonly discards: number;
  /**
   * The caller's request to cancel the payment. While it is set, the payment is never in a state from which it is sent. A
   * new request clears `stopped` once no transaction can land. Only a payment in the ledger clears `barred`.
   */
  readonly cancelRequest?: "stopped" | "barred" | undefined;
  /** Whether the payment was discarded while it was waiting for change, and has not been reopened since. */
  readonly isWaitDiscarded: boolean;
  /** Milliseconds since the Unix epoch. */
  readonly createdAt: bigint;
  /** The record's revision number, which increases with every change to a field other than `discards`. */
  readonly revision: number;
}

/**
 * The result of checking a payment against the ledger. The result is permanent, so it also applies to any later
 * revision of the payment's record.
 */
export interface Verdict {
  readonly paid?: {
    readonly blockIndex: BlockIndex;
    readonly outputs: readonly RecordedOutput[];
    /** The id of the confirmed attempt, or undefined if the transaction was built elsewhere. */
    readonly attemptId: string | undefined;
    readonly lock?: Uint8Array;
    readonly fee?: bigint | undefined;
  };
  /** The failure reason of each failed attempt, keyed by attempt id. */
  readonly failures: ReadonlyMap<string, AttemptFailure>;
  /**
   * The idempotency key conflict, if any. A conflict means that the ledger contains the key's lock output, and this
   * account may have created it. However, the transaction that created it did not make the requested payment. `cancelled`
   * is the kind of reuse in which that transaction is a cancellation.
   */
  readonly key?: "reused" | "cancelled" | "contested";
  /** The third-party outputs that have taken this payment's first lock keys, one per lock generation. */
  readonly skipped?: readonly TxOut[];
  /**
   * Whether the payment's legacy lock (see `legacyLockOf`) is free, as far as the wallet knows. False if the payment
   * has no legacy lock.
   */
  readonly isLegacyLockFree?: boolean;
}

interface NewAttempt {
  readonly terms: PaymentTerms;
  readonly attempt: Attempt;
  readonly generation: number | undefined;
}

/** Identifies the stored transaction that a call to `prepare` replaces. */
export interface Outdated {
  /** The id of an attempt that has to be replaced if it is still the newest attempt. */
  readonly outdatedId?: string | undefined;
  /** Whether to replace that attempt even if the payment is pending, because no node can accept it. */
  readonly replacesPending?: boolean;
}

export type PaymentEvent =
  /** A caller requested the payment, which needs the change of a pending payment. */
  | {
      readonly type: "queued";
      readonly terms: PaymentTerms;
      readonly ticket: string;
      readonly leaseEnd: bigint;
    }
  | { readonly type: "renewed"; readonly ticket: string; readonly leaseEnd: bigint }
  /** A wait ended without a transaction. With `leaseEnd`, the event applies only if that lease was not renewed. */
  | { readonly type: "interrupted"; readonly ticket: string; readonly leaseEnd?: bigint }
  /** A caller requested that a transaction be built but not proposed yet. */
  | ({ readonly type: "prepared" } & Outdated & NewAttempt)
  /** A caller requested the payment, and its transaction is about to be proposed. It has a `ticket` if it waited. */
  | ({ readonly type: "started"; readonly sender: string; readonly ticket?: string | undefined } & NewAttempt)
  /**
   * A submission replaced a pending payment's transaction. Unlike `started`, this event never reopens a void payment.
   */
  | ({ readonly type: "rebuilt"; readonly sender: string } & NewAttempt)
  /** A caller supplied a transaction that was built elsewhere. */
  | { readonly type: "adopted"; readonly attempt: Attempt; readonly isSent: boolean }
  | { readonly type: "signed"; readonly unsignedId: string; readonly attempt: Attempt }
  /** The newest transaction is about to be handed to the caller. */
  | { readonly type: "exported" }
  /**
   * A caller requested that a stored transaction be proposed: `attemptId`, or by default the newest. A call that has
   * waited has a `ticket`, and can only join the call that took over its wait.
   */
  | {
      readonly type: "submitted";
      readonly sender: string;
      readonly ticket?: string | undefined;
      readonly terms?: PaymentTerms;
      readonly attemptId?: string | undefined;
    }
  /** A submission is about to propose a payment that another submission started. */
  | { readonly type: "joined"; readonly sender: string }
  /** No node accepted this submission's proposals. If a node was reached, `result` is its rejection code. */
  | {
      readonly type: "withdrawn";
      readonly sender: string;
      readonly result: string | undefined;
      readonly rejectedId?: string | undefined;
    }
  | { readonly type: "discarded" }
  /** Raises the revision, so that a call that has lost the lock must repeat its check. See calls/check-lock.ts. */
  | { readonly type: "fenced" }
  /**
   * A chat member has a new address. The event applies only if the payment has the terms `from` and none of its transactions
   * can land. It keeps the lock's generation, so later transactions conflict with any that another device has built.
   */
  | { readonly type: "redirected"; readonly from: PaymentTerms; readonly to: PaymentTerms }
  /** A caller wants the payment cancelled, so the wallet stops sending it. `isFinal` also rejects all later requests. */
  | { readonly type: "cancelRequested"; readonly isFinal: boolean }
  /**
   * The payment was checked against the ledger. If `canRebuild` is set, a pending payment stays open as long as a new
   * transaction could complete it.
   */
  | {
      readonly type: "observed";
      readonly terms: PaymentTerms;
      readonly verdict: Verdict;
      readonly canRebuild: boolean;
    };

export function newRecord(
  { id, terms, keyImage, hasGeneratedId, cancels }: NamedTerms,
  createdAt: bigint,
): PaymentRecord {
  const state = { kind: "new" } as const;
  return {
    id,
    terms,
    keyImage,
    hasGeneratedId,
    cancels,
    state,
    attempts: [],
    allAttempts: [],
    generation: undefined,
    hasCollided: false,
    discards: 0,
    isWaitDiscarded: false,
    createdAt,
    revision: 0,
  };
}

/** Returns a key's stored payment, or else a `new` record for `payment` that keeps the key's cancel request. */
export function resolveRecord(
  stored: PaymentRecord | undefined,
  payment: NamedTerms,
  now: bigint,
): PaymentRecord {
  if (stored === undefined) return newRecord(payment, now);
  const { state, cancelRequest, discards, revision } = stored;
  return state.kind === "new" ? { ...newRecord(payment, now), cancelRequest, discards, revision } : stored;
}

/**
 * Applies an event to a payment record and returns the new record. Returns the same object if the event changes
 * nothing.
 *
 * @throws SdkError `IdempotencyKeyReused` if the event has different terms. `InvalidPayment` if the event discards a
 * payment that was submitted, or submits an attempt that cannot be sent. Any error from `requireNotStopped` or
 * `requireNotDiscarded` for the call that causes the event.
 */
export function transition(
  record: PaymentRecord,
  event: PaymentEvent,
  call: RepeatOptions = {},
): PaymentRecord {
  if (event.type === "fenced")
    return record.state.kind === "paid" ? record : { ...record, revision: record.revision + 1 };
  if (isRequest(record, event)) requireNotStopped(record, call);
  requireNotDiscarded(record, call);
  if ("terms" in event) requireSameTerms(record, event.terms);
  const changes = changesOf(record, event);
  const isDiscard = event.type === "discarded";
  // A repeated stop also counts, because it has to end the calls that started since the previous one.
  const isStop =
    event.type === "cancelRequested" && record.state.kind !== "paid" && record.cancelRequest !== "barred";
  const discards = record.discards + Number(isDiscard || isStop);
  if (changes === undefined) return discards === record.discards ? record : { ...record, discards };
  const { state = record.state, attempts = record.attempts } = changes;
  const isStopped = state.kind === "void" || state.kind === "abandoned" || state.kind === "undecided";
  const isWaitDiscarded = isDiscard ? record.state.kind === "waiting" : record.isWaitDiscarded && isStopped;
  const wasPending = record.state.kind === "pending";
  const allAttempts = recordAttempts(record.allAttempts, record.attempts, attempts, wasPending);
  const cancelRequest = changes.cancelRequest ?? (isStopped ? record.cancelRequest : undefined);
  const revision = record.revision + 1;
  const next = { ...record, ...changes, allAttempts, discards, cancelRequest, isWaitDiscarded, revision };
  assertChange(record, next);
  return next;
}

/**
 * Throws unless a change preserves the journal's invariants. They constrain only the change, so they hold for any stored
 * record and any event. Two open payments may share an input, for example if one was adopted, and a retry can reopen a void
 * payment, so neither has a rule.
 */
export function assertChange(before: PaymentRecord, after: PaymentRecord): void {
  assertInvariant(before.state.kind !== "paid", "a paid payment never changes");
  assertInvariant(
    (after.generation ?? -1) >= (before.generation ?? -1),
    "a lock's generation never decreases",
  );
  if (after.cancelRequest !== undefined)
    assertInvariant(!isOpen(after) || after.state.kind === "abandoned", "a stopped payment is not sent");

  if (after.terms !== before.terms && findOutcome(before) === "unknown") {
    // A retry may change the subaddress, and a cancellation may change its token.
    const { tokenId, changeSubaddress } = before.terms;
    assertInvariant(
      canonicalTerms({ ...after.terms, tokenId, changeSubaddress }) === canonicalTerms(before.terms),
      "payees and amounts never change while a payment can land",
    );
  }

  if (after.state.kind === "paid") return;
  for (const { id, isExposed } of liveAttempts(before)) {
    if (!isExposed && before.state.kind !== "pending") continue;
    // Signing changes an attempt's id, and an identical rebuild repeats it.
    const kept = after.attempts.filter((attempt) => attempt.id === id || attempt.unsignedId === id);
    assertInvariant(kept.length > 0, "a transaction that can land stays in the journal");
    if (kept.some(({ failure }) => failure !== undefined)) continue;
    assertInvariant(isOpen(after), "a payment stays open while its transaction can land");
    if (isExposed)
      assertInvariant(
        kept.some((attempt) => attempt.isExposed || attempt.unsignedId === id),
        "an exposed transaction stays exposed",
      );
  }
}

/** Returns whether an event can reopen a payment that the wallet is not sending. */
function isRequest({ state }: PaymentRecord, { type }: PaymentEvent): boolean {
  if (type === "adopted") return state.kind === "new";
  return type === "queued" || type === "prepared" || type === "started" || type === "submitted";
}

type Changes = Partial<PaymentRecord> | undefined;

function changesOf(record: PaymentRecord, event: Exclude<PaymentEvent, { type: "fenced" }>): Changes {
  const { state, attempts } = record;
  if (state.kind === "paid" && event.type !== "discarded") return undefined;
  switch (event.type) {
    case "queued": {
      if (state.kind === "pending" || state.kind === "waiting") return undefined;
      const { terms, ticket, leaseEnd } = event;
      const earlier = liveAttempts(record).filter(({ isExposed }) => isExposed);
      return { terms, state: { kind: "waiting", ticket, leaseEnd }, attempts: earlier };
    }
    case "renewed": {
      const { ticket, leaseEnd } = event;
      return holdsTicket(record, ticket) ? { state: { kind: "waiting", ticket, leaseEnd } } : undefined;
    }
    case "interrupted":
      if (state.kind !== "waiting" || state.ticket !== event.ticket) return undefined;
      return (event.leaseEnd ?? state.leaseEnd) === state.leaseEnd
        ? discard(record, "interrupted")
        : undefined;
    case "prepared": {
      if (!needsTransaction(record, event)) return undefined;
      return withAttempt(record, event, { kind: "tx" in event.attempt.built ? "prepared" : "unsigned" });
    }
    case "rebuilt":
      return state.kind === "pending"
        ? withAttempt(record, event, pendingFor(record, event.sender))
        : undefined;
    case "started":
      if (event.ticket !== undefined && !holdsTicket(record, event.ticket)) return undefined;
      return withAttempt(record, event, pendingFor(record, event.sender));
    case "adopted": {
      if (state.kind !== "new") return undefined;
      return {
        state: event.isSent ? { kind: "pending", sender: undefined } : { kind: "prepared" },
        attempts: [event.attempt],
      };
    }
    case "signed": {
      const unsigned = liveAttempts(record).find(({ id }) => id === event.unsignedId);
      if (!acceptsSignature(record) || unsigned === undefined) return undefined;
      const { id: unsignedId, changeSubaddress, requestedTombstone } = unsigned;
      const signed = {
        ...event.attempt,
        changeSubaddress,
        isSignedOffline: true,
        requestedTombstone,
        unsignedId,
      };
      // The signed attempt becomes the newest, because only the newest is proposed.
      return {
        state: { kind: "prepared" },
        terms: { ...record.terms, changeSubaddress },
        attempts: [...attempts.filter((other) => other !== unsigned), signed],
      };
    }
    case "exported":
      return liveAttempts(record).every(({ isExposed }) => isExposed)
        ? undefined
        : { attempts: exposed(attempts) };
    case "submitted":
      if (event.attemptId !== undefined) return submitAttempt(record, event.attemptId, event.sender);
      if (event.ticket === undefined && (state.kind === "prepared" || state.kind === "refused")) {
        return { state: { kind: "pending", sender: event.sender } };
      }
      return joined(state, event.sender);
    case "joined":
      return joined(state, event.sender);
    case "withdrawn": {
      // Any submission may set the `refused` state, because that state does not guarantee an outcome. The only
      // condition is that the rejected transaction is the payment's newest.
      const isRejected = event.rejectedId !== undefined && event.rejectedId === attempts.at(-1)?.id;
      if (state.kind !== "pending" || (state.sender !== event.sender && !isRejected)) return undefined;
      if (event.result === undefined) return { state: { kind: "prepared" } };
      // A node that reports a rejection may still have forwarded the transaction.
      return { state: { kind: "refused", result: event.result }, attempts: exposed(attempts) };
    }
    case "discarded":
      return discard(record, "discarded");
    case "redirected":
      return redirect(record, event);
    case "cancelRequested": {
      const cancelRequest = event.isFinal ? "barred" : (record.cancelRequest ?? "stopped");
      // A sweep in its merges or a saved call has fixed its terms, so it becomes a payment that the caller can inspect and cancel.
      if (state.kind === "new" && record.terms.amount > 0n)
        return { state: { kind: "void", reason: "discarded" }, cancelRequest };
      return cancelRequest === record.cancelRequest ? undefined : { ...stopSending(record), cancelRequest };
    }
    case "observed":
      return observe(record, event);
  }
}

function withAttempt(
  record: PaymentRecord,
  { terms, attempt, generation }: NewAttempt,
  state: PaymentState,
): Changes {
  const live = liveAttempts(record);
  // A transaction that never left the wallet can simply be deleted.
  const earlier = record.state.kind === "pending" ? exposed(live) : live.filter(({ isExposed }) => isExposed);
  return {
    terms,
    state,
    attempts: [...earlier, { ...attempt, changeSubaddress: terms.changeSubaddress }],
    generation: laterOf(record.generation, generation),
  };
}

function pendingFor(record: PaymentRecord, sender: string): PaymentState {
  const { state } = record;
  const isShared = state.kind === "pending" && state.sender !== sender && liveAttempts(record).length > 0;
  return { kind: "pending", sender: isShared ? undefined : sender };
}

function joined(state: PaymentState, sender: string): Changes {
  if (state.kind !== "pending" || state.sender === undefined || state.sender === sender) return undefined;
  return { state: { kind: "pending", sender: undefined } };
}

/** Makes an attempt the newest, because only the newest is proposed. All live attempts conflict with each other. */
function submitAttempt(record: PaymentRecord, attemptId: string, sender: string): Changes {
  const attempt = requireSendable(record, attemptId);
  if (record.state.kind === "pending") return joined(record.state, sender);
  return {
    state: { kind: "pending", sender },
    terms: { ...record.terms, changeSubaddress: attempt.changeSubaddress },
    attempts: [...record.attempts.filter((other) => other !== attempt), attempt],
  };
}

/** Returns an attempt of an unpaid payment. @throws SdkError `InvalidPayment` if it cannot be submitted. */
export function requireSendable(record: PaymentRecord, attemptId: string): Attempt {
  const attempt = liveAttempts(record).find(({ id }) => id === attemptId);
  if (attempt === undefined)
    throw notSendable("the attempt has failed, was deleted or belongs to another payment");
  if (!("tx" in attempt.built)) throw notSendable("the attempt is not signed");
  const { kind } = record.state;
  if (kind === "waiting" || (kind === "pending" && attempt !== record.attempts.at(-1))) throw notSendable();
  return attempt;
}

/** Returns whether a payment can take the signature of a live attempt, because it has no usable signed transaction. */
export function acceptsSignature({ state, attempts, discards }: PaymentRecord): boolean {
  // A payment is also abandoned, without anyone asking for it, when its newest attempt fails before an older one.
  if (state.kind === "abandoned") return discards === 0 && attempts.at(-1)?.failure !== undefined;
  return state.kind === "unsigned" || state.kind === "refused";
}

/**
 * Returns whether a repeated call must leave a payment alone, because it was discarded after the original call started.
 * If a new call has sent the payment since, the repeated call reports that outcome like any concurrent call.
 */
export function isDiscardedSince({ state, discards }: PaymentSummary, call: RepeatOptions): boolean {
  if (state.kind === "pending" || state.kind === "paid") return false;
  return discards > (call.discardsAtStart ?? discards);
}

/** Checks that a call may reopen a payment. @throws SdkError `UnknownPayment` if `isDiscardedSince` is true. */
export function requireNotDiscarded(record: PaymentSummary, call: RepeatOptions): void {
  if (isDiscardedSince(record, call))
    throw record.isWaitDiscarded ? discardedWhileWaiting() : discardedDuringCall();
}

/** Returns whether a cancel request forbids a call to build or send the payment. */
export function isStoppedFor(record: PaymentSummary, call: RepeatOptions): boolean {
  if (record.cancelRequest === undefined) return false;
  if (record.cancelRequest === "barred") return true;
  return findOutcome(record) === "unknown" || isDiscardedSince(record, call);
}

/** Checks that a call may build or send a payment. Throws the result of `explainStop` if `isStoppedFor` is true. */
export function requireNotStopped(record: PaymentSummary, call: RepeatOptions): void {
  if (isStoppedFor(record, call)) throw explainStop(record);
}

/** Returns the error for a call that a cancel request rejects or ends. It is never retryable. */
export function explainStop(record: PaymentSummary): SdkError {
  if (isCancelled(record)) return keyCancelled();
  if (findOutcome(record) === "unknown") return beingCancelled();
  return record.cancelRequest === "barred" ? keyBarred() : paymentStopped();
}

/** Returns whether a payment is still in the wait that `ticket` identifies. */
export function holdsTicket({ state }: PaymentRecord, ticket: string): boolean {
  return state.kind === "waiting" && state.ticket === ticket;
}

function stopSending(record: PaymentRecord): Changes {
  const { state, attempts } = record;
  if (state.kind !== "pending" && state.kind !== "refused") return discard(record, "discarded");
  return { state: { kind: "abandoned" }, attempts: exposed(attempts) };
}

function discard(record: PaymentRecord, reason: "discarded" | "interrupted"): Changes {
  const { kind } = record.state;
  if (kind === "pending" || kind === "refused" || kind === "paid") {
    throw new SdkError("InvalidPayment", "cannot discard this payment: it may already have been submitted", {
      data: { reason: "wrongState" },
    });
  }
  if (kind !== "prepared" && kind !== "unsigned" && kind !== "waiting") return undefined;
  if (liveAttempts(record).some(({ isExposed }) => isExposed)) return { state: { kind: "abandoned" } };
  // The payment becomes void because the only copy of its transaction is deleted here.
  return { state: { kind: "void", reason }, attempts: [] };
}

function redirect(record: PaymentRecord, { from, to }: PaymentEvent & { type: "redirected" }): Changes {
  const { state } = record;
  if (canonicalTerms(record.terms) !== canonicalTerms(from)) return undefined;
  if (findOutcome(record) !== "unpaid") return undefined;
  if (state.kind === "void" && state.reason === "keyReused") return undefined;
  // A transaction that has never left the wallet is deleted.
  return {
    terms: to,
    state: state.kind === "void" ? state : { kind: "void", reason: "discarded" },
    attempts: [],
  };
}

function observe(
  record: PaymentRecord,
  { terms, verdict, canRebuild }: PaymentEvent & { type: "observed" },
): Changes {
  const { paid, failures, key } = verdict;
  if (paid !== undefined) {
    const { blockIndex, outputs, attemptId, lock } = paid;
    const attempts = record.attempts.filter(({ id }) => id === attemptId);
    // Use the change subaddress of the transaction that landed, because a retry may have specified a different
    // subaddress. The same applies to the token of a cancellation.
    const landed = attempts[0] && {
      ...record.terms,
      changeSubaddress: attempts[0].changeSubaddress,
      tokenId: record.cancels === undefined ? record.terms.tokenId : attempts[0].feeTokenId,
    };
    return {
      state: { kind: "paid", blockIndex, outputs, lock, fee: paid.fee },
      attempts,
      terms: landed ?? terms,
    };
  }
  // A recovery scan can show that the output which holds a contested lock was forged.
  const isLockSkipped = (verdict.skipped?.length ?? 0) > (record.generation ?? 0);
  const isDecided =
    record.state.kind === "undecided" && (key === undefined ? isLockSkipped : key !== "contested");
  // A payment that has already failed also records its cancellation, which rules out a retry on any device.
  const isNewlyCancelled = key === "cancelled" && record.state.kind !== "new" && !isCancelled(record);
  if (!isOpen(record) && !isDecided && !isNewlyCancelled) return undefined;
  const attempts = record.attempts.map((attempt) => {
    const failure = attempt.failure ?? failures.get(attempt.id);
    return failure === attempt.failure ? attempt : { ...attempt, failure };
  });
  const reasons = attempts.map(({ failure }) => failure);
  const changes = {
    attempts,
    generation: laterOf(record.generation, verdict.skipped?.length),
    hasCollided: record.hasCollided || reasons.includes("outputTaken"),
  };
  const progress = attempts.every((attempt, i) => attempt === record.attempts[i]) ? undefined : changes;
  if (isNewlyCancelled && !(isOpen(record) && reasons.includes(undefined)))
    return { ...changes, state: { kind: "void", reason: "keyReused", isCancelled: true } };
  // Only the newest attempt is ever proposed.
  const newest = reasons.at(-1);
  if (newest === undefined || record.state.kind === "waiting") return progress;
  const isRepairable = newest !== "expired" && key === undefined && canRebuild;
  if (isRepairable && record.state.kind === "pending") return progress;
  if (reasons.includes(undefined)) {
    return record.state.kind === "abandoned" ? progress : { ...changes, state: { kind: "abandoned" } };
  }
  if (key === "contested") return { ...changes, state: { kind: "undecided" } };
  return { ...changes, state: { kind: "void", reason: key === "reused" ? "keyReused" : newest } };
}

/** Checks that a record has these terms. @throws SdkError `IdempotencyKeyReused` if its terms differ. */
export function requireSameTerms(record: PaymentRecord, terms: PaymentTerms): void {
  if (acceptsTerms(record, terms)) return;
  throw record.state.kind === "paid" ? keyReused({ outcome: "unknown" }) : keyStoredWithOtherTerms();
}

/** Returns whether a request with these terms may use a record's key. */
export function acceptsTerms(record: PaymentRecord, terms: PaymentTerms): boolean {
  // All cancellations of a key take the same lock, so a retry may pay the fee in another token.
  const stored = record.cancels === undefined ? record.terms : { ...record.terms, tokenId: terms.tokenId };
  // The SDK derives a swap's id from the offer's input, and a maker may offer that input again at a different price.
  const isReplaceable = record.state.kind === "void" && record.keyImage !== undefined;
  // A payment that failed before it had a transaction leaves its key unused, whether or not it had to wait first.
  const isUnused =
    record.state.kind === "void" && record.state.reason === "interrupted" && record.generation === undefined;
  return isReplaceable || isUnused || canonicalTerms(stored) === canonicalTerms(terms);
}

/** Returns whether a record's transactions have landed or still can. For the outcome of its key, see `decideOutcome`. */
export function findOutcome({ state, attempts }: Pick<PaymentSummary, "state" | "attempts">): PaymentOutcome {
  switch (state.kind) {
    case "paid":
      return "paid";
    case "new":
    case "void":
      return "unpaid";
    case "prepared":
    case "unsigned":
      // Anyone who has a copy of a transaction can submit it.
      return attempts.some(({ isExposed, failure }) => isExposed && failure === undefined)
        ? "unknown"
        : "unpaid";
    case "waiting":
    case "pending":
    case "refused":
    case "abandoned":
    case "undecided":
      return "unknown";
  }
}

/** Returns whether a payment is open, meaning that its outcome is not final yet. */
export function isOpen({ state: { kind } }: Pick<PaymentRecord, "state">): boolean {
  return kind !== "new" && kind !== "paid" && kind !== "void" && kind !== "undecided";
}

/** Returns whether a payment is pending, or waits for its inputs. */
export function isBeingSent(record: PaymentSummary | undefined): boolean {
  return record?.state.kind === "pending" || record?.state.kind === "waiting";
}

/** Returns whether the ledger contains a cancellation of a payment. */
export function isCancelled({ state }: Pick<PaymentRecord, "state">): boolean {
  return state.kind === "void" && state.isCancelled === true;
}

/**
 * Returns true if preparing the payment must build a new transaction, and false if the stored transaction can be
 * reused.
 */
export function needsTransaction(
  { state: { kind }, attempts }: PaymentRecord,
  { outdatedId, replacesPending }: Outdated,
): boolean {
  if (kind === "paid" || kind === "waiting" || (kind === "pending" && !replacesPending)) return false;
  if (kind !== "prepared" && kind !== "unsigned" && kind !== "pending") return true;
  return outdatedId !== undefined && outdatedId === attempts.at(-1)?.id;
}

/** Returns the attempts that may still be included in a block. */
export function liveAttempts(record: PaymentRecord): readonly Attempt[] {
  return isOpen(record) ? record.attempts.filter(({ failure }) => failure === undefined) : [];
}

/**
 * Returns the confirmed transaction's outputs. If the payment is not paid, returns the newest transaction's outputs.
 */
export function outputsOf({ state, attempts }: PaymentSummary): readonly RecordedOutput[] {
  return state.kind === "paid" ? state.outputs : (attempts.at(-1)?.outputs ?? []);
}

/** Returns the error for a payment that ended without being paid, or undefined in any other state. */
export function failureOf(record: PaymentRecord): SdkError | undefined {
  const { state, isWaitDiscarded, cancelRequest } = record;
  if (state.kind === "undecided") return keyContested();
  if (state.kind !== "void") return undefined;
  if (state.isCancelled) return keyCancelled();
  // A retryable error would make the caller send the payment that was stopped or discarded.
  if (cancelRequest !== undefined && state.reason !== "keyReused") return explainStop(record);
  if (isWaitDiscarded && state.reason !== "keyReused") return discardedWhileWaiting();
  return { expired, inputSpent: spentByAnother, outputTaken, keyReused, discarded, interrupted }[
    state.reason
  ]();
}

function exposed(attempts: readonly Attempt[]): readonly Attempt[] {
  return attempts.map((attempt) => ({ ...attempt, isExposed: true }));
}

function laterOf(a: number | undefined, b: number | undefined): number | undefined {
  return a === undefined || b === undefined ? (a ?? b) : Math.max(a, b);
}
