import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { sampleChain } from "@mobilecoin-ts/ledger/testing";
import { afterEach, beforeEach, expect, test } from "vitest";
import { openEnvironment } from "./environment.ts";
import { LedgerStore } from "./ledger-store.ts";
import { TABLE_NAMES } from "./tables.ts";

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
  ["zeros", (good) => new Uint8Array(good.length), "Corrupt"],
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

/** Creates a ledger's first tables, and returns the data file before and after each commit. */
async function recordCreation(): Promise<Uint8Array[]> {
  const source = join(directory, "source");
  const root = openEnvironment(source, { readOnly: false, maxTables: 6, mark: "" });
  const read = () => Uint8Array.from(readFileSync(join(source, "data.mdb")));
  const files = [read()];
  for (const [, name] of TABLE_NAMES.slice(0, 6)) {
    root.openDB({ name });
    files.push(read());
  }
  await root.close();
  return files;
}

/** Returns the data file if a commit's meta page reached the disk, but none of its other pages. */
function interruptCommit(before: Uint8Array, after: Uint8Array): Uint8Array {
  const pageSize = new DataView(after.buffer).getUint32(48, true);
  const file = before.slice();
  for (const start of [0, pageSize]) file.set(after.subarray(start, start + pageSize / 2), start);
  return file;
}

async function expectUsableLedger(file: Uint8Array): Promise<void> {
  const ledger = mkdtempSync(join(directory, "ledger-"));
  writeFileSync(join(ledger, "data.mdb"), file);
  await using store = LedgerStore.open(ledger, { create: true });
  for (const data of sampleChain({ blockCount: 2 })) store.appendBlock(data);
  expect(store.blockCount()).toBe(2n);
}

test("creates a ledger again if a power cut interrupted the creation of its file", async () => {
  const [created] = await recordCreation();
  for (const file of [new Uint8Array(8192), new Uint8Array(12_288), created!.slice(0, 4096)])
    await expectUsableLedger(file);
});

test("any writer creates an unfinished file again, but a reader leaves it unchanged", async () => {
  const file = join(directory, "data.mdb");
  writeFileSync(file, new Uint8Array(8192));
  const open = (readOnly: boolean) => openEnvironment(directory, { readOnly, maxTables: 1, mark: "notes" });
  expect(() => open(true)).toThrow("its creation was interrupted");
  expect(readFileSync(file)).toHaveLength(8192);
  const writer = open(false);
  writer.openDB({ name: "notes" }).putSync(Uint8Array.of(1), Uint8Array.of(2));
  await writer.close();
  const reopened = open(false);
  expect(reopened.openDB({ name: "notes" }).doesExist(Uint8Array.of(1))).toBe(true);
  await reopened.close();
});

test("finishes a ledger if a power cut interrupted the creation of any table", async () => {
  const files = await recordCreation();
  for (let commit = 1; commit < files.length; commit++) {
    const file = interruptCommit(files[commit - 1]!, files[commit]!);
    // The restart changes the boot id, which the library stores in each meta page.
    const pageSize = new DataView(file.buffer).getUint32(48, true);
    await expectUsableLedger(setUint32(setUint32(file, 160, 1), pageSize + 160, 1));
  }
});

test("a reader says how to repair an interrupted commit, and a writer repairs it without a restart", async () => {
  const [, first, second] = await recordCreation();
  const file = interruptCommit(first!, second!);
  writeFileSync(join(directory, "data.mdb"), file);
  expect(() => LedgerStore.open(directory, { readOnly: true })).toThrow(
    "start the program that writes to it",
  );
  await expectUsableLedger(file);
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

test.skipIf(process.platform === "win32").for(["data.mdb", "unmounted.mdb"])(
  "creates no ledger in place of a link to %s",
  (target) => {
    symlinkSync(target, join(directory, "data.mdb"));
    for (const options of [{ create: true }, { readOnly: true }])
      expect(() => LedgerStore.open(directory, options)).toThrow(expect.objectContaining({ code: "IO" }));
    expect(readdirSync(directory)).toEqual(["data.mdb"]);
  },
);
