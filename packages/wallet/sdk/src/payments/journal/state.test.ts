import * as fc from "fast-check";
import { expect, test } from "vitest";
import { SdkError } from "../../error.ts";
import { createAttempt } from "../../testing/attempts.ts";
import { newRecord, type PaymentEvent, type PaymentRecord, transition } from "./state.ts";

const terms = { purpose: "merge", tokenId: 0n, amount: 1n, recipients: [], detail: "" } as const;

const template = createAttempt("");

const step = fc.record({
  type: fc.constantFrom(
    "queued",
    "renewed",
    "interrupted",
    "prepared",
    "started",
    "rebuilt",
    "exported",
    "submitted",
    "joined",
    "withdrawn",
    "discarded",
    "observed",
    "proposed",
  ),
  sender: fc.constantFrom("A", "B"),
  flag: fc.boolean(),
  failure: fc.constantFrom("expired", "inputSpent", "outputTaken"),
  /** Which attempts a possibly outdated process has seen fail, as a bit mask. */
  failed: fc.nat(0xffff),
});

test("whatever two processes do, a payment is void only if no transaction that left the wallet can land", async () => {
  await fc.assert(
    fc.property(fc.array(step, { minLength: 16, maxLength: 16 }), (steps) => {
      let record: PaymentRecord = newRecord({ id: "key", terms }, 0n);
      /** The attempts that a node or the caller has, and that the ledger has not ruled out. */
      const exposedIds = new Set<string>();
      const hasProposed = new Set<string>();
      for (const [i, { type, sender, flag, failure, failed }] of steps.entries()) {
        const newest = record.attempts.at(-1);
        if (type === "proposed") {
          const mayPropose = record.state.kind === "pending" && (record.state.sender ?? sender) === sender;
          if (!mayPropose || newest === undefined || newest.failure !== undefined) continue;
          exposedIds.add(newest.id);
          hasProposed.add(sender);
          continue;
        }
        // A submission reports that it reached no node only if that is true.
        const result = flag || hasProposed.has(sender) ? "TxFeeError" : undefined;
        const failures = new Map(
          record.attempts.filter(({ id }) => (failed >> Number(id)) & 1).map(({ id }) => [id, failure]),
        );
        const attempt = { ...template, id: String(i) };
        const fields = {
          leaseEnd: 0n,
          attemptId: record.attempts[failed % 4]?.id,
          sender,
          terms,
          attempt,
          generation: 0,
          result,
          verdict: { failures },
          canRebuild: flag,
        };
        const hasWaited = type !== "started" || flag;
        const event: PaymentEvent = hasWaited ? { ...fields, type, ticket: sender } : { ...fields, type };
        const before = record;
        try {
          record = transition(record, event);
        } catch (error) {
          if (!(error instanceof SdkError)) throw error;
        }
        if (type === "observed") for (const id of failures.keys()) exposedIds.delete(id);
        if (type === "exported" && record.state.kind !== "void" && newest?.failure === undefined && newest)
          exposedIds.add(newest.id);
        if (record.state.kind === "void") expect([...exposedIds]).toEqual([]);
        if (before.state.kind === "void" && record.revision !== before.revision)
          expect(hasWaited ? ["prepared", "queued"] : ["started"]).toContain(type);
      }
    }),
    { numRuns: 2000 },
  );
});
