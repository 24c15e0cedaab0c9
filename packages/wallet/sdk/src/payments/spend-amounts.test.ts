import { AccountKey } from "@mobilecoin-ts/account";
import { beforeEach, expect, test } from "vitest";
import { parseAmount } from "../parse-amount.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import {
  FEE,
  ledgerOfStrangers,
  listTransactions,
  MOB,
  OTHER_FEE,
  QUICKLY,
  walletOf,
} from "../testing/people.ts";
import type { FeeOptions } from "./model/prepared-payment.ts";

const account = AccountKey.random();
const to = AccountKey.random().defaultSubaddress;
const [mob, eusd] = [parseAmount("1 MOB"), parseAmount("1 eUSD")];
const WRONG_TOKEN = { code: "InvalidPayment", message: expect.stringContaining("token") };

let ledger: MemoryLedger;

beforeEach(() => {
  ledger = ledgerOfStrangers();
  ledger.fund(account.defaultSubaddress, [5n * MOB, 5n * MOB, 5n * MOB]);
  ledger.fund(account.defaultSubaddress, [2n * MOB], 1n);
});

test("a payment request is paid only in its own token", async () => {
  await using wallet = await walletOf(account, ledger);
  const inMob = wallet.paymentRequest({ amount: mob }).uri;
  const inEusd = wallet.paymentRequest({ amount: eusd }).uri;
  for (const payees of [
    { to: inMob, tokenId: 1n },
    { to: inMob, amount: eusd },
    { to: inEusd, amount: mob },
    { to: wallet.paymentRequest({ tokenId: 1n }).uri, amount: mob },
    [{ to: inEusd }, { to: inMob, tokenId: 1n }],
    [{ to: inEusd }, { to, amount: 5n }],
  ]) {
    await expect(wallet.pay(payees, { memos: "none" })).rejects.toMatchObject(WRONG_TOKEN);
  }
  expect(await wallet.quote({ to: inEusd })).toMatchObject({ amount: eusd.value, tokenId: 1n });
  expect(wallet.snapshot.amounts(1n).spendable).toEqual({ value: 2n * MOB, tokenId: 1n });
  expect(() => wallet.paymentRequest({ amount: mob, tokenId: 1n })).toThrow("token");
});

test("a request cannot select the token of a bare number that differs from its amount", async () => {
  await using wallet = await walletOf(account, ledger);
  const inEusd = wallet.paymentRequest({ amount: eusd }).uri;
  await expect(wallet.pay({ to: inEusd, amount: 5n })).rejects.toMatchObject(WRONG_TOKEN);
  for (const [payee, amount, tokenId] of [
    [{ to: inEusd, amount: eusd.value }, eusd.value, 1n],
    [{ to: inEusd, amount: 5n, tokenId: 1n }, 5n, 1n],
    [{ to: inEusd, amount: { value: 5n, tokenId: 1n } }, 5n, 1n],
    [{ to: wallet.paymentRequest({ tokenId: 1n }).uri, amount: 5n }, 5n, 1n],
    [{ to: wallet.paymentRequest({ amount: mob }).uri, amount: 5n }, 5n, 0n],
  ] as const) {
    expect(await wallet.quote(payee)).toMatchObject({ amount, tokenId });
  }
});

test("amounts in options must be in the token that they apply to", async () => {
  await using wallet = await walletOf(account, ledger);
  for (const options of [{ fee: mob }, { maxInputValue: mob }])
    await expect(wallet.quote({ to, amount: eusd }, options)).rejects.toMatchObject(WRONG_TOKEN);
  expect((await wallet.quote({ to, amount: eusd }, { fee: eusd, maxFee: eusd })).fee).toBe(eusd.value);
  const { swaps } = wallet;
  await expect(swaps.offer(mob, eusd, { partial: { minFill: eusd } })).rejects.toMatchObject(WRONG_TOKEN);
  const fill = parseAmount("0.5 MOB");
  const { bytes } = await swaps.offer(mob, eusd, { partial: { minFill: fill } });
  expect(await swaps.inspect(bytes, { fill })).toMatchObject({ terms: { gives: fill } });
  await expect(swaps.accept(bytes, { fill: eusd })).rejects.toMatchObject(WRONG_TOKEN);
});

test("every spend enforces maxFee", async () => {
  await using wallet = await walletOf(account, ledger);
  const gift = await wallet.gifts.create(mob, { ...QUICKLY, maxFee: FEE });
  const offer = await wallet.swaps.offer(mob, eusd);
  const spends: ((limit: FeeOptions) => Promise<unknown>)[] = [
    (limit) => wallet.pay({ to, amount: mob }, limit),
    (limit) => wallet.prepareUnsigned({ to, amount: mob }, limit),
    (limit) => wallet.merge({ amount: 6n * MOB, outputs: 1 }, limit).next(),
    (limit) => wallet.gifts.create(mob, { ...limit, note: "Another" }),
    (limit) => wallet.gifts.claim(gift.code, limit),
    (limit) => wallet.gifts.cancel(gift, limit),
    (limit) => wallet.swaps.accept(offer, limit),
    (limit) => wallet.swaps.cancel(offer, limit),
  ];
  for (const spend of spends) {
    const maxFee = { value: FEE - 1n, tokenId: 0n };
    await expect(spend({ maxFee }), String(spend)).rejects.toMatchObject({ code: "FeeTooHigh" });
    await expect(spend({ maxFee: eusd }), String(spend)).rejects.toMatchObject(WRONG_TOKEN);
  }
  expect(listTransactions(ledger)).toHaveLength(1);
});

test("a rebuild after a fee increase stays within maxFee", async () => {
  await using wallet = await walletOf(account, ledger);
  const { code } = await wallet.gifts.create(mob, QUICKLY);
  const propose = ledger.propose.bind(ledger);
  ledger.propose = (tx) => {
    ledger.minimumFees = new Map([[0n, 2n * FEE]]);
    return propose(tx);
  };
  await expect(wallet.gifts.claim(code, { ...QUICKLY, maxFee: FEE })).rejects.toMatchObject({
    code: "FeeTooHigh",
  });
  expect(new Set(ledger.proposed.map(({ prefix }) => prefix.fee))).toEqual(new Set([FEE]));
});

test("a new gift must exceed the fee for claiming it, but a funded gift is still returned", async () => {
  await using wallet = await walletOf(account, ledger);
  const options = { ...QUICKLY, tokenId: 1n, idempotencyKey: "gift" };
  await expect(wallet.gifts.create(OTHER_FEE, options)).rejects.toThrow("too small to claim");
  const { code } = await wallet.gifts.create(OTHER_FEE + 1n, options);
  ledger.minimumFees = new Map([[1n, 2n * OTHER_FEE]]);
  await using restored = await walletOf(account, ledger);
  expect((await restored.gifts.create(OTHER_FEE + 1n, options)).code).toBe(code);
});
