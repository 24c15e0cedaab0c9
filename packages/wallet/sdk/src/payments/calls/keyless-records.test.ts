import { hexToBytes } from "@mobilecoin-ts/crypto";
import { beforeEach, expect, test } from "vitest";
import { memoryStore } from "../../store/memory-store.ts";
import { SealedStore } from "../../store/sealed-store.ts";
import { findOrigin, readEntries, storeOrigin, updateEntries } from "./keyless-records.ts";

let records: SealedStore;

beforeEach(() => {
  records = new SealedStore({ store: memoryStore(), secret: new Uint8Array(32) });
});

test("an origin has a fixed stored format, and a keyed payment has none", async () => {
  const origin = { request: "r", caller: "c" };
  await storeOrigin(records, "a", origin);
  expect(await records.get("keyless payment", "a")).toEqual(hexToBytes("0a0172120163"));
  expect(await findOrigin(records, "a")).toEqual(origin);
  expect(await findOrigin(records, "keyed")).toBeUndefined();
});

test("a list has a fixed stored format, and an empty one leaves no record", async () => {
  const entries = [{ id: "a", caller: "c", isMarked: true }];
  expect(await updateEntries(records, "r", (current) => [...current, ...entries])).toEqual(entries);
  expect(await records.get("keyless request", "r")).toEqual(hexToBytes("0a080a01611201631801"));
  expect(await readEntries(records, "r")).toEqual(entries);
  expect(await readEntries(records, "other")).toEqual([]);

  expect(await updateEntries(records, "r", () => [])).toEqual([]);
  expect(await records.get("keyless request", "r")).toBeUndefined();
});
