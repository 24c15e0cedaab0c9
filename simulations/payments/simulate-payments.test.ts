import { expect, test } from "vitest";
import { simulatePayments } from "./simulate-payments.ts";

/** The number of payments. Use `npm run payment-test` for longer runs. */
const PAYMENTS = 16;

test("payments happen exactly once and are reported correctly despite faults", async () => {
  const report = await simulatePayments({ payments: PAYMENTS, seed: 1 });
  expect(report.wrong).toEqual([]);
  expect(report.confirmed + report.failed).toBe(PAYMENTS);
  // A run without faults would prove nothing.
  expect(Math.min(...Object.values(report.faults))).toBeGreaterThan(0);
});
