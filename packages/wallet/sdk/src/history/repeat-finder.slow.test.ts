import { AccountKey, CHANGE_SUBADDRESS, generateMnemonic, shortAddressHash } from "@mobilecoin-ts/account";
import { formatMemo, RthMemoBuilder } from "@mobilecoin-ts/transaction";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { INTERNALS } from "../internals-key.ts";
import { addLinkTerms } from "../payments/link-terms.ts";
import { INTERRUPTED_MS, REPEAT_MS, type Repeat, type RepeatQuery } from "../payments/model/repeats.ts";
import type { Payee, PayOptions } from "../payments/payee.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import type { OpenWallet } from "../wallet/opened-wallet.ts";
import { readStatedPayment } from "./earlier-payments.ts";

const ID = 42n;
const payerKey = AccountKey.random();
const other = AccountKey.random().defaultSubaddress;

let ledger: MemoryLedger;
let payer: OpenWallet;
let shop: OpenWallet;
let request: string;

beforeEach(async () => {
  vi.useFakeTimers({ toFake: ["Date"] });
  ledger = ledgerOfStrangers();
  ledger.readTime = () => BigInt(Math.floor(Date.now() / 1000));
  payer = await walletOf(payerKey, ledger);
  shop = await walletOf(AccountKey.random(), ledger);
  ledger.fund(payer.address, Array<bigint>(4).fill(9n * MOB));
  request = addLinkTerms(shop.paymentRequest({ amount: 3n * MOB, id: ID }).uri, 3n * MOB, 1_800_000_000);
});
afterEach(() => vi.useRealTimers());

const part = (count: bigint, changes: Partial<Payee> = {}): Payee => ({
  to: shop.address,
  amount: count * MOB,
  paymentRequestId: ID,
  ...changes,
});

async function pay(payees: Payee | Payee[], options: PayOptions = {}): Promise<void> {
  await (await payer.pay(payees, options)).confirmed(QUICKLY);
  await payer.sync();
}

async function restore(): Promise<OpenWallet> {
  const restored = await walletOf(payerKey, ledger);
  await restored.sync();
  return restored;
}

/** Returns the amounts of a payee's repeats that have one reason, in MOB. */
async function listAmounts(wallet: OpenWallet, reason: Repeat["reason"], payee: Payee = { to: request }) {
  const { repeats } = await wallet[INTERNALS].findRepeats(payee);
  return repeats
    .filter((repeat) => repeat.reason === reason)
    .map(({ amount }) => amount && amount.value / MOB);
}

const advance = (ms: number) => vi.setSystemTime(Date.now() + ms);

describe("a request", () => {
  test("has its payments in any token and at any age, but not those with another id or payee", async () => {
    ledger.fund(payer.address, [9n * MOB], 1n);
    await pay(part(1n));
    await pay(part(5n, { tokenId: 1n }));
    await pay(part(4n, { to: other }));
    await pay(part(4n, { paymentRequestId: 43n }));
    advance(INTERRUPTED_MS);
    for (const wallet of [payer, await restore()])
      expect(await listAmounts(wallet, "request")).toEqual([1n, 5n]);
    for (const to of [shop.paymentRequest({ id: 0n }).code, shop.address])
      expect(await listAmounts(payer, "request", { to, amount: MOB })).toEqual([]);
  });

  test("rejects a call without a key only if it has an amount", async () => {
    await pay(part(1n));
    advance(REPEAT_MS);
    await expect(payer.pay({ to: request })).rejects.toMatchObject({ data: { reason: "request" } });
    await expect(payer.pay({ to: request })).rejects.not.toHaveProperty("data.earlierPaymentId");
    await pay({ to: shop.paymentRequest({ id: ID }).code, amount: MOB });
  });

  test("has a payment that leaves no change", async () => {
    const payment = await payer.sweep(shop.address, { paymentRequestId: ID });
    await payment.confirmed(QUICKLY);
    expect(await listAmounts(await restore(), "request")).toEqual([payment.amount / MOB]);
  });

  test("has its share of a batch, which another device does not know", async () => {
    await pay([part(1n), part(4n, { to: other })]);
    await pay(part(2n), { changeTo: 1n });
    await pay([part(4n, { to: other }), part(3n)]);
    advance(REPEAT_MS);
    expect(await listAmounts(payer, "request")).toEqual([1n, 2n, 3n]);
    expect(await listAmounts(await restore(), "request")).toEqual([undefined, 2n, undefined]);
  });

  test("has a pending payment once, before and after it lands, except for that payment's own key", async () => {
    await payer.prepare(part(5n));
    ledger.fate = "forgotten";
    const { id } = await payer.pay(part(2n));
    const find = async (query = {}) => (await payer[INTERNALS].findRepeats({ to: request }, query)).repeats;
    expect(await find()).toMatchObject([{ id, reason: "request", blockIndex: undefined }]);
    expect(await find({ idempotencyKey: id })).toEqual([]);
    ledger.fate = "appended";
    await ledger.propose(ledger.proposed[0]!);
    await payer.sync();
    expect(await find()).toMatchObject([{ id, reason: "request", blockIndex: payer.blockCount - 1n }]);
  });

  test("has its payments in a wallet that is restored over Fog", async () => {
    const network = await MemoryFogNetwork.create();
    const fog = network.reports.fogAt("insecure-fog://localhost");
    const [account, payee] = [0, 1].map(() => AccountKey.fromMnemonic(generateMnemonic(), 0, fog));
    network.fund(account!.defaultSubaddress, Array<bigint>(20).fill(9n * MOB));
    await using first = await openWallet({ network: network.fog, account: account! });
    await using requester = await openWallet({ network: network.fog, account: payee! });
    const { code } = requester.paymentRequest({ amount: 3n * MOB });
    await (await first.pay({ to: code })).confirmed(QUICKLY);
    await using restored = await openWallet({ network: network.fog, account: account! });
    await restored.sync();
    expect(await listAmounts(restored, "request", { to: code })).toEqual([3n]);
  });

  test("has the payments to its address that name no request only if it is an invoice", async () => {
    await pay({ to: shop.address, amount: MOB });
    await pay({ to: other, amount: 2n * MOB });
    await pay({ to: shop.paymentRequest({ amount: 4n * MOB, id: ID + 1n }).uri });
    advance(REPEAT_MS);
    const { uri } = shop.paymentRequest({ amount: 3n * MOB, id: ID });
    for (const wallet of [payer, await restore()]) {
      expect(await listAmounts(wallet, "request")).toEqual([1n]);
      expect((await wallet[INTERNALS].findRepeats({ to: uri })).repeats).toEqual([]);
    }
  });

  test("is not paid by a change memo that a sender has forged", async () => {
    await using forger = await walletOf(AccountKey.random(), ledger);
    ledger.fund(forger.address, [9n * MOB]);
    // Every output of this payment gets the memo of a change output.
    vi.spyOn(RthMemoBuilder.prototype, "memoForOutput").mockReturnValue(
      formatMemo({
        kind: "destinationWithPaymentRequestId",
        recipientHash: shortAddressHash(shop.address),
        recipientCount: 1,
        fee: 1n,
        totalOutlay: 3n * MOB + 1n,
        paymentRequestId: ID,
      }),
    );
    await (await forger.pay({ to: payer.address, amount: MOB })).confirmed(QUICKLY);
    vi.restoreAllMocks();
    expect((await payer.sync()).unspent.map(readStatedPayment)).toContainEqual(
      expect.objectContaining({ requestId: ID }),
    );
    expect((await payer[INTERNALS].findRepeats({ to: request })).repeats).toEqual([]);
  });
});

describe("another device", () => {
  const rent = { to: other, amount: MOB };
  const CALLS: [string, (wallet: OpenWallet) => Promise<unknown>][] = [
    ["payment", (wallet) => wallet.pay(rent, QUICKLY)],
    ["payment with change on a subaddress", (wallet) => wallet.pay(rent, { ...QUICKLY, changeTo: 0n })],
    ["batch", (wallet) => wallet.pay([rent, { to: shop.address, amount: 2n * MOB }], QUICKLY)],
    ["gift", (wallet) => wallet.gifts.create(MOB, { ...QUICKLY, note: "Ann" })],
  ];

  test.each(CALLS)("rejects an equal %s for ten minutes, and names no key", async (_, call) => {
    await call(payer);
    await using device = await walletOf(payerKey, ledger);
    advance(REPEAT_MS - 2_000);
    const error = await call(device).catch((thrown: unknown) => thrown);
    expect(error).toMatchObject({ code: "RepeatedPayment", data: { reason: "equal" } });
    expect(error).not.toHaveProperty("data.earlierPaymentId");
    advance(2_000);
    await call(device);
  });

  test("finds an equal payment behind many later ones", async () => {
    await pay(rent);
    for (let i = 0; i < 90; i++) ledger.fund(payer.address, [1n]);
    expect(await listAmounts(await restore(), "equal", rent)).toEqual([1n]);
  });

  test("does not count a payment as recent because it has just found its key in the ledger", async () => {
    await pay(rent, { idempotencyKey: "rent" });
    advance(REPEAT_MS);
    const device = await restore();
    await device.checkPayment(rent, { idempotencyKey: "rent" });
    expect(await listAmounts(device, "equal", rent)).toEqual([]);
  });

  test("counts a payment without a timestamp only if it follows the review, or the period includes it", async () => {
    ledger.readTime = () => undefined;
    const device = await restore();
    const { period } = await device[INTERNALS].findRepeats(rent);
    await pay(rent);
    await device.sync();
    const count = async (query: RepeatQuery) =>
      (await device[INTERNALS].findRepeats(rent, query)).repeats.length;
    const undated = { since: Date.now(), includesUndated: true };
    expect([await count({}), await count({ period }), await count({ period: undated })]).toEqual([0, 1, 1]);
  });
});

test("a payment without memos is recent for ten minutes after its block", async () => {
  const rent = { to: other, amount: MOB };
  ledger.fate = "forgotten";
  await payer.pay(rent, { idempotencyKey: "rent", memos: "none" });
  advance(REPEAT_MS);
  ledger.fate = "appended";
  await ledger.propose(ledger.proposed[0]!);
  await payer.sync();
  expect(await listAmounts(payer, "equal", rent)).toEqual([1n]);
  advance(REPEAT_MS);
  expect(await listAmounts(payer, "equal", rent)).toEqual([]);
});

test("a paid payment is similar only if it has the amount, and not another request's id", async () => {
  await pay([
    { to: shop.address, amount: MOB },
    { to: other, amount: 2n * MOB },
  ]);
  await pay(part(3n, { paymentRequestId: 43n }));
  const listSimilar = (payee: Payee) => listAmounts(payer, "similar", payee);
  expect(await listSimilar({ to: shop.address, amount: MOB })).toEqual([1n]);
  expect(await listSimilar(part(1n))).toEqual([1n]);
  expect(await listSimilar({ to: shop.address, amount: 3n * MOB })).toEqual([3n]);
  for (const payee of [part(2n), part(3n), part(1n, { tokenId: 1n })])
    expect(await listSimilar(payee)).toEqual([]);
  advance(REPEAT_MS);
  expect(await listSimilar(part(1n))).toEqual([]);
});

test("cancellations and merges are never repeats", async () => {
  ledger.fate = "forgotten";
  const payment = await payer.pay({ to: other, amount: MOB });
  ledger.fate = "appended";
  await payer.cancel(payment, QUICKLY);
  const own = payerKey.subaddress(CHANGE_SUBADDRESS);
  for (const to of [other, own])
    expect((await payer[INTERNALS].findRepeats({ to, amount: MOB })).repeats).toEqual([]);
});
