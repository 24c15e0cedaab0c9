import {
  AccountKey,
  CHANGE_SUBADDRESS,
  GIFT_CODE_SUBADDRESS,
  shortAddressHash,
} from "@mobilecoin-ts/account";
import { receiptCodec } from "@mobilecoin-ts/transaction";
import { beforeEach, expect, test } from "vitest";
import { groupPaidRequests } from "../account/paid-requests.ts";
import { verifyReserve } from "../swaps/reserve-proof.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../testing/people.ts";
import type { OpenWallet } from "../wallet/opened-wallet.ts";
import { createIdempotencyKey } from "./model/random-key.ts";

const alice = AccountKey.random();
const bob = AccountKey.random();
const carol = AccountKey.random();
const order = { idempotencyKey: "order-42" };
const invoice = [
  { to: bob.defaultSubaddress, amount: MOB },
  { to: carol.defaultSubaddress, amount: 2n * MOB },
];

let ledger: MemoryLedger;
let payer: OpenWallet;
let payee: OpenWallet;

beforeEach(async () => {
  ledger = ledgerOfStrangers();
  ledger.fund(alice.defaultSubaddress, [5n * MOB, 4n]);
  payer = await walletOf(alice, ledger);
  payee = await walletOf(bob, ledger);
});

test("a receipt's status reflects the ledger", async () => {
  const payment = await payer.prepare(invoice, order);
  const [receipt, other] = await payment.receipts();
  expect([receipt!.recipient, other!.value]).toEqual([bob.defaultSubaddress, 2n * MOB]);
  expect(await payee.verifyReceipt(receipt!.bytes)).toEqual({ state: "pending" });
  await (await payer.submit(payment)).confirmed(QUICKLY);
  const { publicKey } = (await payee.sync()).outputs[0]!.txOut;
  const received = { state: "received", value: MOB, tokenId: 0n, blockIndex: 2n, publicKey };
  expect(await payee.verifyReceipt(receipt!.bytes)).toEqual(received);
  // Another device that has only the account's keys can also issue a receipt.
  const phone = await walletOf(alice, ledger);
  const [again] = await (await phone.pay(invoice, order)).receipts();
  expect(await payee.verifyReceipt(again!.bytes)).toEqual(received);
  expect(await payee.verifyReceipt(other!.bytes)).toEqual({ state: "invalid", why: "confirmation" });
});

test("a receipt for an output on the gift subaddress is invalid, because a code holder could take it back", async () => {
  const payment = await payer.pay({ to: bob.subaddress(GIFT_CODE_SUBADDRESS), amount: MOB });
  await payment.confirmed(QUICKLY);
  const [receipt] = await payment.receipts();
  expect(await payee.verifyReceipt(receipt!.bytes)).toEqual({ state: "invalid", why: "confirmation" });
});

test("distinguishes altered receipts from pending ones", async () => {
  const [receipt] = await (await payer.prepare(invoice)).receipts();
  const fields = receiptCodec.decode(receipt!.bytes);
  const verified = (change: Partial<typeof fields>) =>
    payee.verifyReceipt(receiptCodec.encode({ ...fields, ...change }, "wire"));
  const maskedAmount = { ...fields.maskedAmount!, maskedValue: 0n };
  expect(await verified({ maskedAmount })).toEqual({ state: "invalid", why: "amount" });
  expect(await verified({ maskedAmount: undefined })).toEqual({ state: "invalid", why: "encoding" });
  expect(await verified({ publicKey: new Uint8Array(32).fill(255) })).toEqual({
    state: "invalid",
    why: "encoding",
  });
  expect(await verified({ tombstoneBlock: 2n ** 60n })).toEqual({ state: "invalid", why: "tombstone" });
  for (const bytes of [new Uint8Array(0), new Uint8Array(5000), receipt!.bytes.slice(0, 50)]) {
    expect(await payee.verifyReceipt(bytes)).toEqual({ state: "invalid", why: "encoding" });
  }
  for (let block = 0; block < 50; block++) ledger.append([]);
  expect(await payee.verifyReceipt(receipt!.bytes)).toEqual({ state: "expired" });
});

test("a payment request is paid through its code, and matched by its id", async () => {
  const request = payee.paymentRequest({ amount: MOB, note: "shoes", subaddress: 7n });
  const { id } = payee.paymentRequest();
  expect(request.uri).toBe(`mob:///b58/${request.code}`);
  await (await payer.pay({ to: request.uri })).confirmed(QUICKLY);
  const paid = (await payee.sync()).paidRequests();
  expect(paid.get(request.id)).toMatchObject([{ amount: MOB, tokenId: 0n, subaddressIndex: 7n }]);
  expect(paid.get(id)).toBeUndefined();
  // Change on an ordinary subaddress also has the request's id in its memo.
  await (
    await payer.pay({ to: request.uri }, { changeTo: 1n, idempotencyKey: createIdempotencyKey() })
  ).confirmed(QUICKLY);
  expect((await payer.sync()).paidRequests().size).toBe(0);
  expect((await payer.history()).entries[0]).toMatchObject({
    kind: "sent",
    paymentRequestId: request.id,
  });
});

test("a request's payments are listed oldest first, without those to reserved subaddresses", async () => {
  ledger.readTime = () => 100n;
  for (const index of [7n, CHANGE_SUBADDRESS, GIFT_CODE_SUBADDRESS, 0n])
    await (await payer.pay({ to: bob.subaddress(index), amount: 5n, paymentRequestId: 9n })).confirmed(
      QUICKLY,
    );
  await (await payer.pay({ to: payee.address, amount: 5n })).confirmed(QUICKLY);
  const counterparty = { addressHash: shortAddressHash(payer.address), contact: undefined };
  const common = {
    kind: "received",
    time: 100n,
    tokenId: 0n,
    amount: 5n,
    counterparty,
    paymentRequestId: 9n,
  };
  const payments = [
    { ...common, blockIndex: 2n, subaddressIndex: 7n },
    { ...common, blockIndex: 5n, subaddressIndex: 0n },
  ];
  const snapshot = await payee.sync();
  expect(snapshot.paidRequests()).toEqual(new Map([[9n, payments]]));
  expect(snapshot.at(3n).paidRequests().get(9n)).toEqual(payments.slice(0, 1));
  // A view-only wallet can have an earlier output without a key image, which the snapshot lists last.
  const [first, ...rest] = snapshot.outputs;
  expect(groupPaidRequests([...rest, first!]).get(9n)).toEqual(payments);
});

test("a proof of reserve shows anyone an output and whether it is spent", async () => {
  const [output] = (await payer.sync()).outputs;
  const { publicKey } = output!.txOut;
  const proof = await payer.proveReserve(publicKey);
  const shown = { publicKey, value: 5n * MOB, tokenId: 0n };
  expect(await verifyReserve(proof, ledger)).toEqual({ state: "held", spentIn: undefined, ...shown });
  await (await payer.pay(invoice)).confirmed(QUICKLY);
  expect(await verifyReserve(proof, ledger)).toEqual({ state: "spent", spentIn: 2n, ...shown });
  await expect(payer.proveReserve(publicKey)).rejects.toMatchObject({ code: "UnknownOutput" });
  const { bytes } = await payer.swaps.offer({ value: 1n, tokenId: 0n }, { value: 1n, tokenId: 1n });
  for (const none of [bytes, proof.slice(1)]) {
    expect(await verifyReserve(none, ledger)).toMatchObject({ state: "invalid" });
  }
  expect(await verifyReserve(proof, ledgerOfStrangers(11))).toMatchObject({ state: "invalid" });
});
