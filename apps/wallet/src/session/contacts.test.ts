import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import { DuplicateContactError, openContacts } from "./contacts.ts";
import { memoryVault } from "./testing/memory-vault.ts";

const address = AccountKey.random().defaultSubaddress;

/** Returns a reader for which a code's first character determines the address hash. */
const reader = (onRead = async () => {}) => ({
  readCode: async (code: string) => {
    await onRead();
    return {
      kind: "publicAddress",
      address,
      addressHash: new Uint8Array(16).fill(code.charCodeAt(0)),
    } as const;
  },
  encodePrintable: async () => "code",
});

test("rejects an address that another tab has just saved", async () => {
  const vault = memoryVault();
  const [first, second] = [await openContacts(vault, reader), await openContacts(vault, reader)];
  await first.add({ name: "Alice", code: "a" });
  await expect(second.add({ name: "Ally", code: "a" })).rejects.toThrow(DuplicateContactError);
});

test("returns an address for every listed id if a contact is added in the meantime", async () => {
  const vault = memoryVault();
  const otherTab = await openContacts(vault, reader);
  await otherTab.add({ name: "Alice", code: "a" });
  const addBob = async () => {
    await otherTab.add({ name: "Bob", code: "b" });
    await contacts.refresh();
  };
  const contacts = await openContacts(vault, reader);
  expect([...(await contacts.addresses(reader(addBob))).values()]).toEqual([address]);
});
