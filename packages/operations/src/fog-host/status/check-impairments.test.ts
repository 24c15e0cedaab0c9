import { expect, test } from "vitest";
import { qualifyPayments, qualifySync } from "./check-impairments.ts";

const YES = { ok: true, detail: "it works" };
const NO = { ok: false, detail: "it fails" };
const CUT_OFF = { name: "this host", impairment: "database", serving: true, holdsKey: true } as const;

test("users can be paid without the database only if the report was verified", () => {
  expect(qualifyPayments(YES, [CUT_OFF])).toEqual({
    ok: true,
    detail: expect.stringContaining("last report"),
  });
  expect(qualifyPayments(NO, [CUT_OFF])).toEqual(NO);
  expect(qualifyPayments(YES, [{ ...CUT_OFF, serving: false }]).ok).toBeNull();
  expect(qualifyPayments(YES, [CUT_OFF, { ...CUT_OFF, name: "other", holdsKey: false }])).toEqual({
    ok: false,
    detail: "other cannot use the database, and still receives users",
  });
  expect(qualifyPayments(YES, [{ ...CUT_OFF, impairment: "chain" }])).toEqual(YES);
  expect(qualifyPayments(YES, [{ ...CUT_OFF, impairment: "wrongChain" }]).ok).toBe(false);
});

test("users see their balances without the database only if an account has synced", () => {
  const balances = { ok: false, detail: expect.stringContaining("still see their balances") };
  for (const answer of [YES, NO]) expect(qualifySync(answer, true, [CUT_OFF])).toEqual(balances);
  expect(qualifySync(NO, false, [CUT_OFF])).toEqual(NO);
  expect(qualifySync(YES, true, [{ ...CUT_OFF, name: "192.0.2.12:8090", serving: false }])).toEqual(YES);
});
