import { AccountKey } from "@mobilecoin-ts/account";
import { expect, onTestFinished, test, vi } from "vitest";
import { createIdempotencyKey } from "../payments/model/random-key.ts";
import { memoryStore } from "../store/memory-store.ts";
import { transactionOf } from "../testing/forgery.ts";
import { ledgerOfStrangers, MOB, QUICKLY } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import type { SwapOffer } from "./swaps.ts";

const account = AccountKey.random();
const invoice = { to: AccountKey.random().defaultSubaddress, amount: MOB };
const price = { value: 9_000_000n, tokenId: 1n };
const RESERVED = { code: "OutputReserved", retryable: false };

/** Opens two wallets on one store, as two processes would. */
async function open(values: readonly bigint[], softReservations = false) {
  const network = ledgerOfStrangers();
  const fund = (value: bigint) => network.fund(account.defaultSubaddress, [value * MOB]);
  values.forEach(fund);
  const options = { account, network, store: memoryStore(), softReservations };
  const [payer, maker] = [await openWallet(options), await openWallet(options)];
  for (const wallet of [payer, maker]) onTestFinished(() => wallet.close());
  return { network, fund, payer, maker, offer: () => maker.swaps.offer(MOB, price) };
}

test("explicit inputs and a planned merge cannot spend an offered output", async () => {
  const { network, payer, offer } = await open([3n, 2n]);
  const inputs = [network.newest.publicKey];
  const { value: step } = await payer.merge({ amount: 4n * MOB, outputs: 1 }).next();
  await offer();
  await expect(step?.approve()).rejects.toMatchObject(RESERVED);
  for (const method of ["pay", "prepare", "prepareUnsigned", "quote"] as const)
    await expect(payer[method](invoice, { inputs })).rejects.toMatchObject(RESERVED);
  expect(network.proposed).toEqual([]);
});

test("a planned merge cannot spend the input of a later unsigned payment", async () => {
  const { payer } = await open([3n, 2n]);
  const { value: step } = await payer.merge({ amount: 4n * MOB, outputs: 1 }).next();
  await payer.prepareUnsigned(invoice);
  await expect(step?.approve()).rejects.toMatchObject(RESERVED);
});

test("no other payment spends the input of an unsigned payment until that one is discarded", async () => {
  const { network, payer, maker } = await open([3n]);
  const inputs = [network.newest.publicKey];
  const earlier = await payer.prepare(invoice);
  const unsigned = await maker.prepareUnsigned({ ...invoice, amount: MOB / 2n });
  await expect(payer.submit(earlier)).rejects.toMatchObject(RESERVED);
  for (const method of ["pay", "prepare", "prepareUnsigned", "quote"] as const)
    await expect(payer[method](invoice, { inputs })).rejects.toMatchObject(RESERVED);
  expect(network.proposed).toEqual([]);
  await maker.discard(unsigned);
  await (await payer.submit(earlier)).confirmed(QUICKLY);
});

test.each([
  ["forgotten", "underWay"],
  ["rejected", "refused"],
] as const)("an offline payment keeps its input after its proposal was %s", async (fate, state) => {
  const { network, payer, maker } = await open([3n]);
  const earlier = await payer.prepare(invoice, { idempotencyKey: "earlier" });
  const copy = await payer.adopt("copy", (await transactionOf(payer, earlier.id)).tx, { isSent: false });
  const unsigned = await maker.prepareUnsigned(invoice, { idempotencyKey: "unsigned" });
  await maker.acceptSigned(maker.fulfillSignerRequest(await unsigned.signingRequest()));
  network.fate = fate;
  await Promise.allSettled([maker.submit(unsigned)]);
  expect((await maker.payment(unsigned.id))?.status.state).toBe(state);
  for (const payment of [earlier, copy]) await expect(payer.submit(payment)).rejects.toMatchObject(RESERVED);
});

test("an unsigned payment avoids the inputs of a prepared payment", async () => {
  const { payer } = await open([3n, 3n]);
  const earlier = await payer.prepare(invoice, { idempotencyKey: "earlier" });
  const unsigned = await payer.prepareUnsigned(invoice);
  await (await payer.submit(earlier)).confirmed(QUICKLY);
  expect((await payer.payment(unsigned.id))?.status.state).toBe("unsigned");
});

test.each([false, true])(
  "offers and merges avoid prepared inputs (soft reservations: %s)",
  async (isSoft) => {
    const { payer, maker, offer } = await open([2n, 3n, 4n], isSoft);
    const payment = await payer.prepare(invoice);
    const { value: step } = await maker.merge({ amount: 5n * MOB, outputs: 1 }).next();
    expect(step?.amount).toBe(7n * MOB);
    const made = await offer();
    await (await payer.submit(payment)).confirmed(QUICKLY);
    expect(await maker.swaps.list()).toEqual([made]);
  },
);

test.each([
  ["pay", "invoice"],
  ["prepare", createIdempotencyKey()],
] as const)("%s replaces a prepared transaction whose input was offered", async (method, idempotencyKey) => {
  const { fund, payer, maker, offer } = await open([2n]);
  const key = { idempotencyKey };
  const payment = await payer.prepare(invoice, key);
  const made = await offer();
  await expect(maker.submit(payment)).rejects.toMatchObject(RESERVED);
  fund(3n);
  await (await payer.submit(await payer[method](invoice, key))).confirmed(QUICKLY);
  expect(await maker.swaps.list()).toEqual([made]);
});

test("a payment selects again if another process offers its input during the build", async () => {
  const { payer, maker, offer } = await open([2n, 3n]);
  const authorize = vi.fn(async () => {}).mockImplementationOnce(async () => void (await offer()));
  await (await payer.pay(invoice, { authorize })).confirmed(QUICKLY);
  expect(await maker.swaps.list()).toHaveLength(1);
});

test("an offer selects again if another process sends its input during signing", async () => {
  const { network, payer, maker, offer } = await open([2n, 3n]);
  network.fate = "forgotten";
  vi.spyOn(network, "provenTxOuts").mockImplementationOnce(async (indexes) => {
    await payer.pay(invoice);
    return network.provenTxOuts(indexes);
  });
  const made = await offer();
  expect(await maker.swaps.list()).toEqual([made]);
  expect(maker.snapshot.balance().spendable).toBe(0n);
});

test("a stored cancellation cancels its own offer, but not a later offer of the same output", async () => {
  const { network, payer, maker, offer } = await open([2n]);
  const failToCancel = async (made: SwapOffer) => {
    network.fate = "rejected";
    await expect(maker.swaps.cancel(made)).rejects.toMatchObject({ code: "Rejected" });
    network.fate = "appended";
    return maker.openPayments[0]!.id;
  };
  const id = await failToCancel(await maker.swaps.offer(MOB, price, { tombstoneDistance: 2n }));
  await payer.sync();
  for (let block = 0; block < 3; block++) network.append([]);
  const later = await offer();
  // The payer has not synced since the first offer expired.
  for (const wallet of [payer, maker]) await expect(wallet.submit(id)).rejects.toMatchObject(RESERVED);
  expect(await maker.swaps.list()).toEqual([later]);
  await (await payer.submit(await failToCancel(later))).confirmed(QUICKLY);
  expect(await maker.swaps.list()).toEqual([]);
});
