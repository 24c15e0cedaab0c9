import { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { blockVersion, createTxOut, encryptFogHint, type TxOut } from "@mobilecoin-ts/transaction";
import { beforeEach, expect, test, vi } from "vitest";
import type { PayOptions } from "../../payments/payee.ts";
import { memoryStore } from "../../store/memory-store.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { MOB, QUICKLY } from "../../testing/people.ts";
import { type OpenWalletOptions, openWallet } from "../../wallet/open-wallet.ts";
import type { OpenWallet } from "../../wallet/opened-wallet.ts";
import { WalletState } from "../state/wallet-state.ts";

const bob = AccountKey.fromRootEntropy(new Uint8Array(32).fill(4));
const payee = { to: bob.defaultSubaddress, amount: 1n };
const FAR = 2n ** 40n;

let network: MemoryFogNetwork;
let account: AccountKey;

beforeEach(async () => {
  network = await MemoryFogNetwork.create();
  account = AccountKey.fromRootEntropy(
    new Uint8Array(32).fill(3),
    network.reports.fogAt("insecure-fog://localhost"),
  );
  network.fund(bob.defaultSubaddress, Array<bigint>(25).fill(MOB));
});

const open = (source: "Fog" | "ledger", store = memoryStore()) =>
  openWallet({ account, network: source === "Fog" ? network.fog : network, store });

/** Returns change of 1 MOB whose memo records no index, as release 0.3 created it. */
function createOldChange(index: bigint, memo: Uint8Array): TxOut {
  return createTxOut({
    blockVersion: blockVersion(4),
    amount: { value: MOB, tokenId: 0n },
    recipient: account.subaddress(index),
    eFogHint: encryptFogHint(network.view.ingressPublicKey, account.defaultSubaddress),
    memo: () => memo,
  }).txOut;
}

test.each(["Fog", "ledger"] as const)(
  "a %s wallet finds older change with a destination memo or a payment tag",
  async (source) => {
    const [destination, tagged] = [new Uint8Array(66).with(0, 2), new Uint8Array(66).fill(7, 42)];
    network.append([
      createOldChange(500n, tagged),
      createOldChange(9_999n, destination),
      createOldChange(10_050n, destination),
      createOldChange(20_000n, destination),
    ]);
    await using wallet = await open(source);
    const snapshot = await wallet.sync();
    expect(snapshot.balance().total).toBe(3n * MOB);
  },
);

test.each<[string, PayOptions]>([
  ["a random key", { changeTo: FAR }],
  ["an explicit key", { changeTo: FAR, idempotencyKey: "order-1" }],
  ["a payment intent id", { changeTo: 2n ** 63n + 5n, memos: { paymentIntentId: 2n ** 64n - 1n } }],
  ["no memos", { changeTo: FAR, memos: "none" }],
  ["no memos and an explicit key", { changeTo: 100n, memos: "none", idempotencyKey: "order-1" }],
])("a restored wallet finds change at any index after a payment with %s", async (_, options) => {
  network.fund(account.defaultSubaddress, [5n * MOB]);
  await using wallet = await open("Fog");
  await wallet.pay(payee, { ...QUICKLY, ...options });
  const expected = (await wallet.sync()).balance();
  expect(expected.total).toBeGreaterThan(4n * MOB);
  for (const source of ["Fog", "ledger"] as const) {
    const store = memoryStore();
    for (let opened = 0; opened < 2; opened++) {
      await using restored = await open(source, store);
      expect((await restored.sync()).balance()).toEqual(expected);
    }
  }
  await using watcher = await openWallet({ account: account.viewAccountKey(), network });
  expect((await watcher.sync()).balance().unverified).toBe(5n * MOB + expected.total);
});

test("change leads to the other funds at the subaddress that a payment was made from", async () => {
  network.fund(account.subaddress(FAR), [2n * MOB, 3n * MOB]);
  await using wallet = await open("ledger");
  await wallet.pay(Array(15).fill(payee), { ...QUICKLY, from: FAR, changeTo: FAR, idempotencyKey: "batch" });
  const { total } = (await wallet.sync()).balance();
  const summarize = async (
    options: Partial<OpenWalletOptions>,
    act?: (restored: OpenWallet) => Promise<unknown>,
  ) => {
    await using restored = await openWallet({ account, network: network.fog, ...options });
    await act?.(restored);
    const snapshot = await restored.sync();
    return [snapshot.balance().total === total, snapshot.untrackedSubaddresses.length];
  };
  expect(await summarize({ network })).toEqual([true, 0]);
  expect(await summarize({ network, gapLimit: 0n })).toEqual([false, 1]);
  expect(await summarize({ gapLimit: 2n })).toEqual([true, 0]);
  // Querying Fog for the subaddress would reveal that the account uses one.
  expect(await summarize({})).toEqual([false, 1]);
  const store = memoryStore();
  await summarize({ store });
  await using reopened = await open("Fog", store);
  expect(reopened.snapshot.untrackedSubaddresses).toEqual([
    bytesToHex(account.subaddress(FAR).spendPublicKey),
  ]);
  expect(await summarize({}, (restored) => restored.searchSubaddresses())).toEqual([true, 0]);
  expect(await summarize({}, (restored) => restored.recover())).toEqual([true, 0]);
});

test("a stored state is searched for change that it has not identified", () => {
  const state = new WalletState(account, [], 0n);
  const outputs = [createOldChange(5_000n, new Uint8Array(66).with(0, 2))];
  state.apply({ index: 0n, firstTxOutIndex: 0n, outputs, keyImages: [], signedAt: undefined });
  expect(new WalletState(account, [], undefined, state.store()).unspent()).toMatchObject([
    { subaddressIndex: 5_000n },
  ]);
});

test.each(["Fog", "ledger"] as const)(
  "a %s wallet reports and searches for change that records no index",
  async (source) => {
    network.append([500n, 12_345n].map((index) => createOldChange(index, new Uint8Array(66))));
    const store = memoryStore();
    {
      await using wallet = await open(source, store);
      expect((await wallet.sync()).untrackedSubaddresses.length).toBe(2);
      await expect(wallet.searchSubaddresses({ count: -1n })).rejects.toThrow(RangeError);
      await expect(wallet.searchSubaddresses({ signal: AbortSignal.abort("stop") })).rejects.toBe("stop");
      expect(await wallet.searchSubaddresses({ count: 12_345n })).toEqual([500n]);
      expect(wallet.snapshot.untrackedSubaddresses.length).toBe(1);
      const onProgress = vi.fn();
      expect(await wallet.searchSubaddresses({ onProgress })).toEqual([12_345n]);
      expect(onProgress).toHaveBeenLastCalledWith({ subaddresses: 13n * 1024n, of: 1_000_000n });
    }
    await using reopened = await open(source, store);
    const snapshot = await reopened.sync();
    expect([snapshot.balance().total, snapshot.untrackedSubaddresses.length]).toEqual([2n * MOB, 0]);
  },
);
