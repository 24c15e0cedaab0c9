import { AccountKey, burnAddress } from "@mobilecoin-ts/account";
import { fakeFogHint, keyImagesOf } from "@mobilecoin-ts/transaction";
import { txSignResponseFile } from "@mobilecoin-ts/transaction/offline";
import { beforeEach, expect, test, vi } from "vitest";
import { parseViewKeys } from "../signing/view-keys.ts";
import { readCheckedHistory, toMob } from "../testing/history.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { FEE, ledgerOfStrangers, MOB, walletOf } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import type { HistoryEntry } from "./entry.ts";

const alice = AccountKey.random();
const bob = AccountKey.random();
const toBob = { to: bob.defaultSubaddress, amount: MOB };
const contacts = new Map([
  ["Alice", alice.defaultSubaddress],
  ["Bob", bob.defaultSubaddress],
]);

let ledger: MemoryLedger;

beforeEach(() => {
  ledger = ledgerOfStrangers(30);
  ledger.fund(alice.defaultSubaddress, [9n * MOB]);
});

const summarize = ({ kind, origin, amount, fee }: HistoryEntry) => [kind, origin, amount.value, fee?.value];

test("gifts, burns and merges have the same ids and amounts without the store", async () => {
  await using wallet = await walletOf(alice, ledger);
  await using payee = await walletOf(bob, ledger);
  await payee.gifts.claim((await wallet.gifts.create(MOB)).code);
  await wallet.gifts.cancel(await wallet.gifts.create(2n * MOB));
  for await (const step of wallet.merge({ amount: 7n * MOB, outputs: 1 })) await step.approve();
  await wallet.pay({ to: burnAddress(), amount: MOB });
  const entries = await readCheckedHistory(wallet);
  expect(entries.map(summarize)).toEqual([
    ["burn", "thisStore", MOB, FEE],
    ["merge", "thisStore", 8n * MOB - 4n * FEE, FEE],
    ["giftCancelled", "thisStore", 2n * MOB - FEE, FEE],
    ["giftFunded", "thisStore", 2n * MOB, FEE],
    ["giftClaimed", "thirdParty", MOB, undefined],
    ["giftFunded", "thisStore", MOB, FEE],
    ["received", "thirdParty", 9n * MOB, undefined],
  ]);
  expect((await readCheckedHistory(payee)).map(summarize)).toEqual([
    ["giftReceived", "thisStore", MOB - FEE, FEE],
  ]);
  await using restored = await walletOf(alice, ledger);
  expect(await readCheckedHistory(restored)).toMatchObject(
    entries.map(({ id, kind, origin, amount, fee }) => ({
      id,
      kind,
      amount,
      fee,
      origin: origin === "thisStore" ? "otherDevice" : origin,
    })),
  );
});

test("a batch and a self-transfer are one entry each, with every payee", async () => {
  await using wallet = await walletOf(alice, ledger);
  const toSelf = { to: wallet.addressAt(3n), amount: 2n * MOB };
  await wallet.pay(
    [toBob, toSelf].map((payee) => ({ ...payee, paymentRequestId: 7n })),
    { changeTo: 0n },
  );
  await wallet.pay(toSelf);
  const own = { amount: toMob(2n * MOB), subaddressIndex: 3n };
  expect(await readCheckedHistory(wallet, { contacts })).toMatchObject([
    { kind: "selfTransfer", amount: own.amount, balanceChanges: [toMob(-FEE)], counterparties: [own] },
    {
      kind: "sent",
      amount: toMob(3n * MOB),
      balanceChanges: [toMob(-MOB - FEE)],
      payeeCount: 2,
      paymentRequestId: 7n,
      counterparties: [{ contact: "Bob", amount: toMob(MOB), subaddressIndex: undefined }, own],
    },
    { kind: "received" },
  ]);
  await using payee = await walletOf(bob, ledger);
  expect(await readCheckedHistory(payee, { contacts })).toMatchObject([
    { kind: "received", subaddressIndex: 0n, paymentRequestId: 7n, counterparties: [{ contact: "Alice" }] },
  ]);
});

test("a view-only wallet reports the same entries before and after it has key images", async () => {
  await using signer = await walletOf(alice, ledger);
  await using wallet = await openWallet({
    account: parseViewKeys(signer.viewKeysFile()),
    network: ledger,
    spendsUnverified: true,
  });
  const unsigned = await wallet.prepareUnsigned(toBob);
  const { tx } = txSignResponseFile.parse(signer.fulfillSignerRequest(await unsigned.signingRequest()));
  await ledger.propose(tx);
  await signer.pay(toBob);
  expect((await wallet.sync()).unverified).toHaveLength(3);
  const { entries } = await wallet.history();
  expect(entries.map(summarize)).toEqual([
    ["sent", "otherDevice", MOB, FEE],
    ["sent", "thisStore", MOB, FEE],
    ["received", "thirdParty", 9n * MOB, undefined],
  ]);
  await wallet.acceptKeyImages(signer.fulfillSignerRequest((await wallet.keyImageRequest())!));
  expect(await readCheckedHistory(wallet)).toEqual(entries);
});

test("change that Fog never finds lowers the balance, but does not alter the amount or the id", async () => {
  const network = await MemoryFogNetwork.create();
  const account = AccountKey.fromRootEntropy(
    new Uint8Array(32).fill(3),
    network.reports.fogAt("insecure-fog://localhost"),
  );
  network.fund(bob.defaultSubaddress, Array<bigint>(15).fill(1n));
  network.fund(account.defaultSubaddress, [9n * MOB]);
  await using wallet = await openWallet({ account, network: network.fog });
  const ingest = network.view.append.bind(network.view);
  vi.spyOn(network.view, "append").mockImplementationOnce((outputs) =>
    ingest(outputs.map((txOut) => ({ ...txOut, eFogHint: fakeFogHint() }))),
  );
  await wallet.pay(toBob);
  const [entry] = await readCheckedHistory(wallet);
  expect(entry).toMatchObject({
    origin: "thisStore",
    amount: toMob(MOB),
    balanceChanges: [toMob(-9n * MOB)],
  });
  await wallet.recover();
  expect((await readCheckedHistory(wallet))[0]).toEqual({ ...entry, balanceChanges: [toMob(-MOB - FEE)] });
});

test("a wallet without key images recognizes an adopted payment's change and a cancelled gift", async () => {
  await using signer = await walletOf(alice, ledger);
  await using wallet = await openWallet({ account: parseViewKeys(signer.viewKeysFile()), network: ledger });
  await signer.pay(toBob, { changeTo: 0n });
  await wallet.adopt("copy", ledger.proposed[0]!, { isSent: false });
  await signer.gifts.cancel(await signer.gifts.create(MOB));
  await wallet.sync();
  expect((await wallet.history({ limit: 3 })).entries.map(summarize)).toEqual([
    ["giftCancelled", "otherDevice", MOB - FEE, FEE],
    ["giftFunded", "otherDevice", MOB, FEE],
    ["sent", "thisStore", MOB, FEE],
  ]);
});

test("an adopted transaction without a memo is incomplete until its inputs are known", async () => {
  await using signer = await walletOf(alice, ledger);
  await using wallet = await openWallet({ account: parseViewKeys(signer.viewKeysFile()), network: ledger });
  await signer.pay(toBob, { memos: "none" });
  await wallet.adopt("copy", ledger.proposed[0]!, { isSent: false });
  await wallet.sync();
  expect((await wallet.history()).entries[0]).toMatchObject({ paymentId: "copy", isIncomplete: true });
  await wallet.acceptKeyImages(signer.fulfillSignerRequest((await wallet.keyImageRequest())!));
  expect((await wallet.history()).entries[0]).toMatchObject({ amount: toMob(MOB), isIncomplete: false });
});

test.each([
  [{ to: alice.subaddress(1n), amount: MOB }, {}, { kind: "selfTransfer", amount: toMob(MOB) }],
  [
    { to: alice.subaddress(1n), amount: MOB },
    { memos: "none" },
    { kind: "selfTransfer", amount: toMob(MOB) },
  ],
  [toBob, { changeTo: 50_000n }, { kind: "sent", isIncomplete: true }],
] as const)(
  "an adopted transaction is described by what stayed in the account (%#)",
  async (payee, options, entry) => {
    await using builder = await walletOf(alice, ledger);
    await using wallet = await openWallet({
      account: alice,
      network: ledger,
      gapLimit: 0n,
      subaddresses: [1n],
    });
    await builder.pay(payee, options);
    await wallet.adopt("copy", ledger.proposed[0]!, { isSent: false });
    expect((await readCheckedHistory(wallet))[0]).toMatchObject({ ...entry, paymentId: "copy" });
  },
);

test("a claim is one entry with its fee, with or without the store, even if the gift is the account's own", async () => {
  await using wallet = await walletOf(alice, ledger);
  await using payee = await walletOf(bob, ledger);
  await payee.gifts.claim((await wallet.gifts.create(MOB)).code);
  await wallet.gifts.claim((await wallet.gifts.create(2n * MOB)).code);
  for (const [original, keys, value] of [
    [payee, bob, MOB],
    [wallet, alice, 2n * MOB],
  ] as const) {
    const entries = await readCheckedHistory(original);
    expect(entries[0]).toMatchObject({
      kind: "giftReceived",
      amount: { value: value - FEE },
      fee: { value: FEE },
    });
    await using restored = await walletOf(keys, ledger);
    expect(await readCheckedHistory(restored)).toMatchObject(
      entries.map(({ id, kind, amount, fee, balanceChanges }) => ({ id, kind, amount, fee, balanceChanges })),
    );
  }
});

test("two accounts that claim each other's equal gifts in one block keep both entries", async () => {
  ledger.fund(bob.defaultSubaddress, [9n * MOB]);
  await using wallet = await walletOf(alice, ledger);
  await using payee = await walletOf(bob, ledger);
  const fromAlice = await wallet.gifts.create(MOB);
  const fromBob = await payee.gifts.create(MOB);
  ledger.fate = "forgotten";
  await wallet.gifts.claim(fromBob.code);
  await payee.gifts.claim(fromAlice.code);
  const claims = [...new Set(ledger.proposed.slice(2))];
  ledger.append(
    claims.flatMap(({ prefix }) => prefix.outputs),
    claims.flatMap(({ signature }) => keyImagesOf(signature)),
  );
  await using restored = await walletOf(alice, ledger);
  const kinds = (await readCheckedHistory(restored)).slice(0, 2).map(({ kind }) => kind);
  expect(kinds.sort()).toEqual(["giftClaimed", "giftReceived"]);
});
