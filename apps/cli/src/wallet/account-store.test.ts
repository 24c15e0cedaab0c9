import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { expect, onTestFinished, test } from "vitest";
import { AccountStore } from "./account-store.ts";

test("only a created account is known to have no payments before its first block", async () => {
  const dataDir = mkdtempSync(join(tmpdir(), "accounts-"));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  const store = new AccountStore(dataDir, {
    chainId: "staging",
    suggestedFlags: "",
    devnet: undefined,
    readPassphrase: async () => "a passphrase",
  });
  const keyFile = { kind: "mnemonic", mnemonic: generateMnemonic(), accountIndex: 0 } as const;
  await store.add("created", keyFile, { firstBlock: 9n, isNew: true });
  store.addDevice("imported", { key: AccountKey.random().viewAccountKey(), deviceAccountIndex: 0 }, 9n);
  expect(store.wasCreatedSince("imported", 9n)).toBe(false);
  expect([9n, 10n].map((index) => store.wasCreatedSince("created", index))).toEqual([true, false]);
  store.lowerScanStart("created", 5n);
  expect(store.wasCreatedSince("created", 5n)).toBe(true);
});
