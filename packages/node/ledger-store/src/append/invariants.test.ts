import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Block, blockCodec } from "@mobilecoin-ts/ledger";
import { sampleChain } from "@mobilecoin-ts/ledger/testing";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { LedgerStore } from "../ledger-store.ts";
import { txOutsByBlockCodec } from "../stored-records.ts";
import { integerKey, LedgerTables, type TableName } from "../tables.ts";
import { blockRowsCodec, prepareBlock } from "./prepared-block.ts";

const chain = sampleChain({ blockCount: 4, outputsPerBlock: 2 });
const { put } = LedgerTables.prototype;

let directory: string;
let store: LedgerStore;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "ledger-invariants-"));
  store = LedgerStore.open(directory, { create: true });
  store.appendBlock(chain[0]!);
});

afterEach(async () => {
  vi.restoreAllMocks();
  await store.close();
  rmSync(directory, { recursive: true, force: true });
});

type Bug = (value: Uint8Array) => Uint8Array | undefined;

/** Alters each row that is written to a table, or drops it if `bug` returns undefined. */
function plantBug(table: TableName, bug: Bug) {
  return vi.spyOn(LedgerTables.prototype, "put").mockImplementation(function (
    this: LedgerTables,
    name,
    key,
    value,
  ) {
    const written = name === table ? bug(value) : value;
    if (written !== undefined) put.call(this, name, key, written);
  });
}

const changeHeader =
  (change: Partial<Block>): Bug =>
  (value) =>
    blockCodec.encode({ ...blockCodec.decode(value), ...change });
const append = (isDeferred = false) =>
  store.appendPrepared(chain.slice(1).map(prepareBlock), () => {}, undefined, isDeferred);
const otherId = new Uint8Array(32).fill(7);

test.each<[string, TableName, Bug]>([
  ["each appended block has a header", "blocks", () => undefined],
  ["links to its parent", "blocks", changeHeader({ parentId: otherId })],
  ["is the one that was checked", "blocks", changeHeader({ id: otherId })],
  ["the block count ends", "counts", () => undefined],
  [
    "the last block ends",
    "txOutsByBlock",
    () => txOutsByBlockCodec.encode({ firstTxOutIndex: 0n, txOutCount: 2n }),
  ],
  ["the output count ends", "txOutCounts", () => integerKey(7n)],
])("a range stores nothing if a bug violates the rule: %s", async (rule, table, bug) => {
  const planted = plantBug(table, bug);
  await expect(append()).rejects.toThrow(rule);
  expect([store.blockCount(), store.txOutCount()]).toEqual([1n, 2n]);
  planted.mockRestore();
  await append();
  expect(store.blockCount()).toBe(4n);
});

test("a deferred range stores nothing if its count is not written", async () => {
  plantBug("counts", () => undefined);
  await expect(append(true)).rejects.toThrow("the block count ends");
  expect(store.deferred.storedCount()).toBe(1n);
});

test("a block is not stored if its preparation has lost a Merkle leaf", async () => {
  const prepared = prepareBlock(chain[1]!);
  const rows = blockRowsCodec.decode(prepared.rows);
  const faulty = {
    ...prepared,
    rows: blockRowsCodec.encode({ ...rows, merkleLeaves: rows.merkleLeaves.slice(1) }),
  };
  await expect(store.appendPrepared([faulty], () => {})).rejects.toThrow("one Merkle leaf");
  expect(store.blockCount()).toBe(1n);
});

test("a range is not stored if its indices change after they were checked", async () => {
  const prepared = { ...prepareBlock(chain[1]!) };
  plantBug("keyImagesByBlock", (value) => {
    prepared.index += 1n;
    return value;
  });
  await expect(store.appendPrepared([prepared], () => {})).rejects.toThrow("block indices are contiguous");
});

test("deferred blocks stay hidden if the cached block count is wrong", async () => {
  await append(true);
  const stale = vi.spyOn(store, "blockCount").mockReturnValue(2n);
  await expect(store.deferred.publish()).rejects.toThrow("blocks become visible in order");
  stale.mockRestore();
  expect(store.blockCount()).toBe(1n);
});

test("deferred blocks stay hidden if some of them are no longer stored", async () => {
  await append(true);
  const onIndexing = (share: number) => {
    if (share === 1) vi.spyOn(store.deferred, "storedCount").mockReturnValue(3n);
  };
  await expect(store.deferred.publish({ onIndexing })).rejects.toThrow("only stored blocks become visible");
  expect(store.blockCount()).toBe(1n);
});

test("a damaged header is reported as corruption, and not as a bug", async () => {
  await store.close();
  const tables = new LedgerTables(directory, false, {});
  tables.write(() => tables.put("blocks", integerKey(0n), blockCodec.encode(chain[1]!.block)));
  await tables.close();
  store = LedgerStore.open(directory);
  expect(() => store.appendBlock(chain[2]!)).toThrow(expect.objectContaining({ code: "Corrupt" }));
});
