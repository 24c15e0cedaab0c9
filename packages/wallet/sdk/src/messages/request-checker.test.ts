import { AccountKey } from "@mobilecoin-ts/account";
import { beforeEach, expect, test } from "vitest";
import type { Payee } from "../payments/payee.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { ledgerOfStrangers, listTransactions, MOB, QUICKLY, walletOf } from "../testing/people.ts";
import type { OpenWallet } from "../wallet/opened-wallet.ts";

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
  for (const { address } of [alice, carol]) ledger.fund(address, [9n * MOB, 9n * MOB]);
  request = bob.paymentRequest(terms).code;
});

async function readKey(payer: OpenWallet, code = request, from = bob.address): Promise<string> {
  const status = await payer.checkRequest({ request: code, from });
  if (status.state === "invalid") throw new Error(status.why);
  return status.idempotencyKey!;
}

test("the key never changes between releases", async () => {
  expect(await readKey(alice)).toBe("random_8ab4f0c803dfa839edc3c309543d15f5");
});

test("the key depends on the payer, the id and every term, but not on the note or the encoding", async () => {
  const changes = [{}, { id: 43n }, { amount: MOB }, { tokenId: 1n }];
  const keys = await Promise.all([
    ...changes.map((change) => readKey(alice, bob.paymentRequest({ ...terms, ...change }).code)),
    readKey(alice, carol.paymentRequest(terms).code, carol.address),
    readKey(carol),
  ]);
  expect(new Set(keys).size).toBe(6);
  expect(await readKey(alice, bob.paymentRequest({ ...terms, note: "Again" }).uri)).toBe(keys[0]);
});

test("two devices pay once with two outputs, and a third sees the request as paid", async () => {
  await Promise.all(
    [alice, await walletOf(aliceKey, ledger)].map(async (device) => {
      await (await device.pay({ to: request }, { idempotencyKey: await readKey(device) })).confirmed(QUICKLY);
    }),
  );
  expect((await bob.sync()).balance(0n).total).toBe(terms.amount);
  expect(new Set(listTransactions(ledger).map(({ prefix }) => prefix.outputs.length))).toEqual(new Set([2]));
  const restored = await walletOf(aliceKey, ledger);
  await restored.sync();
  expect(await restored.checkRequest({ request, from: bob.address })).toMatchObject({ state: "paid" });
  const sameId = { request: carol.paymentRequest(terms).code, from: carol.address };
  expect(await restored.checkRequest(sameId)).toMatchObject({ state: "open" });
});

test("the requester counts only the contact's payments in the right token to the right address", async () => {
  const pay = async (payer: OpenWallet, payee: Partial<Payee>) => {
    await (await payer.pay({ to: bob.address, amount: MOB, paymentRequestId: terms.id, ...payee })).confirmed(
      QUICKLY,
    );
    await bob.sync();
    return bob.checkRequest({ request, to: alice.address });
  };
  await pay(carol, {});
  await pay(alice, { to: bob.addressAt(5n) });
  expect(await pay(alice, {})).toMatchObject({ state: "open", paid: { value: MOB } });
  expect(await pay(alice, {})).toMatchObject({
    state: "paid",
    paid: { value: 2n * MOB },
    idempotencyKey: undefined,
  });
  const otherToken = bob.paymentRequest({ ...terms, tokenId: 1n }).code;
  expect(await bob.checkRequest({ request: otherToken, to: alice.address })).toMatchObject({
    paid: { value: 0n },
  });
});

test("rejects malformed, open-ended, forwarded and reflected requests", async () => {
  const from = bob.address;
  for (const [message, why] of [
    [{ request: "typo", from }, "encoding"],
    [{ request: String(from), from }, "encoding"],
    [{ request: bob.paymentRequest().code, from }, "incomplete"],
    [{ request: bob.paymentRequest({ ...terms, id: 0n }).code, from }, "incomplete"],
    [{ request, from: carol.address }, "address"],
    [{ request, to: carol.address }, "address"],
    [{ request: alice.paymentRequest(terms).code, from: alice.address }, "address"],
  ] as const)
    expect(await alice.checkRequest(message)).toEqual({ state: "invalid", why });
  // @ts-expect-error The direction is required.
  await expect(alice.checkRequest({ request })).rejects.toThrow("exactly one");
});
