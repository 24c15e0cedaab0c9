import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { fogPayments } from "./fog/fog-payments.ts";

test("Fog balances stay correct while servers stop, lag, rotate keys and restart", async () => {
  const dataDir = mkdtempSync(join(tmpdir(), "fog-payments-"));
  const { wrong, ...report } = await fogPayments({ dataDir, payments: 20, accounts: 5, seed: 18 }).finally(
    () => rmSync(dataDir, { recursive: true, force: true }),
  );
  expect(wrong).toEqual([]);
  expect(report.payments).toBe(20);
  expect(Object.keys(report.events)).toHaveLength(4);
});
