import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { formatViewKeys, memoryStore } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { openTab } from "../testing/open-tab.ts";
import type { NewAccount } from "../vault.ts";

const keys = AccountKey.random();
const viewKeys = (spendPublic: Uint8Array) =>
  formatViewKeys({ viewPrivate: keys.viewPrivateKey.toBytes(), spendPublic });
const secrets = (index: number) => JSON.stringify({ mnemonic: generateMnemonic(), account_index: index });
const validViewKeys = viewKeys(keys.defaultSubaddress.spendPublicKey);

test.each<[string, Omit<NewAccount, "name">, string]>([
  ["spending keys as view-only", { words: secrets(0), isViewOnly: true }, "InvalidPhrase"],
  ["another account index", { words: secrets(1) }, "UnsupportedAccountIndex"],
  [
    "view keys of another account index",
    { words: JSON.stringify({ ...JSON.parse(validViewKeys), account_index: 1 }) },
    "UnsupportedAccountIndex",
  ],
  ["view keys that cannot be opened", { words: viewKeys(new Uint8Array(32).fill(255)) }, "InvalidPhrase"],
])("does not store %s", async (_, account, code) => {
  const vault = await openTab(memoryStore());
  await vault.create("password");
  await expect(vault.addAccount({ name: "New", ...account })).rejects.toMatchObject({ code });
  expect(await vault.accounts()).toEqual([]);
  await vault.addAccount({ name: "Valid", words: validViewKeys, isViewOnly: true });
});

test("imports the accounts and intact data of a backup with a damaged record", async () => {
  const store = memoryStore();
  const [damaged, fresh] = [await openTab(store), await openTab(memoryStore())];
  await damaged.create("password");
  await damaged.addAccount({ name: "Main" });
  await damaged.write("intact", 1);
  const intact = await store.names("");
  await damaged.write("damaged", 2);
  for (const name of await store.names("")) {
    if (!intact.includes(name)) await store.update(name, (bytes) => bytes?.slice(0, -1));
  }
  await fresh.create("other");
  await fresh.restore(await damaged.backup(), "password");
  expect(await fresh.accounts()).toHaveLength(1);
  expect(await fresh.read("intact")).toBe(1);
});

test("rejects a name that looks like another account's", async () => {
  const vault = await openTab(memoryStore());
  await vault.create("password");
  const savings = await vault.addAccount({ name: "My savings" });
  const main = await vault.addAccount({ name: "Main" });
  for (const name of ["My savings", " my  SAVINGS ", "My sav\u200dings", "Ｍy\u00a0savings"]) {
    await expect(vault.addAccount({ name })).rejects.toMatchObject({ code: "NameTaken" });
    await expect(vault.renameAccount(main.id, name)).rejects.toMatchObject({ code: "NameTaken" });
  }
  await vault.renameAccount(savings.id, "My Savings");
  expect((await vault.accounts()).map(({ name }) => name)).toEqual(["My Savings", "Main"]);
});

test("numbers the repeated names of a merged backup", async () => {
  const here = await openTab(memoryStore());
  const there = await openTab(memoryStore());
  for (const vault of [here, there]) {
    await vault.create("password");
    await vault.addAccount({ name: "Main" });
  }
  await there.addAccount({ name: "Main (2)" });
  await here.restore(await there.backup(), "password");
  expect((await here.accounts()).map(({ name }) => name)).toEqual(["Main", "Main (3)", "Main (2)"]);
});
