import { AccountKey, CHANGE_SUBADDRESS, encodePrintable } from "@mobilecoin-ts/account";
import { systemRandom } from "@mobilecoin-ts/curve";
import { receiptCodec } from "@mobilecoin-ts/transaction";
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { viewKeyOf } from "../signing/account-keys.ts";
import { localSigner } from "../signing/transaction-signer.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import type { OpenWallet } from "../wallet/opened-wallet.ts";
import type { PayOptions } from "./payee.ts";
import { isPaidBy } from "./sender.ts";

const alice = AccountKey.random();
const bob = AccountKey.random();
const mallory = AccountKey.random().defaultSubaddress;
const aliceCode = encodePrintable({ kind: "publicAddress", address: alice.defaultSubaddress });
const amount = { value: MOB, tokenId: 0n };
const WRONG_SENDER = { state: "invalid", why: "sender" };

let ledger: MemoryLedger;
let payer: OpenWallet;
let payee: OpenWallet;

beforeEach(async () => {
  ledger = ledgerOfStrangers();
  for (const account of [alice, bob]) ledger.fund(account.defaultSubaddress, [9n * MOB]);
  payer = await walletOf(alice, ledger);
  payee = await walletOf(bob, ledger);
  await payee.sync();
});

async function pay(wallet = payer, to = bob.defaultSubaddress, options?: PayOptions) {
  const payment = await wallet.pay({ to, amount }, options);
  await payment.confirmed(QUICKLY);
  await payee.sync();
  return (await payment.receipts())[0]!;
}

const verify = (receipt: string | Uint8Array, from: string | typeof mallory = aliceCode) =>
  payee.verifyReceipt(receipt, { from });

test("a receipt has no amount until it lands, and is then received only from its sender", async () => {
  const payment = await payer.prepare({ to: bob.defaultSubaddress, amount, paymentRequestId: 7n });
  const { text } = (await payment.receipts())[0]!;
  expect([await verify(text), await verify(text, mallory)]).toEqual([
    { state: "pending" },
    { state: "pending" },
  ]);
  await (await payer.submit(payment)).confirmed(QUICKLY);
  expect(await verify(text, mallory)).toEqual(WRONG_SENDER);
  expect(await verify(text)).toMatchObject({ state: "received", ...amount, paymentRequestId: 7n });
  expect(await payee.verifyReceipt(text)).toEqual(await verify(text));
  expect((await payer.findPayment({ receipt: text }))?.payment.id).toBe(payment.id);
});

test("every encoding of a receipt has the same output key and block, also after a restore", async () => {
  const { text, bytes } = await pay();
  const { txOut, blockIndex } = payee.snapshot.outputs.at(-1)!;
  payee = await walletOf(bob, ledger);
  const altered = receiptCodec.encode({ ...receiptCodec.decode(bytes), tombstoneBlock: 77n }, "wire");
  for (const copy of [text, ` ${text}\n`, bytes, altered])
    expect(await verify(copy, alice.defaultSubaddress)).toEqual({
      state: "received",
      ...amount,
      blockIndex,
      publicKey: txOut.publicKey,
    });
});

test("the history names contacts from their codes", async () => {
  await pay();
  const { entries } = await payee.history({ contacts: new Map([["Alice", aliceCode]]) });
  expect(entries.map(({ counterparties }) => counterparties[0]?.contact)).toEqual(["Alice", undefined]);
  await expect(payee.history({ contacts: new Map([["Ann", "typo"]]) })).rejects.toThrow('contact "Ann"');
});

test("the user's own payments are not income, even if the contact claims the user's address", async () => {
  expect(await verify((await pay(payee, mallory)).text, mallory)).toEqual({
    state: "invalid",
    why: "confirmation",
  });
  const { text } = await pay(payee, bob.defaultSubaddress, { memos: { sender: 7n } });
  for (const from of [mallory, bob.subaddress(7n)]) expect(await verify(text, from)).toEqual(WRONG_SENDER);
});

test("an output without a sender memo or on the change subaddress has no sender", async () => {
  expect(await verify((await pay(payer, bob.defaultSubaddress, { memos: "none" })).text)).toEqual(
    WRONG_SENDER,
  );
  expect(await verify((await pay(payer, bob.subaddress(CHANGE_SUBADDRESS))).text)).toEqual(WRONG_SENDER);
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
    expect(await verify(receipt)).toEqual({ state: "invalid", why: "encoding" });
  await expect(verify("", "typo")).rejects.toThrow("`from`");
});

describe("while an event loop keeps the wallet current", () => {
  async function startLoop(): Promise<void> {
    const stop = new AbortController();
    onTestFinished(() => stop.abort());
    await payee.events({ signal: stop.signal, pollInterval: 3_600_000 }).next();
  }

  test("a receipt causes no request", async () => {
    const { text } = await pay();
    await startLoop();
    await payee.balance();
    const [states, blocks] = [vi.spyOn(ledger, "networkState"), vi.spyOn(ledger, "blocks")];
    expect(await verify(text)).toMatchObject({ state: "received" });
    expect([states.mock.calls, blocks.mock.calls]).toEqual([[], []]);
  });

  test("a signer's failure causes neither an error nor a request", async () => {
    const { text } = await pay();
    const signer = {
      ...localSigner(bob, systemRandom),
      keyImages: () => Promise.reject(new Error("unplugged")),
    };
    payee = await openWallet({ account: bob.viewAccountKey(), network: ledger, signer });
    await startLoop();
    await expect(payee.balance()).rejects.toMatchObject({ code: "SignerUnavailable" });
    const states = vi.spyOn(ledger, "networkState");
    expect(await payee.verifyReceipt(text)).toMatchObject({ state: "received" });
    expect(states).not.toHaveBeenCalled();
  });

  test("a failed sync is repeated, and its error is reported", async () => {
    const { text } = await pay();
    const outage = vi.spyOn(ledger, "blocks").mockImplementation(() => {
      throw new Error("offline");
    });
    ledger.fund(mallory, [1n]);
    await startLoop();
    await expect(verify(text)).rejects.toThrow("offline");
    outage.mockRestore();
    expect(await verify(text)).toMatchObject({ state: "received" });
  });
});
