import { expect, test } from "vitest";
import { simulatePayments } from "./simulate-payments.ts";

/** `npm run payment-test` makes as many as it is told. */
const PAYMENTS = 16;

test("payments are made once whatever goes wrong, and told as they are", async () => {
  const report = await simulatePayments({ payments: PAYMENTS, seed: 1 });
  expect(report.wrong).toEqual([]);
  expect(report.confirmed + report.failed).toBe(PAYMENTS);
  // A run in which nothing went wrong shows nothing.
  expect(Math.min(...Object.values(report.faults))).toBeGreaterThan(0);
});
