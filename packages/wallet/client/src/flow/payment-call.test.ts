import { AccountKey } from "@mobilecoin-ts/account";
import { openWallet } from "@mobilecoin-ts/sdk";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { expect, test } from "vitest";
import { createCall, repeatCall } from "./payment-call.ts";

const MOB = 10n ** 12n;

test("a saved call is repeated even if a new call could not use its key", async () => {
  const account = AccountKey.random();
  const order = { to: AccountKey.random().defaultSubaddress, amount: MOB };
  const ledger = new MemoryLedger();
  ledger.fund(order.to, Array<bigint>(12).fill(1n));
  await using wallet = await openWallet({ account, network: ledger });
  const idempotencyKey = "order-undefined";
  const hooks = { onSaved() {} };
  const send = (acceptsAnyKey: boolean) =>
    createCall(wallet, order, { idempotencyKey, acceptsAnyKey }, 0).send(hooks);
  await expect(send(false)).rejects.toThrow("other payments may share it");
  await expect(send(true)).rejects.toMatchObject({ code: "InsufficientFunds" });

  ledger.fund(account.defaultSubaddress, [2n * MOB]);
  const known = { own: undefined, shownTermsId: undefined };
  const payment = await repeatCall(wallet, idempotencyKey, known, { ...hooks, isRetry: true });
  expect(payment.id).toBe(idempotencyKey);
  expect(ledger.proposed).toHaveLength(1);
});
