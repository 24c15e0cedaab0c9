import { AccountKey, CHANGE_SUBADDRESS, GIFT_CODE_SUBADDRESS } from "@mobilecoin-ts/account";
import { beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { mainnet } from "../../network/mainnet.ts";
import { SimulatedPhone } from "../../react-native/testing/simulated-phone.ts";
import { memoryStore } from "../../store/memory-store.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { MOB, QUICKLY } from "../../testing/people.ts";
import { type OpenWalletOptions, openWallet } from "../../wallet/open-wallet.ts";
import type { OpenWallet } from "../../wallet/opened-wallet.ts";
import { openWallet as openInWorker } from "../../worker/open-wallet.ts";
import { serveWallets } from "../../worker/serve-wallets.ts";

const REMEDY = /would miss payments.*`subaddresses: \[\d+n\]`.*`trackSubaddresses\(\d+n\)`/;
const SOURCES = ["Fog", "a ledger", "Fog's blocks"] as const;

let network: MemoryFogNetwork;
let account: AccountKey;

beforeEach(async () => {
  network = await MemoryFogNetwork.create();
  network.fund(AccountKey.random().defaultSubaddress, [1n]);
  account = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
});

function open(source: (typeof SOURCES)[number], options: Partial<OpenWalletOptions> = {}) {
  return openWallet({
    account: source === "Fog's blocks" ? account.viewAccountKey() : account,
    network: source === "a ledger" ? network : network.fog,
    ...options,
  });
}

/** Returns the indexes that a wallet hands out, and checks that both methods agree. */
function listCovered(wallet: OpenWallet, indexes: readonly bigint[]): bigint[] {
  return indexes.filter((index) => {
    try {
      wallet.addressAt(index);
    } catch (error) {
      expect(String(error)).toMatch(/^RangeError: addressAt: /);
      expect(() => wallet.paymentRequest({ subaddress: index })).toThrow(REMEDY);
      expect(() => wallet.paymentRequest({ subaddress: index })).toThrow(/^paymentRequest: /);
      return false;
    }
    wallet.paymentRequest({ subaddress: index });
    return true;
  });
}

async function readReceived(wallet: OpenWallet): Promise<bigint> {
  const { total, unverified } = (await wallet.sync()).balance();
  return total + unverified;
}

test.each([
  ["Fog", [0n, CHANGE_SUBADDRESS]],
  ["a ledger", [0n, 1n, 2n, 99n, CHANGE_SUBADDRESS]],
  ["Fog's blocks", [0n, 1n, 2n, 99n, CHANGE_SUBADDRESS]],
] as const)("the default options over %s", async (source, covered) => {
  await using wallet = await open(source);
  const indexes = [0n, 1n, 2n, 99n, 100n, GIFT_CODE_SUBADDRESS, CHANGE_SUBADDRESS];
  expect(listCovered(wallet, indexes)).toEqual(covered);
});

describe.each(SOURCES)("over %s", (source) => {
  test("a restored wallet finds every address that was handed out", async () => {
    const options = { gapLimit: 3n, subaddresses: [20n, { from: 30n, to: 32n }] };
    const indexes = Array.from({ length: 40 }, (_, index) => BigInt(index));
    await using wallet = await open(source, options);
    expect(listCovered(wallet, indexes)).toEqual([0n, 1n, 2n, 20n, 30n, 31n]);

    for (const index of [2n, 20n]) network.fund(account.subaddress(index), [1n]);
    await wallet.sync();
    const covered = listCovered(wallet, indexes);
    expect(covered).toEqual([0n, 1n, 2n, 3n, 4n, 5n, 20n, 21n, 22n, 23n, 30n, 31n]);

    for (const index of [5n, 23n, 31n]) network.fund(account.subaddress(index), [1n]);
    await using restored = await open(source, options);
    expect(await readReceived(restored)).toBe(5n);
  });

  test("a rejected index is not tracked, until the app asks for it", async () => {
    network.fund(account.subaddress(500n), [7n]);
    await using wallet = await open(source, { gapLimit: 0n });
    expect(listCovered(wallet, [0n, 500n])).toEqual([0n]);
    expect(await readReceived(wallet)).toBe(0n);

    wallet.trackSubaddresses(500n);
    expect(listCovered(wallet, [499n, 500n, 501n])).toEqual([500n]);
    expect(await readReceived(wallet)).toBe(7n);
  });

  test("a store keeps its indexes, even after a rescan with other options", async () => {
    const store = memoryStore();
    const first = await open(source, { store, gapLimit: 10n, subaddresses: [400n] });
    first.trackSubaddresses(500n);
    first.addressAt(7n);
    await first.close();

    await using second = await open(source, { store, gapLimit: 0n, rescan: true });
    expect(listCovered(second, [7n, 8n, 400n, 500n])).toEqual([7n, 400n, 500n]);
  });
});

test("a Fog wallet hands out and tracks a ledger wallet's indexes beyond its own limit", async () => {
  const store = memoryStore();
  const first = await open("a ledger", { store });
  first.trackSubaddresses({ from: 0n, to: 2000n });
  await first.close();

  await using second = await open("Fog", { store });
  expect(listCovered(second, [1999n, 2000n])).toEqual([1999n]);
});

test("an index that only a payment's options have named is not covered", async () => {
  network.fund(AccountKey.random().defaultSubaddress, Array<bigint>(11).fill(1n));
  network.fund(account.defaultSubaddress, [MOB]);
  network.fund(account.subaddress(8n), [MOB]);
  await using wallet = await open("Fog", { gapLimit: 2n });
  const payee = { to: wallet.address, amount: 1n };
  await wallet.quote(payee, { changeTo: 1n });
  await wallet.quote(payee, { changeTo: 7n });
  await wallet.quote(payee, { from: 8n, changeTo: 0n });
  expect(listCovered(wallet, [1n, 7n, 8n])).toEqual([1n]);

  wallet.trackSubaddresses(7n);
  expect(listCovered(wallet, [7n, 8n])).toEqual([7n]);
});

test("the subaddress of a claimed gift is not covered", async () => {
  const bob = AccountKey.random();
  network.fund(bob.defaultSubaddress, Array<bigint>(11).fill(MOB));
  await using giver = await openWallet({ account: bob, network });
  const { code } = await giver.gifts.create(MOB / 2n, QUICKLY);
  await using wallet = await open("Fog");
  await (await wallet.gifts.claim(code, { subaddress: 500n })).confirmed(QUICKLY);
  expect([...wallet.snapshot.balancesBySubaddress().keys()]).toEqual([500n]);
  expect(listCovered(wallet, [500n])).toEqual([]);
});

test("an invalid index has its own error", async () => {
  await using wallet = await open("a ledger");
  for (const index of [-1n, 2n ** 64n]) expect(() => wallet.addressAt(index)).toThrow("from 0 to 2^64 - 1");
  expect(() => wallet.addressAt({ from: 500n, to: 501n } as never)).toThrow(
    "expected `index` to be a bigint",
  );
  expect(listCovered(wallet, [500n])).toEqual([]);
});

test.each(["worker", "React Native"])("a %s wallet has the same rule", async (kind) => {
  const options = { account: { rootEntropy: new Uint8Array(32) }, store: memoryStore(), subaddresses: [3n] };
  const { port1, port2 } = new MessageChannel();
  serveWallets({ network: network.fog }, port2);
  port2.start();
  onTestFinished(() => port1.close());
  await using wallet =
    kind === "worker"
      ? await openInWorker({ ...options, network: mainnet, worker: port1 })
      : await new SimulatedPhone(network.fog).open(options);

  await expect(wallet.addressAt(2n)).rejects.toThrow(RangeError);
  await expect(wallet.paymentRequest({ subaddress: 2n })).rejects.toThrow(REMEDY);
  await wallet.trackSubaddresses(2n);
  for (const index of [2n, 3n]) await expect(wallet.addressAt(index)).resolves.toBeDefined();
});
