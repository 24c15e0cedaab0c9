import { expect, test } from "vitest";
import { ledgerOfStrangers } from "../../testing/test-engine.ts";
import { LedgerTracker } from "./ledger-tracker.ts";
import { restrictToLedger } from "./restrict-to-ledger.ts";

test("a ledger view has the ledger's members, and throws for a wallet's", async () => {
  await using tracker = await LedgerTracker.start({ network: ledgerOfStrangers() });
  const engine = await Promise.resolve(restrictToLedger(tracker));
  expect(engine.heights.local).toBe(1n);
  expect(await engine.networkState()).toMatchObject({ txOutCount: 60n });
  expect(() => engine.accounts).toThrow("has no accounts");
});
