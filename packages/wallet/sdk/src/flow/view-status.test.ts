import { expect, test } from "vitest";
import { keyCancelled, keyReused } from "../payments/model/errors.ts";
import type { PaymentProgress } from "../payments/status.ts";
import { decideView, type StatusFacts } from "./view-status.ts";

function stored(outcome: PaymentProgress["outcome"], status: PaymentProgress["status"], isCancelled = false) {
  return { payment: { outcome, status, isCancelled }, hasCall: true };
}

const paid = stored("paid", { state: "paid", blockIndex: 1n });
const unpaid = stored("unpaid", { state: "void", reason: "interrupted" });
const cancelled = stored("unpaid", { state: "void", reason: "interrupted" }, true);
const pending = stored("unknown", { state: "underWay" });
const unknown = stored("unknown", { state: "refused", result: "TxFeeError" });
const unsaved = { attempt: "ended", hasCall: true } as const;

test.each<[string, StatusFacts, string]>([
  ["no record", {}, "absent"],
  ["no record, paid elsewhere", { evidence: "paid" }, "paid"],
  ["no record, cancelled elsewhere", { evidence: "cancelled" }, "cancelled"],
  ["no record, contested", { evidence: "contested" }, "unknown"],
  ["paid after a stop", { ...paid, isStopped: true }, "paid"],
  ["paid, confirmed again", { ...paid, attempt: "running" }, "paid"],
  ["paid before its cancellation", { ...paid, isStopped: true, isCancelling: true }, "paid"],
  [
    "stopped, confirmed again",
    { ...unpaid, isStopped: true, attempt: "running", hasFeeRisen: true },
    "pending review cancel",
  ],
  ["not saved yet", { ...unsaved, attempt: "running" }, "pending"],
  ["failed before its save", unsaved, "unpaid review"],
  ["failed before its save, outcome unknown", { ...unsaved, wasReportedUnknown: true }, "unknown review"],
  ["failed before its save, paid elsewhere", { ...unsaved, evidence: "paid" }, "unknown review"],
  ["unpaid", unpaid, "unpaid review cancel"],
  ["unpaid, without a call", { ...unpaid, hasCall: false }, "unpaid cancel"],
  ["unpaid, running in another tab", { ...unpaid, mayBeRunning: true }, "unknown review cancel"],
  ["unpaid, confirmed again", { ...unpaid, attempt: "running" }, "pending cancel"],
  ["unpaid, cancelled elsewhere", { ...unpaid, evidence: "cancelled" }, "cancelled"],
  ["unpaid, paid elsewhere", { ...unpaid, evidence: "paid" }, "unknown review cancel"],
  ["unpaid, contested", { ...unpaid, evidence: "contested" }, "unknown review cancel"],
  ["rejected as cancelled", { ...unpaid, rejection: keyCancelled() }, "cancelled"],
  ["rejected as reused", { ...unpaid, rejection: keyReused() }, "unknown cancel"],
  ["cancelled", { ...cancelled, isStopped: true }, "cancelled"],
  ["stopped", { ...unpaid, isStopped: true }, "unpaid cancel"],
  ["stopped, keyless", { ...unpaid, isStopped: true, isKeyless: true }, "unpaid"],
  ["stopped, cancelling", { ...unpaid, isStopped: true, isCancelling: true }, "cancelling cancel"],
  ["stopped, paid elsewhere", { ...unpaid, isStopped: true, evidence: "paid" }, "unknown cancel"],
  ["pending", pending, "pending cancel"],
  ["waiting for change", stored("unknown", { state: "waiting" }), "pending cancel"],
  ["pending after a fee rise", { ...pending, hasFeeRisen: true }, "pending review cancel"],
  ["pending, stopped", { ...pending, isStopped: true, isKeyless: true }, "unknown cancel"],
  ["pending, cancelling", { ...pending, isStopped: true, isCancelling: true }, "cancelling cancel"],
  ["unknown", unknown, "unknown review cancel"],
  ["unknown, cancelled elsewhere", { ...unknown, evidence: "cancelled" }, "unknown review cancel"],
  ["unknown, rejected as cancelled", { ...unknown, rejection: keyCancelled() }, "unknown cancel"],
  ["unknown after a fee rise", { ...unknown, hasFeeRisen: true }, "unknown review cancel"],
  ["unknown, stopped", { ...unknown, isStopped: true, hasFeeRisen: true }, "unknown cancel"],
  ["unknown, cancelling", { ...unknown, isStopped: true, isCancelling: true }, "cancelling cancel"],
])("the view of a payment: %s", (_name, facts, expected) => {
  const { status, canReview, canCancel } = decideView(facts);
  expect([status, canReview && "review", canCancel && "cancel"].filter(Boolean).join(" ")).toBe(expected);
});
