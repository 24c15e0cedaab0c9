/**
 * The state of one submission. The payment's status is stored in the journal, so a submission holds only its retry
 * timers and the results of its own proposals.
 */
import type { CodedError } from "@mobilecoin-ts/runtime";
import type { Tx } from "@mobilecoin-ts/transaction";
import type { NetworkState } from "../../network/ledger-access.ts";
import type { PaymentRecord } from "../journal/state.ts";
import type { RepeatOptions } from "../model/terms.ts";
import type { Intent, StoreGuard } from "../plan/intent.ts";

/**
 * The maximum number of times that a transaction is rebuilt because of a rejection or an output key collision. Without
 * a limit, either could recur indefinitely.
 */
export const MAX_REBUILDS = 10;

/** The work that a submission performs. Without any field, it sends the payment's newest stored transaction. */
export interface SubmissionTask extends RepeatOptions {
  /** The intent from which transactions are built as needed. */
  readonly intent?: Intent;
  /** The check before a stored transaction is sent. An intent has its own. */
  readonly guard?: StoreGuard | undefined;
  /** The stored attempt to send. */
  readonly attemptId?: string | undefined;
  /** Whether the submission only continues a payment that is already pending. */
  readonly isResumed?: boolean;
}

/** Wraps an error, because a signal's reason or a callback's error can be any value. */
export interface Failure {
  readonly error: unknown;
}

export interface SubmissionState extends SubmissionTask {
  /** A name for this submission that no other process uses. */
  readonly sender: string;
  /** The latest record. It is undefined until the payment has a transaction to propose, or has ended. */
  readonly record?: PaymentRecord | undefined;
  /** The ticket of the `waiting` state, if the payment has waited for change. */
  readonly ticket?: string | undefined;
  /** The error that ended the submission. It is set only if the payment record does not explain the failure. */
  readonly failure?: Failure;
  /** Whether this submission moved the payment to the pending state. Only then can it withdraw the payment. */
  readonly isOriginator?: boolean;
  readonly hasBuilt?: boolean;
  readonly isAccepted?: boolean;
  /** Whether a node may have accepted a transaction that can still land. If so, only the ledger decides the outcome. */
  readonly mayBeAccepted?: boolean;
  /** The last result code with which a node rejected the payment. After that, it never returns to `prepared`. */
  readonly rejection?: string | undefined;
  /** The progress of a replacement that a caller requested, until a node accepts it. */
  readonly replacement?: "unanswered" | Failure | undefined;
  /** The builds from the current intent. */
  readonly builds: {
    readonly rebuilds: number;
    /** The network state for which the most recent transaction was built. */
    readonly network?: NetworkState | undefined;
    /** The device error that stopped a rebuild. A rebuild prompts the user, so only a caller's retry starts another. */
    readonly deviceFailure?: CodedError<string> | undefined;
  };
  /** The proposals of the attempt whose id is `of`. */
  readonly proposals: {
    readonly of: string;
    readonly count: number;
    readonly collisions: number;
    readonly dueAt: number;
  };
  readonly shouldProbe?: boolean;
  readonly blockedSince?: number;
  readonly unreadableSince?: number | undefined;
}

export function createState(task: SubmissionTask, sender: string): SubmissionState {
  return {
    ...task,
    sender,
    builds: { rebuilds: 0 },
    proposals: { of: "", count: 0, collisions: 0, dueAt: 0 },
  };
}

export function hasEnded({ failure, record }: SubmissionState): boolean {
  return failure !== undefined || (record !== undefined && record.state.kind !== "pending");
}

/** Returns whether a caller of `pay` or `submit` has the node's response that it is waiting for. */
export function isAnswered({ isAccepted = false, replacement }: SubmissionState): boolean {
  return replacement === undefined ? isAccepted : replacement !== "unanswered";
}

export function canRebuild(state: SubmissionState): state is SubmissionState & { readonly intent: Intent } {
  const { intent, builds } = state;
  return intent !== undefined && builds.rebuilds < MAX_REBUILDS && builds.deviceFailure === undefined;
}

/** Returns the newest transaction if it is signed and can still be included in a block. */
export function findProposable({ record }: SubmissionState): { id: string; tx: Tx } | undefined {
  const attempt = record?.attempts.at(-1);
  if (attempt?.built === undefined || attempt.failure !== undefined || !("tx" in attempt.built))
    return undefined;
  return { id: attempt.id, tx: attempt.built.tx };
}

/** Returns whether a submission's next step would do more than check the ledger. */
export function hasWork(state: SubmissionState, now: number): boolean {
  if (state.record === undefined) return true;
  const attempt = findProposable(state);
  if (attempt === undefined) return canRebuild(state);
  return attempt.id !== state.proposals.of || now >= state.proposals.dueAt;
}
