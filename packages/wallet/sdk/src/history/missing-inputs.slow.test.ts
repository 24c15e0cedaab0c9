import { AccountKey, burnAddress } from "@mobilecoin-ts/account";
import { blockVersion, createTxOut, fakeFogHint } from "@mobilecoin-ts/transaction";
import { expect, test } from "vitest";
import { memoryStore } from "../store/memory-store.ts";
import { readCheckedHistory, toMob } from "../testing/history.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { ledgerOfStrangers, MOB, walletOf } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import type { OpenWallet } from "../wallet/opened-wallet.ts";
import { openStatement } from "./statement.ts";
import { toMovementJson } from "./statement-format.ts";

const bob = AccountKey.random();
const toBob = { to: bob.defaultSubaddress, amount: 20n * MOB };
const price = { value: 1_000_000n, tokenId: 1n };

type Operation = (wallet: OpenWallet, partner: OpenWallet) => Promise<unknown>;

const OPERATIONS: Record<string, Operation> = {
  payment: (wallet) => wallet.pay(toBob),
  "payment to the account itself": (wallet) => wallet.pay({ ...toBob, to: wallet.address }),
  burn: (wallet) => wallet.pay({ ...toBob, to: burnAddress() }),
  sweep: (wallet) => wallet.sweep(toBob.to),
  async merge(wallet) {
    for await (const step of wallet.merge({ amount: 50n * MOB + MOB / 2n, outputs: 1 })) await step.approve();
  },
  gift: (wallet) => wallet.gifts.create(20n * MOB),
  "swap as the taker": async (wallet, partner) =>
    wallet.swaps.accept(await partner.swaps.offer(price, toMob(20n * MOB))),
  "swap as the maker": async (wallet, partner) =>
    partner.swaps.accept(await wallet.swaps.offer(toMob(20n * MOB), price)),
  "swap with the account itself": async (wallet) =>
    wallet.swaps.accept(await wallet.swaps.offer(toMob(20n * MOB), price)),
  "cancelled offer": async (wallet) => wallet.swaps.cancel(await wallet.swaps.offer(toMob(20n * MOB), price)),
  async cancellation(wallet) {
    const payment = await wallet.prepare(toBob, { idempotencyKey: "order-1" });
    await wallet.transaction(payment.id);
    await wallet.cancel(payment);
  },
};

test.for(Object.keys(OPERATIONS))("a %s whose input the wallet lacks is incomplete", async (name) => {
  const network = await MemoryFogNetwork.create();
  const account = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
  // Among few outputs, the taker's input would too often be the lowest member of the offer's ring.
  network.fund(AccountKey.random().defaultSubaddress, Array<bigint>(240).fill(1n));
  network.fund(bob.defaultSubaddress, [2n * price.value], 1n);
  network.fund(account.defaultSubaddress, [2n * price.value], 1n);
  if (["sweep", "merge"].includes(name)) network.fund(account.defaultSubaddress, [MOB]);
  const hidden = { amount: toMob(50n * MOB), recipient: account.defaultSubaddress, eFogHint: fakeFogHint() };
  const fundedIn = network.append([createTxOut({ blockVersion: blockVersion(4), ...hidden }).txOut]);
  const store = memoryStore();
  await using spender = await walletOf(account, network, store);
  await using partner = await walletOf(bob, network);
  await OPERATIONS[name]!(spender, partner);
  const readEntries = async (wallet: OpenWallet) =>
    (await readCheckedHistory(wallet)).filter(({ blockIndex }) => blockIndex > fundedIn);
  const complete = await readEntries(spender);

  await using sameStore = await openWallet({ account, network: network.fog, store });
  await using restored = await openWallet({ account, network: network.fog });
  await using scanned = await walletOf(account, network);
  expect((await readEntries(scanned)).filter(({ isIncomplete }) => isIncomplete)).toEqual([]);
  expect(complete.map(({ isIncomplete }) => isIncomplete)).toEqual([undefined]);
  // Without the journal, nothing distinguishes what the account paid to itself from an incoming payment.
  const wallets = name.endsWith("the account itself") ? [sameStore] : [sameStore, restored];
  for (const wallet of wallets) {
    // A maker's proceeds look like any other payment to its address.
    const entries = (await readEntries(wallet)).filter(({ subaddressIndex }) => subaddressIndex !== 0n);
    expect(entries).not.toEqual([]);
    expect(entries.filter(({ isIncomplete }) => !isIncomplete)).toEqual([]);
  }
  const statement = await openStatement(sameStore, { network, readComments: async () => [] });
  const movements = (await Array.fromAsync(statement.pages)).flat().map(toMovementJson);
  expect(movements.findLast(({ token_id }) => token_id === "0")?.type).toBe("incomplete");

  await sameStore.recover();
  expect(await readEntries(sameStore)).toMatchObject([{ balanceChanges: complete[0]!.balanceChanges }]);
  expect((await readEntries(sameStore))[0]?.isIncomplete).toBeUndefined();
});

test("an adopted swap is incomplete if it lacks more than the maker's input", async () => {
  const network = ledgerOfStrangers();
  const account = AccountKey.random();
  network.fund(bob.defaultSubaddress, [2n * price.value], 1n);
  network.fund(account.defaultSubaddress, [19n * MOB]);
  network.fund(account.subaddress(5000n), [2n * MOB]);
  await using spender = await openWallet({ account, network, subaddresses: [5000n] });
  await using partner = await walletOf(bob, network);
  await OPERATIONS["swap as the taker"]!(spender, partner);

  await using wallet = await walletOf(account, network);
  await wallet.adopt("copy", network.proposed[0]!, { isSent: false });
  expect((await readCheckedHistory(wallet))[0]).toMatchObject({ kind: "swap", isIncomplete: true });
  wallet.trackSubaddresses(5000n);
  expect((await readCheckedHistory(wallet))[0]).toMatchObject({ kind: "swap", isIncomplete: false });
});

test.for([
  ["loss", 19n, 2n],
  ["gain", 1n, 30n],
] as const)(
  "an adopted payment without a memo that lacks one input and shows a %s is incomplete",
  async ([, known, hidden]) => {
    const network = ledgerOfStrangers();
    const account = AccountKey.random();
    network.fund(account.defaultSubaddress, [known * MOB]);
    network.fund(account.subaddress(5000n), [hidden * MOB]);
    await using spender = await openWallet({ account, network, subaddresses: [5000n] });
    const inputs = (await spender.sync()).unspent.map(({ txOut }) => txOut.publicKey);
    await spender.pay(toBob, { inputs, memos: "none" });

    await using wallet = await walletOf(account, network);
    await wallet.adopt("copy", network.proposed[0]!, { isSent: false });
    expect((await readCheckedHistory(wallet))[0]).toMatchObject({ paymentId: "copy", isIncomplete: true });
  },
);

test("a claimed gift is complete, although its input is another account's", async () => {
  const network = ledgerOfStrangers();
  network.fund(bob.defaultSubaddress, [2n * MOB]);
  await using sender = await walletOf(bob, network);
  await using wallet = await walletOf(AccountKey.random(), network);
  await wallet.gifts.claim((await sender.gifts.create(MOB)).code);
  const [entry] = await readCheckedHistory(wallet);
  expect([entry?.kind, entry?.isIncomplete]).toEqual(["giftReceived", undefined]);
});
