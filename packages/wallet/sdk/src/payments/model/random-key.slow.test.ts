import { AccountKey, burnAddress, GIFT_CODE_SUBADDRESS } from "@mobilecoin-ts/account";
import { beforeEach, describe, expect, test } from "vitest";
import { parseViewKeys } from "../../signing/view-keys.ts";
import { legacyKey, outputTo, squatter, transactionOf } from "../../testing/forgery.ts";
import type { MemoryLedger } from "../../testing/memory-ledger.ts";
import { FEE, ledgerOfStrangers, listTransactions, MOB, QUICKLY, walletOf } from "../../testing/people.ts";
import { openWallet } from "../../wallet/open-wallet.ts";
import type { Payee, PayOptions } from "../payee.ts";
import { createIdempotencyKey } from "./random-key.ts";

const [shop, ann] = [AccountKey.random(), AccountKey.random()];
const toAnn = { to: ann.defaultSubaddress, amount: MOB };
const key = { idempotencyKey: createIdempotencyKey(), ...QUICKLY };
const reused = { code: "IdempotencyKeyReused" };
const paid = { state: "paid", blockIndex: 2n };

let ledger: MemoryLedger;

beforeEach(() => {
  ledger = ledgerOfStrangers();
  ledger.fund(shop.defaultSubaddress, [50n * MOB]);
});

const countOutputs = () => listTransactions(ledger).map(({ prefix }) => prefix.outputs.length);

async function payFromNewDevice(payee: Payee, options: PayOptions) {
  await using wallet = await walletOf(shop, ledger);
  const payment = await wallet.pay(payee, { ...QUICKLY, ...options });
  await payment.confirmed(QUICKLY);
  return payment;
}

describe.each([0, 4])("at block version %i", (version) => {
  beforeEach(() => {
    ledger.blockVersion = version;
  });

  test.each<[string, Payee, PayOptions]>([
    ["the default key", toAnn, {}],
    ["a created key", { ...toAnn, paymentRequestId: 2n ** 64n - 1n }, key],
    ["changeTo", toAnn, { changeTo: 50_000n }],
    ["from", toAnn, { from: 0n, changeTo: 0n }],
    ["no change and no memos", { ...toAnn, amount: 50n * MOB - FEE }, { memos: "none" }],
    ["a burn", { ...toAnn, to: burnAddress() }, { memos: { redemption: new Uint8Array(64).fill(1) } }],
  ])("a payment with %s has two outputs, and pays once without its store", async (_, payee, options) => {
    const { id: idempotencyKey } = await payFromNewDevice(payee, options);
    expect((await payFromNewDevice(payee, { idempotencyKey })).status).toEqual(paid);
    await expect(payFromNewDevice({ ...payee, amount: 5n }, { idempotencyKey })).rejects.toMatchObject(
      reused,
    );
    expect(countOutputs()).toEqual([2]);
  });
});

test("a key stays paid after its change is spent, and only the caller's own key adds an output", async () => {
  ledger.validates = true;
  await payFromNewDevice(toAnn, { ...key, changeTo: 7n });
  await payFromNewDevice(toAnn, { idempotencyKey: "random_order" });
  expect((await payFromNewDevice(toAnn, key)).status).toEqual(paid);
  expect(countOutputs()).toEqual([2, 3]);
});

test("a retry without the store conflicts with a lost transaction that has other inputs", async () => {
  ledger.fund(shop.subaddress(3n), [40n * MOB]);
  await using wallet = await walletOf(shop, ledger);
  const lost = await wallet.prepare(toAnn, { from: 0n, changeTo: 0n });
  const { tx } = await transactionOf(wallet, lost.id);
  await payFromNewDevice(toAnn, { idempotencyKey: lost.id, from: 3n, changeTo: 3n });
  expect(countOutputs()).toEqual([2]);
  expect(await ledger.propose(tx)).toMatchObject({ result: "ContainsExistingOutputPublicKey" });
});

test("a payment keeps two outputs if a third party takes its output keys", async () => {
  await using wallet = await walletOf(shop, ledger);
  const { id } = await wallet.prepare(toAnn, key);
  ledger.append((await transactionOf(wallet, id)).tx.prefix.outputs.map(squatter));
  expect((await payFromNewDevice(toAnn, key)).transactionOutputs).toHaveLength(2);
  expect((await payFromNewDevice(toAnn, key)).status).toEqual({ state: "paid", blockIndex: 3n });
});

test("an offline signer signs two outputs if the change goes to another subaddress", async () => {
  await using signer = await walletOf(shop, ledger);
  await using watcher = await openWallet({ network: ledger, account: parseViewKeys(signer.viewKeysFile()) });
  await watcher.acceptKeyImages(signer.fulfillSignerRequest((await watcher.keyImageRequest())!));
  const unsigned = await watcher.prepareUnsigned(toAnn, { ...key, changeTo: 7n });
  const signed = await watcher.acceptSigned(signer.fulfillSignerRequest(await unsigned.signingRequest()));
  await (await watcher.submit(signed)).confirmed(QUICKLY);
  expect((await payFromNewDevice(toAnn, key)).status).toEqual(paid);
  expect(countOutputs()).toEqual([2]);
});

test("a gift and its cancellation have two outputs each, and the gift keeps its longest note", async () => {
  const note = "n".repeat(53);
  await using wallet = await walletOf(shop, ledger);
  await using other = await walletOf(shop, ledger);
  const gift = await wallet.gifts.create(MOB, { ...key, note });
  await expect(other.gifts.create(2n * MOB, key)).rejects.toMatchObject(reused);
  expect(await other.gifts.create(MOB, key)).toMatchObject({ code: gift.code, note });
  await wallet.gifts.cancel(gift, QUICKLY);
  expect(countOutputs()).toEqual([2, 2]);
});

test("a merge has two outputs", async () => {
  ledger.fund(shop.defaultSubaddress, [40n * MOB]);
  await using wallet = await walletOf(shop, ledger);
  for await (const step of wallet.merge({ amount: 60n * MOB, outputs: 1 }, QUICKLY)) await step.approve();
  expect(countOutputs()).toEqual([2]);
});

test("a third party cannot block a gift by taking its output key", async () => {
  await using wallet = await walletOf(shop, ledger);
  const { viewPublicKey, spendPublicKey } = shop.subaddress(GIFT_CODE_SUBADDRESS);
  const giftKey = legacyKey(shop, key.idempotencyKey, "output", viewPublicKey, spendPublicKey, ` 0 ${MOB} 0`);
  ledger.append([squatter(outputTo(shop.subaddress(GIFT_CODE_SUBADDRESS), MOB, giftKey))]);
  const { code } = await wallet.gifts.create(MOB, key);
  await using other = await walletOf(shop, ledger);
  expect((await other.gifts.create(MOB, key)).code).toBe(code);
  expect(countOutputs().at(-1)).toBe(3);
});
