import { AccountKey } from "@mobilecoin-ts/account";
import { CodedError } from "@mobilecoin-ts/runtime";
import { expect, test } from "vitest";
import { SdkError } from "../../error.ts";
import { createAttempt, createUnsignedAttempt } from "../../testing/attempts.ts";
import { newRecord, type PaymentEvent, type PaymentRecord, type PaymentState } from "../journal/state.ts";
import { rejected } from "../model/errors.ts";
import { historyMemos, type Intent } from "../plan/intent.ts";
import type { SubmissionEvent } from "./effects.ts";
import type { Response } from "./proposal.ts";
import { type Decision, reduce, type StepContext } from "./reducer.ts";
import { createState, hasEnded, MAX_REBUILDS, type SubmissionState } from "./submission-state.ts";

const account = AccountKey.random();
const attempt = createAttempt("first");
const terms = { purpose: "pay", tokenId: 0n, amount: 1n, recipients: [], detail: "" } as const;
const intent: Intent = { id: "key", terms, memoBuilder: () => historyMemos(account) };

const inState = (state: PaymentState): PaymentRecord => ({
  ...newRecord(intent, 0n),
  state,
  attempts: [attempt],
});
const pending = inState({ kind: "pending", sender: "A" });
const foreign = inState({ kind: "pending", sender: "B" });
const refused = inState({ kind: "refused", result: "TxFeeError" });
const voided = inState({ kind: "void", reason: "interrupted" });
const abandoned = inState({ kind: "abandoned" });
const queued = inState({ kind: "waiting", ticket: "A", leaseEnd: 0n });
const outspent: PaymentRecord = { ...pending, attempts: [{ ...attempt, failure: "inputSpent" }] };

const NOW = 100_000;
const proposals = { of: attempt.id, count: 1, collisions: 0, dueAt: NOW + 1 };
/** A submission that has started a payment and proposed it once. */
const base: SubmissionState = Object.freeze({
  ...createState({ intent }, "A"),
  record: pending,
  isOriginator: true,
  proposals,
});
const unstarted = { record: undefined };
const waiting = { record: undefined, ticket: "A" };
const keyless = { intent: { ...intent, hasGeneratedId: true }, rejection: "TxFeeError" };
const exhausted = { builds: { rebuilds: MAX_REBUILDS } };

const error = new SdkError("NodeUnavailable", "down", { retryable: true });
const permanent = new SdkError("FeeTooHigh", "too high");
const deviceFailure = new (class extends CodedError<string> {})("DeviceError", "DeviceLocked", "locked", {
  retryable: true,
});
const setback = { error: rejected("TxFeeError"), rejectedId: attempt.id };
const withdrawn = { type: "withdrawn", sender: "A", result: undefined } as const;
const interrupted = { type: "interrupted", ticket: "A" } as const;

const step = { type: "stepped", stored: undefined } as const;
const checked = { type: "checked", before: pending, record: pending } as const;
const respond = (response: Response) => ({ type: "proposed", response }) as const;
const unreached = respond({ kind: "unreached", error });
const rejection = respond({ kind: "rejected", result: "TxFeeError", message: "TxFeeError" });
const blocked = { type: "repairFailed", setback, isBlocked: true } as const;
const accepted = respond({ kind: "accepted" });
const cancelled = { type: "cancelled", error } as const;
const unreadable = { type: "checkFailed", error } as const;
const observed = { type: "observed", terms, verdict: { failures: new Map() }, canRebuild: false } as const;
const stop = (event: PaymentEvent, record: PaymentRecord) =>
  ({ type: "stopped", event, record, setback }) as const;
const verify = (cause: unknown) => ({ ...checked, setback: { error: cause } });
const failRepair = (cause: unknown) => ({ ...blocked, isBlocked: false, setback: { error: cause } });
const network = { blockCount: 1n, txOutCount: 1n, blockVersion: 4, minimumFees: new Map() };
const draft = { record: { ...pending, attempts: [attempt, createAttempt("second")] }, network };
const drafted = { type: "drafted", draft } as const;
const repaired = { type: "repaired", draft, setback } as const;
const deviceFailed = { builds: { rebuilds: 0, deviceFailure } };
const replacing = { replacement: "unanswered" } as const;

function summarize({ state, effect, thrown, blocker }: Decision): string {
  const readCode = (cause: unknown) => (cause instanceof CodedError ? cause.code : cause);
  if (effect?.type === "stop") return `${effect.event.type} ${readCode(effect.setback.error)}`;
  if (effect !== undefined) return effect.type === "check" && effect.setback ? "verify" : effect.type;
  if (thrown !== undefined) return `throw ${thrown.code}`;
  if (state.failure !== undefined) return `fail ${readCode(state.failure.error)}`;
  return hasEnded(state) ? "end" : (blocker ?? "pause");
}

// biome-ignore format: one row per line
test.each<[string, Partial<SubmissionState>, SubmissionEvent, string]>([
  ["first step", unstarted, step, "start"],
  ["not due", {}, step, "check"],
  ["due", { proposals: { ...proposals, dueAt: NOW } }, step, "propose"],
  ["new transaction", { proposals: { ...proposals, of: "older" } }, step, "propose"],
  ["started elsewhere", { record: foreign, proposals: { ...proposals, dueAt: 0 } }, step, "join"],
  ["join not stored", { record: foreign }, { type: "joined", failure: { error } }, "check"],
  ["join stored", {}, { type: "joined" }, "propose"],
  ["input spent", { record: outspent }, step, "rebuild"],
  ["input spent too often", { ...exhausted, record: outspent }, step, "check"],
  ["rebuild failed", { record: outspent }, { type: "draftFailed", error }, "observed NodeUnavailable"],
  ["first build failed", unstarted, { type: "draftFailed", error }, "fail NodeUnavailable"],
  ["needs change", unstarted, { type: "drafted", draft: { blocker: "other" } }, "other"],
  ["build failed after waiting", waiting, { type: "draftFailed", error }, "interrupted NodeUnavailable"],
  ["leaves another call's wait", { ...waiting, ticket: "B" }, { type: "cancelled", error }, "fail NodeUnavailable"],
  ["wait ended", waiting, { type: "stopped", event: interrupted, record: voided, setback }, "fail Rejected"],
  ["wait taken over", waiting, { type: "stopped", event: interrupted, record: foreign, setback }, "check"],
  ["end of wait not stored", waiting, { type: "stopFailed", event: interrupted, error }, "fail OutcomeUnknown"],
  ["wait ended elsewhere", waiting, { type: "recorded", record: voided }, "end"],
  ["earlier attempt ended", unstarted, { type: "recorded", record: voided }, "pause"],
  ["no node reached", {}, unreached, "withdrawn NodeUnavailable"],
  ["no node reached after a lost response", { mayBeAccepted: true }, unreached, "check"],
  ["no node reached after acceptance", { isAccepted: true }, unreached, "check"],
  ["no node reached by a follower", { isOriginator: false }, unreached, "check"],
  ["withdrawal stored", {}, { type: "stopped", event: withdrawn, record: refused, setback }, "fail Rejected"],
  ["withdrawal denied", {}, { type: "stopped", event: withdrawn, record: pending, setback }, "check"],
  ["withdrawal not stored", {}, { type: "stopFailed", event: withdrawn, error }, "fail OutcomeUnknown"],
  ["rejected", {}, rejection, "repair"],
  ["rejected too often", exhausted, rejection, "verify"],
  ["rejected under unchanged rules", {}, { type: "repaired", draft: undefined, setback }, "verify"],
  ["repair needs change", { blockedSince: NOW - 19_999 }, blocked, "check"],
  ["repair needs change for too long", { blockedSince: NOW - 20_000 }, blocked, "verify"],
  ["rejection verified", {}, { ...checked, setback }, "withdrawn Rejected"],
  ["rejection verified by a follower", { isOriginator: false }, { ...checked, setback }, "reload"],
  ["retryable error without a key", keyless, unreached, "check"],
  ["failed repair without a key", keyless, { ...checked, setback: { error: permanent } }, "withdrawn OutcomeUnknown"],
  ["rejected elsewhere", {}, { type: "recorded", record: refused }, "end"],
  ["rejected elsewhere after acceptance", { isAccepted: true }, { type: "recorded", record: refused }, "pause"],
  ["check of an outdated revision", { record: voided }, checked, "end"],
  ["ledger unreadable", { unreadableSince: NOW - 29_999 }, { type: "checkFailed", error }, "pause"],
  ["ledger unreadable for too long", { unreadableSince: NOW - 30_000 }, { type: "checkFailed", error }, "throw OutcomeUnknown"],
  ["ledger permanently unreadable", {}, { type: "checkFailed", error: permanent }, "throw OutcomeUnknown"],
  ["device failed", { builds: { rebuilds: 0, deviceFailure } }, checked, "throw OutcomeUnknown"],
  ["device failed after acceptance", { ...deviceFailed, isAccepted: true }, checked, "pause"],
  ["device failed after the end", { ...deviceFailed, record: voided }, checked, "end"],
  ["rejected after a device failure", deviceFailed, rejection, "verify"],
  ["device failed without a key", { ...keyless, ...deviceFailed }, verify(deviceFailure), "withdrawn OutcomeUnknown"],
  ["rejection verified without a key", keyless, { ...checked, setback }, "withdrawn Rejected"],
  ["aborted after a rejection without a key", keyless, { ...cancelled, error: null }, "withdrawn null"],
  ["no node reached without a key", { intent: keyless.intent }, unreached, "withdrawn NodeUnavailable"],
  ["retryable error with a key", { rejection: "TxFeeError" }, unreached, "withdrawn NodeUnavailable"],
  ["rejected after a lost response", { ...exhausted, mayBeAccepted: true }, rejection, "check"],
  ["rejection cannot be verified", {}, { ...unreadable, setback }, "withdrawn Rejected"],
  ["rejected payment has ended", {}, { ...checked, record: voided, setback }, "end"],
  ["repaired", {}, repaired, "propose"],
  ["repair returned the rejected attempt", {}, { ...repaired, draft: { record: pending } }, "verify"],
  ["repair found the payment ended", {}, { ...repaired, draft: { record: { ...voided, attempts: [] } } }, "end"],
  ["repair returned a blocker", {}, { ...repaired, draft: { blocker: "other" } }, "verify"],
  ["no repair after a rebuild elsewhere", { record: draft.record }, { ...repaired, draft: undefined }, "verify"],
  ["repair failed", {}, failRepair(permanent), "verify"],
  ["step after a failure", { record: outspent, failure: { error } }, step, "fail NodeUnavailable"],
  ["step after acceptance", { isAccepted: true }, step, "check"],
  ["unsigned attempt", { ...exhausted, record: { ...pending, attempts: [createUnsignedAttempt("unsigned")] } }, step, "check"],
  ["joined a shared payment", { record: inState({ kind: "pending", sender: undefined }) }, { type: "joined" }, "propose"],
  ["cancelled before any response", {}, cancelled, "withdrawn NodeUnavailable"],
  ["cancelled after a failure", { ...unstarted, failure: { error: permanent } }, cancelled, "fail FeeTooHigh"],
  ["effect aborted", {}, { type: "aborted" }, "pause"],
  ["ended during a build", { record: voided }, drafted, "end"],
  ["reopened elsewhere", { record: voided }, { type: "recorded", record: pending }, "end"],
  ["ended elsewhere after acceptance", { isAccepted: true }, { type: "recorded", record: voided }, "end"],
  ["wait renewed", waiting, { type: "recorded", record: queued }, "pause"],
  ["wait abandoned", waiting, stop(interrupted, abandoned), "fail Rejected"],
  ["wait abandoned without a key", { ...waiting, ...keyless }, stop(interrupted, abandoned), "end"],
  ["prepared again", {}, stop(withdrawn, inState({ kind: "prepared" })), "fail Rejected"],
  ["void after a failed rebuild", { record: voided }, stop(observed, voided), "fail Rejected"],
  ["abandoned after a failed rebuild", { record: abandoned }, stop(observed, abandoned), "end"],
  ["failed rebuild not stored", {}, { type: "stopFailed", event: observed, error }, "check"],
  ["ledger read threw another error", {}, { ...unreadable, error: new Error("reset") }, "pause"],
])("%s", (_, changes, event, expected) => {
  expect(summarize(reduce({ ...base, ...changes }, event, { now: NOW }))).toBe(expected);
});

// biome-ignore format: one row per line
test.each<[string, Partial<SubmissionState>, SubmissionEvent, Partial<SubmissionState>]>([
  ["a stored rejection is remembered", unstarted, { ...step, stored: refused }, { rejection: "TxFeeError" }],
  ["an earlier rejection is remembered", { ...waiting, ...keyless }, { ...step, stored: pending }, { rejection: "TxFeeError", ticket: "A" }],
  ["a retry shares a stored ticket", unstarted, { ...step, stored: queued }, { ticket: "A" }],
  ["a wait stores its ticket", unstarted, { ...drafted, draft: { blocker: "other" }, ticket: "A" }, { ticket: "A" }],
  ["a wait ignores a pending record", waiting, { type: "recorded", record: foreign }, { record: undefined }],
  ["the first sender is the originator", unstarted, drafted, { isOriginator: true, hasBuilt: true }],
  ["a later sender is a follower", { ...unstarted, hasBuilt: false }, { ...drafted, draft: { record: foreign } }, { isOriginator: false, hasBuilt: false }],
  ["a follower that rebuilds stays a follower", { isOriginator: false }, drafted, { isOriginator: false, builds: { rebuilds: 0, network } }],
  ["a collision counts as a rebuild", {}, { ...drafted, hasCollided: true }, { builds: { rebuilds: 1, network } }],
  ["a repair restarts the proposals", {}, repaired, { builds: { rebuilds: 1, network }, proposals: { of: "second", count: 1, collisions: 0, dueAt: NOW } }],
  ["a repeated proposal is counted", {}, { type: "joined" }, { proposals: { ...proposals, count: 2, dueAt: NOW } }],
  ["a failed attempt is no longer in doubt", { mayBeAccepted: true, record: outspent }, step, { mayBeAccepted: false }],
  ["an older live attempt stays in doubt", { mayBeAccepted: true, record: { ...pending, attempts: [createAttempt("older"), ...outspent.attempts] } }, step, { mayBeAccepted: true }],
  ["a failed rebuild is the last", {}, { type: "draftFailed", error }, exhausted],
  ["the same intent keeps the rebuild count", exhausted, { type: "retried", intent }, exhausted],
  ["a new intent resets the rebuild count", exhausted, { type: "retried", intent: keyless.intent }, { intent: keyless.intent, builds: { rebuilds: 0 }, replacement: undefined }],
  ["a new intent clears a replacement's error", { replacement: { error } }, { type: "retried", intent: keyless.intent }, replacing],
  ["a replacement awaits a response", exhausted, { type: "replaced", intent, draft }, { ...replacing, record: draft.record, builds: { rebuilds: 0, network } }],
  ["acceptance completes a replacement", replacing, accepted, { isAccepted: true, replacement: undefined, proposals: { ...proposals, dueAt: NOW + 5_000 } }],
  ["a rejected replacement has an unknown outcome", replacing, { type: "reloaded", setback }, { replacement: { error: expect.objectContaining({ code: "OutcomeUnknown" }) } }],
  ["a replacement outlasts a retryable rejection", replacing, { type: "reloaded", setback: { ...setback, error } }, replacing],
  ["a replacement outlasts a lost response", replacing, respond({ kind: "lost", error: permanent }), replacing],
  ["a replacement has no error after the end", { ...replacing, record: voided }, { type: "reloaded", setback }, replacing],
  ["a replacement ends with an error of any type", replacing, { type: "reloaded", setback: { ...setback, error: null } }, { replacement: { error: expect.objectContaining({ code: "OutcomeUnknown" }) } }],
  ["a spent input does not cause a probe", { shouldProbe: false, proposals: { ...proposals, collisions: 3 } }, respond({ kind: "inputSpent" }), { shouldProbe: false }],
  ["a rejection is not a replacement's error", {}, { type: "reloaded", setback }, { replacement: undefined }],
  ["a device failure is remembered", {}, failRepair(deviceFailure), deviceFailed],
  ["another failure allows more rebuilds", {}, failRepair(permanent), { builds: { rebuilds: 0 } }],
  ["an error without a code allows more rebuilds", {}, failRepair(new Error("reset")), { builds: { rebuilds: 0 } }],
  ["a blocked repair starts its timeout", {}, blocked, { blockedSince: NOW }],
  ["a failed check starts its timeout", {}, unreadable, { unreadableSince: NOW }],
  ["a check resets the probe and the timeout", { shouldProbe: true, unreadableSince: 1 }, checked, { shouldProbe: false, unreadableSince: undefined }],
])("%s", (_, changes, event, expected) => {
  const { state } = reduce({ ...base, ...changes }, event, { now: NOW });
  expect(state).toEqual({ ...state, ...expected, sender: "A" });
});

// biome-ignore format: one row per line
test.each<[string, Partial<SubmissionState>, SubmissionEvent, Partial<Decision>]>([
  ["a withdrawal names the rejection", { rejection: "TxFeeError" }, { ...checked, setback }, { effect: { type: "stop", event: { ...withdrawn, result: "TxFeeError", rejectedId: attempt.id }, setback } }],
  ["a repair names the rejected attempt", {}, rejection, { effect: { type: "repair", intent, setback } }],
  ["a failed rebuild lets the journal end the payment", {}, { type: "draftFailed", error }, { effect: { type: "stop", event: observed, setback: { error } } }],
  ["a spent input is not a collision", { record: outspent }, step, { effect: { type: "rebuild", intent, hasCollided: false } }],
  ["a taken output is a collision", { record: { ...pending, attempts: [{ ...attempt, failure: "outputTaken" }] } }, step, { effect: { type: "rebuild", intent, hasCollided: true } }],
  ["a blocked repair is reported as a retry", {}, blocked, { retried: { error: setback.error } }],
  ["a failed check is reported as a retry", {}, unreadable, { retried: { error } }],
])("%s", (_, changes, event, expected) => {
  expect(reduce({ ...base, ...changes }, event, { now: NOW })).toMatchObject(expected);
});

test.each<SubmissionEvent>([step, drafted, unreached, { ...unreadable, error: permanent }])(
  "after an abort, $type has no effect and reports no error",
  (event) => {
    expect(Object.keys(reduce(base, event, { now: NOW, isAborted: true }))).toEqual(["state"]);
  },
);

test("the caller of a replacement waits for its response, even if an earlier attempt was accepted", () => {
  const context: StepContext = { now: NOW, untilAccepted: true };
  expect(summarize(reduce({ ...base, ...replacing, isAccepted: true }, step, context))).toBe("check");
  expect(summarize(reduce({ ...base, replacement: { error } }, step, context))).toBe("pause");
});

test("a submission without an intent neither repairs a payment nor shares its wait", () => {
  const initial = createState({}, "A");
  const context = { now: NOW };
  const { state } = reduce(initial, drafted, context);
  expect(summarize(reduce(state, rejection, context))).toBe("verify");
  expect(summarize(reduce(state, unreached, context))).toBe("withdrawn NodeUnavailable");
  expect(reduce(initial, { ...step, stored: queued }, context).state.ticket).toBeUndefined();
});

test.each<[Response, number]>([
  [{ kind: "accepted" }, 5_000],
  [{ kind: "inputSpent" }, 100],
  [{ kind: "outputExists" }, 100],
  [{ kind: "lost", error }, 100],
])("after the response $kind, an abort does not withdraw the payment", (response, delay) => {
  const { state } = reduce(base, respond(response), { now: NOW });
  expect(state.proposals.dueAt).toBe(NOW + delay);
  expect(summarize(reduce(state, { type: "cancelled", error }, { now: NOW }))).toBe("pause");
});

test("submit reads the ledger neither before its proposal nor after acceptance", () => {
  const context = { now: NOW, untilAccepted: true };
  const started = reduce(createState({}, "A"), { type: "drafted", draft: { record: pending } }, context);
  const answered = reduce(started.state, accepted, context);
  expect([started, answered].map(summarize)).toEqual(["propose", "pause"]);
});

test("output keys are looked up only after the third collision", () => {
  const collide = (collisions: number) =>
    reduce({ ...base, proposals: { ...proposals, collisions } }, respond({ kind: "outputExists" }), {
      now: NOW,
    });
  expect([1, 2].map((earlier) => collide(earlier).state.shouldProbe)).toEqual([false, true]);
});
