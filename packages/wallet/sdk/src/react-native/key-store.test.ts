import { beforeEach, expect, test } from "vitest";
import { secureKeyStore } from "./key-store.ts";
import { MemoryKeychain } from "./testing/native-libraries.ts";

const ENTRY = "mobilecoin-ts.phrase.wallet";
let library: MemoryKeychain;

beforeEach(() => {
  library = new MemoryKeychain();
});

test("stores one phrase per name, on this device only", async () => {
  const keys = secureKeyStore({ library, requireAuthentication: true });
  expect(await keys.load()).toBeUndefined();
  await keys.save("first");
  await secureKeyStore({ library, name: "savings" }).save("second");
  expect(await keys.load()).toBe("first");
  expect(library.entries.get(ENTRY)?.options).toEqual({
    keychainService: "mobilecoin-ts.phrase",
    requireAuthentication: true,
    keychainAccessible: library.WHEN_UNLOCKED_THIS_DEVICE_ONLY,
  });
  await keys.delete();
  expect(await keys.load()).toBeUndefined();
  expect(await secureKeyStore({ library, name: "savings" }).load()).toBe("second");
});

test("never overwrites a phrase, even in concurrent calls", async () => {
  const saving = ["first", "second", "first"].map((phrase) => secureKeyStore({ library }).save(phrase));
  expect(await Promise.allSettled(saving)).toMatchObject([
    { status: "fulfilled" },
    { reason: { code: "RecoveryPhraseExists" } },
    { status: "fulfilled" },
  ]);
  expect(await secureKeyStore({ library }).load()).toBe("first");
});

test("does not report a locked keychain as empty", async () => {
  library.isLocked = true;
  await expect(secureKeyStore({ library }).load()).rejects.toMatchObject({
    code: "StoreUnavailable",
    retryable: true,
  });
});

test("does not report an invalidated phrase as absent", async () => {
  const keys = secureKeyStore({ library });
  await keys.save("first");
  library.entries.delete(ENTRY);
  await expect(keys.load()).rejects.toMatchObject({ code: "StoreDamaged" });
  await expect(keys.save("second")).rejects.toMatchObject({ code: "StoreDamaged" });
  await keys.delete();
  await keys.save("first");
  expect(await keys.load()).toBe("first");
});

test("reports a write that the keychain has dropped", async () => {
  library.setItemAsync = async () => {};
  await expect(secureKeyStore({ library }).save("first")).rejects.toThrow("cannot be read back");
});

test("has no insecure fallback if the library is not installed", async () => {
  await expect(secureKeyStore().save("first")).rejects.toThrow("expo-secure-store is not available");
});
