import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { expect, test } from "vitest";
import { memoryStore } from "../store/memory-store.ts";
import { SealedStore } from "../store/sealed-store.ts";
import { type DraftRecord, findDraft, listDraftKeys, updateDraft } from "./draft-records.ts";

const identity = { domain: "example.org", user: "alice" };
const ID = '["example.org","alice"] key';
const RECORD: DraftRecord = {
  draft: {
    key: "key",
    conversation: "room",
    to: "bob",
    toAddress: "address",
    amount: { value: 5n, tokenId: 1n },
    note: "cut \ud83d",
    request: { code: "code", name: "name" },
    isSilent: true,
    time: 1000,
  },
  revision: "ab",
};
/** The record as release 0.11 stores it. */
const STORED =
  "0a175b226578616d706c652e6f7267222c22616c696365225d12036b65791a0622726f6f6d22220522626f62222a0761646472657373" +
  "30053801420c22637574205c7564383364224a04636f646552046e616d65580160e8076a026162";

const openRecords = () => new SealedStore({ store: memoryStore(), secret: new Uint8Array(32) });

test("a draft keeps its released format", async () => {
  const records = openRecords();
  await updateDraft(records, identity, "key", () => RECORD);
  expect(bytesToHex((await records.get("chat draft", ID)) ?? new Uint8Array())).toBe(STORED);
});

test("a stored draft is found only by its own user and domain", async () => {
  const records = openRecords();
  await records.update("chat draft", ID, () => hexToBytes(STORED));
  expect(await findDraft(records, identity, "key")).toEqual(RECORD);
  expect(await listDraftKeys(records, identity)).toEqual(["key"]);
  for (const other of [{ user: "bob" }, { domain: "example.com" }]) {
    expect(await findDraft(records, { ...identity, ...other }, "key")).toBeUndefined();
    expect(await listDraftKeys(records, { ...identity, ...other })).toEqual([]);
  }
});
