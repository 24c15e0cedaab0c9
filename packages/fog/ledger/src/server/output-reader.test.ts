import { concat } from "@mobilecoin-ts/crypto";
import { ledgerBlocks } from "@mobilecoin-ts/fog-blocks";
import { afterAll, describe, expect, test, vi } from "vitest";
import { OUTPUT_RECORD_LENGTH, packOutput } from "../calls/index.ts";
import { TestLedger } from "../testing/test-ledger.ts";
import { type OutputBatch, OutputReader } from "./output-reader.ts";

const HEIGHT = 180n;
const ledger = new TestLedger(Number(HEIGHT));
afterAll(() => ledger[Symbol.asyncDispose]());

const createPacking = () => ledgerBlocks({ ledger: ledger.store });
const createOrdinary = () => Object.assign(createPacking(), { txOutRange: undefined });

async function readAll(reader: OutputReader, start: bigint, batchSize: number): Promise<OutputBatch[]> {
  const batches: OutputBatch[] = [];
  for (let next = start; next < HEIGHT; next = batches.at(-1)!.blockCount)
    batches.push(...(await reader.read(next, HEIGHT, batchSize)));
  return batches;
}

function packBlocks(start: bigint, end: bigint): Uint8Array {
  const records: Uint8Array[] = [];
  for (let index = start; index < end; index++) {
    for (const txOut of ledger.store.encodedTxOutsOfBlock(index)) {
      records.push(new Uint8Array(OUTPUT_RECORD_LENGTH));
      packOutput(txOut, txOut.length, records.at(-1)!, 0);
    }
  }
  return concat(...records);
}

describe.for([
  ["ranges", createPacking],
  ["whole blocks", createOrdinary],
] as const)("a provider of %s", ([, createProvider]) => {
  test.for([
    { batchSize: 16, ends: [171n, 177n, 180n] },
    { batchSize: 15, ends: [170n, 175n, 180n] },
  ])("yields whole blocks until a batch has $batchSize outputs", async ({ batchSize, ends }) => {
    const expected = ends.map((blockCount, i) => ({
      records: packBlocks(ends[i - 1] ?? 165n, blockCount),
      blockCount,
      latestBlockVersion: 0,
    }));
    expect(await readAll(new OutputReader(createProvider()), 165n, batchSize)).toEqual(expected);
  });

  test("fails if it lacks a block below the height", async () => {
    const read = new OutputReader(createProvider()).read(HEIGHT, HEIGHT + 1n, 16);
    await expect(read).rejects.toThrow("the ledger lacks block 180");
  });
});

test("a long load reads about 512 outputs at a time", async () => {
  const batches = await readAll(new OutputReader(createPacking()), 0n, 16_384);
  expect(batches.map(({ blockCount }) => blockCount)).toEqual([171n, 180n]);
});

test("reads of whole blocks shrink after a failure, and then aim for 512 outputs", async () => {
  const provider = createOrdinary();
  const reads = vi.spyOn(provider, "blocks").mockRejectedValueOnce(new Error("the response is too large"));
  const reader = new OutputReader(provider);
  await expect(reader.read(0n, 8n, 16_384)).rejects.toThrow("too large");
  await readAll(reader, 0n, 16_384);
  expect(reads.mock.calls.map(([indices]) => indices.length)).toEqual([8, 2, 171, 7]);
});
