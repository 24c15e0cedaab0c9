import { mainnet, memoryStore, type Network, testnet } from "@mobilecoin-ts/sdk";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { STORAGE_KEYS } from "../browser/local-storage.ts";
import { fogProviderOf } from "../network/network-kind.ts";
import { openNetworkRecord, recordProviderUse } from "../vault/records/network-record.ts";
import { openTab } from "../vault/testing/open-tab.ts";
import type { Vault } from "../vault/vault.ts";
import { findAcceptedFog, recordNetwork } from "./recorded-network.ts";

const OTHER_FOG = { ...mainnet, fog: testnet.fog! };

beforeEach(() => {
  const items = new Map<string, string>();
  vi.stubGlobal("localStorage", {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => items.set(key, value),
    removeItem: (key: string) => items.delete(key),
  });
});
afterEach(() => void vi.unstubAllGlobals());

const acceptOnDevice = (network: Network) =>
  localStorage.setItem(STORAGE_KEYS.acceptedFog, fogProviderOf(network));

async function usedOn(network: Network, store = memoryStore()) {
  const vault = await openTab(store);
  await vault.create("password");
  const { id } = await vault.addAccount({ name: "Alice" });
  await recordProviderUse(vault, network, [id]);
  await recordNetwork(vault, network);
  return vault;
}

async function restored(original: Vault) {
  const vault = await openTab(memoryStore());
  await vault.restore(await original.backup(), "password");
  return vault;
}

/** Uses all accounts on `network`, and returns whether any of them has used another provider there. */
async function hasChangedProvider(vault: Vault, network: Network) {
  await recordProviderUse(
    vault,
    network,
    (await vault.accounts()).map(({ id }) => id),
  );
  const { accounts } = (await openNetworkRecord(vault, network.chainId)).value.value;
  return [...accounts.values()].some(({ changes }) => changes > 0n);
}

test("asks about a restored backup's Fog provider until the user accepts the new one", async () => {
  const vault = await restored(await usedOn(mainnet));
  await recordNetwork(vault, OTHER_FOG);
  const change = await recordNetwork(vault, OTHER_FOG);
  expect(change).toMatchObject({ previous: mainnet, next: OTHER_FOG });
  await change?.accept();
  expect(await recordNetwork(vault, OTHER_FOG)).toBeUndefined();
  expect(await hasChangedProvider(vault, OTHER_FOG)).toBe(true);
});

test.each([mainnet, testnet])("does not ask if the provider on $name is unchanged", async (network) => {
  const vault = await restored(await usedOn(mainnet));
  expect(await recordNetwork(vault, network)).toBeUndefined();
  expect(await hasChangedProvider(vault, network)).toBe(false);
});

test("notes a provider change that the user has already accepted on this device", async () => {
  const vault = await usedOn(mainnet);
  acceptOnDevice(OTHER_FOG);
  expect(await recordNetwork(vault, OTHER_FOG)).toBeUndefined();
  expect(await hasChangedProvider(vault, OTHER_FOG)).toBe(true);

  await (await recordNetwork(vault, mainnet))?.accept();
  expect(await recordNetwork(vault, OTHER_FOG)).toMatchObject({ source: "vault" });
});

test("asks if a preset or a chosen network has another provider, and moves accounts only to the accepted one", async () => {
  const vault = await usedOn(mainnet);
  const change = await recordNetwork(vault, OTHER_FOG);
  expect(change).toMatchObject({ previous: mainnet, next: OTHER_FOG, source: "vault" });
  expect(await findAcceptedFog(vault, OTHER_FOG)).toBeUndefined();
  await change?.accept();
  expect(await findAcceptedFog(vault, OTHER_FOG)).toEqual(OTHER_FOG.fog);
  expect(await findAcceptedFog(vault, mainnet)).toBeUndefined();
});

test.each([mainnet, testnet])(
  "notes the provider of accounts imported on $name, without asking",
  async (network) => {
    const vault = await usedOn(network);
    await vault.restore(await (await usedOn(OTHER_FOG)).backup(), "password");
    expect(await recordNetwork(vault, mainnet)).toBeUndefined();
    expect(await hasChangedProvider(vault, mainnet)).toBe(true);
  },
);

test.each([false, true])("does not treat a cleared vault as restored (saved again: %s)", async (isSaved) => {
  const store = memoryStore();
  const vault = await usedOn(OTHER_FOG, store);
  for (const name of await store.names("")) await store.update(name, () => undefined);
  await vault.write("notes", "lunch");
  if (isSaved) await vault.saveToStorage();
  acceptOnDevice(mainnet);
  expect(await recordNetwork(vault, mainnet)).toBeUndefined();
});
