/** The transitions of docs/internals/adr/0007, one per row. */
import { expect, test } from "vitest";
import { SdkError } from "../../error.ts";
import { createAttempt, createUnsignedAttempt } from "../../testing/attempts.ts";
import { otherOutput } from "../model/outputs.ts";
import type { Attempt, AttemptFailure, AttemptSummary } from "./attempt.ts";
import {
  failureOf,
  isDiscardedSince,
  isOpen,
  liveAttempts,
  needsTransaction,
  newRecord,
  outputsOf,
  type PaymentEvent,
  type PaymentRecord,
  type PaymentState,
  requireNotDiscarded,
  transition,
  type Verdict,
  type VoidReason,
} from "./state.ts";

const terms = { purpose: "merge", tokenId: 0n, amount: 1n, recipients: [], detail: "" } as const;
const bytes = new Uint8Array(32);
const [a, b, c] = [createAttempt("a"), createAttempt("b"), createAttempt("c")];
const u = createUnsignedAttempt("u");
const expose = (attempt: Attempt) => ({ ...attempt, isExposed: true });
const fail = (attempt: Attempt): Attempt => ({ ...attempt, failure: "inputSpent" });

const fresh = newRecord({ id: "key", terms }, 0n);
const inState =
  (state: PaymentState) =>
  (...attempts: Attempt[]): PaymentRecord => ({ ...fresh, state, attempts });
const waiting = inState({ kind: "waiting", ticket: "T", leaseEnd: 1n });
const unsigned = inState({ kind: "unsigned" });
const prepared = inState({ kind: "prepared" });
const pending = inState({ kind: "pending", sender: "A" });
const shared = inState({ kind: "pending", sender: undefined });
const refused = inState({ kind: "refused", result: "TxFeeError" });
const abandoned = inState({ kind: "abandoned" });
const undecided = inState({ kind: "undecided" })(fail(a));
const voided = (reason: VoidReason) => inState({ kind: "void", reason })();
const paid = inState({ kind: "paid", blockIndex: 3n, outputs: [] })(a);
const EVERY_STATE = [
  fresh,
  waiting(),
  unsigned(u),
  prepared(a),
  pending(a),
  refused(expose(a)),
  abandoned(expose(a)),
  undecided,
  voided("expired"),
  paid,
];

const build = { terms, attempt: c, generation: 0 };
const queue = { type: "queued", terms, ticket: "U", leaseEnd: 2n } as const;
const renew = { type: "renewed", ticket: "T", leaseEnd: 2n } as const;
const interrupt = { type: "interrupted", ticket: "T" } as const;
const prepare = { ...build, type: "prepared" } as const;
const start = { ...build, type: "started", sender: "A" } as const;
const rebuild = { ...start, type: "rebuilt" } as const;
const adopt = { type: "adopted", attempt: expose(c), isSent: false } as const;
const sign = { type: "signed", unsignedId: "u", attempt: c } as const;
const submit = { type: "submitted", sender: "B" } as const;
const withdraw = { type: "withdrawn", sender: "A", result: undefined } as const;
const reject = { ...withdraw, result: "TxFeeError" };
const discard = { type: "discarded" } as const;
const observe = (
  failures: Record<string, AttemptFailure>,
  verdict: Partial<Verdict> = {},
  canRebuild = false,
) =>
  ({
    type: "observed",
    terms,
    verdict: { ...verdict, failures: new Map(Object.entries(failures)) },
    canRebuild,
  }) as const;
const outputs = [otherOutput("payee", bytes, { value: 1n, tokenId: 0n })];
const land = (attemptId?: string) =>
  observe({}, { paid: { blockIndex: 7n, outputs, attemptId, lock: bytes } });
const skipped = [
  { publicKey: bytes, targetKey: bytes, eFogHint: bytes, maskedAmount: undefined, eMemo: undefined },
];

function formatAttempts(attempts: readonly AttemptSummary[]): string {
  return attempts
    .map(({ id, isExposed, failure, isDeleted }) =>
      [id, isExposed && "exposed", failure, isDeleted && "deleted"].filter(Boolean).join(" "),
    )
    .join(", ");
}

/** Returns the resulting state and attempts, such as `pending A [a exposed, b]`, or `unchanged`, or an error code. */
function apply(record: PaymentRecord, event: PaymentEvent): string {
  try {
    const next = transition(record, event);
    if (next.revision === record.revision) return "unchanged";
    const state = Object.values(next.state).filter((value) => ["string", "bigint"].includes(typeof value));
    return `${state.join(" ")} [${formatAttempts(next.attempts)}]`;
  } catch (error) {
    if (error instanceof SdkError) return error.code;
    throw error;
  }
}

const listStates = (matches: (record: PaymentRecord) => unknown) =>
  EVERY_STATE.filter(matches)
    .map(({ state }) => state.kind)
    .join(" ");

// biome-ignore format: one row per line
test.each<[string, PaymentEvent, string]>([
  ["a wait", queue, "new unsigned prepared refused abandoned undecided void"],
  ["a renewal", renew, "waiting"],
  ["an interruption", interrupt, "waiting"],
  ["prepare", prepare, "new refused abandoned undecided void"],
  ["pay", start, "new waiting unsigned prepared pending refused abandoned undecided void"],
  ["a build after a wait", { ...start, ticket: "T" }, "waiting"],
  ["a rebuild", rebuild, "pending"],
  ["adopt", adopt, "new"],
  ["a signature", sign, "unsigned"],
  ["an export", { type: "exported" }, "unsigned prepared pending"],
  ["submit", submit, "prepared pending refused"],
  ["a second sender", { type: "joined", sender: "B" }, "pending"],
  ["a rejection", { ...reject, rejectedId: "a" }, "pending"],
  ["discard", discard, "waiting unsigned prepared pending refused paid"],
  ["expiry", observe({ a: "expired", u: "expired" }), "unsigned prepared pending refused abandoned"],
  ["a reused key", observe({}, { key: "reused" }), "undecided"],
  ["a ledger without evidence", observe({}), ""],
  ["a payment in the ledger", land(), "new waiting unsigned prepared pending refused abandoned undecided void"],
])("%s is ignored in all but the listed states", (_, event, expected) => {
  expect(listStates((record) => apply(record, event) !== "unchanged")).toBe(expected);
});

// biome-ignore format: one row per line
test.each<[string, PaymentRecord, PaymentEvent, string]>([
  ["first wait", fresh, queue, "waiting U 2 []"],
  ["a wait keeps only exposed, live attempts", prepared(fail(expose(a)), expose(b), c), queue, "waiting U 2 [b exposed]"],
  ["lease renewed", waiting(), renew, "waiting T 2 []"],
  ["another wait's renewal", waiting(), { ...renew, ticket: "U" }, "unchanged"],
  ["wait interrupted", waiting(), interrupt, "void interrupted []"],
  ["wait interrupted after an export", waiting(expose(a)), interrupt, "abandoned [a exposed]"],
  ["another wait's interruption", waiting(), { ...interrupt, ticket: "U" }, "unchanged"],
  ["lease expired", waiting(), { ...interrupt, leaseEnd: 1n }, "void interrupted []"],
  ["earlier lease expired", waiting(), { ...interrupt, leaseEnd: 0n }, "unchanged"],
  ["another wait's build", waiting(), { ...start, ticket: "U" }, "unchanged"],

  ["prepare", fresh, prepare, "prepared [c]"],
  ["prepare unsigned", fresh, { ...prepare, attempt: u }, "unsigned [u]"],
  ["outdated attempt", prepared(a), { ...prepare, outdatedId: "a" }, "prepared [c]"],
  ["outdated attempt already replaced", prepared(expose(a), b), { ...prepare, outdatedId: "a" }, "unchanged"],
  ["outdated attempt already submitted", pending(a), { ...prepare, outdatedId: "a" }, "unchanged"],
  ["a missing attempt does not count as outdated", prepared(), prepare, "unchanged"],
  ["pending attempt replaced", pending(a), { ...prepare, outdatedId: "a", replacesPending: true }, "prepared [a exposed, c]"],
  ["pending attempt already replaced", pending(b), { ...prepare, outdatedId: "a", replacesPending: true }, "unchanged"],
  ["adopt", fresh, adopt, "prepared [c exposed]"],
  ["adopt a submitted transaction", fresh, { ...adopt, isSent: true }, "pending [c exposed]"],
  ["signature", unsigned(expose(a), expose(b), u), sign, "prepared [a exposed, b exposed, c]"],
  ["signature of another attempt", unsigned(u), { ...sign, unsignedId: "v" }, "unchanged"],
  ["signature after a rejection", refused(expose(u), expose(a)), sign, "prepared [a exposed, c]"],
  ["signature while another attempt is pending", pending(expose(u), a), sign, "unchanged"],
  ["signature after discard", abandoned(expose(u)), sign, "unchanged"],
  ["signature after a newer attempt failed", abandoned(expose(u), expose(a), fail(b)), sign, "prepared [a exposed, b inputSpent, c]"],
  ["signature after an older attempt failed", abandoned(fail(a), expose(u)), sign, "unchanged"],
  ["signature after a failure and a discard", transition(abandoned(expose(u), fail(a)), discard), sign, "unchanged"],
  ["signature without an attempt", abandoned(), sign, "unchanged"],
  ["export", prepared(expose(a), b), { type: "exported" }, "prepared [a exposed, b exposed]"],

  ["pay a prepared payment", prepared(expose(a), b), start, "pending A [a exposed, c]"],
  ["rebuild by the sole sender", pending(a), rebuild, "pending A [a exposed, c]"],
  ["rebuild by another sender", pending(a), { ...rebuild, sender: "B" }, "pending [a exposed, c]"],
  ["rebuild after every attempt failed", shared(fail(a)), rebuild, "pending A [c]"],
  ["submit", prepared(a), submit, "pending B [a]"],
  ["submit by a second sender", pending(a), submit, "pending [a]"],
  ["submit by the sole sender", pending(a), { ...submit, sender: "A" }, "unchanged"],
  ["submit by a third sender", shared(a), submit, "unchanged"],
  ["submit an older attempt", prepared(expose(a), b), { ...submit, attemptId: "a" }, "pending B [b, a exposed]"],
  ["submit the pending attempt", pending(a), { ...submit, attemptId: "a" }, "pending [a]"],
  ["submit an older attempt while pending", pending(expose(a), b), { ...submit, attemptId: "a" }, "InvalidPayment"],
  ["submit an attempt while waiting", waiting(expose(a)), { ...submit, attemptId: "a" }, "InvalidPayment"],
  ["submit a failed attempt", prepared(fail(a), b), { ...submit, attemptId: "a" }, "InvalidPayment"],
  ["submit an unsigned attempt", unsigned(u), { ...submit, attemptId: "u" }, "InvalidPayment"],
  ["sole sender reached no node", pending(a), withdraw, "prepared [a]"],
  ["one of two senders reached no node", shared(a), withdraw, "unchanged"],
  ["a missing attempt does not count as rejected", shared(), withdraw, "unchanged"],
  ["sole sender rejected", pending(a), reject, "refused TxFeeError [a exposed]"],
  ["newest attempt rejected", shared(a), { ...reject, rejectedId: "a" }, "refused TxFeeError [a exposed]"],
  ["older attempt rejected", shared(expose(a), b), { ...reject, rejectedId: "a" }, "unchanged"],

  ["discard", prepared(fail(expose(a)), b), discard, "void discarded []"],
  ["discard after an export", prepared(expose(a), b), discard, "abandoned [a exposed, b]"],
  ["discard while pending", pending(a), discard, "InvalidPayment"],
  ["discard after a rejection", refused(a), discard, "InvalidPayment"],
  ["discard after payment", paid, discard, "InvalidPayment"],

  ["older attempt landed", pending(expose(a), b), land("a"), "paid 7 [a exposed]"],
  ["paid elsewhere", pending(a), land(), "paid 7 []"],
  ["expiry is not repaired", pending(a), observe({ a: "expired" }, {}, true), "void expired [a expired]"],
  ["input spent", pending(a), observe({ a: "inputSpent" }), "void inputSpent [a inputSpent]"],
  ["input spent before a rebuild", pending(a), observe({ a: "inputSpent" }, {}, true), "pending A [a inputSpent]"],
  ["input spent while prepared", prepared(a), observe({ a: "inputSpent" }, {}, true), "void inputSpent [a inputSpent]"],
  ["the first failure stays", pending(fail(a)), observe({ a: "expired" }), "void inputSpent [a inputSpent]"],
  ["older attempt failed", pending(a, b), observe({ a: "expired" }), "pending A [a expired, b]"],
  ["newest attempt failed", pending(a, b), observe({ b: "expired" }), "abandoned [a, b expired]"],
  ["still abandoned", abandoned(a, fail(b)), observe({}), "unchanged"],
  ["last live attempt failed", abandoned(a, fail(b)), observe({ a: "expired" }), "void inputSpent [a expired, b inputSpent]"],
  ["attempt failed during a wait", waiting(a), observe({ a: "expired" }), "waiting T 1 [a expired]"],
  ["key reused", pending(fail(a)), observe({}, { key: "reused" }, true), "void keyReused [a inputSpent]"],
  ["key reused after a failure", { ...voided("inputSpent"), attempts: [fail(a)] }, observe({}, { key: "reused" }), "unchanged"],
  ["key contested", pending(fail(a)), observe({}, { key: "contested" }, true), "undecided [a inputSpent]"],
  ["key still contested", undecided, observe({}, { key: "contested", skipped }), "unchanged"],
  ["contested lock was forged", undecided, observe({}, { skipped }), "void inputSpent [a inputSpent]"],
  ["only an earlier lock was forged", { ...undecided, generation: 1 }, observe({}, { skipped }), "unchanged"],
])("%s", (_, record, event, expected) => {
  expect(apply(record, event)).toBe(expected);
});

test("terms change only after an interrupted first wait, or for a void payment that spends a specific output", () => {
  const event = { ...start, terms: { ...terms, amount: 2n } };
  const accepts = (record: PaymentRecord) => apply(record, event) !== "IdempotencyKeyReused";
  expect(listStates(accepts)).toBe("");
  expect(listStates((record) => accepts({ ...record, keyImage: bytes }))).toBe("void");
  expect(transition(voided("interrupted"), event).terms.amount).toBe(2n);
  expect(accepts({ ...voided("interrupted"), generation: 0 })).toBe(false);
  expect(() => transition(paid, event)).toThrow("already used");
  expect(() => transition(prepared(a), event)).toThrow("a payment in this store");
});

test("a payment reports the outputs and change subaddress of the attempt that is submitted or has landed", () => {
  const changeTo = (changeSubaddress: bigint) => ({ ...terms, changeSubaddress });
  const first = transition(fresh, { ...start, attempt: { ...a, outputs }, terms: changeTo(5n) });
  const second = transition(first, { ...rebuild, terms: changeTo(6n) });
  const resubmitted = transition(transition(second, reject), { ...submit, attemptId: "a" });
  const records = [
    fresh,
    first,
    second,
    resubmitted,
    transition(second, land("a")),
    transition(second, land()),
  ];
  expect(records.map((record) => record.terms)).toEqual([terms, ...[5n, 6n, 5n, 5n].map(changeTo), terms]);
  expect(records.map(outputsOf)).toEqual([[], outputs, [], outputs, outputs, outputs]);
  expect(records.map(({ revision }) => revision)).toEqual([0, 1, 2, 4, 3, 3]);
});

test("a signed attempt replaces the unsigned one, and keeps its options", () => {
  const signed = transition(unsigned({ ...u, requestedTombstone: 9n, changeSubaddress: 5n }), sign);
  expect(signed.terms).toEqual({ ...terms, changeSubaddress: 5n });
  expect(signed.allAttempts).toMatchObject([
    { id: "c", unsignedId: "u", requestedTombstone: 9n, isSignedOffline: true },
  ]);
});

test.each([
  [undefined, undefined, undefined],
  [undefined, 1, 1],
  [1, undefined, 1],
  [1, 2, 2],
  [2, 1, 2],
])("lock generation %s and a build with generation %s result in %s", (stored, generation, expected) => {
  expect(transition({ ...fresh, generation: stored }, { ...start, generation }).generation).toBe(expected);
});

test("a collision and a skipped lock are remembered after a rebuild", () => {
  const collided = transition(pending(a), observe({ a: "outputTaken" }, { skipped }, true));
  const expiry = observe({ c: "expired" });
  expect(transition(transition(collided, rebuild), expiry)).toMatchObject({
    hasCollided: true,
    generation: 1,
  });
  expect(transition(pending(c), expiry).hasCollided).toBe(false);
});

// biome-ignore format: one row per line
test.each<[string, PaymentRecord, PaymentEvent, string]>([
  ["marks an attempt that never left as deleted", prepared(a), start, "a deleted, c"],
  ["keeps a proposed attempt", pending(a), land(), "a"],
  ["keeps exposed and failed attempts", abandoned(expose(a), fail(b)), land(), "a exposed, b inputSpent"],
  ["keeps its order if an older attempt is submitted", prepared(a, b), { ...submit, attemptId: "a" }, "a, b"],
  ["lists an identical rebuild last", { ...prepared(a), allAttempts: [c, a] }, start, "a deleted, c"],
])("the attempt history %s", (_, record, event, expected) => {
  expect(formatAttempts(transition(record, event).allAttempts)).toBe(expected);
});

test("the attempt history keeps 64 replaced attempts, and forgets deleted ones first", () => {
  const allAttempts = Array.from({ length: 66 }, (_, i) => ({ ...a, id: String(i), isDeleted: i === 65 }));
  const record = transition({ ...fresh, allAttempts }, start);
  expect(formatAttempts(record.allAttempts)).toBe(formatAttempts([...allAttempts.slice(1, 65), c]));
});

test("queries classify every state", () => {
  expect(listStates(isOpen)).toBe("waiting unsigned prepared pending refused abandoned");
  expect(listStates((record) => liveAttempts(record).length)).toBe(
    "unsigned prepared pending refused abandoned",
  );
  expect(listStates((record) => needsTransaction(record, {}))).toBe("new refused abandoned undecided void");
  expect(EVERY_STATE.flatMap((record) => failureOf(record)?.code ?? [])).toEqual([
    "IdempotencyKeyContested",
    "TombstonePassed",
  ]);
  expect(fresh.attempts).toEqual([]);
});

test("discarding deletes the transaction, and keeps its summary", () => {
  const { attempts, allAttempts } = transition(prepared(a), discard);
  expect(attempts).toEqual([]);
  expect(formatAttempts(allAttempts)).toBe("a deleted");
});

test("a cancelled wait is not retryable after its earlier transaction has expired", () => {
  const ended = transition(transition(waiting(expose(a)), discard), observe({ a: "expired" }));
  expect(failureOf(ended)).toMatchObject({ code: "UnknownPayment", retryable: false });
  const retried = transition(transition(ended, start), observe({ c: "expired" }));
  expect(failureOf(retried)).toMatchObject({ code: "TombstonePassed", retryable: true });
});

test("discarding a stopped payment changes only the number of discards", () => {
  for (const record of [abandoned(expose(a)), voided("expired")])
    expect(transition(record, discard)).toEqual({ ...record, discards: 1 });
});

// biome-ignore format: one row per line
test.each<[string, PaymentRecord, PaymentEvent[], string]>([
  ["a wait whose attempts expire separately", waiting(expose(a), expose(b)), [observe({ a: "expired" }), observe({ b: "expired" })], "UnknownPayment"],
  ["a wait whose contested lock was forged", waiting(expose(a)), [observe({ a: "outputTaken" }, { key: "contested" }), observe({}, { skipped })], "UnknownPayment"],
  ["a wait whose key is contested", waiting(expose(a)), [observe({ a: "outputTaken" }, { key: "contested" })], "IdempotencyKeyContested"],
  ["a wait whose key was reused", waiting(expose(a)), [observe({ a: "outputTaken" }, { key: "reused" })], "IdempotencyKeyReused"],
  ["an exported payment that expires", prepared(expose(a)), [observe({ a: "expired" })], "TombstonePassed"],
])("the error after discarding %s", (_, record, events, expected) => {
  expect(failureOf([discard, ...events].reduce((record, event) => transition(record, event), record))?.code).toBe(expected);
});

test.each([
  [0, "new waiting unsigned prepared refused abandoned undecided void"],
  [1, "new waiting unsigned prepared refused abandoned undecided void"],
  [2, ""],
  [undefined, ""],
])("after two discards, a call that started after %s stops in the states %j", (discardsAtStart, expected) => {
  const call = discardsAtStart === undefined ? {} : { discardsAtStart };
  expect(listStates((record) => isDiscardedSince({ ...record, discards: 2 }, call))).toBe(expected);
});

test.each([
  ["while it was waiting", waiting()],
  ["during this call", prepared(a)],
])("only a new call may reopen a payment that was discarded %s", (message, record) => {
  const discarded = transition(record, discard);
  expect(() => requireNotDiscarded(discarded, { discardsAtStart: 0 })).toThrow(message);
  expect(() => requireNotDiscarded(discarded, { discardsAtStart: 1 })).not.toThrow();
});
