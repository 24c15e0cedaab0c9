import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import { memoryStore } from "../store/memory-store.ts";
import { FEE, ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../testing/people.ts";
import type { MergeStep } from "./merge.ts";

const alice = AccountKey.random();
const invoice = { to: AccountKey.random().defaultSubaddress, amount: 4n * MOB };

/** Returns a ledger so small that no payment can have more than three inputs. */
const fragmented = () => {
  const ledger = ledgerOfStrangers(26);
  ledger.fund(alice.defaultSubaddress, Array<bigint>(8).fill(MOB));
  return ledger;
};

test("merging reports the cost of each step, and makes the amount payable in one transaction", async () => {
  const ledger = fragmented();
  ledger.validates = true;
  await using wallet = await walletOf(alice, ledger);
  const goal = { ...invoice, amount: 6n * MOB };
  expect(await wallet.quote(goal)).toMatchObject({ merges: 2, total: 6n * MOB + 3n * FEE });
  const steps: MergeStep[] = [];
  for await (const step of wallet.merge({ amount: goal.amount }, QUICKLY)) {
    steps.push(step);
    await step.approve();
  }
  expect(steps).toMatchObject([
    { stepsLeft: 2, outputs: 3, amount: 3n * MOB, fee: FEE },
    { stepsLeft: 1, outputs: 3, amount: 3n * MOB, fee: FEE },
  ]);
  expect((await wallet.quote(goal)).merges).toBe(0);
  const merged = { kind: "merge", fee: { value: FEE }, balanceChanges: [{ value: -FEE }] };
  expect((await wallet.history({ limit: 3 })).entries).toMatchObject([merged, merged, { kind: "received" }]);
});

test("merges only approved steps, and resumes an approved step after a crash", async () => {
  const ledger = fragmented();
  const store = memoryStore();
  const first = await walletOf(alice, ledger, store);
  for await (const step of first.merge({ amount: invoice.amount })) expect(step.stepsLeft).toBe(1);
  expect(ledger.proposed).toEqual([]);
  ledger.fates.push("forgotten");
  for await (const step of first.merge({ amount: invoice.amount })) {
    await step.approve();
    break;
  }
  await first.close();
  await using second = await walletOf(alice, ledger, store);
  const steps: MergeStep[] = [];
  for await (const step of second.merge({ amount: invoice.amount }, QUICKLY)) steps.push(step);
  expect(steps).toEqual([]);
  expect((await second.quote(invoice)).merges).toBe(0);
  expect(second.snapshot.balance().total).toBe(8n * MOB - FEE);
});

test.each([0, Number.NaN])("a goal of %d outputs is invalid, whatever the balance", async (outputs) => {
  await using wallet = await walletOf(alice, fragmented());
  await expect(wallet.merge({ amount: MOB, outputs }).next()).rejects.toMatchObject({
    code: "InvalidPayment",
  });
});

test("merging stops if it cannot reach the goal", async () => {
  await using wallet = await walletOf(alice, fragmented());
  const steps = wallet.merge({ amount: 8n * MOB });
  await expect(steps.next()).rejects.toMatchObject({ code: "InsufficientFunds" });
});

test.each([
  ["merges", Array<bigint>(8).fill(MOB)],
  ["dust", [...Array<bigint>(3).fill(MOB), ...Array<bigint>(5).fill(1000n)]],
])("maxSpendable is the largest amount that has a quote on a small ledger, with %s", async (_, values) => {
  const ledger = ledgerOfStrangers(26);
  ledger.fund(alice.defaultSubaddress, values);
  await using wallet = await walletOf(alice, ledger);
  const { atOnce, afterMerging } = await wallet.maxSpendable();
  expect(atOnce).toBe(3n * MOB - FEE);
  await wallet.quote({ ...invoice, amount: afterMerging });
  const tooMuch = wallet.quote({ ...invoice, amount: afterMerging + 1n });
  await expect(tooMuch).rejects.toMatchObject({ code: "NotEnoughMixins" });
});
