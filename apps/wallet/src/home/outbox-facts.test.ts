import { expect, test } from "vitest";
import { SAMPLE_NOW, samplePayment } from "../session/testing/sample-session.ts";
import { payAgain, progressOf } from "./outbox-facts.ts";

const NOW = SAMPLE_NOW.getTime();

test("reports a payment as late after a minute and distinguishes its outcomes", () => {
  expect(progressOf(samplePayment(), NOW + 59_000)).toEqual({ step: "underWay" });
  expect(progressOf(samplePayment(), NOW + 61_000)).toEqual({ step: "late" });
  expect(progressOf(samplePayment({ status: { state: "refused", result: "TxFeeError" } }))).toEqual({
    step: "refused",
    result: "TxFeeError",
  });
  expect(progressOf(samplePayment({ status: { state: "void", reason: "inputSpent" } })).step).toBe("spent");
  expect(progressOf(samplePayment({ status: { state: "void", reason: "expired" } })).step).toBe("expired");
});

test("retries with the same recipients, amounts and idempotency key", async () => {
  const paid: unknown[] = [];
  const wallet = {
    pay: async (...order: unknown[]) => {
      paid.push(order);
      return samplePayment();
    },
  };
  const [a, b] = [{ name: "a" }, { name: "b" }] as never[];
  await payAgain(wallet, samplePayment({ recipients: [a!], amount: 5n }));
  await payAgain(wallet, samplePayment({ recipients: [a!, b!], amount: 5n, detail: "2 3" }));
  expect(paid).toEqual([
    [[{ to: a, amount: 5n, tokenId: 0n }], { idempotencyKey: "payment-1" }],
    [
      [
        { to: a, amount: 2n, tokenId: 0n },
        { to: b, amount: 3n, tokenId: 0n },
      ],
      { idempotencyKey: "payment-1" },
    ],
  ]);
});
