import { AccountKey } from "@mobilecoin-ts/account";
import { blockVersion, createTxOut, encryptFogHint, type TxOut } from "@mobilecoin-ts/transaction";
import { beforeEach, expect, test, vi } from "vitest";
import { PaymentKeys } from "../payments/lock.ts";
import type { PayOptions } from "../payments/payee.ts";
import { memoryStore } from "../store/memory-store.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { MOB, QUICKLY } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import { writeChangeIndex } from "./change-index.ts";

const bob = AccountKey.fromRootEntropy(new Uint8Array(32).fill(4));
const payee = { to: bob.defaultSubaddress, amount: 1n };
const FAR = (1n << 63n) + 5n;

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
    expect([snapshot.balance().total, snapshot.hasUnknownSubaddresses]).toEqual([3n * MOB, true]);
  },
);

test.each<[string, PayOptions]>([
  ["a random key", { changeTo: FAR }],
  ["an explicit key", { changeTo: FAR, idempotencyKey: "order-1" }],
  ["a payment intent id", { changeTo: FAR, memos: { paymentIntentId: 2n ** 64n - 1n } }],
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
      const snapshot = await restored.sync();
      expect([snapshot.balance(), snapshot.hasUnknownSubaddresses]).toEqual([expected, false]);
    }
  }
});

test("change reveals the other funds at the subaddress that a payment was made from", async () => {
  network.fund(account.subaddress(FAR), [2n * MOB, 3n * MOB]);
  await using wallet = await open("ledger");
  await wallet.pay(Array(15).fill(payee), { ...QUICKLY, from: FAR, idempotencyKey: "batch" });
  await using restored = await open("ledger");
  expect((await restored.sync()).balance()).toEqual((await wallet.sync()).balance());
  await using exact = await openWallet({ account, network, gapLimit: 0n });
  expect((await exact.sync()).balance().total).toBe(0n);
});

test("the index authenticates a lock only if the spend key masked it", async () => {
  network.fund(account.defaultSubaddress, [5n * MOB]);
  await using wallet = await open("ledger");
  const { id } = await wallet.pay(payee, { ...QUICKLY, changeTo: FAR });
  const { txOut, memoPayload } = (await wallet.sync()).unspent[0]!;
  const terms = { purpose: "pay", tokenId: 0n, amount: 1n, recipients: [payee.to], detail: "" } as const;
  const lock = {
    memoPayload,
    publicKey: txOut.publicKey,
    spendPublicKey: account.subaddress(FAR).spendPublicKey,
  };
  const keys = new PaymentKeys(account, { id, terms });
  expect(keys.readStamp(lock)).toMatchObject({ hasSameTerms: true, isAuthentic: true });
  const forged = writeChangeIndex(lock, FAR, account.viewPrivateKey);
  for (const other of [forged, memoPayload.with(40, 1)])
    expect(keys.readStamp({ ...lock, memoPayload: other })?.isAuthentic).toBe(false);
});

test.each(["Fog", "ledger"] as const)(
  "a %s wallet reports and searches for change that records no index",
  async (source) => {
    network.append([500n, 12_345n].map((index) => createOldChange(index, new Uint8Array(66))));
    const store = memoryStore();
    {
      await using wallet = await open(source, store);
      const snapshot = await wallet.sync();
      expect([snapshot.hasUnknownSubaddresses, snapshot.at(1n).hasUnknownSubaddresses]).toEqual([
        true,
        false,
      ]);
      await expect(wallet.searchSubaddresses({ signal: AbortSignal.abort("stop") })).rejects.toBe("stop");
      expect(await wallet.searchSubaddresses({ count: 12_345n })).toEqual([500n]);
      expect(wallet.snapshot.hasUnknownSubaddresses).toBe(true);
      const onProgress = vi.fn();
      expect(await wallet.searchSubaddresses({ onProgress })).toEqual([12_345n]);
      expect(onProgress).toHaveBeenLastCalledWith({ subaddresses: 13_312n, of: 1_000_000n });
    }
    await using reopened = await open(source, store);
    const snapshot = await reopened.sync();
    expect([snapshot.balance().total, snapshot.hasUnknownSubaddresses]).toEqual([2n * MOB, false]);
  },
);
