import { AccountKey } from "@mobilecoin-ts/account";
import { txSignResponseFile } from "@mobilecoin-ts/transaction/offline";
import { beforeEach, expect, test } from "vitest";
import { memoryStore } from "../store/memory-store.ts";
import { transactionOf } from "../testing/forgery.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { FEE, ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../testing/people.ts";
import type { OpenWallet } from "../wallet/opened-wallet.ts";
import type { PaymentQuery } from "./find-payment.ts";

const shop = AccountKey.random();
const invoice = { to: AccountKey.random().defaultSubaddress, amount: MOB };
const key = { idempotencyKey: "order-1", ...QUICKLY };

let ledger: MemoryLedger;

beforeEach(() => {
  ledger = ledgerOfStrangers(15);
  ledger.fund(shop.defaultSubaddress, [5n * MOB]);
});

async function find(wallet: OpenWallet, query: PaymentQuery) {
  const found = await wallet.findPayment(query);
  return found && [found.payment.id, found.attempt?.state];
}

test("every attempt resolves to its payment after the wallet is reopened", async () => {
  const store = memoryStore();
  await using first = await walletOf(shop, ledger, store);
  const expired = await first.prepare(invoice, { ...key, tombstoneBlock: 3n });
  const { tx } = await transactionOf(first, "order-1");
  const [receipt] = await expired.receipts();
  ledger.fund(invoice.to, [1n]);
  await first.sync();
  const unseen = await first.prepare(invoice, { ...key, fee: 2n * FEE });
  const paid = await first.submit(await first.prepare(invoice, { ...key, fee: 3n * FEE }));
  await paid.confirmed(QUICKLY);

  await using wallet = await walletOf(shop, ledger, store);
  expect((await wallet.payment("order-1"))?.attempts).toEqual(paid.attempts);
  expect(paid.attempts).toMatchObject([
    { id: expired.txHash, state: "failed", failure: "expired", tombstoneBlock: 3n },
    { id: unseen.txHash, state: "discarded", fee: { value: 2n * FEE, tokenId: 0n } },
    { txHash: paid.txHash, state: "paid", keyImages: paid.keyImages, outputs: paid.transactionOutputs },
  ]);
  expect(JSON.stringify(paid)).not.toContain("sharedSecret");
  const change = expired.transactionOutputs.find(({ role }) => role === "change")!;
  expect(await find(wallet, { tx })).toEqual(["order-1", "failed"]);
  expect(await find(wallet, { outputPublicKey: change.publicKey })).toEqual(["order-1", "failed"]);
  expect(await find(wallet, { txHash: unseen.txHash!.toUpperCase() })).toEqual(["order-1", "discarded"]);
  expect(await find(wallet, { keyImage: expired.keyImages[0]! })).toEqual(["order-1", "paid"]);
  expect(await find(wallet, { receipt: receipt!.bytes })).toEqual(["order-1", "paid"]);
  expect(await find(wallet, { txHash: new Uint8Array(32) })).toBeUndefined();
  expect(await wallet.transaction("order-1", { attempt: expired.txHash })).toMatchObject({ tx });
  expect(await wallet.transaction("order-1", { attempt: unseen.txHash })).toBeUndefined();
  await expect(wallet.transaction("order-1", { attempt: "other" })).rejects.toMatchObject({
    code: "UnknownPayment",
  });
});

test("a shared key image resolves to the paid payment, and not to a void one or an adopted copy", async () => {
  await using wallet = await walletOf(shop, ledger);
  const payment = await wallet.prepare(invoice, key);
  const { tx } = await transactionOf(wallet, "order-1");
  await wallet.discard(payment);
  await wallet.discard(await wallet.prepare(invoice, { idempotencyKey: "a void one" }));
  await wallet.adopt("a copy", tx, { isSent: false });
  await ledger.propose(tx);
  await wallet.sync();
  expect((await wallet.payment("a copy"))?.status.state).toBe("paid");
  expect(await find(wallet, { keyImage: payment.keyImages[0]! })).toEqual(["order-1", "paid"]);
});

test("a payment that another device made is found by its outputs, without an attempt", async () => {
  await using wallet = await walletOf(shop, ledger);
  await using device = await walletOf(shop, ledger);
  const { tx } = await transactionOf(wallet, (await wallet.prepare(invoice, key)).id);
  const { transactionOutputs } = await device.pay(invoice, key);
  await wallet.sync();
  for (const { role, publicKey } of transactionOutputs) {
    const expected = role === "change" ? undefined : ["order-1", undefined];
    expect(await find(wallet, { outputPublicKey: publicKey })).toEqual(expected);
  }
  expect(await find(wallet, { tx })).toEqual(["order-1", "superseded"]);
});

test("an attempt that is signed offline stays one attempt, and is found before and after acceptSigned", async () => {
  await using wallet = await walletOf(shop, ledger);
  const payment = await wallet.prepareUnsigned(invoice, key);
  const response = wallet.fulfillSignerRequest(await payment.signingRequest());
  const { tx } = txSignResponseFile.parse(response);
  expect((await wallet.findPayment({ tx }))?.attempt).toMatchObject({ txHash: undefined, keyImages: [] });
  const { attempts } = await wallet.acceptSigned(response);
  expect([(await wallet.findPayment({ txHash: payment.attempts[0]!.id }))?.attempt]).toEqual(attempts);
});

test("a malformed query is rejected", async () => {
  await using wallet = await walletOf(shop, ledger);
  const bytes = new Uint8Array(32);
  for (const query of [
    { txHash: "ab" },
    { keyImage: bytes.subarray(1) },
    { receipt: bytes },
    { txHash: bytes, keyImage: bytes },
  ]) {
    await expect(wallet.findPayment(query)).rejects.toMatchObject({ code: "InvalidPayment" });
  }
});
