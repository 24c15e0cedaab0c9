import { once } from "node:events";
import { generateMnemonic } from "@mobilecoin-ts/account";
import { mainnet, memoryStore, type Store } from "@mobilecoin-ts/sdk";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { STORAGE_KEYS } from "../browser/local-storage.ts";
import { StartFlow } from "../start/start-flow.ts";
import { openTab as openUntrackedTab } from "./testing/open-tab.ts";
import type { Vault } from "./vault.ts";
import { walletStoreName } from "./wallet-store.ts";

const NativeChannel = BroadcastChannel;
const channels: FlushableChannel[] = [];
const openTabs: Vault[] = [];

/** A real channel that also accepts marker messages, which it hides from its tab. */
class FlushableChannel extends NativeChannel {
  constructor(name: string) {
    super(name);
    const index = channels.push(this) - 1;
    this.addEventListener("message", (event) => {
      if (typeof event.data !== "number") return;
      event.stopImmediatePropagation();
      if (event.data === index) this.dispatchEvent(new Event("flushed"));
    });
  }

  /** Resolves once all earlier messages have arrived. */
  async flush(): Promise<void> {
    const sender = new NativeChannel(this.name);
    sender.postMessage(channels.indexOf(this));
    await once(this, "flushed");
    sender.close();
  }
}

beforeEach(() => void vi.stubGlobal("BroadcastChannel", FlushableChannel));

afterEach(() => {
  vi.unstubAllGlobals();
  openTabs.length = 0;
  for (const channel of channels.splice(0)) channel.close();
});

async function openTab(store: Store) {
  const tab = await openUntrackedTab(store);
  openTabs.push(tab);
  return tab;
}

/** Resolves once every tab has received and handled the broadcasts so far. */
async function settle() {
  await Promise.all(channels.map((channel) => channel.flush()));
  // A tab responds by replacing its worker, or with two consecutive calls to it. These calls queue behind that work.
  for (let call = 0; call < 2; call++) await Promise.all(openTabs.map((tab) => tab.wordList()));
}

async function begin(vault: Vault) {
  const flow = new StartFlow({ vault, accountName: () => "Restored", onOpen: () => {} });
  await flow.begin();
  return flow;
}

/** Creates a wallet whose password and account name are both `name`. */
async function created(store: Store, name: string) {
  const vault = await openTab(store);
  await vault.create(name);
  await vault.addAccount({ name });
  return vault;
}

async function clear(store: Store, ...tabs: readonly Vault[]) {
  for (const name of await store.names("")) await store.update(name, () => undefined);
  for (const tab of tabs) await tab.checkStorage();
}

async function accountsAfterUnlock(vault: Vault, password: string) {
  await vault.unlock(password);
  return (await vault.accounts()).map(({ name }) => name);
}

describe.each<[string, (flow: StartFlow) => Promise<void>]>([
  ["a phrase", (flow) => flow.restorePhrase(generateMnemonic(), "C")],
  ["a backup", async (flow) => flow.restoreBackup(await (await created(memoryStore(), "C")).backup(), "C")],
])("restoring %s", (_, restore) => {
  test("from a stale Welcome screen keeps the wallet that another tab created", async () => {
    const store = memoryStore();
    const flow = await begin(await openTab(store));
    await created(store, "A");
    await expect(restore(flow)).rejects.toMatchObject({ code: "VaultExists" });
    expect(await accountsAfterUnlock(await openTab(store), "A")).toEqual(["A"]);
  });

  test("keeps a wallet that the warning was not about", async () => {
    const store = memoryStore();
    const first = await created(store, "A");
    const flow = await begin(await openTab(store));
    flow.show({ step: "forgotPassword" });
    await first.erase();
    await settle();
    await created(store, "B");
    await expect(restore(flow)).rejects.toMatchObject({ code: "VaultExists" });
    expect(await accountsAfterUnlock(await openTab(store), "B")).toEqual(["B"]);
  });

  test.each<[string, (vault: Vault) => Promise<unknown>]>([
    ["added", (vault) => vault.addAccount({ name: "Newer" })],
    [
      "imported",
      async (vault) => vault.restore(await (await created(memoryStore(), "Newer")).backup(), "Newer"),
    ],
  ])("keeps an account that was %s after the warning, until the user is warned again", async (_, add) => {
    const store = memoryStore();
    const unlocked = await created(store, "A");
    const flow = await begin(await openTab(store));
    flow.show({ step: "forgotPassword" });
    await settle();
    await add(unlocked);
    await expect(restore(flow)).rejects.toMatchObject({ code: "AccountsChanged" });
    expect(await accountsAfterUnlock(await openTab(store), "A")).toEqual(["A", "Newer"]);
    flow.show({ step: "forgotPassword" });
    await restore(flow);
  });

  test("over a wallet in memory changes nothing if another wallet is stored", async () => {
    const { store, a } = await twoWallets();
    await a.lock();
    const flow = await begin(a);
    flow.show({ step: "forgotPassword" });
    await expect(restore(flow)).rejects.toMatchObject({ code: "VaultExists" });
    expect(await accountsAfterUnlock(a, "A")).toEqual(["A"]);
    expect(await accountsAfterUnlock(await openTab(store), "B")).toEqual(["B"]);
  });
});

/** Returns wallet A, which exists only in its tab's memory, and wallet B, which is stored. */
async function twoWallets() {
  const store = memoryStore();
  const a = await created(store, "A");
  await clear(store, a);
  return { store, a, b: await created(store, "B") };
}

async function twoClearedTabs() {
  const store = memoryStore();
  const first = await created(store, "A");
  const second = await openTab(store);
  await second.unlock("A");
  await clear(store, first, second);
  return { store, first, second };
}

test("removing an account deletes its wallet stores only from a tab whose vault is stored", async () => {
  const { a, b } = await twoWallets();
  const shared = { name: "Shared", words: generateMnemonic() };
  const { id } = await a.addAccount(shared);
  await b.addAccount(shared);
  const name = walletStoreName(id, mainnet);
  const deleteDatabase = vi.fn();
  vi.stubGlobal("indexedDB", { databases: async () => [{ name }], deleteDatabase });
  await a.removeAccount(id, "A");
  expect(deleteDatabase).not.toHaveBeenCalled();
  await b.removeAccount(id, "B");
  expect(deleteDatabase).toHaveBeenCalledWith(name);
});

describe("erasing", () => {
  /** Simulates the browser's list of databases, and returns the names that remain in it. */
  function stubDatabases(...initial: string[]): ReadonlySet<string> {
    const names = new Set(initial);
    vi.stubGlobal("indexedDB", {
      databases: async () => [...names].map((name) => ({ name })),
      deleteDatabase: (name: string) => names.delete(name),
    });
    return names;
  }

  test("deletes the wallet stores that a restore after a forgotten password kept", async () => {
    const vault = await created(memoryStore(), "A");
    const words = generateMnemonic();
    const restored = await vault.addAccount({ name: "Restored", words });
    const other = await vault.addAccount({ name: "Other" });
    const stores = [walletStoreName(restored.id, mainnet), walletStoreName(other.id, "testnet", 1n)];
    const names = stubDatabases(...stores, "mobilecoin-wallet of another app");
    await vault.lock();
    const flow = new StartFlow({ vault, accountName: () => "Restored", onOpen: () => {} });
    await flow.begin();
    flow.show({ step: "forgotPassword" });
    await flow.restorePhrase(words, "B");
    expect([...names]).toEqual(expect.arrayContaining(stores));

    await vault.erase();
    expect([...names]).toEqual(["mobilecoin-wallet of another app"]);
  });

  test("keeps the wallet stores if another vault has replaced the erased one", async () => {
    const { a, b } = await twoWallets();
    const name = walletStoreName((await b.addAccount({ name: "Stored" })).id, mainnet);
    const names = stubDatabases(name);
    await a.erase();
    expect([...names]).toEqual([name]);
  });

  test("the stored wallet keeps another wallet in memory", async () => {
    const { a, b } = await twoWallets();
    await b.erase();
    await settle();
    expect(await accountsAfterUnlock(a, "A")).toEqual(["A"]);
  });

  test("a wallet in memory keeps the stored wallet", async () => {
    const { store, a } = await twoWallets();
    await a.erase();
    await expect(a.unlock("A")).rejects.toMatchObject({ code: "WrongPassphrase" });
    expect(await accountsAfterUnlock(await openTab(store), "B")).toEqual(["B"]);
  });

  test("removes another tab's identical copy", async () => {
    const { first, second } = await twoClearedTabs();
    await first.erase();
    await settle();
    expect(second.isStorageCleared).toBe(false);
    await expect(second.unlock("A")).rejects.toMatchObject({ code: "NoVault" });
  });

  test("is not undone by data that another tab writes as it locks", async () => {
    const store = memoryStore();
    const first = await created(store, "A");
    const second = await openTab(store);
    await second.unlock("A");
    second.watch(({ type }) => type === "storage" && second.write("notes", "late").catch(() => {}));
    await first.erase();
    await settle();
    expect(second.isOpen).toBe(false);
    expect([await second.exists(), second.isStorageCleared]).toEqual([false, false]);
  });

  test("keeps an account that exists only in another tab", async () => {
    const { first, second } = await twoClearedTabs();
    await second.addAccount({ name: "Newer" });
    await first.erase();
    await settle();
    expect(await accountsAfterUnlock(second, "A")).toEqual(["A", "Newer"]);
  });
});

describe("after storage is cleared", () => {
  test("a vault without accounts is not mistaken for a new one", async () => {
    const store = memoryStore();
    const empty = await openTab(store);
    await empty.create("A");
    await clear(store);
    await (await openTab(store)).create("B");
    await empty.checkStorage();
    expect(empty.isStorageCleared).toBe(true);
  });

  test.each([false, true])("an older backup does not affect a running tab (noticed: %s)", async (noticed) => {
    const store = memoryStore();
    const running = await created(store, "A");
    await running.write("settings", "weak");
    const backup = await running.backup();
    await running.addAccount({ name: "Newer" });
    await running.changePassword("A", "new");
    await running.write("settings", "strict");
    await clear(store, ...(noticed ? [running] : []));
    const restored = await openTab(store);
    await restored.restore(backup, "A");
    await settle();
    await running.checkStorage();

    expect(running.isStorageCleared).toBe(true);
    await expect(running.saveToStorage()).rejects.toMatchObject({ code: "VaultExists" });
    await expect(running.confirm("A")).rejects.toMatchObject({ code: "WrongPassphrase" });
    expect(await running.read("settings")).toBe("strict");
    expect(await restored.accounts()).toHaveLength(1);
    await restored.erase();
    await settle();
    expect(await accountsAfterUnlock(running, "new")).toEqual(["A", "Newer"]);
  });

  test("saving in one tab leaves the other tab's copy alone, and its backup can be imported", async () => {
    const { first, second } = await twoClearedTabs();
    await second.write("settings", "strict");
    await second.addAccount({ name: "Newer" });
    await first.saveToStorage();
    await settle();
    expect([first.isStorageCleared, second.isStorageCleared]).toEqual([false, true]);
    expect(await second.read("settings")).toBe("strict");
    await first.restore(await second.backup(), "A");
    expect(await first.accounts()).toHaveLength(2);
  });

  test("saving restores the network choice and the accepted network", async () => {
    const values = new Map<string, string>([
      [STORAGE_KEYS.network, "testnet"],
      [STORAGE_KEYS.servedNetwork, "accepted"],
    ]);
    const before = new Map(values);
    vi.stubGlobal("localStorage", {
      getItem: (key: string) => values.get(key) ?? null,
      setItem: (key: string, value: string) => values.set(key, value),
    });
    const store = memoryStore();
    const vault = await created(store, "A");
    values.clear();
    await vault.checkStorage();
    await clear(store, vault);
    values.set(STORAGE_KEYS.servedNetwork, "cached by a new tab");
    await vault.saveToStorage();
    expect(values).toEqual(before);
  });
});

test("a vault from before generations follows other tabs, but not a restored backup", async () => {
  const store = memoryStore();
  await (await created(store, "A")).lock();
  await store.update("generation", () => undefined);
  const [first, second] = [await openTab(store), await openTab(store)];
  await first.unlock("A");
  await second.unlock("A");
  const backup = await first.backup();
  await second.changePassword("A", "new");
  await first.checkStorage();
  expect(first.isStorageCleared).toBe(false);
  await clear(store);
  await (await openTab(store)).restore(backup, "A");
  await first.checkStorage();
  expect(first.isStorageCleared).toBe(true);
});
