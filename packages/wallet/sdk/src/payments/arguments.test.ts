import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import { FEE, ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../testing/people.ts";
import { Wallet } from "../wallet/wallet.ts";

const shop = AccountKey.random();
const to = AccountKey.random().defaultSubaddress;

async function setUp() {
  const ledger = ledgerOfStrangers();
  ledger.fund(shop.defaultSubaddress, [5n * MOB]);
  ledger.fund(shop.defaultSubaddress, [5n * MOB], 1n);
  return { ledger, wallet: await walletOf(shop, ledger) };
}

/** Passes a value as a JavaScript caller could. */
const untyped = (value: unknown) => value as never;

test.each([5, "5", null, -1n, { value: 5 }, { value: 5n, tokenId: 1 }])(
  "the amount %o is rejected everywhere",
  async (bad) => {
    const { ledger, wallet } = await setUp();
    const amount = untyped(bad);
    const calls = [
      wallet.pay({ to, amount }),
      wallet.quote({ to, amount }),
      wallet.gifts.create(amount),
      wallet.swaps.offer(amount, { value: 1n, tokenId: 2n }),
      wallet.merge({ amount }).next(),
      new Wallet({ account: shop, ledger }).send({ to, amount }),
    ];
    const rejection = { reason: { code: "InvalidPayment", message: expect.stringContaining("bigint") } };
    expect(await Promise.allSettled(calls)).toMatchObject(calls.map(() => rejection));
  },
);

test("payments, gifts and swaps accept a number of smallest units or a value with its token", async () => {
  await using wallet = (await setUp()).wallet;
  const amount = { value: 7000n, tokenId: 1n };
  expect(await wallet.pay({ to, amount })).toMatchObject({ amount: 7000n, tokenId: 1n });
  expect(await wallet.gifts.create(amount, QUICKLY)).toMatchObject(amount);
  expect((await wallet.swaps.offer(MOB, amount)).terms.gives).toEqual({ value: MOB, tokenId: 0n });
  await expect(wallet.pay({ to, amount, tokenId: 0n })).rejects.toMatchObject({ code: "InvalidPayment" });
});

test.each(["", "\ud800", 42])("the idempotency key %j is rejected", async (key) => {
  await using wallet = (await setUp()).wallet;
  const options = { idempotencyKey: untyped(key) };
  await expect(wallet.pay({ to, amount: 1n }, options)).rejects.toMatchObject({ code: "InvalidPayment" });
  await expect(wallet.gifts.create(1n, options)).rejects.toMatchObject({ code: "InvalidPayment" });
});

test("InsufficientFunds has the amounts as data", async () => {
  await using wallet = (await setUp()).wallet;
  await expect(wallet.pay({ to, amount: 6n * MOB })).rejects.toMatchObject({
    code: "InsufficientFunds",
    data: { tokenId: 0n, amount: 6n * MOB, fee: FEE, required: 6n * MOB + FEE, available: 5n * MOB },
  });
});
