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
  await storeOrigin(records, "a", "r");
  expect(await records.get("keyless payment", "a")).toEqual(hexToBytes("0a0172"));
  expect(await findOrigin(records, "a")).toBe("r");
  expect(await findOrigin(records, "keyed")).toBeUndefined();
});

test("records that name a wallet object in field 2 are read", async () => {
  await records.update("keyless payment", "a", () => hexToBytes("0a0172120163"));
  await records.update("keyless request", "r", () => hexToBytes("0a080a01611201631801"));
  expect(await findOrigin(records, "a")).toBe("r");
  expect(await readEntries(records, "r")).toEqual([{ id: "a", isMarked: true, paidAt: 0n }]);
});

test("a list has a fixed stored format, and an empty one leaves no record", async () => {
  const entries = [{ id: "a", isMarked: true, paidAt: 5n }];
  expect(await updateEntries(records, "r", (current) => [...current, ...entries])).toEqual(entries);
  expect(await records.get("keyless request", "r")).toEqual(hexToBytes("0a070a016118012005"));
  expect(await readEntries(records, "r")).toEqual(entries);
  expect(await readEntries(records, "other")).toEqual([]);

  expect(await updateEntries(records, "r", () => [])).toEqual([]);
  expect(await records.get("keyless request", "r")).toBeUndefined();
});
