import { expect, test } from "vitest";
import type { ApiKey } from "./api-key.ts";
import type { Payout } from "./payout.ts";
import { needsApproval, requireAllowedPayees, requireWithinLimits } from "./payout-rules.ts";

const limits = new Map([
  [0n, 100n],
  [1n, 50n],
]);
const key: ApiKey = {
  id: "teller",
  name: "teller",
  scopes: ["submit"],
  createdAt: 0,
  revokedAt: undefined,
  callsPerMinute: undefined,
  dailyLimits: limits,
  approvalAbove: limits,
  allowedAddresses: ["alice", "bob"],
};
const pay = (address: string, value = 1n, tokenId = 0n) => ({ address, amount: { value, tokenId } });
const createBatch = (...payees: Payout["payees"]): Payout => ({
  accountId: "hot",
  idempotencyKey: undefined,
  fee: undefined,
  payees,
});

test("a batch is rejected unless every payee is allowed", () => {
  expect(() => requireAllowedPayees(key, createBatch(pay("alice"), pay("bob")))).not.toThrow();
  for (const batch of [createBatch(pay("alice"), pay("carol")), createBatch(pay("carol"), pay("alice"))]) {
    expect(() => requireAllowedPayees(key, batch)).toThrow(/allowed_addresses/);
  }
});

test("a batch may reach the limit of every token", () => {
  const batch = createBatch(pay("alice", 100n), pay("bob", 50n, 1n));
  expect(needsApproval(key, batch)).toBe(false);
  expect(() => requireWithinLimits(key, batch, () => 0n)).not.toThrow();
  expect(() => requireWithinLimits(key, batch, () => 1n)).toThrow(/has spent 1 today/);
});

test.each([
  ["exceeds its limit", pay("bob", 51n, 1n)],
  ["is not listed", pay("bob", 1n, 2n)],
])("both limits apply to a batch whose second token %s", (_name, payee) => {
  const batch = createBatch(pay("alice"), payee);
  expect(needsApproval(key, batch)).toBe(true);
  expect(() => requireWithinLimits(key, batch, () => 0n)).toThrow(`of token ${payee.amount.tokenId} a day`);
});
