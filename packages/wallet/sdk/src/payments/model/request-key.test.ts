import { AccountKey, readPrintable } from "@mobilecoin-ts/account";
import { beforeEach, expect, test } from "vitest";
import type { MemoryLedger } from "../../testing/memory-ledger.ts";
import { ledgerOfStrangers, listTransactions, MOB, QUICKLY, walletOf } from "../../testing/people.ts";
import type { OpenWallet } from "../../wallet/opened-wallet.ts";
import { deriveRequestKey } from "./lock.ts";

const aliceKey = AccountKey.fromMnemonic(`${"abandon ".repeat(23)}art`);
const bobKey = AccountKey.fromMnemonic(`${"zoo ".repeat(23)}vote`);
const terms = { amount: 2n * MOB, id: 42n };

let ledger: MemoryLedger;
let alice: OpenWallet;
let bob: OpenWallet;
let carol: OpenWallet;
let request: string;

beforeEach(async () => {
  ledger = ledgerOfStrangers();
  alice = await walletOf(aliceKey, ledger);
  bob = await walletOf(bobKey, ledger);
  carol = await walletOf(AccountKey.random(), ledger);
  ledger.fund(alice.address, [9n * MOB, 9n * MOB]);
  request = bob.paymentRequest(terms).code;
});

function readKey(payer: AccountKey, code = request): string {
  const content = readPrintable(code);
  if (content.kind !== "paymentRequest") throw new Error("expected a payment request");
  return deriveRequestKey(payer, content.request);
}

test("the key never changes between releases", () => {
  expect(readKey(aliceKey)).toBe("random_8ab4f0c803dfa839edc3c309543d15f5");
});

test("the key depends on the payer, the id and every term, but not on the note or the encoding", () => {
  const changes = [{}, { id: 43n }, { amount: MOB }, { tokenId: 1n }];
  const keys = [
    ...changes.map((change) => readKey(aliceKey, bob.paymentRequest({ ...terms, ...change }).code)),
    readKey(aliceKey, carol.paymentRequest(terms).code),
    readKey(bobKey),
  ];
  expect(new Set(keys).size).toBe(6);
  expect(readKey(aliceKey, bob.paymentRequest({ ...terms, note: "Again" }).uri)).toBe(keys[0]);
});

test("two devices pay once with two outputs", async () => {
  await Promise.all(
    [alice, await walletOf(aliceKey, ledger)].map(async (device) => {
      await (await device.pay({ to: request }, { idempotencyKey: readKey(aliceKey) })).confirmed(QUICKLY);
    }),
  );
  expect((await bob.sync()).balance(0n).total).toBe(terms.amount);
  expect(new Set(listTransactions(ledger).map(({ prefix }) => prefix.outputs.length))).toEqual(new Set([2]));
});
