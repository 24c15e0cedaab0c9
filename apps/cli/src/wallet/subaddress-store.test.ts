import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { SubaddressStore } from "./subaddress-store.ts";

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "subaddresses-"));
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

function createNext(notes: SubaddressStore, name: string | undefined): bigint {
  const index = notes.findUnused(0n);
  expect(notes.create(index, name)).toBe(true);
  return index;
}

test("creates subaddresses sequentially and stores their names", () => {
  const notes = new SubaddressStore(join(directory, "alice"));
  expect(notes.list()).toEqual([]);
  notes.note(2n);
  notes.note(5_000_000n);
  const indices = ["shop", undefined, "customer 17"].map((name) => createNext(notes, name));
  expect(indices).toEqual([1n, 3n, 4n]);
  expect(notes.create(4n, "market")).toBe(false);
  expect(notes.findUnused(4_999_999n)).toBe(5_000_001n);
  expect(new SubaddressStore(join(directory, "alice")).list()).toEqual([
    { index: 1n, name: "shop" },
    { index: 2n, name: undefined },
    { index: 3n, name: undefined },
    { index: 4n, name: "customer 17" },
    { index: 5_000_000n, name: undefined },
  ]);
  expect(["shop", "customer 17", "0", "77"].map((text) => notes.find(text))).toEqual([1n, 4n, 0n, 77n]);
});

test("rejects duplicate names, invalid names and reserved indices", () => {
  const notes = new SubaddressStore(directory);
  createNext(notes, "shop");
  for (const name of ["shop", "", "12", "a/b", " a", "a\nb", "x".repeat(65)]) {
    expect(() => createNext(notes, name)).toThrow(/already|not a valid/);
  }
  expect(notes.indices()).toEqual([1n]);
  expect(() => notes.find("market")).toThrow(
    expect.objectContaining({ advice: expect.stringContaining("shop") }),
  );
  expect(() => notes.find(`${2n ** 64n - 2n}`)).toThrow(/not a subaddress that can receive payments/);
});

test("does not reuse a subaddress whose file is corrupt", () => {
  const notes = new SubaddressStore(directory);
  writeFileSync(join(directory, "1.json"), "{");
  expect(createNext(notes, "shop")).toBe(2n);
  expect(notes.list()[0]).toEqual({ index: 1n, name: undefined });
});
