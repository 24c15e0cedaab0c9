import { AccountKey, type FogInfo } from "@mobilecoin-ts/account";
import { describe, expect, test, vi } from "vitest";
import { testnet } from "../../network/testnet.ts";
import { memoryStore } from "../../store/memory-store.ts";
import { SealedStore } from "../../store/sealed-store.ts";
import type { Store } from "../../store/store.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { type OpenWalletOptions, openWallet, storeSecretOf } from "../../wallet/open-wallet.ts";

const keys = AccountKey.fromRootEntropy(new Uint8Array(32).fill(3));
const OTHER_FOG = { code: "StoredState", data: { reason: "otherFog" } };

async function setUp(store: Store = memoryStore()) {
  const network = await MemoryFogNetwork.create();
  const first = network.reports.fogAt("insecure-fog://first.test");
  const second = network.reports.fogAt("insecure-fog://second.test");
  network.fund(keys.withFog(first).defaultSubaddress, [5n]);
  const open = (fog: FogInfo | undefined, options: Partial<OpenWalletOptions> = {}) =>
    openWallet({ account: keys.withFog(fog), network: network.fog, store, ...options });
  const sync = async (...call: Parameters<typeof open>) => {
    await using wallet = await open(...call);
    return await wallet.sync();
  };
  const removeBinding = () =>
    new SealedStore({ store, secret: storeSecretOf(keys) }).update("address fog", "", () => undefined);
  return { network, store, first, second, open, sync, removeBinding };
}

test.each<[string, (fog: FogInfo) => FogInfo | undefined, string]>([
  ["URL", (fog) => ({ ...fog, reportUrl: "fog://second.test" }), "fog://second.test (root key"],
  ["report id", (fog) => ({ ...fog, reportId: "2" }), 'report id "2"'],
  ["root key", (fog) => ({ ...fog, authoritySpki: Uint8Array.of(1) }), "root key 4bf5122f344554c5"],
  ["absence", () => undefined, "opened with no Fog"],
])("a store rejects a Fog that differs in its %s, and names both", async (_, change, named) => {
  const { first, open, sync } = await setUp();
  await sync(first);
  const opening = open(change(first));
  await expect(opening).rejects.toMatchObject(OTHER_FOG);
  await expect(opening).rejects.toThrow(named);
  await expect(opening).rejects.toThrow(/names insecure-fog:\/\/first\.test.*moveToFog/);
  expect((await sync(first)).coverage).toEqual({ kind: "fogOnly" });
});

test("a store that has never synced keeps its Fog, even with a rescan", async () => {
  const { first, second, open } = await setUp();
  await (await open(first)).close();
  await expect(open(second)).rejects.toMatchObject(OTHER_FOG);
  await expect(open(second, { rescan: true })).rejects.toMatchObject(OTHER_FOG);
});

test("a rescan of the same ledger does not move a store", async () => {
  const { first, second, open, sync } = await setUp();
  await sync(first);
  await expect(open(second, { rescan: true })).rejects.toMatchObject(OTHER_FOG);
});

test("a store keeps its Fog while the network is unavailable", async () => {
  const { network, first, second, open, sync } = await setUp();
  await sync(first);
  const read = vi.spyOn(network, "provenTxOuts").mockRejectedValue(new Error("offline"));
  await expect(open(second, { network, rescan: true })).rejects.toMatchObject(OTHER_FOG);
  expect(read).toHaveBeenCalled();
});

test("only one of two wallets with different Fogs opens a new store", async () => {
  const { first, second, open } = await setUp();
  const results = await Promise.allSettled([open(first), open(second)]);
  expect(results.map(({ status }) => status).toSorted()).toEqual(["fulfilled", "rejected"]);
  for (const result of results) if (result.status === "fulfilled") await result.value.close();
});

test("a bare ledger connection opens a store without Fog, and leaves its Fog unchanged", async () => {
  const { network, first, second, open, sync } = await setUp();
  await sync(undefined, { network });
  await sync(first);
  expect((await sync(undefined, { network })).balance().total).toBe(5n);
  await expect(open(second, { network })).rejects.toMatchObject(OTHER_FOG);
  expect((await sync(first)).balance().total).toBe(5n);
});

test("view keys open a store whose address has a Fog", async () => {
  const { first, sync } = await setUp();
  await sync(first);
  expect((await sync(first, { account: keys.viewAccountKey() })).balance().unverified).toBe(5n);
});

test("a description without Fog binds a store too", async () => {
  const options = { account: { rootEntropy: new Uint8Array(32).fill(3) }, store: memoryStore() };
  const { fog: _, ...withoutFog } = testnet;
  await (await openWallet({ ...options, network: withoutFog })).close();
  await expect(openWallet({ ...options, network: testnet })).rejects.toThrow("names no Fog");
  await using wallet = await openWallet({ ...options, network: testnet, moveToFog: testnet.fog });
  expect(wallet.snapshot.coverage.hasMissingRecords).toBe(true);
});

test("a wallet opens if its store cannot record the Fog", async () => {
  const { first, open } = await setUp({ ...memoryStore(), update: () => Promise.reject(new Error("full")) });
  await using wallet = await open(first);
  expect(wallet.address.fogReportUrl).toBe(first.reportUrl);
});

describe("moveToFog", () => {
  test("moves a store only to the Fog that it names", async () => {
    const { first, second, open, sync } = await setUp();
    await sync(first);
    await expect(open(second, { moveToFog: first })).rejects.toMatchObject(OTHER_FOG);
    await sync(second, { moveToFog: second });
    await expect(open(first, { moveToFog: second })).rejects.toMatchObject(OTHER_FOG);
  });

  test("changes nothing in a store that has that Fog", async () => {
    const { first, sync } = await setUp();
    await sync(first, { moveToFog: first });
    expect((await sync(first, { moveToFog: first })).coverage).toEqual({ kind: "fogOnly" });
  });

  test("leaves the coverage incomplete until a later recovery scan", async () => {
    const { network, first, second, open, sync } = await setUp();
    {
      await using wallet = await open(first);
      await wallet.recover();
    }
    network.fund(keys.defaultSubaddress, [7n]);
    {
      await using wallet = await open(second, { moveToFog: second });
      expect(wallet.address.fogReportUrl).toBe(second.reportUrl);
      expect(wallet.snapshot.coverage.hasMissingRecords).toBe(true);
    }
    expect((await sync(second)).coverage.hasMissingRecords).toBe(true);
    {
      await using wallet = await open(second);
      const recovered = await wallet.recover();
      expect([recovered.balance().total, recovered.coverage.hasMissingRecords]).toEqual([12n, undefined]);
    }
    expect((await sync(second, { moveToFog: second })).coverage.hasMissingRecords).toBeUndefined();
    // A rescan discards the recovered funds.
    expect((await sync(second, { rescan: true })).coverage.hasMissingRecords).toBe(true);
  });

  test.each([true, {}, { reportUrl: "fog://second.test" }])("rejects the value %j", async (moveToFog) => {
    const { first, open } = await setUp();
    await expect(open(first, JSON.parse(JSON.stringify({ moveToFog })))).rejects.toThrow(/moveToFog/);
  });
});

describe("a store without a recorded Fog", () => {
  test("records the Fog with which it has synced", async () => {
    const { first, second, open, sync, removeBinding } = await setUp();
    await sync(first);
    await removeBinding();
    await expect(open(second)).rejects.toThrow("names another Fog");
    expect((await sync(first)).coverage).toEqual({ kind: "fogOnly" });
    await expect(open(second)).rejects.toThrow(`names ${first.reportUrl}`);
  });

  test("can move", async () => {
    const { first, second, sync, removeBinding } = await setUp();
    await sync(first);
    await removeBinding();
    expect((await sync(second, { moveToFog: second })).coverage.hasMissingRecords).toBe(true);
  });
});

test("a store of another ledger reports that first, and a rescan rebinds both", async () => {
  const old = await setUp();
  await old.sync(old.first);
  const { first, second, open, sync } = await setUp(old.store);
  const otherLedger = { code: "StoredState", data: { reason: "otherLedger" } };
  await expect(sync(second)).rejects.toMatchObject(otherLedger);
  await expect(sync(second, { moveToFog: second })).rejects.toMatchObject(otherLedger);
  expect((await old.sync(old.first)).coverage).toEqual({ kind: "fogOnly" });

  await sync(second, { rescan: true });
  expect((await sync(second)).coverage).toEqual({ kind: "fogOnly" });
  await expect(open(first)).rejects.toMatchObject(OTHER_FOG);
});
