import { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { keyImagesOf, txHash } from "@mobilecoin-ts/transaction";
import { beforeEach, describe, expect, test } from "vitest";
import { squatter, transactionOf } from "../../testing/forgery.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { FEE, ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../../testing/people.ts";
import { openWallet } from "../../wallet/open-wallet.ts";
import { createIdempotencyKey } from "../model/random-key.ts";
import type { Payee, PayOptions } from "../payee.ts";

const toAnn = { to: AccountKey.random().defaultSubaddress, amount: MOB };
const key = { idempotencyKey: "order-1", ...QUICKLY };

let network: MemoryFogNetwork;
let shop: AccountKey;

beforeEach(async () => {
  network = await MemoryFogNetwork.create();
  network.fund(toAnn.to, Array<bigint>(30).fill(1n));
  shop = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
  network.fund(shop.defaultSubaddress, [5n * MOB]);
});

const open = (source = "a ledger") =>
  openWallet({ account: shop, network: source === "Fog" ? network.fog : network });
const toSavings = () => ({ to: shop.subaddress(3n), amount: MOB });

/** Builds a transaction on a new device. */
async function build(payees: Payee[], options: PayOptions = {}) {
  await using wallet = await open();
  return await transactionOf(wallet, (await wallet.prepare(payees, { ...key, ...options })).id);
}

describe.each(["a ledger", "Fog"])("over %s", (source) => {
  test("an adopted transaction is paid if another build pays its payee", async () => {
    await using wallet = await open(source);
    const { tx } = await build([toAnn]);
    const adopted = await wallet.adopt("saved", tx, { isSent: false });
    await network.propose((await build([toAnn], { fee: 2n * FEE })).tx);
    expect(await adopted.confirmed(QUICKLY)).toBe(2n);
    expect(adopted.txHash).toBeUndefined();
    expect((await wallet.adopt("saved", tx, { isSent: true })).status.state).toBe("paid");
  });

  test("an adopted transfer that looks like its change is paid by another build", async () => {
    await using wallet = await open(source);
    const options = { memos: "none", changeTo: 5n } as const;
    const saved = await build([toSavings()], options);
    const adopted = await wallet.adopt("saved", saved.tx, { isSent: false });
    await network.propose((await build([toSavings()], { ...options, fee: 2n * FEE })).tx);
    expect(await adopted.confirmed(QUICKLY)).toBe(2n);
    expect(adopted.transactionOutputs).toMatchObject([{ publicKey: saved.outputs("payee")[0]?.publicKey }]);
  });

  test("reconcile finds that void payments were paid later", async () => {
    await using wallet = await open(source);
    const { id } = await wallet.prepare(toAnn, { ...key, tombstoneBlock: 3n });
    await wallet.adopt("saved", (await transactionOf(wallet, id)).tx, { isSent: false });
    const reconcile = async () => {
      await wallet.sync();
      return [(await wallet.reconcile(id)).status, (await wallet.reconcile("saved")).status];
    };
    network.fund(toAnn.to, [1n]);
    expect(await reconcile()).toEqual(Array(2).fill({ state: "void", reason: "expired" }));
    await network.propose((await build([toAnn])).tx);
    expect(await reconcile()).toEqual(Array(2).fill({ state: "paid", blockIndex: 3n }));
  });
});

test.each<[string, () => Payee[], PayOptions]>([
  ["two payees", () => [toAnn, toAnn], {}],
  ["a transfer within the account", () => [toAnn, toSavings()], { changeTo: 5n }],
  ["change that looks like a transfer", () => [toAnn, toSavings()], { memos: "none", changeTo: 5n }],
  ["only a transfer and no memos", () => [toSavings()], { memos: "none" }],
  ["only a transfer, and change that looks like one", () => [toSavings()], { memos: "none", changeTo: 5n }],
])(
  "an adopted transaction with %s is paid only if a block has every payee output",
  async (_, payees, options) => {
    await using wallet = await open();
    const [whole, partial] = [
      await build(payees(), options),
      await build(payees(), { ...options, idempotencyKey: "2" }),
    ];
    await wallet.adopt("whole", whole.tx, { isSent: false });
    await wallet.adopt("partial", partial.tx, { isSent: false });
    const some = partial.outputs("payee");
    network.append(
      [...whole.outputs("payee"), ...some.with(-1, squatter(some.at(-1)!))],
      keyImagesOf(whole.tx.signature),
    );
    await wallet.sync();
    expect((await wallet.payment("whole"))?.status).toEqual({ state: "paid", blockIndex: 2n });
    expect((await wallet.payment("partial"))?.status).toEqual({ state: "void", reason: "inputSpent" });
  },
);

test.each(["payee", "change"])(
  "a copy of only the %s does not pay an adopted transfer if the account spent nothing",
  async (role) => {
    await using wallet = await open();
    const { tx, outputs } = await build([toSavings()], { memos: "none", changeTo: 5n });
    await wallet.adopt("saved", tx, { isSent: false });
    network.append(outputs(role));
    await wallet.sync();
    expect((await wallet.payment("saved"))?.status).toEqual({ state: "void", reason: "outputTaken" });
  },
);

test("of several builds with the same inputs, keys and amounts, only the one that landed is reported", async () => {
  const random = { idempotencyKey: createIdempotencyKey() };
  await using wallet = await open();
  await using other = await open("Fog");
  const elsewhere = await other.prepare(toAnn, random);
  const { id } = await wallet.prepare(toAnn, random);
  await wallet.transaction(id);
  await wallet.discard(id);
  const second = await wallet.pay(toAnn, random);
  await Promise.all([second.confirmed(QUICKLY), elsewhere.confirmed(QUICKLY)]);
  expect([second.txHash, elsewhere.txHash]).toEqual([bytesToHex(txHash(network.proposed[0]!)), undefined]);
});

test("an adopted swap is void if another taker pays the maker", async () => {
  const ledger = ledgerOfStrangers();
  await using maker = await walletOf(AccountKey.random(), ledger);
  ledger.fund(maker.address, [100_000n], 1n);
  const offer = await maker.swaps.offer({ value: 100_000n, tokenId: 1n }, { value: MOB, tokenId: 0n });
  const account = AccountKey.random();
  ledger.fund(account.defaultSubaddress, [5n * MOB]);
  await using taker = await walletOf(account, ledger);
  ledger.fate = "forgotten";
  const { tx } = await transactionOf(taker, (await taker.swaps.accept(offer)).id);
  await using wallet = await walletOf(account, ledger);
  await wallet.adopt("swap", tx, { isSent: false });
  const at = tx.prefix.inputs.findIndex(({ inputRules }) => inputRules !== undefined);
  ledger.append(tx.prefix.inputs[at]!.inputRules!.requiredOutputs, [keyImagesOf(tx.signature)[at]!]);
  await wallet.sync();
  expect((await wallet.payment("swap"))?.status).toEqual({ state: "void", reason: "inputSpent" });
});
