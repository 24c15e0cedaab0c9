import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import type { ServiceAccount } from "../../model/engine.ts";
import { FEE, inStep, ledgerOfStrangers, MOB, testEngine } from "../../testing/test-engine.ts";

test("merges small outputs for a large payment within the fee budget, and skips accounts that require a spend subaddress", async () => {
  const network = ledgerOfStrangers(120);
  const accounts = [AccountKey.random(), AccountKey.random()];
  for (const { defaultSubaddress } of accounts) network.fund(defaultSubaddress, Array<bigint>(50).fill(MOB));
  // This needs two merges, but the daily budget covers only one.
  const merging = new Map([[0n, { payable: 40n * MOB, dailyFees: FEE }]]);
  await using engine = await testEngine({ network, merging });
  const [merged, retained] = [
    await engine.importAccount({ accountKey: accounts[0]! }),
    await engine.importAccount({ accountKey: accounts[1]! }, { requireSpendSubaddress: true }),
  ];
  const payable = (account: ServiceAccount) => account.balances().get(0n)?.maxSpendable ?? 0n;
  while (payable(merged) < 30n * MOB) await new Promise((resolve) => setTimeout(resolve, 5));
  network.append([]);
  await inStep(engine, network);
  expect(network.proposed).toHaveLength(1);
  expect([payable(merged), payable(retained)]).toEqual([31n * MOB - 2n * FEE, 16n * MOB - FEE]);
});

test("merges for a rejected payment if the balance is below the configured amount", async () => {
  const network = ledgerOfStrangers(200);
  const accountKey = AccountKey.random();
  network.fund(accountKey.defaultSubaddress, Array<bigint>(20).fill(MOB));
  const merging = new Map([[0n, { payable: 500n * MOB, dailyFees: FEE }]]);
  await using engine = await testEngine({ network, merging });
  const account = await engine.importAccount({ accountKey });
  await inStep(engine, network);
  const payees = [{ to: AccountKey.random().defaultSubaddress, amount: { value: 18n * MOB, tokenId: 0n } }];
  const pay = () => account.pay({ payees, idempotencyKey: "large" });
  await expect(pay()).rejects.toMatchObject({ code: "WouldNeedDefragmentation" });
  await expect.poll(() => account.balances().get(0n)?.maxSpendable).toBe(20n * MOB - 2n * FEE);
  await pay();
  expect(network.proposed).toHaveLength(2);
});
