import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import type { PaymentTerms } from "../model/terms.ts";
import { newRecord, type PaymentState, transition } from "./state.ts";

function createTerms(): PaymentTerms {
  const recipients = [AccountKey.random().defaultSubaddress];
  return { purpose: "pay", tokenId: 0n, amount: 5n, recipients, detail: "" };
}

const from = createTerms();
const to = createTerms();
const EXPIRED = { kind: "void", reason: "expired" } as const;

function createRecord(state: PaymentState, terms = from) {
  return { ...newRecord({ id: "key", terms }, 0n), state, generation: 2 };
}

test.each<[PaymentState, PaymentState]>([
  [EXPIRED, EXPIRED],
  [{ kind: "prepared" }, { kind: "void", reason: "discarded" }],
])("an unpaid payment in the state %o takes the new terms, and keeps its lock", (before, state) => {
  const redirected = transition(createRecord(before), { type: "redirected", from, to });
  expect(redirected).toMatchObject({ terms: to, state, generation: 2, revision: 1 });
});

test.each<PaymentState>([
  { kind: "pending", sender: undefined },
  { kind: "abandoned" },
  { kind: "undecided" },
  { kind: "paid", blockIndex: 1n, outputs: [] },
  { kind: "void", reason: "keyReused" },
  { kind: "void", reason: "keyReused", isCancelled: true },
])("a payment in the state %o is not redirected", (state) => {
  const record = createRecord(state);
  expect(transition(record, { type: "redirected", from, to })).toBe(record);
});

test("a payment that another tab has redirected is not redirected again", () => {
  const record = createRecord(EXPIRED, createTerms());
  expect(transition(record, { type: "redirected", from, to })).toBe(record);
});
