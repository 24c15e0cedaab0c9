import { createHash } from "node:crypto";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { encodeArchiveBlock } from "@mobilecoin-ts/ledger";
import { open } from "lmdb";
import { afterAll, beforeAll, expect, test } from "vitest";
import { convertLedger } from "./convert-ledger.ts";
import { convertLedgerToReference } from "./convert-to-reference.ts";
import { readBlockCount } from "./count-keys.ts";
import { VERSION_KEY } from "./format-version.ts";
import { LedgerStore } from "./ledger-store.ts";
import { copyOriginLedger } from "./origin-ledger.ts";
import { metadataVersionCodec } from "./stored-records.ts";
import { LedgerTables, TABLE_NAMES, type TableName } from "./tables.ts";
import { createEraChain, writeLedger } from "./testing/era-chain.ts";
import { verifyLedger } from "./verify/verify-ledger.ts";

const directory = mkdtempSync(join(tmpdir(), "format-version-"));
const at = (name: string) => join(directory, name);
const chain = createEraChain(450);

beforeAll(async () => {
  for (const format of [1, 2] as const) {
    await writeLedger(at(`v${format}`), format, chain.slice(0, 170));
    await writeLedger(at(`v${format}`), 2, chain.slice(170));
  }
  await convertLedgerToReference(at("v1"), at("reference"));
});
afterAll(() => rmSync(directory, { recursive: true }));

const hash = (pieces: readonly Uint8Array[]) =>
  createHash("sha256").update(Buffer.concat(pieces)).digest("hex");
const hashFile = (name: string) => hash([readFileSync(at(`${name}/data.mdb`))]);
const readSize = (name: string) => statSync(at(`${name}/data.mdb`)).size;

async function describeTables(name: string) {
  const tables = new LedgerTables(at(name), true);
  const hashes = TABLE_NAMES.map(([table]) =>
    hash([...tables.entries(table)].flatMap(({ key, value }) => [key, value])),
  );
  const parts = tables.formatVersion === 2 ? tables.entryCount("metadataParts") : undefined;
  await tables.close();
  return { hashes, parts };
}

test.each([1, 2])(
  "a version %i ledger keeps its version as it grows, and returns every block byte for byte",
  async (format) => {
    await using store = LedgerStore.open(at(`v${format}`));
    expect(store.formatVersion).toBe(format);
    const stored = chain.map(({ block }) => encodeArchiveBlock(store.blockData(block.index)));
    expect(hash(stored)).toBe(hash(chain.map((data) => encodeArchiveBlock(data))));
  },
);

test("version 2 stores each quorum set and piece of evidence once, in a third of the reference's size", async () => {
  expect((await describeTables("v2")).parts).toBe(1 + 3 * 4);
  expect(readSize("v2")).toBeLessThan(readSize("reference") / 3);
});

test.each<TableName>([
  "blocks",
  "blockSignatures",
  "blockMetadata",
  "txOutByIndex",
  "blockNumberByTxOutIndex",
  "keyImagesByBlock",
  "merkleHashByRange",
])("appends fill the pages of %s", async (table) => {
  const root = open({ path: at("v2"), noSubdir: false, readOnly: true });
  const name = new Map(TABLE_NAMES).get(table)!;
  const database = root.openDB<Uint8Array, Uint8Array>({ name, keyEncoding: "binary", encoding: "binary" });
  // LMDB adds ten bytes to each entry.
  const used = [...database.getRange()].reduce(
    (sum, { key, value }) => sum + key.length + value.length + 10,
    0,
  );
  const stats = new Map(Object.entries(database.getStats()));
  await root.close();
  const finishedPages = Number(stats.get("treeLeafPageCount")) - 1;
  expect(used).toBeGreaterThan(0.85 * finishedPages * Number(stats.get("pageSize")));
});

test.each(["v1", "v2", "reference"])(
  "converts %s to version 2 with progress, and leaves the source unchanged",
  async (source) => {
    const before = hashFile(source);
    const shares: number[] = [];
    await convertLedger(at(source), at(`${source}-converted`), { onProgress: (share) => shares.push(share) });
    expect(await describeTables(`${source}-converted`)).toEqual(await describeTables("v2"));
    expect(hashFile(source)).toBe(before);
    expect([shares[0]! < 0.1, shares.at(-1)]).toEqual([true, 1]);
  },
);

test("both versions convert to the same file for the reference", async () => {
  await convertLedgerToReference(at("v2"), at("back"));
  expect(hashFile("back")).toBe(hashFile("reference"));
});

test.each(["v1", "v2", "reference"])(
  "a ledger that starts from a %s origin has version 2",
  async (origin) => {
    await copyOriginLedger(at(`from-${origin}`), at(origin));
    expect(await describeTables(`from-${origin}`)).toEqual(await describeTables("v2"));
  },
);

test("converts one snapshot of a ledger that is growing", async () => {
  await writeLedger(at("growing"), 1, chain.slice(0, 5));
  await using node = LedgerStore.open(at("growing"));
  const onProgress = () => node.appendBlock(chain[Number(node.blockCount())]!);
  await convertLedger(at("growing"), at("snapshot"), { onProgress });
  await using copy = LedgerStore.open(at("snapshot"));
  expect(await verifyLedger(copy)).toMatchObject({ blocks: 5 });
  expect(node.blockCount()).toBeGreaterThan(15n);
});

test("a held snapshot hides later blocks from lookups", async () => {
  await writeLedger(at("held"), 2, chain.slice(0, 2));
  await using node = LedgerStore.open(at("held"));
  const tables = new LedgerTables(at("held"), true);
  tables.holdSnapshot();
  node.appendBlock(chain[2]!);
  tables.renewSnapshot();
  expect(readBlockCount(tables)).toBe(2n);
  await tables.close();
});

test("an interrupted conversion leaves no blocks, and can be repeated", async () => {
  const stop = new AbortController();
  const onProgress = (share: number) => {
    if (share < 0.5) return;
    cpSync(at("stopped/unfinished/data.mdb"), at("killed/unfinished/data.mdb"));
    stop.abort(new Error("stop"));
  };
  await expect(convertLedger(at("v1"), at("stopped"), { signal: stop.signal, onProgress })).rejects.toThrow(
    "stop",
  );
  expect(readdirSync(at("stopped"))).toEqual(["writer.lock"]);
  {
    await using partial = LedgerStore.open(at("killed/unfinished"), { readOnly: true });
    expect(partial.blockCount()).toBe(0n);
  }
  expect(await convertLedger(at("v1"), at("killed"))).toBe(true);
  expect(await convertLedger(at("v1"), at("killed"))).toBe(false);
  expect(await describeTables("killed")).toEqual(await describeTables("v2"));
});

test("rejects a newer version without changing its file", async () => {
  const tables = new LedgerTables(at("v3"), false, { newFormat: 1 });
  const record = metadataVersionCodec.encode({ databaseFormatVersion: 3n, createdByCrateVersion: "" });
  tables.write(() => tables.put("metadata", VERSION_KEY, record));
  await tables.close();
  const before = hashFile("v3");
  expect(() => LedgerStore.open(at("v3"))).toThrow("version 3, but this release supports versions up to 2");
  expect(hashFile("v3")).toBe(before);
});
