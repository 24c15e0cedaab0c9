import { AccountError, AccountKey } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import { FEE, ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../../testing/people.ts";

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

test.each([5, "5", "5 BTC", null, -1n, { value: 5 }, { value: 5n, tokenId: 1.5 }])(
  "the amount %o is rejected everywhere",
  async (bad) => {
    const { wallet } = await setUp();
    const amount = untyped(bad);
    const calls = [
      wallet.pay({ to, amount }),
      wallet.quote({ to, amount }),
      wallet.gifts.create(amount),
      wallet.swaps.offer(amount, { value: 1n, tokenId: 2n }),
      wallet.merge({ amount }).next(),
    ];
    const rejection = {
      reason: { code: "InvalidPayment", message: expect.stringMatching(/12\.5 MOB|tokenId/) },
    };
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

test("amounts and fees can be strings with a symbol", async () => {
  await using wallet = (await setUp()).wallet;
  for (const call of [
    () => wallet.pay({ to, amount: "1 eUSD", tokenId: 0n }),
    () => wallet.pay({ to, amount: "1 MOB" }, { maxFee: "1 eUSD" }),
    () => wallet.pay({ to, amount: "1,5 MOB" }),
    () => wallet.pay({ to, amount: "0 MOB" }),
  ])
    await expect(call()).rejects.toMatchObject({ code: "InvalidPayment", data: { outcome: "unpaid" } });
  expect(await wallet.pay({ to, amount: "0.5 MOB" }, { fee: "0.01 MOB" })).toMatchObject({
    amount: MOB / 2n,
    fee: MOB / 100n,
  });
  expect(await wallet.gifts.create("1.5 eUSD", QUICKLY)).toMatchObject({ value: 1_500_000n, tokenId: 1n });
});

test.each([
  ["ann", "InsufficientBytes"],
  ["ann@example.com", "B58"],
  ["annabeth", "ChecksumMismatch"],
  [undefined, "InvalidPayment"],
  [{ name: "ann" }, "InvalidPayment"],
])("the recipient %j is rejected with a message for users", async (bad, code) => {
  await using wallet = (await setUp()).wallet;
  const error = await wallet.pay({ to: untyped(bad), amount: "1 MOB" }).catch((error: unknown) => error);
  expect(error).toMatchObject({ code, message: expect.stringContaining("not a valid MobileCoin address") });
  expect(error instanceof AccountError).toBe(typeof bad === "string");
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
