import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { beforeEach, expect, test } from "vitest";
import { INTERNALS } from "../internals-key.ts";
import { addLinkTerms } from "../payments/link-terms.ts";
import { createIdempotencyKey } from "../payments/model/random-key.ts";
import type { Payee, PayOptions } from "../payments/payee.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import type { OpenWallet } from "../wallet/opened-wallet.ts";

const ID = 42n;
const payerKey = AccountKey.random();
const other = AccountKey.random().defaultSubaddress;
const mob = (count: bigint) => ({ value: count * MOB, tokenId: 0n });

let ledger: MemoryLedger;
let payer: OpenWallet;
let shop: OpenWallet;
let request: string;

beforeEach(async () => {
  ledger = ledgerOfStrangers();
  payer = await walletOf(payerKey, ledger);
  shop = await walletOf(AccountKey.random(), ledger);
  ledger.fund(payer.address, Array<bigint>(4).fill(9n * MOB));
  request = createLink(3n, 3n);
});

/** Returns a link that requests `count` MOB of an original `total`. */
function createLink(count: bigint, total: bigint): string {
  return addLinkTerms(shop.paymentRequest({ amount: count * MOB, id: ID }).uri, total * MOB, 1_800_000_000);
}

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

test("adds up the parts for each token, and ignores other ids and payees", async () => {
  ledger.fund(payer.address, [9n * MOB], 1n);
  await pay(part(1n));
  await pay(part(5n, { tokenId: 1n }));
  await pay(part(4n, { to: other }));
  await pay(part(4n, { paymentRequestId: 43n }));
  const otherToken = { value: 5n * MOB, tokenId: 1n };
  expect(await payer[INTERNALS].readRequestTotal(request)).toMatchObject({
    paid: [mob(1n), otherToken],
    remaining: mob(2n),
  });
  await pay(part(2n), { idempotencyKey: "the rest" });
  const total = { paid: [mob(3n), otherToken], pending: [], remaining: mob(0n), hasUnknownShare: false };
  for (const wallet of [payer, await restore()])
    expect(await wallet[INTERNALS].readRequestTotal(request)).toMatchObject(total);
  const openEnded = shop.paymentRequest({ id: ID }).code;
  expect(await payer[INTERNALS].readRequestTotal(openEnded)).toMatchObject({
    ...total,
    remaining: undefined,
  });
  for (const code of [shop.paymentRequest({ id: 0n }).code, String(shop.address), "alice"])
    expect(await payer[INTERNALS].readRequestTotal(code)).toBeUndefined();
});

test.each([
  ["the rest after 9 of 10", 9n, 1n, 1n],
  ["the rest after 3 of 10", 3n, 7n, 7n],
  ["the rest after 5 of 10", 5n, 5n, 5n],
  ["the rest after another account has paid too", 3n, 2n, 2n],
  ["the original request after a part", 3n, 10n, 7n],
  ["the original request after the whole", 10n, 10n, 0n],
  ["an outdated rest after an overpayment", 12n, 7n, 0n],
])("only the original amount shows the remainder of %s", async (_, sent, requested, rest) => {
  await pay(part(sent));
  const { code, uri } = shop.paymentRequest({ amount: requested * MOB, id: ID });
  for (const wallet of [payer, await restore()]) {
    const read = (text: string) => wallet[INTERNALS].readRequestTotal(text);
    expect(await read(createLink(requested, 10n))).toMatchObject({ paid: [mob(sent)], remaining: mob(rest) });
    for (const text of [code, uri, createLink(requested + 1n, requested), createLink(0n, 10n)])
      expect(await read(text)).toMatchObject({ paid: [mob(sent)], remaining: undefined });
  }
});

test("a payment in another token does not lower the remainder", async () => {
  ledger.fund(payer.address, [9n * MOB], 1n);
  await pay(part(5n, { tokenId: 1n }));
  expect(await payer[INTERNALS].readRequestTotal(request)).toMatchObject({ remaining: mob(3n) });
});

test("counts a payment that leaves no change", async () => {
  const payment = await payer.sweep(shop.address, { paymentRequestId: ID });
  await payment.confirmed(QUICKLY);
  const { paid } = (await (await restore())[INTERNALS].readRequestTotal(request)) ?? {};
  expect(paid).toEqual([{ value: payment.amount, tokenId: 0n }]);
});

test("counts batches and change on other subaddresses", async () => {
  await pay([part(1n), part(4n, { to: other })]);
  await pay(part(2n), { changeTo: 1n });
  expect(await payer[INTERNALS].readRequestTotal(request)).toMatchObject({
    paid: [mob(3n)],
    remaining: mob(0n),
  });
  await pay([part(4n, { to: other }), part(1n)], { idempotencyKey: createIdempotencyKey() });
  expect(await payer[INTERNALS].readRequestTotal(request)).toMatchObject({
    paid: [mob(4n)],
    hasUnknownShare: false,
  });
  expect(await (await restore())[INTERNALS].readRequestTotal(request)).toMatchObject({
    paid: [mob(2n)],
    hasUnknownShare: true,
  });
});

test("reports a payment as pending until it lands, except to its own key", async () => {
  await payer.prepare(part(5n));
  ledger.fate = "forgotten";
  const payment = await payer.pay(part(2n));
  await payer.pay(part(1n, { paymentRequestId: 43n }));
  expect(await payer[INTERNALS].readRequestTotal(request)).toMatchObject({ paid: [], pending: [mob(2n)] });
  expect(await payer[INTERNALS].readRequestTotal(request, payment.id)).toMatchObject({ pending: [] });
  ledger.fate = "appended";
  await ledger.propose(ledger.proposed[0]!);
  await payer.sync();
  expect(await payer[INTERNALS].readRequestTotal(request)).toMatchObject({ paid: [mob(2n)], pending: [] });
});

test("a wallet that is restored over Fog finds the total", async () => {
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
  expect(await restored[INTERNALS].readRequestTotal(code)).toMatchObject({
    paid: [mob(3n)],
  });
});

test("lists the payments to the request's address that name no request, also after a restore", async () => {
  await (await payer.pay({ to: shop.address, amount: MOB })).confirmed(QUICKLY);
  await (await payer.pay({ to: other, amount: 2n * MOB })).confirmed(QUICKLY);
  await (await payer.pay({ to: shop.paymentRequest({ amount: 4n * MOB, id: ID + 1n }).uri })).confirmed(
    QUICKLY,
  );
  await using restored = await walletOf(payerKey, ledger);
  for (const wallet of [payer, restored]) {
    await wallet.sync();
    expect(await wallet[INTERNALS].readRequestTotal(request)).toMatchObject({
      paid: [],
      byAddress: [mob(1n)],
    });
  }
});
