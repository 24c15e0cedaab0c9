import { AccountKey, CHANGE_SUBADDRESS, encodePrintable } from "@mobilecoin-ts/account";
import { receiptCodec } from "@mobilecoin-ts/transaction";
import { beforeEach, expect, test, vi } from "vitest";
import type { PayOptions } from "../payments/payee.ts";
import { viewKeyOf } from "../signing/account-keys.ts";
import { memoryStore } from "../store/memory-store.ts";
import type { Store } from "../store/store.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../testing/people.ts";
import type { OpenWallet } from "../wallet/opened-wallet.ts";
import { isPaidBy } from "./sender.ts";

const alice = AccountKey.random();
const bob = AccountKey.random();
const mallory = AccountKey.random().defaultSubaddress;
const aliceCode = encodePrintable({ kind: "publicAddress", address: alice.defaultSubaddress });
const amount = { value: MOB, tokenId: 0n };
const WRONG_SENDER = { state: "invalid", why: "sender" };

let ledger: MemoryLedger;
let store: Store;
let payer: OpenWallet;
let payee: OpenWallet;

beforeEach(async () => {
  ledger = ledgerOfStrangers();
  for (const account of [alice, bob]) ledger.fund(account.defaultSubaddress, [9n * MOB]);
  store = memoryStore();
  payer = await walletOf(alice, ledger);
  payee = await walletOf(bob, ledger, store);
  await payee.sync();
});

async function pay(wallet = payer, to = bob.defaultSubaddress, options?: PayOptions) {
  const payment = await wallet.pay({ to, amount }, options);
  await payment.confirmed(QUICKLY);
  await payee.sync();
  return (await payment.receipts())[0]!;
}

const accept = (receipt: string | Uint8Array, messageId: string, from: string | typeof mallory = aliceCode) =>
  payee.acceptReceipt({ receipt, from, messageId });

test("a receipt has no amount until it lands, and a forwarded copy does not block it", async () => {
  const payment = await payer.prepare({ to: bob.defaultSubaddress, amount });
  const { text } = (await payment.receipts())[0]!;
  expect(await accept(text, "1", mallory)).toEqual({ state: "pending" });
  expect(await Promise.all([accept(text, "2"), accept(text, "3")])).toEqual([
    { state: "pending" },
    { state: "repeated" },
  ]);
  await (await payer.submit(payment)).confirmed(QUICKLY);
  expect(await payee.verifyReceipt(text)).toMatchObject({ state: "received" });
  expect(await accept(text, "1", mallory)).toEqual(WRONG_SENDER);
  expect(await accept(text, "2")).toMatchObject({ state: "received", amount });
  expect((await payer.findPayment({ receipt: text }))?.payment.id).toBe(payment.id);
});

test("a re-encoded receipt is repeated, also after a reload", async () => {
  const { text, bytes } = await pay();
  await accept(text, "1");
  await payee.close();
  payee = await walletOf(bob, ledger, store);
  await payee.sync();
  const altered = receiptCodec.encode({ ...receiptCodec.decode(bytes), tombstoneBlock: 77n }, "wire");
  for (const copy of [text, ` ${text}\n`, bytes, altered])
    expect(await accept(copy, "2", alice.defaultSubaddress)).toEqual({ state: "repeated" });
  expect(await accept(text, "1")).toMatchObject({ state: "received", amount });
});

test("after a restore, only later payments are new, and the history names contacts from their codes", async () => {
  const { text } = await pay();
  payee = await walletOf(bob, ledger);
  expect(await accept(text, "replay")).toMatchObject({ state: "earlier", amount });
  expect(await accept((await pay()).text, "new")).toMatchObject({ state: "received" });
  const { entries } = await payee.history({ contacts: new Map([["Alice", aliceCode]]) });
  expect(entries.map(({ counterparties }) => counterparties[0]?.contact)).toEqual([
    "Alice",
    "Alice",
    undefined,
  ]);
  await expect(payee.history({ contacts: new Map([["Ann", "typo"]]) })).rejects.toThrow('contact "Ann"');
});

test("the user's own payments are not income, even if the contact claims the user's address", async () => {
  expect(await accept((await pay(payee, mallory)).text, "1", mallory)).toEqual({
    state: "invalid",
    why: "confirmation",
  });
  const { text } = await pay(payee, bob.defaultSubaddress, { memos: { sender: 7n } });
  for (const from of [mallory, bob.subaddress(7n)])
    expect(await accept(text, "2", from)).toEqual(WRONG_SENDER);
});

test("an output without a sender memo or on the change subaddress has no sender", async () => {
  expect(await accept((await pay(payer, bob.defaultSubaddress, { memos: "none" })).text, "1")).toEqual(
    WRONG_SENDER,
  );
  expect(await accept((await pay(payer, bob.subaddress(CHANGE_SUBADDRESS))).text, "2")).toEqual(WRONG_SENDER);
});

test("a memo that names the contact needs a valid MAC, which view keys cannot check", async () => {
  await pay();
  const output = payee.snapshot.outputs.at(-1)!;
  const forged = { ...output, memoPayload: output.memoPayload.with(-1, output.memoPayload.at(-1)! ^ 1) };
  expect([output, forged].map((each) => isPaidBy(bob, each, alice.defaultSubaddress))).toEqual([true, false]);
  expect(() => isPaidBy(viewKeyOf(bob), output, alice.defaultSubaddress)).toThrow("view-only");
});

test("a contact's bad input is a status, and the app's is an error", async () => {
  for (const receipt of JSON.parse(`["", "?", "AAAA", "${"A".repeat(9000)}", null, 5, {}]`))
    expect(await accept(receipt, "1")).toEqual({ state: "invalid", why: "encoding" });
  await expect(accept("", "")).rejects.toThrow("messageId");
  await expect(accept("", "1", "typo")).rejects.toThrow("`from`");
});

test("a receipt is not received until its message is stored", async () => {
  const { text } = await pay();
  vi.spyOn(store, "update").mockRejectedValueOnce(new Error("disk full"));
  await expect(accept(text, "1")).rejects.toThrow("disk full");
  expect(await accept(text, "1")).toMatchObject({ state: "received" });
});
