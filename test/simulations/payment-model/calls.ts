/** The model of `Pipeline`, `Tracker` and `cancelPayment`: the calls that an application makes, and their results. */

import { runSpendingCall } from "../../../packages/wallet/sdk/src/payments/calls/spending-call.ts";
import { requireSent } from "../../../packages/wallet/sdk/src/payments/cancel.ts";
import {
  findOutcome,
  isCancelled,
  needsTransaction,
  type PaymentRecord,
  requireNotDiscarded,
  requireSameTerms,
} from "../../../packages/wallet/sdk/src/payments/journal/state.ts";
import {
  beingCancelled,
  keyCancelled,
  keyContested,
  notSendable,
} from "../../../packages/wallet/sdk/src/payments/model/errors.ts";
import { readOutcome } from "../../../packages/wallet/sdk/src/payments/model/outcome.ts";
import { UNKNOWN_TERMS } from "../../../packages/wallet/sdk/src/payments/model/terms.ts";
import type { Intent } from "../../../packages/wallet/sdk/src/payments/plan/intent.ts";
import {
  isStale,
  isWithdrawnElsewhere,
  requireAccepted,
  requireSubmitted,
} from "../../../packages/wallet/sdk/src/payments/submit/result.ts";
import {
  canRebuild,
  hasEnded,
  isAnswered,
} from "../../../packages/wallet/sdk/src/payments/submit/submission-state.ts";
import { distrustIfInherited, planDraft, storeDraft } from "./drafter.ts";
import { REQUESTS, type Request } from "./requests.ts";
import { expectSdkError, type Step, UNAVAILABLE } from "./step.ts";
import { advanceSubmission, dispatch, openSubmission, retryWith } from "./submission.ts";
import type { Call } from "./world.ts";

/** A call either continues, or returns a record. */
type Progress = Call | PaymentRecord;

/** Makes the next call of the process's script. */
export function startCall(step: Step): Promise<void> {
  const [command, ...script] = step.process.script;
  const { method, request } = command!;
  step.note(`calls ${method} for the ${request}`);
  step.updateProcess({ script, call: { method, request, intent: REQUESTS[request], next: "read" } });
  return advanceCall(step);
}

/** Takes the next step of a call that is not waiting for its submission. */
export function advanceCall(step: Step): Promise<void> {
  return runCall(step, async (call) => {
    switch (call.method) {
      case "pay":
        return pay(step, call);
      case "submit":
        return submit(step, call);
      case "prepare":
        return prepare(step, call);
      case "discard":
        return discard(step, call);
      case "export":
        return exportTransaction(step, call);
      case "stop":
        return stop(step, call);
      case "resumeCancel":
        if (call.intent.cancels !== undefined) return pay(step, call);
        return call.next === "read" ? resumeCancel(step, call) : cancel(step, call);
      case "cancel":
      case "cancelKey":
        if (call.intent.cancels !== undefined) return pay(step, call);
        if (call.next === "read") return stop(step, call);
        return call.method === "cancel" ? cancel(step, call) : cancelKey(step, call);
    }
  });
}

/** Takes the next step of a submission, and completes the call that waits for it if it has a result. */
export async function runSubmission(step: Step, id: string): Promise<void> {
  const decision = await advanceSubmission(step, id);
  const { call } = step.process;
  if (decision === undefined || decision.effect !== undefined) return;
  if (call?.next !== "submission" || call.intent.id !== id) return;
  const { state, thrown } = decision;
  if (thrown === undefined && !hasEnded(state) && !isAnswered(state)) return;
  await runCall(step, async () => {
    if (thrown !== undefined) throw thrown;
    if (call.method === "submit")
      return isWithdrawnElsewhere(state) ? { ...call, next: "read" } : requireSubmitted(state, undefined);
    if (isStale(state)) return { ...call, next: "read" };
    const record = requireAccepted(state, call.intent.terms);
    return call.intent.cancels === undefined ? record : step.findOrNew(REQUESTS[call.request]);
  });
}

/** Aborts the call that waits for a submission. Its outcome is unknown, so it reports nothing. */
export function abortCall(step: Step, id: string): void {
  step.note("aborts its call");
  step.updateProcess({ call: undefined });
  const submission = step.process.submissions[id]!;
  if (submission.state.mayBeAccepted || submission.state.isResumed) return;
  step.setSubmission(id, { ...submission, isAborted: true });
  dispatch(step, id, { type: "cancelled", error: UNAVAILABLE });
}

/** Updates the open payments from the ledger, like `Pipeline.sync`. */
export function sync(step: Step): Promise<void> {
  step.note("syncs");
  return step.settleAll((id) => mayRebuild(step, id));
}

/** Checks a wait that no call in this process holds against the ledger, like `Leases.settleIfInherited`. */
export async function settleIfInherited(step: Step, record: PaymentRecord): Promise<void> {
  if (record.state.kind === "waiting" && step.findRunning(record.id)?.state.intent === undefined)
    await step.settle(record, { canRebuild: true });
}

/** Runs a part of a call, and reports the call's outcome if it returns or throws. */
async function runCall(step: Step, part: (call: Call) => Promise<Progress>): Promise<void> {
  const call = step.process.call!;
  const { method, request } = call;
  try {
    const progress = await part(call);
    step.updateProcess({ call: "method" in progress ? progress : undefined });
    if ("method" in progress) return;
    const outcome = isCancelled(progress) ? "cancelled" : findOutcome(progress);
    step.note(`returns from ${method} with the outcome ${outcome}`);
    // Other methods take only an id, and return whichever payment has it. The journal has already reported that record.
    if (method === "pay" || method === "prepare") step.report(request, outcome);
  } catch (error) {
    const { code } = expectSdkError(error);
    step.updateProcess({ call: undefined });
    // The errors of a cancellation have the outcome of the payment's record, and the other calls send nothing.
    if (method !== "pay" && method !== "prepare" && method !== "submit")
      return step.note(`throws ${code} from ${method}`);
    const { outcome } = await addOutcome(step, call, error).catch(readOutcome);
    step.note(`throws ${code} from ${method} with the outcome ${outcome}`);
    // A caller refunds whatever the key stands for, so `unpaid` must hold for all terms that were requested with it.
    const sharesKey = (other: Request) => REQUESTS[other].id === call.intent.id;
    const covered = outcome === "unpaid" ? step.store.audit.requested.filter(sharesKey) : [request];
    for (const other of covered) step.report(other, outcome);
  }
}

function addOutcome(step: Step, { intent }: Call, error: unknown): Promise<never> {
  const payments = {
    journal: { find: async (id: string) => step.find(id) },
    tracker: { isBusy: (id: string) => step.findRunning(id) !== undefined },
    hasSweep: async () => false,
  };
  return runSpendingCall(payments, { id: intent.id }, () => Promise.reject(error));
}

function mayRebuild(step: Step, id: string): boolean {
  const submission = step.findRunning(id);
  return submission !== undefined && canRebuild(submission.state);
}

/** Omits the early check for a stop that `Pipeline.admit` makes, so that the journal alone has to enforce it. */
function readKnown(step: Step, intent: Intent): PaymentRecord {
  const record = step.findOrNew(intent);
  if (isCancelled(record)) throw keyCancelled();
  requireNotDiscarded(record, intent);
  requireSameTerms(record, intent.terms);
  return record;
}

function requireNoCancellation(step: Step, id: string): void {
  const kind = Object.values(step.store.records).find(({ cancels }) => cancels === id)?.state.kind;
  if (kind === "pending" || kind === "waiting") throw beingCancelled();
}

function pay(step: Step, call: Call): Progress {
  const known = readKnown(step, call.intent);
  if (known.state.kind === "paid")
    return call.intent.cancels === undefined ? known : step.findOrNew(REQUESTS[call.request]);
  const intent = { ...call.intent, discardsAtStart: call.intent.discardsAtStart ?? known.discards };
  requireNoCancellation(step, intent.id);
  openSubmission(step, intent.id, { intent });
  retryWith(step, intent);
  return { ...call, intent, next: "submission" };
}

function submit(step: Step, call: Call): Progress {
  const stored = step.read(call.intent.id);
  const { id, state } = stored;
  if (state.kind === "paid") return stored;
  if (state.kind === "waiting") throw notSendable("the payment is still waiting for change");
  if (state.kind !== "pending") requireNoCancellation(step, id);
  const { discardsAtStart = stored.discards } = call.intent;
  openSubmission(step, id, { discardsAtStart });
  return { ...call, intent: { ...call.intent, discardsAtStart }, next: "submission" };
}

async function prepare(step: Step, call: Call): Promise<Progress> {
  const { next } = call;
  const { discardsAtStart = step.findOrNew(call.intent).discards } = call.intent;
  const intent = { ...call.intent, discardsAtStart };
  const draft = typeof next === "object" ? storeDraft(step, next) : await planPreparation(step, intent);
  if ("blocker" in draft) throw new Error("a prepared payment must not wait for another payment");
  return "choice" in draft ? { ...call, next: draft } : draft.record;
}

async function planPreparation(step: Step, intent: Intent) {
  const known = readKnown(step, intent);
  const { kind } = known.state;
  if (kind !== "paid") requireNoCancellation(step, intent.id);
  const isReplaceable = kind === "prepared" || (kind === "pending" && !mayRebuild(step, intent.id));
  const outdatedId = isReplaceable && step.happens("feeChanges") ? known.attempts.at(-1)?.id : undefined;
  const outdated = { outdatedId, replacesPending: kind === "pending" };
  if (!needsTransaction(known, outdated)) return { record: known };
  return planDraft(step, intent, { type: "prepared", ...outdated });
}

async function discard(step: Step, call: Call): Promise<Progress> {
  const { id } = call.intent;
  if (call.next === "discard") return step.apply(id, { type: "discarded" });
  await settleIfInherited(step, step.read(id));
  distrustIfInherited(step, step.read(id));
  return { ...call, next: "discard" };
}

function exportTransaction(step: Step, { intent }: Call): Progress {
  const record = step.apply(intent.id, { type: "exported" });
  const attempt = record.attempts.at(-1);
  if (attempt !== undefined) step.release(Number(attempt.id));
  step.auditRequest(record, false);
  return record;
}

/** Stores a cancel request. This is all that `stop` does, and the first step of `cancel` and `cancelKey`. */
function stop(step: Step, call: Call): Progress {
  const { id } = call.intent;
  const isFinal = call.method === "cancelKey";
  const found = step.find(id);
  if (found !== undefined) distrustIfInherited(step, found);
  step.note(`${isFinal ? "bars" : "stops"} a payment that is ${found?.state.kind ?? "not stored"}`);
  const stopped = step.apply({ id, terms: UNKNOWN_TERMS }, { type: "cancelRequested", isFinal });
  step.auditStop(id, isFinal);
  if (call.method === "cancel") requireSent(found, stopped);
  return call.method === "stop" ? stopped : { ...call, next: "examine" };
}

/** Continues like `cancel` without storing a stop. Every stop counts as approved, which allows more than the product does. */
function resumeCancel(step: Step, call: Call): Progress {
  const stored = step.read(call.intent.id);
  if (stored.cancelRequest === undefined) return stored;
  step.note("resumes a cancellation");
  return { ...call, next: "examine" };
}

/** Examines a key without its terms, and continues like `cancel` if it is open. */
async function cancelKey(step: Step, call: Call): Promise<Progress> {
  await sync(step);
  const state = await step.evidence.readKey({ synced: step.synced, key: call.intent.id });
  step.note(`finds the key ${state}`);
  if (state === "contested") throw keyContested();
  if (state === "open") return { ...call, intent: REQUESTS.cancellation };
  if (state === "cancelled") step.report(call.request, state);
  return step.findOrNew(call.intent);
}

/** Examines a payment, and continues as a call to `pay` for its cancellation unless the ledger has decided. */
async function cancel(step: Step, call: Call): Promise<Progress> {
  const stored = step.read(call.intent.id);
  if (stored.state.kind === "paid" || isCancelled(stored)) return stored;
  await sync(step);
  const { record, verdict } = await step.settle(step.read(stored.id), { canRebuild: true, isThorough: true });
  if (verdict.key === "contested") throw keyContested();
  if (record.state.kind === "paid" || verdict.key !== undefined) return record;
  return { ...call, intent: REQUESTS.cancellation };
}
