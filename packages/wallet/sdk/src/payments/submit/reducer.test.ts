import { AccountKey } from "@mobilecoin-ts/account";
import { CodedError } from "@mobilecoin-ts/runtime";
import { expect, test } from "vitest";
import { SdkError } from "../../error.ts";
import { ledgerOfStrangers, MOB } from "../../testing/people.ts";
import { Wallet } from "../../wallet/wallet.ts";
import { rejected } from "../errors.ts";
import { historyMemos, type Intent } from "../intent.ts";
import { newAttempt } from "../journal/attempt.ts";
import { newRecord, type PaymentRecord, type PaymentState } from "../journal/state.ts";
import type { SubmissionEvent } from "./effects.ts";
import type { Response } from "./proposal.ts";
import { type Decision, reduce } from "./reducer.ts";
import { createState, hasEnded, MAX_REBUILDS, type SubmissionState } from "./submission-state.ts";

const account = AccountKey.random();
const ledger = ledgerOfStrangers();
ledger.fund(account.defaultSubaddress, [MOB]);
const attempt = newAttempt(
  await new Wallet({ account, ledger }).prepare({ to: account.defaultSubaddress, amount: 1n }),
  [],
);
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
const deviceFailure = new (class extends CodedError<string> {})("DeviceError", "DeviceLocked", "locked");
const setback = { error: rejected("TxFeeError"), rejectedId: attempt.id };
const withdrawn = { type: "withdrawn", sender: "A", result: undefined } as const;
const interrupted = { type: "interrupted", ticket: "A" } as const;

const step = { type: "stepped", stored: undefined } as const;
const checked = { type: "checked", before: pending, record: pending } as const;
const respond = (response: Response) => ({ type: "proposed", response }) as const;
const unreached = respond({ kind: "unreached", error });
const rejection = respond({ kind: "rejected", result: "TxFeeError", message: "" });
const blocked = { type: "repairFailed", setback, isBlocked: true } as const;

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
])("%s", (_, changes, event, expected) => {
  expect(summarize(reduce({ ...base, ...changes }, event, { now: NOW }))).toBe(expected);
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
  const accepted = reduce(started.state, respond({ kind: "accepted" }), context);
  expect([started, accepted].map(summarize)).toEqual(["propose", "pause"]);
});

test("output keys are looked up only after the third collision", () => {
  const collide = (collisions: number) =>
    reduce({ ...base, proposals: { ...proposals, collisions } }, respond({ kind: "outputExists" }), {
      now: NOW,
    });
  expect([1, 2].map((earlier) => collide(earlier).state.shouldProbe)).toEqual([false, true]);
});
