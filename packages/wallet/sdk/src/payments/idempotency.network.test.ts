import { AccountKey, burnAddress, CHANGE_SUBADDRESS, type PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { keyImagesOf, type TxOut } from "@mobilecoin-ts/transaction";
import { beforeEach, describe, expect, test } from "vitest";
import { parseViewKeys } from "../signing/view-keys.ts";
import { legacyKey, outputTo, squatter, transactionOf } from "../testing/forgery.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { FEE, ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import type { PayOptions } from "./payee.ts";

const [shop, ann, ben] = [AccountKey.random(), AccountKey.random(), AccountKey.random()];
const toAnn = { to: ann.defaultSubaddress, amount: MOB };
const toBen = { to: ben.defaultSubaddress, amount: 2n * MOB };
const key = { idempotencyKey: "order-1", ...QUICKLY };
const reused = { code: "IdempotencyKeyReused" };

let ledger: MemoryLedger;

beforeEach(() => {
  ledger = ledgerOfStrangers();
  ledger.fund(shop.defaultSubaddress, [50n * MOB, 40n * MOB]);
});

async function balanceOf(account: AccountKey): Promise<bigint> {
  await using wallet = await walletOf(account, ledger);
  return (await wallet.sync()).balance().total;
}

/** Pays from a new device, which has nothing but the account's keys. */
async function payFromNewDevice(payees: (typeof toAnn)[], options: PayOptions = {}) {
  await using wallet = await walletOf(shop, ledger);
  const payment = await wallet.pay(payees, { ...key, ...options });
  await payment.confirmed(QUICKLY);
  return payment;
}

test("checkPayment finds another device's payment without sending anything", async () => {
  await using wallet = await walletOf(shop, ledger);
  await wallet.sync();
  expect(await wallet.checkPayment(toAnn, key)).toBeUndefined();
  expect(await wallet.payment(key.idempotencyKey)).toBeUndefined();
  expect(ledger.proposed).toEqual([]);
  await payFromNewDevice([toAnn]);
  const proposals = ledger.proposed.length;
  await wallet.sync();
  await expect(wallet.checkPayment(toBen, key)).rejects.toMatchObject(reused);
  expect((await wallet.checkPayment(toAnn, key))?.status.state).toBe("paid");
  expect(ledger.proposed).toHaveLength(proposals);
});

async function prepareOnNewDevice(payees: (typeof toAnn)[], options: PayOptions = {}) {
  await using wallet = await walletOf(shop, ledger);
  await wallet.prepare(payees, { ...key, ...options });
  return await transactionOf(wallet, key.idempotencyKey);
}

describe.each([0, 4])("at block version %i, one key", (version) => {
  beforeEach(() => {
    ledger.blockVersion = version;
  });

  test.each<PayOptions>([
    {},
    { changeTo: 5n },
    { memos: "none" },
    { fee: 2n * FEE },
    { from: 0n, changeTo: 0n },
  ])("pays once if the retry reverses the payees and has the options %o", async (options) => {
    await payFromNewDevice([toAnn, toBen]);
    const again = await payFromNewDevice([toBen, toAnn], options);
    expect(again.status).toEqual({ state: "paid", blockIndex: 2n });
    expect([await balanceOf(ann), await balanceOf(ben)]).toEqual([MOB, 2n * MOB]);
  });

  test("rejects different terms that have the same total", async () => {
    await payFromNewDevice([toAnn, toBen], { memos: "none" });
    const swapped = [
      { ...toAnn, amount: toBen.amount },
      { ...toBen, amount: toAnn.amount },
    ];
    await expect(payFromNewDevice(swapped)).rejects.toMatchObject(reused);
  });
});

test("a key cannot pay a subset of its payees, or fund a gift of the same amount", async () => {
  await payFromNewDevice([toAnn, toBen], { memos: "none" });
  await expect(payFromNewDevice([toAnn])).rejects.toMatchObject(reused);
  await using wallet = await walletOf(shop, ledger);
  await expect(wallet.gifts.create(3n * MOB, key)).rejects.toMatchObject(reused);
});

test("of two concurrent payments with one key and different terms, one fails", async () => {
  await using wallet = await walletOf(shop, ledger);
  const outcomes = await Promise.allSettled([wallet.pay(toAnn, key), wallet.pay(toBen, key)]);
  expect(outcomes).toMatchObject([{ status: "fulfilled" }, { reason: reused }]);
});

test("a prepared payment is void once another device has used its key for other terms", async () => {
  await using wallet = await walletOf(shop, ledger);
  const prepared = await wallet.prepare(toBen, key);
  await payFromNewDevice([toAnn]);
  await expect(wallet.submit(prepared, QUICKLY)).rejects.toMatchObject(reused);
  expect((await wallet.payment(prepared.id))?.status).toEqual({ state: "void", reason: "keyReused" });
});

test("a view-only wallet shares its locks with the wallet that has the spend key", async () => {
  await using signer = await walletOf(shop, ledger);
  await using watcher = await openWallet({ network: ledger, account: parseViewKeys(signer.viewKeysFile()) });
  await watcher.acceptKeyImages(signer.fulfillSignerRequest((await watcher.keyImageRequest())!));
  const unsigned = await watcher.prepareUnsigned(toAnn, key);
  const signed = await watcher.acceptSigned(signer.fulfillSignerRequest(await unsigned.signingRequest()));
  await (await watcher.submit(signed)).confirmed(QUICKLY);
  expect((await payFromNewDevice([toAnn])).status).toEqual({ state: "paid", blockIndex: 2n });
  await expect(payFromNewDevice([toBen])).rejects.toMatchObject(reused);

  // This wallet cannot see the input that the first payment spent, so it cannot rule out that the lock is genuine.
  await using late = await openWallet({ network: ledger, account: shop, firstBlock: 2n });
  await expect(late.pay(toBen, key)).rejects.toMatchObject({ code: "IdempotencyKeyContested" });
  expect(await balanceOf(ben)).toBe(0n);
});

test("a batch of 15 pays once and keeps its history, wherever its change goes", async () => {
  ledger.validates = true;
  const payees = Array.from({ length: 15 }, () => toAnn);
  await payFromNewDevice(payees, { changeTo: 7n, from: 0n });
  expect((await payFromNewDevice(payees)).status).toEqual({ state: "paid", blockIndex: 2n });
  await using wallet = await walletOf(shop, ledger);
  const snapshot = await wallet.sync();
  expect(snapshot.balancesBySubaddress().get(7n)?.get(0n)?.total).toBe(35n * MOB - FEE);
  await (await wallet.pay(toBen, { from: 7n, changeTo: 7n })).confirmed(QUICKLY);
  expect(await balanceOf(ann)).toBe(15n * MOB);
});

test("builds of one payment never reuse a mask for different amounts or readable memos", async () => {
  const byKey = new Map<string, TxOut>();
  const builds: [(typeof toAnn)[], PayOptions][] = [
    [[toAnn], {}],
    [[toAnn], { memos: "none" }],
    [[toAnn], { memos: { sender: 3n } }],
    [[toAnn], { fee: 3n * FEE }],
    [[toAnn, toBen], {}],
  ];
  let repeats = 0;
  for (const [payees, options] of builds) {
    for (const txOut of (await prepareOnNewDevice(payees, options)).tx.prefix.outputs) {
      const earlier = byKey.get(bytesToHex(txOut.publicKey)) ?? txOut;
      byKey.set(bytesToHex(txOut.publicKey), earlier);
      if (earlier !== txOut) repeats++;
      expect(txOut.maskedAmount).toEqual(earlier.maskedAmount);
      // A lock's remaining bytes hold the public fee and pseudorandom tags.
      expect(txOut.eMemo?.subarray(0, 34)).toEqual(earlier.eMemo?.subarray(0, 34));
    }
  }
  // Four repeats of the lock, and one of Ann's output, whose receipt stays valid when only the fee changes.
  expect(repeats).toBe(5);
});

describe("a third party", () => {
  test.each(["lock", "payee"])(
    "cannot block a key by taking the public key of its %s output",
    async (role) => {
      const { outputs } = await prepareOnNewDevice([toAnn]);
      ledger.append(outputs(role).map(squatter));
      expect((await payFromNewDevice([toAnn])).status).toEqual({ state: "paid", blockIndex: 3n });
      expect((await payFromNewDevice([toAnn])).status).toEqual({ state: "paid", blockIndex: 3n });
      await expect(payFromNewDevice([toBen])).rejects.toMatchObject(reused);
      expect(await balanceOf(ann)).toBe(MOB);
    },
  );

  test("cannot block a key that is only ever prepared and submitted", async () => {
    await using wallet = await walletOf(shop, ledger);
    const first = await wallet.prepare(toAnn, key);
    ledger.append((await transactionOf(wallet, first.id)).tx.prefix.outputs.map(squatter));
    await expect(wallet.submit(first, QUICKLY)).rejects.toMatchObject({ code: "Rejected", retryable: true });
    expect(await (await wallet.submit(await wallet.prepare(toAnn, key))).confirmed(QUICKLY)).toBe(3n);
  });

  test("with the view key cannot fake a payment by copying its lock and its change", async () => {
    await using wallet = await walletOf(shop, ledger);
    const { id } = await wallet.prepare(toAnn, key);
    const { outputs } = await transactionOf(wallet, id);
    ledger.append([...outputs("lock"), ...outputs("change")]);
    await wallet.sync();
    expect((await wallet.payment(id))?.status).toEqual({ state: "void", reason: "outputTaken" });
    await payFromNewDevice([toAnn]);
    expect(await balanceOf(ann)).toBe(MOB);
  });

  test("that also gets its copy into the block that spends the input leaves the key undecided", async () => {
    await using wallet = await walletOf(shop, ledger);
    const prepared = await wallet.prepare(toAnn, key);
    const { tx, outputs } = await transactionOf(wallet, prepared.id);
    ledger.append([...outputs("lock"), ...outputs("change")], keyImagesOf(tx.signature));
    const contested = { code: "IdempotencyKeyContested" };
    await expect(prepared.confirmed(QUICKLY)).rejects.toMatchObject(contested);
    expect(prepared.status).toEqual({ state: "undecided" });
    await expect(wallet.pay(toAnn, key)).rejects.toMatchObject(contested);
    expect(ledger.proposed).toEqual([]);
  });

  test("with the view key cannot fake a payment by paying the payee less under the same output key", async () => {
    const { viewPublicKey, spendPublicKey } = toAnn.to;
    const payeeKey = legacyKey(shop, "order-1", "output", viewPublicKey, spendPublicKey, ` 0 ${MOB} 0`);
    const lock = outputTo(shop.subaddress(CHANGE_SUBADDRESS), 1n, legacyKey(shop, "order-1", "change"));
    ledger.append([lock, outputTo(toAnn.to, 1n, payeeKey)]);
    expect((await payFromNewDevice([toAnn])).status).toEqual({ state: "paid", blockIndex: 3n });
    expect(await balanceOf(ann)).toBe(MOB + 1n);
  });
});

describe("a key that release 0.2 paid", () => {
  async function payAsRelease(payees: (typeof toAnn)[], change: PublicAddress): Promise<void> {
    await using wallet = await walletOf(shop, ledger);
    const [input] = (await wallet.sync()).outputs;
    const outputs = payees.map(({ to, amount }, i) =>
      outputTo(
        to,
        amount,
        legacyKey(shop, "order-1", "output", to.viewPublicKey, to.spendPublicKey, ` ${i} ${amount} 0`),
      ),
    );
    ledger.append(
      [...outputs, outputTo(change, MOB, legacyKey(shop, "order-1", "change"))],
      [input!.keyImage],
    );
  }

  test.each([CHANGE_SUBADDRESS, 5n, 5000n])(
    "stays paid without a store if its change went to subaddress %s",
    async (index) => {
      await payAsRelease([toAnn, toBen], shop.subaddress(index));
      const payment = await payFromNewDevice([toBen, toAnn]);
      expect(payment.status).toEqual({ state: "paid", blockIndex: 2n });
      await expect(payFromNewDevice([{ ...toAnn, amount: 3n * MOB }])).rejects.toMatchObject(reused);
      await using wallet = await walletOf(shop, ledger);
      await expect(wallet.gifts.create(MOB, key)).rejects.toMatchObject(reused);
      expect(ledger.proposed).toEqual([]);
    },
  );
});

test("the journal records what each output is for", async () => {
  const payment = await payFromNewDevice([toAnn, { to: burnAddress(), amount: 5n }]);
  expect(payment.transactionOutputs.map(({ role, amount }) => [role, amount?.value])).toEqual([
    ["payee", MOB],
    ["burn", 5n],
    ["change", 49n * MOB - 5n - FEE],
    ["lock", 0n],
  ]);
});

test("a payment with changeTo conflicts with the transaction that release 0.2 built for it", async () => {
  ledger.validates = true;
  const { tx } = await prepareOnNewDevice([toAnn], { changeTo: 5n });
  const { publicKey } = outputTo(shop.subaddress(5n), 1n, legacyKey(shop, "order-1", "change"));
  expect(tx.prefix.outputs.map((txOut) => txOut.publicKey)).toContainEqual(publicKey);
  await ledger.propose(tx);
  await using wallet = await walletOf(shop, ledger);
  expect((await wallet.sync()).outputs.map(({ subaddressIndex }) => subaddressIndex)).toEqual([0n, 0n, 5n]);
});

test("a third party cannot block a payment with changeTo by taking both of its locks", async () => {
  ledger.append((await prepareOnNewDevice([toAnn], { changeTo: 5n })).outputs("lock").map(squatter));
  expect((await payFromNewDevice([toAnn], { changeTo: 5n })).status).toEqual({
    state: "paid",
    blockIndex: 3n,
  });
});
