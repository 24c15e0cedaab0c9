import { concat } from "@mobilecoin-ts/crypto";
import { getOutputsRequestCodec, getOutputsResponseCodec, OUTPUT_CODES } from "@mobilecoin-ts/fog";
import { MerkleTree } from "@mobilecoin-ts/ledger";
import { membershipProofCodec, txOutCodec, txOutMerkleLeaf } from "@mobilecoin-ts/transaction";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { MAX_OUTPUT_CAPACITY } from "../calls/index.ts";
import { LAYOUT_AT, OUTPUT_RECORD_LENGTH } from "../calls/output-record.ts";
import { randomTxOuts } from "../testing/random-tx-outs.ts";
import { packTxOuts, sampleTxOut } from "../testing/sample-tx-outs.ts";
import { OutputStore } from "./output-store.ts";

const encodeRequest = (indices: readonly bigint[]) =>
  getOutputsRequestCodec.encode({ indices, merkleRootBlock: 0n });
const request = (store: OutputStore, ...indices: bigint[]) =>
  getOutputsResponseCodec.decode(store.answer(encodeRequest(indices)));

function add(store: OutputStore, count: number) {
  const txOuts = Array.from({ length: count }, (_, i) => sampleTxOut(store.txOutCount + i));
  store.add({
    firstIndex: store.txOutCount,
    records: packTxOuts(txOuts),
    blockCount: 7n,
    latestBlockVersion: 3,
  });
  return txOuts;
}

test.for([
  { tiers: 1, capacity: 70, steps: [1] },
  { tiers: 2, capacity: 256, steps: [1, 2, 5, 8, 16, 31, 1] },
  { tiers: 3, capacity: 1100, steps: [511, 1, 1, 75] },
])(
  "returns the ledger's outputs and proofs while it grows, with $tiers tiers",
  ({ tiers, capacity, steps }) => {
    const store = new OutputStore(capacity, tiers);
    const tree = new MerkleTree();
    for (let step = 0; store.txOutCount < capacity; step++) {
      const count = Math.min(steps[step % steps.length] ?? 1, capacity - store.txOutCount);
      for (const txOut of add(store, count)) tree.push(txOutMerkleLeaf(txOut));
      const indices = Array.from({ length: store.txOutCount }, (_, i) => BigInt(i)).filter(
        (i) => i < 10n || i % 7n === 0n || i + 70n > tree.leafCount,
      );
      expect(request(store, ...indices)).toEqual({
        results: indices.map((index) => ({
          index,
          code: OUTPUT_CODES.exists,
          output: sampleTxOut(Number(index)),
          proof: tree.proof(index),
        })),
        blockCount: 7n,
        txOutCount: tree.leafCount,
        latestBlockVersion: 3,
        maxBlockVersion: 4,
      });
    }
  },
);

test("returns random outputs of every layout, however they are divided into calls", async () => {
  const batches = fc.array(fc.array(randomTxOuts, { maxLength: 40, size: "max" }), { maxLength: 6 });
  await fc.assert(
    fc.property(batches, fc.nat(6), (calls, loadedCalls) => {
      const txOuts = calls.flat();
      const store = new OutputStore(Math.max(txOuts.length, 1), 2);
      for (const [i, batch] of calls.entries()) {
        if (i === loadedCalls) store.finishLoading();
        const records = packTxOuts(batch);
        store.add({ firstIndex: store.txOutCount, records, blockCount: 7n, latestBlockVersion: 3 });
        // The host's buffer is reused after the call.
        records.fill(0xee);
      }
      const tree = MerkleTree.of(txOuts.map(txOutMerkleLeaf));
      expect(request(store, ...txOuts.map((_, i) => BigInt(i))).results).toEqual(
        txOuts.map((output, i) => ({
          index: BigInt(i),
          code: OUTPUT_CODES.exists,
          output,
          proof: tree.proof(BigInt(i)),
        })),
      );
    }),
    { seed: 1, numRuns: 8 },
  );
});

test("every index has a result of the same length, including those beyond the ledger", () => {
  const store = new OutputStore(100);
  expect(request(store, 0n).results).toMatchObject([{ code: OUTPUT_CODES.doesNotExist }]);
  add(store, 21);
  const absent = [
    21n,
    22n,
    99n,
    100n,
    2n ** 64n - 1n,
    ...Array.from({ length: 59 }, (_, bit) => (32n << BigInt(bit)) + 1n),
  ];
  const empty = {
    code: OUTPUT_CODES.doesNotExist,
    output: txOutCodec.defaultValue(),
    proof: membershipProofCodec.defaultValue(),
  };
  expect(request(store, ...absent).results).toEqual(absent.map((index) => ({ index, ...empty })));
  const lengths = [0n, 1n, 2n, 3n, 20n, ...absent].map(
    (index) => store.answer(encodeRequest([index])).length,
  );
  expect(new Set(lengths).size).toBe(1);
});

test("accepts unpacked indexes, and rejects malformed or too many", () => {
  const store = new OutputStore(10);
  add(store, 3);
  const unpacked = Uint8Array.of(0x09, 2, 0, 0, 0, 0, 0, 0, 0);
  expect(store.answer(unpacked)).toEqual(store.answer(encodeRequest([2n])));
  for (const bytes of [
    Uint8Array.of(0x0a, 1, 0),
    Uint8Array.of(0x08, 1),
    unpacked.subarray(0, 5),
    encodeRequest(Array(2001).fill(0n)),
  ]) {
    expect(() => store.answer(bytes)).toThrow("invalid request");
  }
});

test("stores every tile of a call that completes many", () => {
  const store = new OutputStore(5000, 2);
  const txOut = sampleTxOut(3);
  const records = concat(...Array<Uint8Array>(4999).fill(packTxOuts([txOut])));
  store.add({ firstIndex: 0, records, blockCount: 7n, latestBlockVersion: 3 });
  const tree = MerkleTree.of(Array<Uint8Array>(4999).fill(txOutMerkleLeaf(txOut)));
  expect(request(store, 4990n).results).toMatchObject([{ output: txOut, proof: tree.proof(4990n) }]);
});

test.each([0, MAX_OUTPUT_CAPACITY + 1])("rejects a capacity of %i", (capacity) => {
  expect(() => new OutputStore(capacity)).toThrow(`expected a capacity of 1 to ${MAX_OUTPUT_CAPACITY}`);
});

test("adds nothing from a call with a malformed record", () => {
  const store = new OutputStore(100);
  add(store, 5);
  const before = request(store, 4n, 5n);
  const records = packTxOuts(Array.from({ length: 12 }, (_, i) => sampleTxOut(i)));
  for (const malformed of [records.with(11 * OUTPUT_RECORD_LENGTH + LAYOUT_AT, 8), records.subarray(0, -1)]) {
    const outputs = { firstIndex: 5, records: malformed, blockCount: 8n, latestBlockVersion: 3 };
    expect(() => store.add(outputs)).toThrow(expect.objectContaining({ code: "InvalidState" }));
  }
  expect(request(store, 4n, 5n)).toEqual(before);
});

test("rejects a gap, and outputs beyond its capacity, without changing", () => {
  const store = new OutputStore(10);
  add(store, 9);
  const before = request(store, 8n);
  expect(() => add(store, 2)).toThrow("--oblivious-outputs is 10");
  expect(() =>
    store.add({ firstIndex: 10, records: packTxOuts([]), blockCount: 8n, latestBlockVersion: 3 }),
  ).toThrow("expected outputs from 9");
  expect(request(store, 8n)).toEqual(before);
});
