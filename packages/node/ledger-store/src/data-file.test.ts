import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { sampleChain } from "@mobilecoin-ts/ledger/testing";
import { afterEach, beforeEach, expect, test } from "vitest";
import { openEnvironment } from "./environment.ts";
import { LedgerStore } from "./ledger-store.ts";

let directory: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "ledger-data-file-"));
});

afterEach(() => rmSync(directory, { recursive: true, force: true }));

function setUint32(bytes: Uint8Array, offset: number, value: number): Uint8Array {
  const changed = bytes.slice();
  new DataView(changed.buffer).setUint32(offset, value, true);
  return changed;
}

test.each<[string, (good: Uint8Array) => Uint8Array, string]>([
  ["zeros", () => new Uint8Array(8192), "Corrupt"],
  ["a text file", () => new TextEncoder().encode("hello ".repeat(20_000)), "Corrupt"],
  ["a 100-byte file", (good) => good.slice(0, 100), "Corrupt"],
  ["a one-page file", (good) => good.slice(0, 4096), "Corrupt"],
  ["a two-page file", (good) => good.slice(0, 8192), "Corrupt"],
  ["a file with a page size of zero", (good) => setUint32(good, 48, 0), "Corrupt"],
  ["a file in LMDB format 1", () => setUint32(new Uint8Array(8192), 16, 0xbeefc0de), "VersionIncompatible"],
  ["a file in LMDB format 3", (good) => setUint32(good, 28, 3), "VersionIncompatible"],
])("rejects %s as a ledger", async (_name, change, code) => {
  const store = LedgerStore.open(directory, { create: true });
  for (const data of sampleChain({ blockCount: 3 })) store.appendBlock(data);
  await store.close();
  const file = join(directory, "data.mdb");
  const changed = change(Uint8Array.from(readFileSync(file)));
  writeFileSync(file, changed);
  for (const options of [{}, { readOnly: true }, { create: true }]) {
    expect(() => LedgerStore.open(directory, options)).toThrow(
      expect.objectContaining({ area: "store", code, data: expect.objectContaining({ file }) }),
    );
  }
  expect(Uint8Array.from(readFileSync(file))).toEqual(changed);
});

test("treats an empty data file as no ledger, and initializes it on request", async () => {
  writeFileSync(join(directory, "data.mdb"), "");
  for (const options of [{}, { readOnly: true }]) {
    expect(() => LedgerStore.open(directory, options)).toThrow(expect.objectContaining({ code: "NotFound" }));
  }
  await using store = LedgerStore.open(directory, { create: true });
  expect(store.blockCount()).toBe(0n);
});

test("reports the path of a directory that cannot be created or read", () => {
  const file = join(directory, "file");
  writeFileSync(file, "");
  expect(() => LedgerStore.open(file, { create: true })).toThrow(
    expect.objectContaining({ code: "IO", data: { folder: file } }),
  );
  mkdirSync(join(directory, "data.mdb"));
  expect(() => LedgerStore.open(directory)).toThrow(expect.objectContaining({ code: "IO" }));
  const nowhere = join(directory, "nowhere");
  expect(() => openEnvironment(nowhere, { readOnly: true, maxTables: 1, mark: "mine" })).toThrow(
    expect.objectContaining({ code: "IO", data: { folder: nowhere } }),
  );
});
