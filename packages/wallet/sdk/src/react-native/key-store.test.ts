import { beforeEach, expect, test } from "vitest";
import { secureKeyStore } from "./key-store.ts";
import { MemoryKeychain } from "./testing/native-libraries.ts";

const ENTRY = "mobilecoin-ts.phrase.wallet";
const FIRST = `${"abandon ".repeat(23)}art`;
const SECOND = `${"zoo ".repeat(11)}wrong`;
let library: MemoryKeychain;

beforeEach(() => {
  library = new MemoryKeychain();
});

test("stores one phrase per name, on this device only", async () => {
  const keys = secureKeyStore({ library, requireAuthentication: true });
  expect(await keys.load()).toBeUndefined();
  await keys.save(FIRST);
  await secureKeyStore({ library, name: "savings" }).save(SECOND);
  expect(await keys.load()).toBe(FIRST);
  expect(library.entries.get(ENTRY)?.options).toEqual({
    keychainService: "mobilecoin-ts.phrase",
    requireAuthentication: true,
    keychainAccessible: library.WHEN_UNLOCKED_THIS_DEVICE_ONLY,
  });
  await keys.delete();
  expect(await keys.load()).toBeUndefined();
  expect(await secureKeyStore({ library, name: "savings" }).load()).toBe(SECOND);
});

test("never overwrites a phrase, even in concurrent calls", async () => {
  const saving = [FIRST, SECOND, FIRST].map((phrase) => secureKeyStore({ library }).save(phrase));
  expect(await Promise.allSettled(saving)).toMatchObject([
    { status: "fulfilled" },
    { reason: { code: "RecoveryPhraseExists" } },
    { status: "fulfilled" },
  ]);
  expect(await secureKeyStore({ library }).load()).toBe(FIRST);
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
  await keys.save(FIRST);
  library.entries.delete(ENTRY);
  await expect(keys.load()).rejects.toMatchObject({ code: "StoreDamaged" });
  await expect(keys.save(SECOND)).rejects.toMatchObject({ code: "StoreDamaged" });
  await keys.delete();
  await keys.save(FIRST);
  expect(await keys.load()).toBe(FIRST);
});

test("reports a write that the keychain has dropped", async () => {
  library.setItemAsync = async () => {};
  await expect(secureKeyStore({ library }).save(FIRST)).rejects.toThrow("cannot be read back");
});

test("has no insecure fallback if the library is not installed", async () => {
  await expect(secureKeyStore().save(FIRST)).rejects.toThrow("expo-secure-store is not available");
});

test("stores nothing if the phrase is invalid", async () => {
  const keys = secureKeyStore({ library });
  await expect(keys.save(FIRST.replace("art", "artt"))).rejects.toMatchObject({
    code: "InvalidMnemonic",
    message: expect.stringContaining("word 24"),
  });
  // @ts-expect-error `generateMnemonic` returns a promise, which a caller can forget to await.
  await expect(keys.save(Promise.resolve(FIRST))).rejects.toThrow(TypeError);
  expect(library.entries.size).toBe(0);
});
