import { AccountKey, shortAddressHash } from "@mobilecoin-ts/account";
import { keyImagesOf, type Tx } from "@mobilecoin-ts/transaction";
import { beforeEach, expect, test, vi } from "vitest";
import { createIdempotencyKey } from "../payments/model/random-key.ts";
import type { PayOptions } from "../payments/payee.ts";
import { memoryStore } from "../store/memory-store.ts";
import { outputTo, transactionOf } from "../testing/forgery.ts";
import { readCheckedHistory, toMob } from "../testing/history.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { FEE, ledgerOfStrangers, MOB, walletOf } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import type { OpenWallet } from "../wallet/opened-wallet.ts";

const alice = AccountKey.random();
const bob = AccountKey.random().defaultSubaddress;
const toBob = { to: bob, amount: MOB };

let ledger: MemoryLedger;
let coins: Uint8Array[];

beforeEach(() => {
  ledger = ledgerOfStrangers(25);
  const outputs = [0, 1, 2].map(() => outputTo(alice.defaultSubaddress, 5n * MOB));
  ledger.append(outputs);
  coins = outputs.map(({ publicKey }) => publicKey);
});

async function prepare(wallet: OpenWallet, coin: number, options: PayOptions = {}) {
  const payment = await wallet.prepare(toBob, {
    idempotencyKey: createIdempotencyKey(),
    ...options,
    inputs: [coins[coin]!],
  });
  return { payment, ...(await transactionOf(wallet, payment.id)) };
}

const land = (...all: readonly { readonly tx: Tx }[]) =>
  ledger.append(
    all.flatMap(({ tx }) => tx.prefix.outputs),
    all.flatMap(({ tx }) => keyImagesOf(tx.signature)),
  );

const readSpends = async (wallet: OpenWallet) =>
  (await readCheckedHistory(wallet)).filter(({ blockIndex }) => blockIndex > 1n);

test("equal payments in one block keep their identities, on every device and after a rescan", async () => {
  const store = memoryStore();
  await using wallet = await walletOf(alice, ledger, store);
  await using other = await walletOf(alice, ledger);
  const own = [await prepare(wallet, 0, { idempotencyKey: "a" }), await prepare(wallet, 1)];
  const external = await prepare(other, 2);
  land(...own, external);
  const entries = await readSpends(wallet);
  const common = { kind: "sent", amount: toMob(MOB), fee: toMob(FEE), balanceChanges: [toMob(-MOB - FEE)] };
  expect(entries).toMatchObject([common, common, common]);
  for (const { payment } of own) {
    expect(entries.find(({ paymentId }) => paymentId === payment.id)).toMatchObject({
      origin: "thisStore",
      attemptId: payment.txHash,
      outputKeys: payment.transactionOutputs.map(({ publicKey }) => publicKey),
      counterparties: [{ address: bob, amount: toMob(MOB) }],
    });
  }
  expect(entries.find(({ paymentId }) => paymentId === undefined)).toMatchObject({
    origin: "otherDevice",
    outputKeys: [external.outputs("change")[0]?.publicKey],
    counterparties: [{ addressHash: shortAddressHash(bob) }],
  });
  expect((await readSpends(other)).map(({ id }) => id)).toEqual(entries.map(({ id }) => id));
  await wallet.close();
  for (const options of [{}, { history: "paged" }, { rescan: true }] as const) {
    await using reopened = await openWallet({ account: alice, network: ledger, store, ...options });
    expect(await readSpends(reopened)).toEqual(entries);
  }
});

test("while the journal lags, an own payment is unsettled, and a stuck one hides no other device's spend", async () => {
  const store = memoryStore();
  await using wallet = await walletOf(alice, ledger, store);
  await using other = await walletOf(alice, ledger);
  await prepare(wallet, 0);
  const own = await prepare(wallet, 1);
  land(await prepare(other, 0));
  land(own);
  const full = vi.spyOn(store, "update").mockRejectedValue(new Error("disk full"));
  await expect(wallet.sync()).rejects.toThrow();
  expect(wallet.openPayments).toHaveLength(2);
  const [unsettled, external] = (await wallet.history()).entries;
  expect(unsettled).toMatchObject({ origin: "unsettled", paymentId: own.payment.id });
  expect([external?.origin, external?.paymentId]).toEqual(["otherDevice", undefined]);
  full.mockRestore();
  await wallet.save();
  expect(await readSpends(wallet)).toEqual([{ ...unsettled, origin: "thisStore" }, external]);
});

test.each([{}, { idempotencyKey: "order" }])(
  "a key that another device paid is linked, but not as this store's: %o",
  async (options) => {
    await using wallet = await walletOf(alice, ledger);
    await using other = await walletOf(alice, ledger);
    const paid = await prepare(other, 0, options);
    land(paid);
    await wallet.pay(toBob, { idempotencyKey: paid.payment.id });
    const entries = await readSpends(wallet);
    expect(entries).toMatchObject([
      { origin: "otherDevice", paymentId: paid.payment.id, counterparties: [{ address: bob }] },
    ]);
    expect(entries[0]?.attemptId).toBeUndefined();
  },
);

test("a key that another device paid is not guessed among equal payments", async () => {
  await using wallet = await walletOf(alice, ledger);
  await using other = await walletOf(alice, ledger);
  land(await prepare(other, 0, { idempotencyKey: "order" }), await prepare(other, 1));
  await wallet.pay(toBob, { idempotencyKey: "order" });
  expect((await readSpends(wallet)).map(({ paymentId }) => paymentId)).toEqual([undefined, undefined]);
});

test("a destination memo without inputs is not a spend, even in the block of a real payment", async () => {
  await using wallet = await walletOf(alice, ledger);
  const [real, unsent] = [await prepare(wallet, 0), await prepare(wallet, 1)];
  ledger.append([...unsent.outputs("change"), ...real.tx.prefix.outputs], keyImagesOf(real.tx.signature));
  const entries = (await readSpends(wallet)).map(({ kind, origin, paymentId }) => [kind, origin, paymentId]);
  expect(entries.sort()).toEqual([
    ["selfTransfer", "unknown", undefined],
    ["sent", "thisStore", real.payment.id],
  ]);
});

test.each([0, 4])(
  "an adopted transaction is one entry at block version %i, and the original outranks its copy",
  async (version) => {
    ledger.blockVersion = version;
    await using builder = await walletOf(alice, ledger);
    await using adopter = await walletOf(alice, ledger);
    const built = await prepare(builder, 0);
    for (const wallet of [builder, adopter]) await wallet.adopt("copy", built.tx, { isSent: false });
    land(built);
    const entry = { kind: "sent", origin: "thisStore", amount: toMob(MOB), fee: toMob(FEE) };
    expect(await readSpends(adopter)).toMatchObject([{ ...entry, paymentId: "copy" }]);
    expect(await readSpends(builder)).toMatchObject([{ ...entry, paymentId: built.payment.id }]);
  },
);

test.each([1, 2])(
  "an adopted payment that another build paid is linked only to a sole spend (spends: %i)",
  async (count) => {
    await using wallet = await walletOf(alice, ledger);
    await using other = await walletOf(alice, ledger);
    const saved = await prepare(other, 0, { idempotencyKey: "order" });
    await wallet.adopt("copy", saved.tx, { isSent: false });
    land(...[await prepare(other, 1, { idempotencyKey: "order" }), await prepare(other, 2)].slice(0, count));
    const entries = await readSpends(wallet);
    expect((await wallet.payment("copy"))?.status.state).toBe("paid");
    expect(entries.map(({ origin, paymentId }) => [origin, paymentId])).toEqual(
      Array(count).fill(["otherDevice", count === 1 ? "copy" : undefined]),
    );
  },
);

test("a paid key is not linked to an equal payment because its own transaction was adopted", async () => {
  await using wallet = await walletOf(alice, ledger);
  await using other = await walletOf(alice, ledger);
  const paid = await prepare(other, 0, { idempotencyKey: "order" });
  await wallet.adopt("copy", paid.tx, { isSent: false });
  land(paid, await prepare(other, 1));
  await wallet.pay(toBob, { idempotencyKey: "order" });
  expect((await readSpends(wallet)).map(({ paymentId }) => paymentId).sort()).toEqual(["copy", undefined]);
});

test.each(["change", "payee"])(
  "a paid key whose inputs are unknown is not linked to an equal payment with another %s",
  async (difference) => {
    await using wallet = await walletOf(alice, ledger);
    await using other = await walletOf(alice, ledger);
    const paid = await prepare(other, 0, { idempotencyKey: "order", memos: "none" });
    const to = difference === "payee" ? AccountKey.random().defaultSubaddress : bob;
    const equal = await other.prepare(
      { to, amount: MOB },
      { idempotencyKey: createIdempotencyKey(), inputs: [coins[1]!] },
    );
    const { tx } = await transactionOf(other, equal.id);
    const visible = [...new Set(["lock", "payee", difference])].flatMap(paid.outputs);
    ledger.append([...visible, ...tx.prefix.outputs], keyImagesOf(tx.signature));
    expect((await wallet.pay(toBob, { idempotencyKey: "order" })).status.state).toBe("paid");
    expect((await readSpends(wallet)).filter(({ paymentId }) => paymentId !== undefined)).toEqual([]);
  },
);

test.each([1, 2])(
  "an entry for %i spends without memos is linked only if it is one transaction",
  async (count) => {
    await using wallet = await walletOf(alice, ledger);
    await using other = await walletOf(alice, ledger);
    const paid = await prepare(other, 0, { memos: "none" });
    land(...[paid, await prepare(other, 1, { memos: "none" })].slice(0, count));
    await wallet.pay(toBob, { idempotencyKey: paid.payment.id });
    expect((await readSpends(wallet)).map(({ amount, paymentId }) => [amount.value, paymentId])).toEqual([
      [BigInt(count) * (MOB + FEE), count === 1 ? paid.payment.id : undefined],
    ]);
  },
);

test("another device's change on another subaddress is not income, but an unfunded copy is", async () => {
  await using wallet = await walletOf(alice, ledger);
  await using other = await walletOf(alice, ledger);
  const paid = await prepare(other, 0, { changeTo: 3n });
  land(paid);
  await wallet.pay(toBob, { idempotencyKey: paid.payment.id });
  const { id } = (await readSpends(other))[0]!;
  expect(await readSpends(wallet)).toMatchObject([
    { id, kind: "sent", amount: toMob(MOB), fee: toMob(FEE), paymentId: paid.payment.id },
  ]);
  const [real, unsent] = [await prepare(other, 1), await prepare(other, 2, { changeTo: 3n })];
  ledger.append([...unsent.outputs("change"), ...real.tx.prefix.outputs], keyImagesOf(real.tx.signature));
  expect((await readSpends(wallet)).filter(({ kind }) => kind === "received")).toMatchObject([
    { subaddressIndex: 3n },
  ]);
});

test.each([{}, { changeTo: 1n }])(
  "a spend with an unseen input is not an incoming payment (%o)",
  async (options) => {
    const hidden = outputTo(alice.subaddress(5000n), 20n * MOB);
    ledger.append([hidden]);
    await using wallet = await walletOf(alice, ledger);
    await using other = await walletOf(alice, ledger);
    other.trackSubaddresses(5000n);
    await (await other.pay(toBob, { inputs: [coins[0]!, hidden.publicKey], ...options })).confirmed();
    expect(await readSpends(wallet)).toMatchObject([
      {
        kind: "selfTransfer",
        origin: "otherDevice",
        isIncomplete: true,
        balanceChanges: [toMob(19n * MOB - FEE)],
      },
    ]);
    wallet.trackSubaddresses(5000n);
    expect((await readSpends(wallet))[0]).toMatchObject({ kind: "sent", amount: toMob(MOB) });
  },
);

test.each<[PayOptions, string]>([
  [{}, "selfTransfer"],
  [{ changeTo: 1n }, "received"],
  [{ changeTo: 1n, memos: "none" }, "received"],
])("the change of a spend without any known input is marked as incomplete (%o)", async (options, kind) => {
  const hidden = outputTo(alice.subaddress(5000n), 20n * MOB);
  ledger.append([hidden]);
  await using wallet = await walletOf(alice, ledger);
  await using other = await walletOf(alice, ledger);
  other.trackSubaddresses(5000n);
  await (await other.pay(toBob, { inputs: [hidden.publicKey], ...options })).confirmed();
  const incomplete = { isIncomplete: true, balanceChanges: [toMob(19n * MOB - FEE)] };
  // Without a memo, only the journal can distinguish change from a payment.
  const unadopted =
    options.memos === "none" ? { origin: "thirdParty" } : { ...incomplete, origin: "unknown" };
  expect(await readSpends(wallet)).toMatchObject([{ ...unadopted, kind }]);
  await wallet.adopt("copy", ledger.proposed[0]!, { isSent: false });
  expect(await readSpends(wallet)).toMatchObject([
    { ...incomplete, kind: "selfTransfer", origin: "thisStore", paymentId: "copy" },
  ]);
});

test.each([false, true])("a net outflow with an unseen input is incomplete (adopted: %s)", async (adopts) => {
  const hidden = outputTo(alice.subaddress(5000n), MOB / 2n);
  ledger.append([hidden]);
  await using wallet = await walletOf(alice, ledger);
  await using other = await walletOf(alice, ledger);
  other.trackSubaddresses(5000n);
  await (await other.pay(toBob, { inputs: [coins[0]!, hidden.publicKey] })).confirmed();
  if (adopts) await wallet.adopt("copy", ledger.proposed[0]!, { isSent: false });
  expect(await readSpends(wallet)).toMatchObject([
    { kind: "sent", isIncomplete: true, balanceChanges: [toMob(-MOB / 2n - FEE)] },
  ]);
});
