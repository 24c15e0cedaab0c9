import { expect, test } from "vitest";
import { type DisplayFacts, decideDisplay } from "./payment-display.ts";

const absent = { status: "idle", hasAppKey: true } as const;
const unpaid = { status: "unpaid", isStored: true } as const;
const pending = { status: "pending", isStored: true } as const;
const unknown = { status: "unknown", isStored: true } as const;

test.each<[DisplayFacts, string]>([
  [{ status: "idle" }, "idle"],
  [{ status: "paid", isStopped: true }, "paid"],
  [{ ...absent, isLoading: true }, "checking"],
  [absent, "unknown"],
  [{ ...absent, evidence: "paid" }, "paid"],
  [{ ...absent, evidence: "cancelled" }, "cancelled"],
  [{ ...absent, evidence: "contested" }, "unknown"],
  [unpaid, "unpaid retry cancel"],
  [{ ...unpaid, isStored: false }, "unpaid retry"],
  [{ ...unpaid, needsReview: true }, "unpaid review cancel"],
  [{ ...unpaid, cannotRetry: true }, "unpaid cancel"],
  [{ ...unpaid, isCancelled: true, isStopped: true }, "cancelled"],
  [{ ...unpaid, evidence: "cancelled" }, "cancelled"],
  [{ ...unpaid, evidence: "paid" }, "unknown retry cancel"],
  [{ ...unpaid, evidence: "contested" }, "unknown retry cancel"],
  [{ ...unpaid, isStopped: true }, "notSent cancel"],
  [{ ...unpaid, isStopped: true, isCancelling: true }, "notSent cancel"],
  [{ ...unpaid, isStopped: true, wasSent: true }, "unpaid cancel"],
  [{ ...unpaid, isStopped: true, evidence: "paid" }, "unknown cancel"],
  [pending, "pending cancel"],
  [{ ...pending, isStored: false }, "pending"],
  [{ ...pending, needsReview: true }, "pending review cancel"],
  [{ ...pending, isStopped: true, isCancelling: true }, "cancelling cancel"],
  [unknown, "unknown retry cancel"],
  [{ ...unknown, evidence: "cancelled" }, "unknown retry cancel"],
  [{ ...unknown, needsReview: true }, "unknown review cancel"],
  [{ ...unknown, isStopped: true, needsReview: true }, "unknown cancel"],
  [{ ...unknown, isStopped: true, isCancelling: true }, "cancelling cancel"],
])("%j is displayed as: %s", (facts, expected) => {
  const { status, allowed } = decideDisplay(facts);
  expect([status, ...allowed].join(" ")).toBe(expected);
});
