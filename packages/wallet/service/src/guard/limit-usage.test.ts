import { expect, test } from "vitest";
import { DAY_MS, LimitUsage } from "./limit-usage.ts";

test("today's usage survives a clock that was briefly far ahead", () => {
  const usage = new LimitUsage();
  const today = Date.UTC(2026, 0, 5, 12);
  const payees = [{ address: "a", amount: { value: 7n, tokenId: 0n } }];
  const payout = { accountId: "account", idempotencyKey: "first", payees, fee: undefined };
  usage.apply({ at: today, by: "key", action: "payout_allowed", payout });
  const readSpent = (now: number) => usage.spentToday("key", 0n, now, { ...payout, idempotencyKey: "next" });
  expect([today + 30 * DAY_MS, today].map(readSpent)).toEqual([0n, 7n]);
});
