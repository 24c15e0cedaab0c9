import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { beforeEach, expect, test } from "vitest";
import { INTERNALS } from "../internals-key.ts";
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
  request = shop.paymentRequest({ amount: 3n * MOB, id: ID }).uri;
});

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
  await pay([part(4n, { to: other }), part(1n)]);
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
    remaining: mob(0n),
  });
});
