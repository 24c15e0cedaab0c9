import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { bytesToHex, concat, Hc128Rng } from "@mobilecoin-ts/crypto";
import { blockSignatureCodec } from "@mobilecoin-ts/ledger";
import { sampleChain } from "@mobilecoin-ts/ledger/testing";
import { afterAll, describe, expect, test } from "vitest";
import { prepareBlock } from "./append/prepared-block.ts";
import { BLOCK_COUNT_KEY, TX_OUT_COUNT_KEY } from "./count-keys.ts";
import type { FormatVersion } from "./format-version.ts";
import { LedgerStore } from "./ledger-store.ts";
import type { TxOutFormat } from "./range-reader.ts";
import { keyImageListCodec, txOutsByBlockCodec } from "./stored-records.ts";
import { integerKey, LedgerTables, type TableName } from "./tables.ts";
import { copyUsualKeyImages } from "./usual-encodings.ts";

const root = mkdtempSync(join(tmpdir(), "ledger-ranges-"));
afterAll(() => rmSync(root, { recursive: true, force: true }));

const random = new Hc128Rng(new Uint8Array(32).fill(3));
const below = (limit: number) => random.bytes(1)[0]! % limit;
const range = (start: number, end: number) => Array.from({ length: end - start }, (_, i) => start + i);

type Rows = readonly (Uint8Array | undefined)[];

/** Returns a ledger that has only the given rows, whose keys are their positions. */
async function openWithRows(rows: Partial<Record<TableName, Rows>>, newFormat: FormatVersion = 2) {
  const directory = mkdtempSync(join(root, "rows-"));
  const tables = new LedgerTables(directory, false, { newFormat });
  const blockCount = (rows.keyImagesByBlock ?? rows.blockSignatures ?? rows.txOutsByBlock)!.length;
  tables.write(() => {
    for (const [name, values] of Object.entries(rows) as [TableName, Rows][])
      for (const [i, row] of values.entries()) if (row) tables.put(name, integerKey(BigInt(i)), row);
    tables.put("counts", BLOCK_COUNT_KEY, integerKey(BigInt(blockCount)));
    tables.put("txOutCounts", TX_OUT_COUNT_KEY, integerKey(BigInt(rows.txOutByIndex?.length ?? 0)));
  });
  await tables.close();
  return LedgerStore.open(directory, { readOnly: true });
}

/** Returns copies of a row with each byte changed, with each shorter length, and with further fields. */
function vary(row: Uint8Array): Uint8Array[] {
  return [
    ...range(0, row.length).flatMap((at) => [
      ...[0x01, 0x08, 0x80].map((bit) => row.with(at, row[at]! ^ bit)),
      row.slice(0, at),
    ]),
    concat(row, Uint8Array.of(0x18, 5)),
    concat(row, Uint8Array.of(0x20, 5)),
    concat(Uint8Array.of(0x20, 5), row),
    concat(row, row),
  ];
}

function attempt(read: () => unknown): unknown {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return { ...error, message: error.message };
  }
}

describe("key images", () => {
  const encodeList = (length: number) =>
    keyImageListCodec.encode({ keyImages: Array.from({ length }, () => random.bytes(32)) });

  function expectSame(store: LedgerStore, start: number, end: number): void {
    const actual = attempt(() => {
      const { keyImages, ends } = store.ranges.readKeyImages(start, end);
      return { keyImages: bytesToHex(keyImages), ends: [...ends] };
    });
    const expected = attempt(() => {
      const blocks = range(start, end).map((index) => store.keyImagesOfBlock(BigInt(index)));
      const ends = blocks.map((_, i) => blocks.slice(0, i + 1).flat().length);
      return { keyImages: blocks.flat().map(bytesToHex).join(""), ends };
    });
    expect(actual).toEqual(expected);
  }

  test.for([1, 2] as const)("a range equals its blocks in format %i", async (format) => {
    const rows = range(0, 300).map((): Uint8Array => {
      const list = encodeList(below(8) === 0 ? below(40) : below(3));
      // An empty entry is a key image of zeros, so it needs more space than its encoding.
      const extra = [[], [], [0x10, 1], range(0, below(30)).flatMap(() => [0x0a, 0])][below(4)]!;
      return concat(list, Uint8Array.from(extra));
    });
    // This row is larger than the library's shared buffer.
    rows[200] = encodeList(2_500);
    await using store = await openWithRows({ keyImagesByBlock: rows }, format);
    expectSame(store, 0, 300);
    for (let start = 0; start < 290; start++) expectSame(store, start, start + below(4));
  });

  test("a changed or missing row has the codec's result or error", async () => {
    const rows = [encodeList(2), ...vary(encodeList(2)), undefined];
    await using store = await openWithRows({ keyImagesByBlock: rows });
    for (const index of rows.keys()) expectSame(store, index, index + 1);
  });

  test("the usual encoding needs no codec", () => {
    expect(copyUsualKeyImages(encodeList(3), 72, new Uint8Array(80), 8)).toBe(72);
  });
});

describe("signing times", () => {
  const encodeSignature = (signedAt: bigint) =>
    blockSignatureCodec.encode({ signature: random.bytes(64), signer: random.bytes(32), signedAt });

  test("a time of up to 49 bits is read, and any other is left to the codec", async () => {
    const times = range(0, 65).flatMap((bits) => [2n ** BigInt(bits) - 1n, 2n ** BigInt(bits) / 2n]);
    await using store = await openWithRows({ blockSignatures: [...times.map(encodeSignature), undefined] });
    const expected = times.map((time) => (time < 2n ** 49n ? Number(time) : 0));
    expect([...store.ranges.readUsualTimes(3, times.length + 2)]).toEqual([...expected.slice(3), 0, 0]);
  });

  test("a changed row has the codec's time, or is left to the codec", async () => {
    const rows = [1_600_000_000n, 2n ** 21n].flatMap((time) => vary(encodeSignature(time)));
    await using store = await openWithRows({ blockSignatures: rows });
    const read = [...store.ranges.readUsualTimes(0, rows.length).entries()].filter(([, time]) => time !== 0);
    expect(read.length).toBeGreaterThan(500);
    expect(read).toEqual(read.map(([index]) => [index, Number(store.blockSignedAt(BigInt(index)))]));
  });
});

/** Stores an output's length and its first bytes. */
const FORMAT: TxOutFormat = {
  recordLength: 41,
  pack(encoded, length, records, at) {
    records[at] = length;
    records.set(encoded.subarray(0, Math.min(length, 40)), at + 1);
  },
};

function packBlocks(store: LedgerStore, start: number, end: number): Uint8Array {
  const txOuts = range(start, end).flatMap((index) => store.encodedTxOutsOfBlock(BigInt(index)));
  const records = new Uint8Array(txOuts.length * FORMAT.recordLength);
  for (const [i, txOut] of txOuts.entries())
    FORMAT.pack(txOut, txOut.length, records, i * FORMAT.recordLength);
  return records;
}

describe("outputs", () => {
  const sizes = range(0, 80).map(() => (below(10) === 0 ? below(30) : below(4)));
  const countBefore = (index: number) => sizes.slice(0, index).reduce((sum, size) => sum + size, 0);
  const encodeBlock = (first: number, count: number) =>
    txOutsByBlockCodec.encode({ firstTxOutIndex: BigInt(first), txOutCount: BigInt(count) });
  const txOutsByBlock = sizes.map((size, i) => encodeBlock(countBefore(i), size));
  const txOutByIndex: Rows = range(0, countBefore(80)).map(() => random.bytes(1 + below(60)));

  test.for([1, 2] as const)(
    "a range ends with the block that reaches the target, in format %i",
    async (format) => {
      await using store = await openWithRows({ txOutsByBlock, txOutByIndex }, format);
      for (let start = 0; start < 80; start++) {
        const end = start + 1 + below(30);
        const target = 1 + below(30);
        let endBlock = start + 1;
        while (endBlock < Math.min(end, 80) && countBefore(endBlock) - countBefore(start) < target)
          endBlock++;
        const records = packBlocks(store, start, endBlock);
        expect(store.ranges.readTxOuts(start, end, target, FORMAT)).toEqual({ records, endBlock });
      }
    },
  );

  test("a missing output has the error of an ordinary read", async () => {
    await using store = await openWithRows({ txOutsByBlock, txOutByIndex: txOutByIndex.with(9, undefined) });
    const error = attempt(() => store.ranges.readTxOuts(0, 80, 1000, FORMAT));
    expect(error).toMatchObject({ code: "NotFound" });
    expect(error).toEqual(attempt(() => packBlocks(store, 0, 80)));
  });

  test.for([0, txOutByIndex.length + 1])("a last block that ends at output %i is corrupt", async (end) => {
    const damaged = txOutsByBlock.with(79, encodeBlock(0, end));
    await using store = await openWithRows({ txOutsByBlock: damaged, txOutByIndex });
    expect(attempt(() => store.ranges.readTxOuts(79, 80, 1, FORMAT))).toMatchObject({ code: "Corrupt" });
  });
});

test("ranges end before deferred blocks", async () => {
  const chain = sampleChain({ blockCount: 6 });
  await using store = LedgerStore.open(mkdtempSync(join(root, "deferred-")), { create: true });
  for (const data of chain.slice(0, 3)) store.appendBlock(data);
  await store.appendPrepared(chain.slice(3).map(prepareBlock), () => {}, undefined, true);
  expect(store.deferred.count()).toBe(3n);

  const { ranges } = store;
  const keyImages = concat(...chain.slice(1, 3).flatMap(({ contents }) => contents.keyImages));
  expect(ranges.readKeyImages(1, 6)).toEqual({ keyImages, ends: Uint32Array.of(1, 2) });
  expect([...ranges.readUsualTimes(1, 6)]).toEqual([1, 2, 0, 0, 0]);
  expect(ranges.readTxOuts(1, 6, 100, FORMAT)).toEqual({ records: packBlocks(store, 1, 3), endBlock: 3 });
  for (const start of [3, 4, 2 ** 64]) {
    expect(ranges.readKeyImages(start, start + 2).ends).toHaveLength(0);
    expect(ranges.readTxOuts(start, start + 2, 100, FORMAT)).toEqual({
      records: new Uint8Array(0),
      endBlock: start,
    });
  }
});
