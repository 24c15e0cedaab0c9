import { memoryStore } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { openTab } from "../../vault/testing/open-tab.ts";
import { importBackup } from "./import-backup.ts";

async function createVault(names: readonly string[]) {
  const vault = await openTab(memoryStore());
  await vault.create("password");
  for (const name of names) await vault.addAccount({ name });
  return vault;
}

test.each([
  [["Old"], "Savings", ["Main", "Savings"]],
  [["Old"], "", ["Main", "Old"]],
  [["Old", "Older"], "Savings", ["Main", "Old", "Older"]],
  [[], "Savings", ["Main"]],
])("imports the accounts %j with the name %j", async (imported, name, expected) => {
  const vault = await createVault(["Main"]);
  await importBackup(vault, await (await createVault(imported)).backup(), "password", name);
  expect((await vault.accounts()).map((account) => account.name)).toEqual(expected);
});

test("imports nothing under a name that is taken", async () => {
  const vault = await createVault(["Main"]);
  const file = await (await createVault(["Old"])).backup();
  await expect(importBackup(vault, file, "password", "main")).rejects.toMatchObject({ code: "NameTaken" });
  expect(await vault.accounts()).toHaveLength(1);
});
