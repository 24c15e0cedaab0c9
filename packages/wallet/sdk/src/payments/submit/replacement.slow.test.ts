import { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { txHash } from "@mobilecoin-ts/transaction";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { UnsignedOptions } from "../../offline/offline-signing.ts";
import { memoryStore } from "../../store/memory-store.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import type { MemoryLedger } from "../../testing/memory-ledger.ts";
import { FEE, ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../../testing/people.ts";
import { openWallet } from "../../wallet/open-wallet.ts";

const shop = AccountKey.random();
const invoice = { to: AccountKey.random().defaultSubaddress, amount: MOB };
const id = "order-1";
const key = { idempotencyKey: id, ...QUICKLY };

let ledger: MemoryLedger;
let wallet: Awaited<ReturnType<typeof walletOf>>;

const listProposed = () => [...new Set(ledger.proposed.map((tx) => bytesToHex(txHash(tx))))];

beforeEach(async () => {
  ledger = ledgerOfStrangers();
  ledger.fund(shop.defaultSubaddress, [5n * MOB, 7n * MOB]);
  ledger.fate = "forgotten";
  wallet = await walletOf(shop, ledger, memoryStore());
});

afterEach(() => wallet.close());

test.each(["pay", "prepare"] as const)(
  "a repeated %s honours a new fee, tombstone block and inputs",
  async (method) => {
    const [small, large] = (await wallet.sync()).outputs;
    const options = { ...key, fee: FEE, tombstoneBlock: 20n, inputs: [small!.txOut.publicKey] };
    const first = await wallet[method](invoice, options);
    expect((await wallet[method](invoice, options)).txHash).toBe(first.txHash);
    expect((await wallet[method](invoice, { ...options, fee: 2n * FEE })).fee).toBe(2n * FEE);
    const later = await wallet[method](invoice, { ...key, tombstoneBlock: 30n, inputs: options.inputs });
    expect(later.tombstoneBlock).toBe(30n);
    const last = await wallet[method](invoice, { ...key, inputs: [large!.txOut.publicKey] });
    expect(last.keyImages).toEqual([large!.keyImage]);
    expect(listProposed()).toHaveLength(method === "pay" ? 4 : 0);

    await wallet.submit(id);
    ledger.fate = "appended";
    for (const tx of [...ledger.proposed]) await ledger.propose(tx);
    await last.confirmed(QUICKLY);
    expect((await wallet.sync()).balance().total).toBe(11n * MOB - last.fee!);
  },
);

test("a concurrent retry with another fee is not ignored", async () => {
  const payments = await Promise.all([
    wallet.pay(invoice, key),
    wallet.pay(invoice, { ...key, fee: 2n * FEE }),
  ]);
  expect(payments.map(({ fee }) => fee)).toEqual([FEE, 2n * FEE]);
});

test("a replacement that is denied or rejected leaves the payment pending, with an unknown outcome", async () => {
  const first = await wallet.pay(invoice, key);
  const cause = new Error("over the limit");
  const denied = wallet.pay(invoice, { ...key, fee: MOB, authorize: () => Promise.reject(cause) });
  await expect(denied).rejects.toMatchObject({ code: "OutcomeUnknown", cause });
  expect(listProposed()).toEqual([first.txHash]);
  ledger.fate = "rejected";
  const rejected = wallet.pay(invoice, { ...key, fee: 2n * FEE });
  await expect(rejected).rejects.toMatchObject({ code: "OutcomeUnknown", cause: { code: "Rejected" } });
  expect((await wallet.payment(id))?.status).toEqual({ state: "underWay" });
  ledger.fate = "appended";
  expect(await (await wallet.pay(invoice, key)).confirmed(QUICKLY)).toBe(2n);
});

test.each(["before", "during"])(
  "a replacement does not take an input that another payment reserved %s the build",
  async (when) => {
    await wallet.close();
    const store = memoryStore();
    wallet = await walletOf(shop, ledger, store);
    await using other = await walletOf(shop, ledger, store);
    const [own, taken] = (await wallet.sync()).outputs.map(({ txOut }) => [txOut.publicKey]);
    const { txHash } = await wallet.pay(invoice, { ...key, inputs: own! });
    const reserve = async () => void (await other.pay(invoice, { idempotencyKey: "other", inputs: taken! }));
    if (when === "before") await reserve();
    await expect(wallet.pay(invoice, { ...key, inputs: taken!, authorize: reserve })).rejects.toMatchObject({
      code: "OutcomeUnknown",
      cause: { code: "OutputReserved" },
    });
    expect(await wallet.payment(id)).toMatchObject({ txHash, status: { state: "underWay" } });
  },
);

test("a replacement keeps its own input, even if another pending payment spends it too", async () => {
  const inputs = [(await wallet.sync()).outputs[0]!.txOut.publicKey];
  await wallet.pay(invoice, { ...key, inputs });
  await wallet.submit(await wallet.prepare(invoice, { idempotencyKey: "other", inputs }));
  expect((await wallet.pay(invoice, { ...key, inputs, fee: 2n * FEE })).fee).toBe(2n * FEE);
});

/** Prepares an unsigned attempt, and returns the signer's response. */
async function sign(options: UnsignedOptions): Promise<string> {
  const payment = await wallet.prepareUnsigned(invoice, { ...key, ...options });
  return wallet.fulfillSignerRequest(await payment.signingRequest());
}

test("the signature of an older attempt is accepted while the payment is unsigned", async () => {
  const [older, newer] = [await sign({ changeTo: 1n }), await sign({ fee: 2n * FEE })];
  const payment = await wallet.acceptSigned(older);
  expect(payment).toMatchObject({ status: { state: "prepared" }, fee: FEE, changeSubaddress: 1n });
  await expect(wallet.acceptSigned(newer)).rejects.toThrow("another transaction has replaced");
  ledger.fate = "appended";
  await (await wallet.submit(payment)).confirmed(QUICKLY);
  expect(listProposed()).toEqual([payment.txHash]);
});

test.each([
  ["accepts", false],
  ["rejects", true],
])("after an attempt has expired, a payment %s another signature (discarded: %s)", async (_, isDiscarded) => {
  const [brief, lasting] = [await sign({ tombstoneDistance: 2n }), await sign({ fee: 2n * FEE })];
  const { id } = await wallet.acceptSigned(brief);
  if (isDiscarded) await wallet.discard(id);
  for (let block = 0; block < 3; block++) ledger.fund(invoice.to, [1n]);
  await wallet.sync();
  const accepted = wallet.acceptSigned(lasting);
  if (isDiscarded) await expect(accepted).rejects.toMatchObject({ code: "ForeignAnswer" });
  else expect(await accepted).toMatchObject({ status: { state: "prepared" }, fee: 2n * FEE });
});

test("options that no node can accept do not displace a pending transaction", async () => {
  const { txHash } = await wallet.pay(invoice, key);
  for (const options of [{ fee: FEE - 1n }, { tombstoneBlock: 2n }, { tombstoneBlock: 20_163n }]) {
    const error = { code: "OutcomeUnknown", cause: { code: "InvalidPayment" } };
    await expect(wallet.pay(invoice, { ...key, ...options })).rejects.toMatchObject(error);
  }
  expect(await wallet.payment(id)).toMatchObject({ txHash, status: { state: "underWay" } });
});

test("a repeated call keeps a transaction whose tombstone block was limited by a Fog key", async () => {
  const network = await MemoryFogNetwork.create();
  const payer = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
  network.fund(invoice.to, Array<bigint>(11).fill(1n));
  network.fund(payer.defaultSubaddress, [2n * MOB]);
  await network.publishKey(30n);
  await using fogWallet = await openWallet({ account: payer, network: network.fog });
  const prepare = () => fogWallet.prepareUnsigned(invoice, { ...key, tombstoneBlock: 90n });
  const request = await (await prepare()).signingRequest();
  const { txHash } = await fogWallet.acceptSigned(fogWallet.fulfillSignerRequest(request));
  expect(await prepare()).toMatchObject({ txHash, tombstoneBlock: 30n });
});

test("prepare does not displace a payment that is pending, or is submitted during the build", async () => {
  const { txHash } = await wallet.prepare(invoice, key);
  const options = { ...key, fee: 2n * FEE, authorize: async () => void (await wallet.submit(id)) };
  const pending = { txHash, status: { state: "underWay" } };
  expect(await wallet.prepare(invoice, options)).toMatchObject(pending);
  expect(await wallet.prepareUnsigned(invoice, options)).toMatchObject(pending);
  expect(wallet.snapshot.balance().spendable).toBeLessThan(12n * MOB);
});

test("submit sends exactly the given attempt, or nothing", async () => {
  const prepare = async (fee: bigint) => (await wallet.prepare(invoice, { ...key, fee })).txHash!;
  const deleted = await prepare(2n * FEE);
  const cheap = await prepare(FEE);
  await wallet.transaction(id);
  const costly = await prepare(MOB);
  await expect(wallet.submit(id, { attempt: deleted })).rejects.toThrow("was deleted");
  const [chosen, other] = await Promise.allSettled(
    [cheap, costly].map((attempt) => wallet.submit(id, { attempt })),
  );
  expect(chosen).toMatchObject({ value: { txHash: cheap, fee: FEE } });
  expect(other).toMatchObject({ reason: { code: "InvalidPayment" } });
  await expect(wallet.submit(id, { attempt: costly })).rejects.toThrow("a different transaction");
  const payment = await wallet.submit(id, { attempt: cheap });
  ledger.fate = "appended";
  await ledger.propose(ledger.proposed[0]!);
  await payment.confirmed(QUICKLY);
  expect(await wallet.submit(id, { attempt: costly })).toMatchObject({
    txHash: cheap,
    status: { state: "paid" },
  });
  expect(listProposed()).toEqual([cheap]);
});

test("submit neither sends an unsigned attempt nor rebuilds a rejected one", async () => {
  const attempt = (await wallet.prepare(invoice, key)).txHash!;
  await wallet.transaction(id);
  const unsigned = (await wallet.prepareUnsigned(invoice, { ...key, fee: MOB })).attempts.at(-1)!;
  await expect(wallet.submit(id, { attempt: unsigned.id })).rejects.toThrow("not signed");
  ledger.minimumFees = new Map([[0n, 2n * FEE]]);
  await expect(wallet.submit(id, { attempt })).rejects.toMatchObject({ code: "Rejected" });
  expect(listProposed()).toEqual([attempt]);
});
