/**
 * The decisions of a submission, as a pure function. A submission reports a failure only after the journal has recorded
 * that the payment is no longer being sent. In every other case it continues, or reports that the outcome is unknown.
 *
 * One step obtains a transaction, proposes it if it is due, and then checks the ledger.
 */
import { type CodedError, growingPause } from "@mobilecoin-ts/runtime";
import { isCodedError, SdkError } from "../../error.ts";
import { holdsTicket, liveAttempts, type PaymentRecord } from "../journal/state.ts";
import { outcomeUnknown, rejected } from "../model/errors.ts";
import type { Draft } from "../plan/drafter.ts";
import type { Effect, Setback, SubmissionEvent } from "./effects.ts";
import type { Response } from "./proposal.ts";
import {
  canRebuild,
  type Failure,
  findProposable,
  hasEnded,
  isAnswered,
  MAX_REBUILDS,
  type SubmissionState,
} from "./submission-state.ts";

/** The default wait before an accepted transaction is proposed again, in milliseconds. */
const RESUBMIT_INTERVAL_MS = 5_000;

/** The initial retry delay for a proposal that no node is known to have accepted, in milliseconds. */
const FIRST_BACKOFF_MS = 100;

/** How long to retry failed ledger reads before callers receive `OutcomeUnknown`, in milliseconds. */
const READ_TIMEOUT_MS = 30_000;

/**
 * How long a rejected payment waits for another payment's change, in milliseconds. The wait is limited because two
 * rejected payments could be waiting for each other.
 */
const CHANGE_TIMEOUT_MS = 20_000;

/**
 * The number of output key collisions after which the wallet looks up the keys on the network. A collision is a
 * proposal that fails because one of its output public keys is already in the ledger.
 *
 * A lookup through Fog reduces privacy, so the wallet first waits to see whether a normal sync reveals the cause.
 */
const COLLISIONS_BEFORE_PROBE = 3;

/** The time of an event, and the options of the call that is running the step. */
export interface StepContext {
  readonly now: number;
  readonly isAborted?: boolean | undefined;
  /** Whether the step stops as soon as a node has accepted the payment. */
  readonly untilAccepted?: boolean | undefined;
  readonly resubmitInterval?: number | undefined;
}

export interface Decision {
  readonly state: SubmissionState;
  /** The next effect. Without one, the step is finished. */
  readonly effect?: Effect;
  /** An error to pass to the caller's `onRetry`. */
  readonly retried?: Failure | undefined;
  /** The id of another payment that has to finish before the next step. */
  readonly blocker?: string;
  /** The `OutcomeUnknown` error that the step throws. The submission can continue afterwards. */
  readonly thrown?: SdkError;
}

type EventOf<Type> = Extract<SubmissionEvent, { type: Type }>;

/** Returns a submission's next state and effect. */
export function reduce(state: SubmissionState, event: SubmissionEvent, context: StepContext): Decision {
  switch (event.type) {
    case "stepped":
      return isDone(state, context) ? { state } : obtainTransaction(state, event.stored, context);
    case "cancelled":
      if (hasEnded(state)) return { state };
      return state.record === undefined ? failToStart(state, event) : (withdraw(state, event) ?? { state });
    case "recorded":
      return { state: adoptsRecord(state, event.record) ? { ...state, record: event.record } : state };
    case "retried": {
      if (event.intent === state.intent) return { state };
      const replacement = state.replacement && "unanswered";
      return { state: { ...state, intent: event.intent, builds: { rebuilds: 0 }, replacement } };
    }
    case "replaced": {
      const { intent, draft } = event;
      return {
        state: applyDraft({ ...state, intent, builds: { rebuilds: 0 }, replacement: "unanswered" }, draft),
      };
    }
    case "drafted":
      return handleDraft(state, event, context);
    case "draftFailed":
      return state.record === undefined
        ? failToStart(state, event)
        : stopRebuilding(state, state.record, event);
    case "joined":
      return {
        ...(mustJoin(state) ? check(state, context) : propose(state, context)),
        retried: event.failure,
      };
    case "proposed":
      return handleResponse(state, event.response, context);
    case "repaired": {
      const next = event.draft === undefined ? state : applyDraft(state, event.draft);
      const isReplaced = event.draft !== undefined && findProposable(next)?.id !== event.setback.rejectedId;
      return isReplaced
        ? proceed(countRebuild(next), context)
        : verifyRejection(next, event.setback, context);
    }
    case "repairFailed":
      return handleFailedRepair(state, event, context);
    case "checked": {
      const record = state.record === event.before ? event.record : state.record;
      const next = { ...state, record, shouldProbe: false, unreadableSince: undefined };
      return event.setback ? acceptRejection(next, event.setback, context) : finish(next, context);
    }
    case "checkFailed":
      return handleFailedCheck(state, event, context);
    case "stopped":
      return handleStop(state, event, context);
    case "stopFailed":
      // The next check applies an observation again.
      if (event.event.type === "observed") return check(state, context);
      // The journal may still list the payment as pending, in which case it will be proposed again.
      return fail(state, outcomeUnknown("the wallet's store is unavailable", event.error));
    case "reloaded":
      return retry(state, event.setback, context);
    case "aborted":
      return { state };
  }
}

function isDone(state: SubmissionState, { isAborted, untilAccepted }: StepContext): boolean {
  return hasEnded(state) || isAborted === true || (untilAccepted === true && isAnswered(state));
}

function adoptsRecord(state: SubmissionState, record: PaymentRecord): boolean {
  if (hasEnded(state)) return false;
  const { kind } = record.state;
  // Before the first transaction, only the end of a wait matters. The next step joins a payment that became pending.
  if (state.record === undefined)
    return state.ticket !== undefined && kind !== "pending" && !holdsTicket(record, state.ticket);
  // If a node has accepted the payment from this process, a rejection in another process does not end the payment.
  return kind !== "refused" || !state.isAccepted;
}

function obtainTransaction(
  state: SubmissionState,
  stored: PaymentRecord | undefined,
  context: StepContext,
): Decision {
  if (state.record === undefined) {
    const rejection = stored?.state.kind === "refused" ? stored.state.result : state.rejection;
    // A retry shares the ticket of a waiting payment, so that `discard` also stops the retry.
    const ticket =
      state.ticket ?? (state.intent && stored?.state.kind === "waiting" ? stored.state.ticket : undefined);
    return { state: { ...state, rejection, ticket }, effect: { type: "start" } };
  }
  if (findProposable(state) !== undefined || !canRebuild(state)) return proposeIfDue(state, context);
  return {
    state: liveAttempts(state.record).length === 0 ? { ...state, mayBeAccepted: false } : state,
    effect: {
      type: "rebuild",
      intent: state.intent,
      hasCollided: state.record.attempts.at(-1)?.failure === "outputTaken",
    },
  };
}

function applyDraft(state: SubmissionState, draft: Draft): SubmissionState {
  if ("blocker" in draft) return state;
  // Keep the final record if the journal reported the outcome while the draft was being built.
  const next = hasEnded(state) ? state : { ...state, record: draft.record };
  const { network } = draft;
  return network === undefined ? next : { ...next, hasBuilt: true, builds: { ...state.builds, network } };
}

function countRebuild(state: SubmissionState): SubmissionState {
  return { ...state, builds: { ...state.builds, rebuilds: state.builds.rebuilds + 1 } };
}

function handleDraft(
  state: SubmissionState,
  { draft, ticket = state.ticket, hasCollided }: EventOf<"drafted">,
  context: StepContext,
): Decision {
  if ("blocker" in draft) return { state: { ...state, ticket }, blocker: draft.blocker };
  const next = applyDraft(state, draft);
  if (state.record !== undefined) return proposeIfDue(hasCollided ? countRebuild(next) : next, context);
  const stored = draft.record.state;
  return proposeIfDue(
    { ...next, isOriginator: stored.kind === "pending" && stored.sender === state.sender },
    context,
  );
}

function fail(state: SubmissionState, error: unknown): Decision {
  return { state: { ...state, failure: { error } } };
}

/** Ends a submission that has no transaction. If it stored the payment as waiting, it first has to end that wait. */
function failToStart(state: SubmissionState, { error }: Failure): Decision {
  const { ticket } = state;
  if (ticket !== state.sender) return fail(state, error);
  return { state, effect: { type: "stop", event: { type: "interrupted", ticket }, setback: { error } } };
}

function stopRebuilding(state: SubmissionState, { terms }: PaymentRecord, { error }: Failure): Decision {
  const event = { type: "observed", terms, verdict: { failures: new Map() }, canRebuild: false } as const;
  return {
    state: { ...state, builds: { ...state.builds, rebuilds: MAX_REBUILDS } },
    effect: { type: "stop", event, setback: { error } },
  };
}

function proposeIfDue(state: SubmissionState, context: StepContext): Decision {
  return context.now >= state.proposals.dueAt ? propose(state, context) : proceed(state, context);
}

/** Proposes a new transaction immediately, and otherwise checks the ledger. */
function proceed(state: SubmissionState, context: StepContext): Decision {
  return findProposable(state)?.id === state.proposals.of ? check(state, context) : propose(state, context);
}

/** Returns whether the submission that started the payment could still conclude that nothing was sent. */
function mustJoin({ record, sender }: SubmissionState): boolean {
  return record?.state.kind === "pending" && (record.state.sender ?? sender) !== sender;
}

function propose(state: SubmissionState, context: StepContext): Decision {
  const attempt = findProposable(state);
  if (attempt === undefined || isDone(state, context)) return check(state, context);
  if (mustJoin(state)) return { state, effect: { type: "join" } };
  const { count, collisions } =
    attempt.id === state.proposals.of ? state.proposals : { count: 0, collisions: 0 };
  return {
    state: { ...state, proposals: { of: attempt.id, count: count + 1, collisions, dueAt: context.now } },
    effect: { type: "propose", tx: attempt.tx, count },
  };
}

function handleResponse(before: SubmissionState, response: Response, context: StepContext): Decision {
  const { now, resubmitInterval = RESUBMIT_INTERVAL_MS } = context;
  const { proposals } = before;
  const delay =
    response.kind === "accepted"
      ? resubmitInterval
      : growingPause(proposals.count, FIRST_BACKOFF_MS, resubmitInterval);
  const collisions = proposals.collisions + (response.kind === "outputExists" ? 1 : 0);
  const state = { ...before, proposals: { ...proposals, collisions, dueAt: now + delay } };
  const reached = { ...state, mayBeAccepted: true };
  switch (response.kind) {
    case "accepted":
      return proceed({ ...reached, isAccepted: true, replacement: undefined }, context);
    case "inputSpent":
      return proceed(reached, context);
    case "outputExists":
      return proceed({ ...reached, shouldProbe: collisions >= COLLISIONS_BEFORE_PROBE }, context);
    case "lost":
      return retry(reached, response, context);
    case "unreached":
      return (!context.isAborted && withdraw(state, response)) || retry(state, response, context);
    case "rejected": {
      const next: SubmissionState = { ...state, rejection: response.result };
      const setback = { error: rejected(response.result, response.message), rejectedId: proposals.of };
      if (!canRebuild(next)) return verifyRejection(next, setback, context);
      return { state: next, effect: { type: "repair", intent: next.intent, setback } };
    }
  }
}

function handleFailedRepair(
  state: SubmissionState,
  { setback, isBlocked }: EventOf<"repairFailed">,
  context: StepContext,
): Decision {
  const { error } = setback;
  const { blockedSince = context.now } = state;
  if (isBlocked && context.now - blockedSince < CHANGE_TIMEOUT_MS)
    return retry({ ...state, blockedSince }, { error }, context);
  const deviceFailure = isCodedError(error) && error.code.startsWith("Device") ? error : undefined;
  return verifyRejection({ ...state, builds: { ...state.builds, deviceFailure } }, setback, context);
}

/** Checks the ledger before a rejection is reported, because nodes also reject a transaction that landed long ago. */
function verifyRejection(state: SubmissionState, setback: Setback, context: StepContext): Decision {
  return state.mayBeAccepted
    ? acceptRejection(state, setback, context)
    : { state, effect: { type: "check", setback } };
}

function acceptRejection(state: SubmissionState, setback: Setback, context: StepContext): Decision {
  // The process that started the payment may have recorded the same rejection.
  if (!state.isOriginator) return { state, effect: { type: "reload", setback } };
  return withdraw(state, setback) ?? retry(state, setback, context);
}

/** Requests that the journal withdraw the payment. Returns undefined if it is not safe to report a failure. */
function withdraw(state: SubmissionState, { error, rejectedId }: Setback): Decision | undefined {
  // Once a node has accepted the payment, the call has returned, so the caller would not learn of the failure.
  if (state.mayBeAccepted || state.isAccepted || hasEnded(state) || !state.isOriginator) return undefined;
  const { intent, rejection, sender } = state;
  const { deviceFailure } = state.builds;
  if (intent?.hasGeneratedId === true && rejection !== undefined) {
    // The node that rejected the transaction may still have forwarded it. In that case, a retry without an idempotency
    // key would pay twice, so the submission retries by itself. It cannot do that after a device failure.
    if (isCodedError(error) && error.retryable && error !== deviceFailure) return undefined;
    // To recover from a failed rebuild, the caller would reconnect the device or change an option such as `maxFee`, and
    // retry. That retry could also pay twice.
    const cause = error instanceof SdkError ? error : deviceFailure;
    if (cause !== undefined && cause.code !== "Rejected") error = rebuildFailed(cause);
  }
  const event = { type: "withdrawn", sender, result: rejection, rejectedId } as const;
  return { state, effect: { type: "stop", event, setback: { error, rejectedId } } };
}

function handleStop(
  state: SubmissionState,
  { event, record, setback }: EventOf<"stopped">,
  context: StepContext,
): Decision {
  const { kind } = record.state;
  if (event.type === "withdrawn")
    return kind === "prepared" || kind === "refused"
      ? fail(state, setback.error)
      : retry(state, setback, context);
  if (event.type === "observed")
    return state.record?.state.kind === "void" ? fail(state, setback.error) : proceed(state, context);
  // If a retry in another process has sent the waiting payment, the error would invite the caller to pay again.
  const isSafe = kind === "void" || (kind === "abandoned" && !state.intent?.hasGeneratedId);
  return isSafe ? fail(state, setback.error) : proceed({ ...state, record }, context);
}

/** Continues after an error that did not end the payment. */
function retry(state: SubmissionState, { error, rejectedId }: Setback, context: StepContext): Decision {
  if (hasEnded(state) || context.isAborted) return { state };
  // Without an error, the caller of a replacement that can never be accepted would wait until it expires.
  const isFinal = rejectedId !== undefined && !(isCodedError(error) && error.retryable);
  const replacement =
    isFinal && state.replacement !== undefined
      ? {
          error: outcomeUnknown(
            "a node rejected the replacement, but an earlier transaction can still land",
            error,
          ),
        }
      : state.replacement;
  return { ...proceed({ ...state, replacement }, context), retried: { error } };
}

function check(state: SubmissionState, context: StepContext): Decision {
  return isDone(state, context) ? { state } : { state, effect: { type: "check" } };
}

function handleFailedCheck(
  before: SubmissionState,
  { error, setback }: EventOf<"checkFailed">,
  context: StepContext,
): Decision {
  const { unreadableSince = context.now } = before;
  const state = context.isAborted ? before : { ...before, unreadableSince };
  if (setback !== undefined) return acceptRejection(state, setback, context);
  if (context.isAborted) return { state };
  const isPermanent = error instanceof SdkError && !error.retryable;
  if (isPermanent || context.now - unreadableSince >= READ_TIMEOUT_MS)
    return { state, thrown: outcomeUnknown("the ledger cannot be read", error) };
  return { ...finish(state, context), retried: { error } };
}

function finish(state: SubmissionState, context: StepContext): Decision {
  const { deviceFailure } = state.builds;
  if (deviceFailure === undefined || isAnswered(state) || isDone(state, context)) return { state };
  // Otherwise, the caller would wait until the transaction expires.
  return { state, thrown: rebuildFailed(deviceFailure) };
}

function rebuildFailed(cause: CodedError<string>): SdkError {
  return outcomeUnknown(`a node rejected the transaction, and rebuilding it failed (${cause.code})`, cause);
}
