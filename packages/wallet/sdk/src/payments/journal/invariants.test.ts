import { AccountKey } from "@mobilecoin-ts/account";
import { assertInvariant, isInvariantError } from "@mobilecoin-ts/runtime/internal";
import * as fc from "fast-check";
import { afterEach, expect, test, vi } from "vitest";
import { SdkError } from "../../error.ts";
import { createAttempt, createUnsignedAttempt } from "../../testing/attempts.ts";
import { ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../../testing/people.ts";
import { Settler } from "../evidence/settler.ts";
import type { Attempt } from "./attempt.ts";
import {
  assertChange,
  newRecord,
  type PaymentEvent,
  type PaymentRecord,
  type PaymentState,
  transition,
} from "./state.ts";

const terms = { purpose: "merge", tokenId: 0n, amount: 1n, recipients: [], detail: "" } as const;
const fresh = newRecord({ id: "key", terms }, 0n);
const attempt = createAttempt("a");
const exported: PaymentRecord = {
  ...fresh,
  state: { kind: "prepared" },
  attempts: [{ ...attempt, isExposed: true }],
  generation: 1,
};
const pending: PaymentRecord = { ...exported, state: { kind: "pending", sender: "A" }, attempts: [attempt] };
const paid = { kind: "paid", blockIndex: 3n, outputs: [] } as const;
const voided = { kind: "void", reason: "discarded" } as const;

afterEach(() => vi.restoreAllMocks());

// biome-ignore format: one row per line
test.each<[string, PaymentRecord, Partial<PaymentRecord>]>([
  ["a paid payment never changes", { ...pending, state: paid }, { state: voided }],
  ["generation never decreases", pending, { generation: 0 }],
  ["generation never decreases", { ...pending, generation: 0 }, { generation: undefined }],
  ["a stopped payment is not sent", pending, { cancelRequest: "stopped" }],
  ["payees and amounts never change", pending, { terms: { ...terms, amount: 2n } }],
  ["payees and amounts never change", exported, { state: paid, terms: { ...terms, amount: 2n } }],
  ["stays in the journal", pending, { attempts: [createAttempt("b")] }],
  ["stays in the journal", exported, { attempts: [] }],
  ["stays open", pending, { state: voided }],
  ["stays open", exported, { state: { kind: "undecided" } }],
  ["stays exposed", exported, { attempts: [attempt] }],
])("a change fails the rule: %s", (rule, before, change) => {
  expect(() => assertChange(before, { ...before, ...change })).toThrow(rule);
});

// biome-ignore format: one row per line
test.each<[string, PaymentRecord, Partial<PaymentRecord>]>([
  ["a stopped payment is abandoned", exported, { state: { kind: "abandoned" }, cancelRequest: "stopped" }],
  ["a stopped payment is void", fresh, { state: voided, cancelRequest: "barred" }],
  ["an identical rebuild repeats an exposed transaction", exported, { attempts: [attempt, ...exported.attempts] }],
])("no assertion fails if %s", (_, before, change) => {
  expect(() => assertChange(before, { ...before, ...change })).not.toThrow();
});

test("a transition checks its change", () => {
  // A real generation is never negative.
  const record = { ...fresh, generation: undefined };
  const event = { type: "started", sender: "A", terms, attempt, generation: -2 } as const;
  expect(() => transition(record, event)).toThrow("generation never decreases");
});

test("no event fails an assertion, even for a stored record that today's transitions cannot produce", async () => {
  const some = fc.constantFrom;
  const just = <const T>(value: T) => fc.constant(value);
  const flag = fc.boolean();
  const id = some("a", "b", "u");
  const sender = some("A", "B");
  const generation = some(undefined, 0, 1);
  const failure = some("expired", "inputSpent", "outputTaken");
  const anyTerms = fc
    .record({ amount: some(1n, 1n, 2n), tokenId: some(0n, 0n, 1n), changeSubaddress: some(undefined, 4n) })
    .map((changes) => ({ ...terms, ...changes }));
  const anyAttempt = fc
    .tuple(
      some(attempt, createAttempt("b"), createUnsignedAttempt("u")),
      flag,
      fc.option(failure, { nil: undefined, freq: 2 }),
    )
    .map(([base, isExposed, failure]): Attempt => ({ ...base, isExposed, failure }));
  const state = some<PaymentState>(
    ...(["new", "unsigned", "prepared", "abandoned", "undecided"] as const).map((kind) => ({ kind })),
    { kind: "waiting", ticket: "A", leaseEnd: 1n },
    { kind: "refused", result: "TxFeeError" },
    pending.state,
    voided,
    paid,
  );
  const stored = fc.record({
    state,
    generation,
    attempts: fc.array(anyAttempt, { maxLength: 3 }),
    cancelRequest: some(undefined, undefined, "stopped", "barred"),
    cancels: some(undefined, "other"),
    keyImage: some(undefined, new Uint8Array(32)),
  });
  const verdict = fc.record(
    {
      failures: fc.array(fc.tuple(id, failure), { maxLength: 3 }).map((entries) => new Map(entries)),
      key: some("reused", "cancelled", "contested"),
      paid: fc.record({ blockIndex: just(3n), outputs: just([]), attemptId: id }),
    },
    { requiredKeys: ["failures"] },
  );
  const event: fc.Arbitrary<PaymentEvent> = fc.oneof(
    fc.record({
      type: some("queued", "renewed", "interrupted"),
      terms: anyTerms,
      ticket: sender,
      leaseEnd: just(1n),
    }),
    fc.record({
      type: some("prepared", "started", "rebuilt"),
      terms: anyTerms,
      attempt: anyAttempt,
      generation,
      sender,
      outdatedId: id,
      replacesPending: flag,
    }),
    fc.record({ type: some("adopted", "signed"), attempt: anyAttempt, isSent: flag, unsignedId: id }),
    fc.record({ type: some("submitted", "joined"), sender, attemptId: fc.option(id, { nil: undefined }) }),
    fc.record({ type: just("withdrawn"), sender, result: some(undefined, "TxFeeError"), rejectedId: id }),
    fc.record({ type: some("exported", "discarded", "fenced", "cancelRequested"), isFinal: flag }),
    fc.record({ type: just("redirected"), from: anyTerms, to: anyTerms }),
    fc.record({ type: just("observed"), terms: anyTerms, verdict, canRebuild: flag }),
  );
  const property = fc.property(stored, fc.array(event), (fields, events) => {
    let record: PaymentRecord = { ...fresh, ...fields };
    for (const next of events) {
      try {
        record = transition(record, next);
      } catch (error) {
        if (!(error instanceof SdkError)) throw error;
      }
    }
  });
  await fc.assert(property, { numRuns: 1_000 });
});

test("a failed assertion during tracking reaches the waiting caller, with an unknown outcome", async () => {
  const account = AccountKey.random();
  const ledger = ledgerOfStrangers();
  ledger.fund(account.defaultSubaddress, [5n * MOB]);
  await using wallet = await walletOf(account, ledger);
  const { settle } = Settler.prototype;
  vi.spyOn(Settler.prototype, "settle").mockImplementation(async function (this: Settler, record, options) {
    assertInvariant(record.state.kind !== "pending", "no bug is planted");
    return settle.call(this, record, options);
  });
  const payment = await wallet.pay({ to: AccountKey.random().defaultSubaddress, amount: MOB }, QUICKLY);
  const error: unknown = await payment.confirmed(QUICKLY).catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({ code: "OutcomeUnknown", data: { outcome: "unknown" } });
  expect(String(error)).toContain("internal error");
  expect(isInvariantError(error)).toBe(true);
});
