import { expect, test } from "vitest";
import { memoryStore } from "../store/memory-store.ts";
import { createKeyStore } from "./browser-key-store.ts";
import { HASH_COST, sealSecret } from "./keyring.ts";

const PHRASE = `${"abandon ".repeat(23)}art`;
const SHORT_PHRASE = `${"zoo ".repeat(11)}wrong`;
const PASSWORD = "caf\u00e9 au lait";

async function savePhrase(phrase = PHRASE) {
  const store = memoryStore();
  const keys = createKeyStore(store);
  await keys.save(phrase, PASSWORD);
  return { store, keys, record: (await store.get("keyring"))! };
}

test("only the current password loads a phrase, until it is deleted", async () => {
  const { keys } = await savePhrase();
  await keys.save(PHRASE, PASSWORD);
  expect([await keys.exists(), await keys.load(PASSWORD.normalize("NFD"))]).toEqual([true, PHRASE]);
  await expect(keys.changePassword("", "new password")).rejects.toMatchObject({ code: "WrongPassword" });
  await keys.changePassword(PASSWORD, "new password");
  await expect(keys.load(PASSWORD)).rejects.toMatchObject({ code: "WrongPassword" });
  expect(await keys.load("new password")).toBe(PHRASE);
  await keys.delete();
  expect([await keys.exists(), await keys.load(PASSWORD)]).toEqual([false, undefined]);
});

test("a record is random, and reveals neither the words nor their length", async () => {
  const { record } = await savePhrase();
  expect(new TextDecoder().decode(record)).not.toContain("abandon");
  expect((await savePhrase()).record).not.toEqual(record);
  expect([record.length, (await savePhrase(SHORT_PHRASE)).record.length]).toEqual([569, 569]);
});

test.each([PASSWORD, "another password"])("only one of two tabs saves its phrase (%s)", async (second) => {
  const store = memoryStore();
  const passwords = [PASSWORD, second];
  const phrases = [PHRASE, SHORT_PHRASE];
  const results = await Promise.allSettled(
    passwords.map((password, i) => createKeyStore(store).save(phrases[i]!, password)),
  );
  const winner = results.findIndex(({ status }) => status === "fulfilled");
  expect(results[1 - winner]).toMatchObject({ reason: { code: "RecoveryPhraseExists" } });
  expect(await createKeyStore(store).load(passwords[winner]!)).toBe(phrases[winner]);
});

test("a password change does not overwrite a phrase that another tab has restored", async () => {
  const [{ store, keys }, other] = await Promise.all([savePhrase(), savePhrase(SHORT_PHRASE)]);
  const change = keys.changePassword(PASSWORD, "new password");
  await store.update("keyring", () => other.record);
  await expect(change).rejects.toThrow("another tab");
  expect(await keys.load(PASSWORD)).toBe(SHORT_PHRASE);
});

test.each([
  ["StoreTooNew", Uint8Array.of(8, 2)],
  ["StoreDamaged", new Uint8Array(0)],
])("reports %s, and keeps the record", async (code, record) => {
  const store = memoryStore();
  await store.update("keyring", () => record);
  await expect(createKeyStore(store).load(PASSWORD)).rejects.toMatchObject({ code });
  await expect(createKeyStore(store).save(PHRASE, PASSWORD)).rejects.toMatchObject({ code });
  expect(await store.get("keyring")).toEqual(record);
});

test("stores nothing if an argument is invalid", async () => {
  const keys = createKeyStore(memoryStore());
  await expect(keys.save(PHRASE, "1234567")).rejects.toThrow("at least 8");
  for (const phrase of ["", "a\0", "a".repeat(513), "abandon ".repeat(24), "abandon ".repeat(23)])
    await expect(keys.save(phrase, PASSWORD)).rejects.toMatchObject({ code: "InvalidMnemonic" });
  await expect(keys.save(PHRASE.replace("art", "artt"), PASSWORD)).rejects.toThrow("word 24");
  for (const phrase of [`${PHRASE}\0`, PHRASE.padEnd(513)])
    await expect(keys.save(phrase, PASSWORD)).rejects.toThrow("invalid recovery phrase");
  // @ts-expect-error React Native's `generateMnemonic` returns a promise, which a caller can forget to await.
  await expect(keys.save(Promise.resolve(PHRASE), PASSWORD)).rejects.toThrow(TypeError);
  expect(await keys.exists()).toBe(false);
});

test("an invalid phrase that an earlier release saved still loads, and can get a new password", async () => {
  const store = memoryStore();
  const padded = new TextEncoder().encode("zoo".padEnd(512, "\0"));
  const record = await sealSecret(padded, PASSWORD, HASH_COST);
  await store.update("keyring", () => record);
  await createKeyStore(store).changePassword(PASSWORD, "new password");
  expect(await createKeyStore(store).load("new password")).toBe("zoo");
});
