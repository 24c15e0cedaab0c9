/**
 * The model of `Submission` and of the nodes. The product's `reduce` makes every decision. This driver performs one
 * effect in each step of the model, so that other processes and the ledger can act between any two effects.
 */
import type { Tx } from "@mobilecoin-ts/transaction";
import type { PaymentEvent, PaymentRecord } from "../../../packages/wallet/sdk/src/payments/journal/state.ts";
import type { Draft } from "../../../packages/wallet/sdk/src/payments/plan/drafter.ts";
import type { Intent } from "../../../packages/wallet/sdk/src/payments/plan/intent.ts";
import type { Effect, SubmissionEvent } from "../../../packages/wallet/sdk/src/payments/submit/effects.ts";
import type { Response } from "../../../packages/wallet/sdk/src/payments/submit/proposal.ts";
import { type Decision, reduce } from "../../../packages/wallet/sdk/src/payments/submit/reducer.ts";
import {
  canRebuild,
  createState,
  hasEnded,
  type SubmissionTask,
} from "../../../packages/wallet/sdk/src/payments/submit/submission-state.ts";
import { distrustIfInherited, planDraft, storeDraft } from "./drafter.ts";
import type { NodeResponse } from "./scenarios.ts";
import { expectSdkError, type Step, UNAVAILABLE } from "./step.ts";
import type { Submission, World } from "./world.ts";

/** The result of an effect, or the write that it has yet to make. */
type Progress = SubmissionEvent | Pick<Submission, "write">;

/** The responses of a node. Unless the node was not reached, the transaction may land or not, whatever the node says. */
const RESPONSES = {
  accepted: { kind: "accepted" },
  unreached: { kind: "unreached", error: UNAVAILABLE },
  lost: { kind: "lost", error: UNAVAILABLE },
  rejected: { kind: "rejected", result: "TxFeeError", message: "TxFeeError" },
  "rejected for now": { kind: "rejected", result: "FeeMapDigestMismatch", message: "FeeMapDigestMismatch" },
  "output exists": { kind: "outputExists" },
} satisfies Record<NodeResponse, Response>;

/** Creates a payment's submission unless one is running, like `Tracker.submission`. */
export function openSubmission(step: Step, id: string, task: SubmissionTask): void {
  if (step.findRunning(id) === undefined)
    step.setSubmission(id, { state: createState(task, findFreeName(step.world)) });
}

/** Returns the first sender name that is not in use. Random names would make equivalent states look different. */
function findFreeName({ stores, backup, processes }: World): string {
  const used = new Set<string | undefined>();
  for (const store of [...stores, backup]) {
    for (const { state } of Object.values(store?.records ?? {})) {
      if (state.kind === "pending") used.add(state.sender);
      if (state.kind === "waiting") used.add(state.ticket);
    }
  }
  for (const submission of processes.flatMap(({ submissions }) => Object.values(submissions)))
    used.add(submission?.state.sender).add(submission?.state.ticket);
  let number = 0;
  while (used.has(`sender ${number}`)) number++;
  return `sender ${number}`;
}

/** Passes an event to a submission's reducer. The clock stands still, so a proposal is due unless `now` is negative. */
export function dispatch(step: Step, id: string, event: SubmissionEvent, now = 0): Decision {
  const { submissions, call } = step.process;
  const { state, isAborted } = submissions[id]!;
  const untilAccepted = call?.next === "submission" && call.intent.id === id;
  const decision = reduce(state, event, { now, isAborted, untilAccepted, resubmitInterval: 0 });
  const { effect } = decision;
  step.setSubmission(id, { state: decision.state, effect, isAborted: effect && isAborted });
  return decision;
}

/** Makes later builds use the intent of a caller's retry. An effect in progress continues. */
export function retryWith(step: Step, intent: Intent): void {
  const submission = step.process.submissions[intent.id]!;
  const { state } = reduce(submission.state, { type: "retried", intent }, { now: 0 });
  step.setSubmission(intent.id, { ...submission, state });
}

/** Performs a submission's next effect. Returns the reducer's decision, or undefined if the effect is not complete. */
export async function advanceSubmission(step: Step, id: string): Promise<Decision | undefined> {
  let { effect } = step.process.submissions[id]!;
  if (effect === undefined) {
    const now = step.process.submissions[id]!.state.proposals.of === "" ? 0 : step.choose([0, -1]);
    const decision = dispatch(step, id, { type: "stepped", stored: step.store.records[id] }, now);
    effect = decision.effect;
    if (effect === undefined) return decision;
  }
  let progress: Progress;
  try {
    progress = await perform(step, id, effect);
  } catch (error) {
    step.note(`fails to ${effect.type}: ${expectSdkError(error).code}`);
    progress = describeFailure(effect, error);
  }
  if ("type" in progress) return dispatch(step, id, progress);
  step.setSubmission(id, { ...step.process.submissions[id]!, ...progress });
  return undefined;
}

async function perform(step: Step, id: string, effect: Effect): Promise<Progress> {
  const { state, write } = step.process.submissions[id]!;
  const { sender, ticket } = state;
  const draft = async (intent: Intent, type: "started" | "rebuilt", finish: (draft: Draft) => Progress) => {
    const result =
      typeof write === "object"
        ? storeDraft(step, write)
        : await planDraft(step, intent, { type, sender, ticket });
    return "choice" in result ? { write: result } : finish(result);
  };
  switch (effect.type) {
    case "start": {
      const { intent } = state;
      if (state.isResumed) return { type: "drafted", draft: { record: step.read(id) } };
      if (write === "submit" || intent === undefined) return submitStored(step, id);
      if (write === "queue") return queue(step, intent, sender);
      if (write === undefined && canSend(step, step.store.records[id], ticket)) {
        step.note("finds a stored transaction");
        return { write: "submit" };
      }
      return draft(intent, "started", (draft) =>
        "record" in draft || ticket !== undefined ? { type: "drafted", draft } : { write: "queue" },
      );
    }
    case "rebuild":
      return draft(effect.intent, "rebuilt", (draft) => ({ ...effect, type: "drafted", draft }));
    case "repair": {
      const isOutdated =
        write !== undefined || state.builds.network === undefined || step.happens("feeChanges");
      if (isOutdated)
        return draft(effect.intent, "rebuilt", (draft) => ({ ...effect, type: "repaired", draft }));
      step.note("finds that the network's rules have not changed");
      return { ...effect, type: "repaired", draft: undefined };
    }
    case "propose":
      if (step.store.records[id]?.cancelRequest === undefined)
        return { type: "proposed", response: propose(step, id, effect.tx) };
      step.note("finds the stop before it proposes");
      step.find(id);
      return { type: "aborted" };
    case "check": {
      const { record: before, shouldProbe: probes = false } = state;
      if (step.happens("failedReads")) throw UNAVAILABLE;
      if (before === undefined || hasEnded(state)) return { type: "aborted" };
      step.note("checks the ledger");
      const { record } = await step.settle(before, { canRebuild: canRebuild(state), probes });
      return { ...effect, type: "checked", before, record };
    }
    case "join":
      applyUnreliably(step, id, { type: "joined", sender });
      return { type: "joined" };
    case "stop":
      return { ...effect, type: "stopped", record: applyUnreliably(step, id, effect.event) };
    case "reload":
      step.note("reads the journal");
      step.find(id);
      return { ...effect, type: "reloaded" };
  }
}

function describeFailure(effect: Effect, error: unknown): SubmissionEvent {
  switch (effect.type) {
    case "start":
    case "rebuild":
      return { type: "draftFailed", error };
    case "repair":
      return { type: "repairFailed", setback: { ...effect.setback, error }, isBlocked: false };
    case "check":
      return { ...effect, type: "checkFailed", error };
    case "join":
      return { type: "joined", failure: { error } };
    case "stop":
      return { ...effect, type: "stopFailed", error };
    case "propose":
    case "reload":
      throw error;
  }
}

/** Returns whether a call to `pay` starts with the stored transaction. After a fee change, it may request another fee. */
function canSend(step: Step, stored: PaymentRecord | undefined, ticket: string | undefined): boolean {
  if (stored?.state.kind !== "prepared") return stored?.state.kind === "pending";
  return ticket === undefined && !step.happens("feeChanges");
}

function submitStored(step: Step, id: string): SubmissionEvent {
  const { intent, sender, ticket, discardsAtStart } = step.process.submissions[id]!.state;
  step.note("submits the stored transaction");
  const event = { type: "submitted", sender, ticket, ...(intent && { terms: intent.terms }) } as const;
  const record = step.apply(intent ?? { id, discardsAtStart }, event);
  step.auditRequest(record, false);
  return { type: "drafted", draft: { record } };
}

function queue(step: Step, intent: Intent, sender: string): SubmissionEvent {
  step.note("starts to wait");
  distrustIfInherited(step, step.findOrNew(intent));
  const record = step.apply(intent, { type: "queued", terms: intent.terms, ticket: sender, leaseEnd: 0n });
  const { state } = record;
  step.auditRequest(record, state.kind === "waiting");
  return state.kind === "waiting"
    ? { type: "drafted", draft: { blocker: "another payment" }, ticket: state.ticket }
    : { type: "drafted", draft: { record } };
}

function propose(step: Step, id: string, tx: Tx): Response {
  const number = step.world.transactions.findIndex((transaction) => transaction.tx === tx);
  const response = step.choose(step.scenario.responses);
  step.note(`proposes transaction ${number}: ${response}`);
  step.auditProposal(id, number);
  if (response !== "unreached") step.release(number);
  return RESPONSES[response];
}

/** Applies an event. The store may report a failure, either before or after it has written the record. */
function applyUnreliably(step: Step, id: string, event: PaymentEvent): PaymentRecord {
  step.note(`applies the event ${event.type}`);
  if (step.happens("failedWrites")) throw UNAVAILABLE;
  const record = step.apply(id, event);
  if (step.happens("failedWrites")) throw UNAVAILABLE;
  return record;
}
