import { setTimeout as delay } from "node:timers/promises";
import { AccountKey, encodePrintable, mnemonicFromEntropy } from "@mobilecoin-ts/account";
import { formatViewKeys, memoryStore, SdkError } from "@mobilecoin-ts/sdk";
import { mainnet } from "@mobilecoin-ts/sdk/worker";
import { describe, expect, test, vi } from "vitest";
import { openTab } from "./testing/open-tab.ts";
import type { Vault, VaultChange } from "./vault.ts";

const PHRASE = mnemonicFromEntropy(Uint8Array.from({ length: 32 }, (_, i) => 5 * (i + 1)));
const WORDS = PHRASE.split(" ");
const PASSWORD = "correct horse";
async function newVault(store = memoryStore()): Promise<Vault> {
  const vault = await openTab(store);
  await vault.create(PASSWORD);
  return vault;
}

/** Locks a vault whose worker does not respond, and skips the two seconds for which the page waits for it. */
async function lockUnresponsive(vault: Vault): Promise<void> {
  vi.useFakeTimers({ toFake: ["setTimeout"] });
  const locked = vault.lock();
  await vi.advanceTimersByTimeAsync(2_000).finally(() => vi.useRealTimers());
  await locked;
}

describe("accounts", () => {
  test("creates an account, reveals its phrase only with the password and records verification", async () => {
    const vault = await newVault();
    const { id, ...account } = await vault.addAccount({ name: "Alice" });
    expect(account).toEqual({ name: "Alice", wordCount: 24, createdAt: expect.any(Number) });
    await expect(vault.words(id, "wrong horse")).rejects.toMatchObject({ code: "WrongPassphrase" });
    const words = (await vault.words(id, PASSWORD)).split(" ");
    expect(words).toHaveLength(24);

    const answers = (word: string) =>
      new Map([
        [3, words[2]!.slice(0, 4).toUpperCase()],
        [12, words[11]!],
        [24, word],
      ]);
    expect(await vault.checkWords(id, answers("zebras"))).toBe(false);
    expect(await vault.checkWords(id, new Map([[1, words[0]!]]))).toBe(false);
    expect((await vault.accounts())[0]).not.toHaveProperty("provenAt");
    expect(await vault.checkWords(id, answers(words[23]!))).toBe(true);
    expect(await vault.accounts()).toEqual([{ id, ...account, provenAt: expect.any(Number) }]);
  });

  test("restores an account once from its phrase or root entropy, then renames and removes it", async () => {
    const vault = await newVault();
    const numbered = WORDS.map((word, i) => `${i + 1}. ${word}`).join("\n");
    const { id, provenAt } = await vault.addAccount({ name: "Savings", words: numbered });
    expect(provenAt).toBeDefined();
    const again = vault.addAccount({ name: "Again", words: PHRASE });
    await expect(again).rejects.toMatchObject({ code: "AccountExists", data: { account: id } });
    const old = await vault.addAccount({ name: "Old", words: "0f".repeat(32) });
    expect(old.wordCount).toBe(16);
    expect(await vault.words(old.id, PASSWORD)).toBe(Array(16).fill("0f0f").join(" "));
    await expect(vault.addAccount({ name: "", words: "hello" })).rejects.toMatchObject({
      code: "InvalidPhrase",
    });

    await vault.renameAccount(id, "Holidays");
    await vault.removeAccount(old.id, PASSWORD);
    expect((await vault.accounts()).map(({ name }) => name)).toEqual(["Holidays"]);
    await expect(vault.renameAccount(old.id, "")).rejects.toMatchObject({ code: "UnknownAccount" });
  });

  test("adds a view-only account without a recovery phrase", async () => {
    const vault = await newVault();
    const { viewPrivateKey, spendPublicKey } = AccountKey.fromMnemonic(PHRASE).viewAccountKey();
    const keys = formatViewKeys({
      viewPrivate: viewPrivateKey.toBytes(),
      spendPublic: spendPublicKey.encode(),
    });
    const watched = await vault.addAccount({ name: "Treasury", words: keys });
    expect(watched).toMatchObject({ isWatched: true, wordCount: 0 });
    expect(await vault.accounts()).toEqual([watched]);
    await expect(vault.addAccount({ name: "Again", words: keys })).rejects.toMatchObject({
      code: "AccountExists",
    });
    await expect(vault.addAccount({ name: "None", words: keys.slice(0, 60) })).rejects.toMatchObject({
      code: "InvalidPhrase",
    });
  });

  test("opens a wallet by account id and closes it when the vault locks", async () => {
    const vault = await newVault();
    const { id } = await vault.addAccount({ name: "Alice", words: PHRASE });
    const wallet = await vault.openWallet(id, { network: mainnet });
    expect(wallet.address).toEqual(AccountKey.fromMnemonic(PHRASE).defaultSubaddress);
    await vault.lock();
    await expect(wallet.sync()).rejects.toMatchObject({ code: "WorkerUnavailable" });
    await expect(vault.openWallet(id, { network: mainnet })).rejects.toMatchObject({ code: "Locked" });
  });

  test("returns an account's Fog address without opening its wallet", async () => {
    const vault = await newVault();
    const { id } = await vault.addAccount({ name: "Alice", words: PHRASE });
    const address = (await AccountKey.derive(PHRASE, 0, mainnet.fog)).defaultSubaddress;
    expect(address.fogReportUrl).not.toBe("");
    expect(await vault.addressOf(id, mainnet)).toBe(encodePrintable({ kind: "publicAddress", address }));
  });

  test("closes a removed account's wallet so that it cannot recreate deleted data", async () => {
    const vault = await newVault();
    const { id } = await vault.addAccount({ name: "Alice" });
    const other = await vault.addAccount({ name: "Bob" });
    const wallet = await vault.openWallet(id, { network: mainnet });
    const kept = await vault.openWallet(other.id, { network: mainnet });
    await vault.removeAccount(id, PASSWORD);
    await expect(wallet.sync()).rejects.toMatchObject({ code: "WorkerUnavailable" });
    await kept.sync();
  });
});

describe("locking", () => {
  test("aborts a wallet that is still opening", async () => {
    const vault = await openTab(memoryStore(), { ...memoryStore(), get: () => new Promise(() => {}) });
    await vault.create(PASSWORD);
    const { id } = await vault.addAccount({ name: "Alice" });
    const opening = vault.openWallet(id, { network: mainnet });
    await Promise.all([vault.lock(), expect(opening).rejects.toMatchObject({ code: "Locked" })]);
  });

  test("unlocks only with the current password, in any Unicode normalization", async () => {
    const store = memoryStore();
    const vault = await openTab(store);
    expect(await vault.exists()).toBe(false);
    await expect(vault.unlock(PASSWORD)).rejects.toMatchObject({ code: "NoVault" });
    await expect(vault.accounts()).rejects.toMatchObject({ code: "Locked" });
    await vault.create(PASSWORD);
    await expect(vault.confirm("wrong horse")).rejects.toMatchObject({ code: "WrongPassphrase" });
    await vault.changePassword(PASSWORD, "caf\u00e9 noir");
    await vault.lock();
    expect([vault.isOpen, await vault.exists()]).toEqual([false, true]);
    await expect(vault.create("another")).rejects.toMatchObject({ code: "VaultExists" });
    await expect(vault.unlock(PASSWORD)).rejects.toMatchObject({
      name: "VaultError",
      code: "WrongPassphrase",
    });
    await vault.unlock("cafe\u0301 noir");
    expect(await vault.accounts()).toEqual([]);
    await vault.erase();
    expect([await vault.exists(), await store.names("")]).toEqual([false, []]);
  });
});

describe("passkeys", () => {
  const passkey = { credentialId: Uint8Array.of(1, 2, 3), salt: new Uint8Array(32).fill(4) };
  const secret = new Uint8Array(32).fill(5);

  test("are added with the password, unlock the vault and do not replace the password", async () => {
    const vault = await newVault();
    const { id } = await vault.addAccount({ name: "Alice" });
    await expect(vault.addPasskey("wrong", passkey, secret)).rejects.toMatchObject({
      code: "WrongPassphrase",
    });
    await expect(vault.addPasskey(PASSWORD, passkey, new Uint8Array(0))).rejects.toMatchObject({
      code: "PasskeyUnsupported",
    });
    await vault.addPasskey(PASSWORD, passkey, secret);
    await vault.lock();
    expect(await vault.passkey()).toEqual(passkey);
    await expect(vault.unlockWithPasskey(secret.with(0, 6))).rejects.toMatchObject({ code: "WrongPasskey" });
    await vault.unlockWithPasskey(secret);
    expect(await vault.accounts()).toHaveLength(1);
    await expect(vault.words(id, "")).rejects.toMatchObject({ code: "WrongPassphrase" });
  });

  test.each<[string, (vault: Vault) => Promise<void>]>([
    ["removal", (vault) => vault.removePasskey()],
    ["a password change", (vault) => vault.changePassword(PASSWORD, "another horse")],
    ["erasing", (vault) => vault.erase().then(() => vault.create(PASSWORD))],
  ])("stop working after %s", async (_, change) => {
    const vault = await newVault();
    await vault.addPasskey(PASSWORD, passkey, secret);
    await change(vault);
    await vault.lock();
    expect(await vault.passkey()).toBeUndefined();
    await expect(vault.unlockWithPasskey(secret)).rejects.toMatchObject({ code: "WrongPasskey" });
  });

  test("do not change backups", async () => {
    const vault = await newVault();
    const before = await vault.backup();
    await vault.addPasskey(PASSWORD, passkey, secret);
    expect(await vault.backup()).toEqual(before);
  });
});

describe("storage that is cleared while the vault is unlocked", () => {
  async function clearedVault() {
    const store = memoryStore();
    const vault = await newVault(store);
    const { id } = await vault.addAccount({ name: "Alice", words: PHRASE });
    await vault.write("contacts", ["Bob"]);
    for (const name of await store.names("")) await store.update(name, () => undefined);
    return { store, vault, id };
  }

  test("is detected, and the vault can be used, locked and saved again", async () => {
    const { store, vault, id } = await clearedVault();
    expect(await vault.words(id, PASSWORD)).toBe(PHRASE);
    await vault.write("notes", ["lunch"]);
    await vault.lock();
    expect([await vault.exists(), vault.isStorageCleared, await store.names("")]).toEqual([true, true, []]);
    await expect(vault.accounts()).rejects.toMatchObject({ code: "Locked" });
    await vault.unlock(PASSWORD);
    await vault.saveToStorage();
    await vault.checkStorage();
    expect(vault.isStorageCleared).toBe(false);

    const reloaded = await openTab(store);
    await reloaded.unlock(PASSWORD);
    expect(await reloaded.words(id, PASSWORD)).toBe(PHRASE);
    expect([await reloaded.read("contacts"), await reloaded.read("notes")]).toEqual([["Bob"], ["lunch"]]);
  });

  test("survives locking while the worker is unresponsive", async () => {
    const { store, vault, id } = await clearedVault();
    await vault.checkStorage();
    const stalled = Promise.withResolvers<undefined>();
    store.get = () => stalled.promise;
    await Promise.all([vault.saveToStorage().catch(() => {}), delay(50).then(() => lockUnresponsive(vault))]);
    await vault.unlock(PASSWORD);
    expect([vault.isStorageCleared, await vault.words(id, PASSWORD)]).toEqual([true, PHRASE]);
    // Unlike a terminated worker, the simulated one still holds its Web Lock.
    stalled.resolve(undefined);
  });

  test.each([true, false])("survives locking if a storage request hangs (cleared: %s)", async (isCleared) => {
    const store = memoryStore();
    const vault = await newVault(store);
    const { id } = await vault.addAccount({ name: "Alice", words: PHRASE });
    const get = vi.spyOn(store, "get").mockReturnValueOnce(new Promise(() => {}));
    vault.checkStorage().catch(() => {});
    await expect.poll(() => get).toHaveBeenCalled();
    if (isCleared) for (const name of await store.names("")) await store.update(name, () => undefined);
    await lockUnresponsive(vault);
    await vault.unlock(PASSWORD);
    expect([vault.isStorageCleared, await vault.words(id, PASSWORD)]).toEqual([isCleared, PHRASE]);
  });

  test("survives locking if storage keeps failing", async () => {
    const { store, vault, id } = await clearedVault();
    store.get = () => Promise.reject(new Error("the connection is closed"));
    await vault.lock();
    await vault.unlock(PASSWORD);
    expect([vault.isStorageCleared, await vault.words(id, PASSWORD)]).toEqual([true, PHRASE]);
  });

  test("does not overwrite a new vault or accept its password", async () => {
    const { store, vault, id } = await clearedVault();
    const other = await openTab(store);
    await other.create("another horse");
    await other.addAccount({ name: "New" });
    await expect(vault.words(id, "another horse")).rejects.toMatchObject({ code: "WrongPassphrase" });
    await expect(vault.saveToStorage()).rejects.toMatchObject({ code: "VaultExists" });
    expect(await vault.words(id, PASSWORD)).toBe(PHRASE);
    expect(await other.accounts()).toMatchObject([{ name: "New" }]);
  });

  test("is not confused with a password change or erasure in another tab", async () => {
    const store = memoryStore();
    const here = await newVault(store);
    await here.addAccount({ name: "Alice" });
    const there = await openTab(store);
    await there.unlock(PASSWORD);
    await there.changePassword(PASSWORD, "another horse");
    await here.checkStorage();
    expect(here.isStorageCleared).toBe(false);
    await there.erase();
    await expect.poll(() => here.isOpen).toBe(false);
    expect([await here.exists(), here.isStorageCleared]).toEqual([false, false]);
  });
});

describe("user data", () => {
  test("round-trips values, including amounts and keys", async () => {
    const vault = await newVault();
    const contacts = [{ name: "Bob", key: Uint8Array.of(1, 255), limit: 2n ** 64n - 1n, note: null }];
    await vault.write("contacts", contacts);
    expect(await vault.read("contacts")).toEqual(contacts);
    await vault.write("contacts", undefined);
    expect(await vault.read("contacts")).toBeUndefined();
  });

  test("is shared between two tabs without lost updates, and both tabs lock together", async () => {
    const store = memoryStore();
    const here = await newVault(store);
    const there = await openTab(store);
    await there.unlock(PASSWORD);
    const seen: VaultChange[] = [];
    const stop = there.watch((change) => seen.push(change));
    const add = (vault: Vault, name: string) =>
      vault.update("people", (current) => [...((current as string[] | undefined) ?? []), name]);
    const names = Array.from({ length: 10 }, (_, i) => `person ${i}`);
    await Promise.all(names.map((name, i) => add(i % 2 === 0 ? here : there, name)));
    expect(((await there.read("people")) as string[]).toSorted()).toEqual(names);

    await here.addAccount({ name: "Alice" });
    await expect.poll(() => seen).toContainEqual({ type: "accounts" });
    expect(seen).toContainEqual({ type: "data", kind: "people" });
    await here.lock();
    await expect.poll(() => there.isOpen).toBe(false);
    await expect(there.accounts()).rejects.toMatchObject({ code: "Locked" });
    stop();
  });
});

describe("backups", () => {
  test("recreate the vault elsewhere, even if exported while locked", async () => {
    const vault = await newVault();
    const { id } = await vault.addAccount({ name: "Alice", words: PHRASE });
    await vault.write("contacts", ["Bob"]);
    await vault.lock();
    const file = await vault.backup();
    expect(new TextDecoder("latin1").decode(file)).toMatch(/^mobilecoin wallet backup 1\n/);

    const elsewhere = await openTab(memoryStore());
    await expect(elsewhere.restore(file, "wrong")).rejects.toMatchObject({ code: "WrongPassphrase" });
    expect(await elsewhere.exists()).toBe(false);
    await elsewhere.restore(file, PASSWORD);
    expect([await elsewhere.words(id, PASSWORD), await elsewhere.read("contacts")]).toEqual([
      PHRASE,
      ["Bob"],
    ]);
  });

  test("merge missing data into an unlocked vault", async () => {
    const other = await newVault();
    await other.addAccount({ name: "Alice", words: PHRASE });
    await other.addAccount({ name: "Old" });
    await other.write("contacts", ["Bob"]);
    await other.write("ideas", ["lunch"]);

    const vault = await newVault();
    await vault.addAccount({ name: "Mine", words: PHRASE });
    await vault.write("contacts", ["Carol"]);
    await vault.restore(await other.backup(), PASSWORD);
    expect((await vault.accounts()).map(({ name }) => name)).toEqual(["Mine", "Old"]);
    expect([await vault.read("contacts"), await vault.read("ideas")]).toEqual([["Carol"], ["lunch"]]);
  });

  test("never change the settings of an unlocked vault", async () => {
    const other = await newVault();
    await other.write("settings", '{"lock_after_minutes":0}');
    const vault = await newVault();
    await vault.restore(await other.backup(), PASSWORD);
    expect(await vault.read("settings")).toBeUndefined();
  });

  test("are rejected if invalid, corrupt, truncated or from a newer version", async () => {
    const vault = await newVault();
    const file = await vault.backup();
    await vault.erase();
    const errorOf = (bytes: Uint8Array) => vault.restore(bytes, PASSWORD).catch(({ code }) => code);
    expect(await errorOf(new TextEncoder().encode("no backup"))).toBe("InvalidBackup");
    expect(await errorOf(file.subarray(0, -1))).toBe("InvalidBackup");
    expect(await errorOf(file.with(100, file[100]! ^ 1))).toBe("InvalidBackup");
    expect(await errorOf(file.with(25, "2".charCodeAt(0)))).toBe("TooNew");
    expect(await vault.exists()).toBe(false);
  });
});

describe("browser storage failures", () => {
  test("reports corrupt data instead of treating it as missing, but allows overwriting user data", async () => {
    const store = memoryStore();
    const vault = await newVault(store);
    await vault.addAccount({ name: "Alice" });
    await vault.write("notes", ["lunch"]);
    for (const name of await store.names("")) {
      if (["keyring", "generation", "revision"].includes(name)) continue;
      await store.update(name, (bytes) => bytes!.with(40, bytes![40]! ^ 1));
    }
    for (let i = 0; i < 2; i++) {
      await expect(vault.accounts()).rejects.toMatchObject({ code: "Damaged" });
      await expect(vault.read("notes")).rejects.toMatchObject({ code: "Damaged" });
    }
    await vault.write("notes", ["dinner"]);
    expect(await vault.read("notes")).toEqual(["dinner"]);
    await store.update("keyring", () => new Uint8Array(0));
    await expect((await openTab(store)).unlock(PASSWORD)).rejects.toMatchObject({ code: "Damaged" });
  });

  test("reports full or unavailable storage", async () => {
    const store = memoryStore();
    const vault = await newVault(store);
    store.update = () => Promise.reject(new SdkError("StoreFull", "no more room", { retryable: true }));
    const writing = vault.write("notes", ["lunch"]);
    await expect(writing).rejects.toMatchObject({ name: "VaultError", code: "StorageFull", retryable: true });
    store.get = () =>
      Promise.reject(new SdkError("StoreUnavailable", "the browser lets this page store nothing"));
    await expect(vault.exists()).rejects.toMatchObject({ code: "StorageUnavailable" });
  });
});

describe("phrase parsing", () => {
  test("accepts any format and locates the mistake in an invalid phrase", async () => {
    const vault = await openTab(memoryStore());
    expect(await vault.wordList()).toHaveLength(2048);
    const read = (words: readonly string[]) => vault.readPhrase(words.join("\n"));
    expect(await read(WORDS.map((word, i) => `${i + 1}) ${word}`))).toEqual({ isValid: true, words: WORDS });
    expect((await vault.readPhrase("0f".repeat(32))).isValid).toBe(true);

    expect(await read(WORDS.with(4, `${WORDS[4]}x`))).toMatchObject({
      mistake: { type: "unknownWord", position: 5, near: [WORDS[4]] },
    });
    expect(await read(WORDS.slice(1))).toMatchObject({ mistake: { type: "length", count: 23 } });
    const swapped = WORDS.with(6, WORDS[7]!).with(7, WORDS[6]!);
    expect(await read(swapped)).toMatchObject({
      words: swapped,
      mistake: { type: "checksum", swapped: expect.arrayContaining([7]) },
    });
  });
});
