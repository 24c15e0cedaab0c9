import { blake2b256, concat, u64le } from "@mobilecoin-ts/crypto";
import { getOutputsResponseCodec, OUTPUT_CODES } from "@mobilecoin-ts/fog";
import { type MerkleNodes, proofOfMembership, treeHeight } from "@mobilecoin-ts/ledger";
import { expect, test } from "vitest";
import { MAX_OUTPUT_CAPACITY } from "../calls/index.ts";
import { packTxOuts, sampleTxOut } from "../testing/sample-tx-outs.ts";
import { ResultWriter } from "./output-results.ts";

const nodes: MerkleNodes = { get: (level, position) => blake2b256(`${level}/${position}`), set() {} };

test("encodes proofs at every tree height and varint length, up to the largest capacity", () => {
  const powers = Array.from({ length: treeHeight(BigInt(MAX_OUTPUT_CAPACITY)) }, (_, bit) => 2 ** bit);
  for (const count of [...powers.flatMap((power) => [power, power + 1]), MAX_OUTPUT_CAPACITY]) {
    const expected = [0, Math.floor(count / 3), count - 1].map((index) => ({
      index: BigInt(index),
      code: OUTPUT_CODES.exists,
      output: sampleTxOut(index),
      proof: proofOfMembership(nodes, BigInt(count), BigInt(index)),
    }));
    const writer = new ResultWriter(expected.length, count, treeHeight(BigInt(count)));
    for (const { index, output, proof } of expected) {
      const record = packTxOuts([output]);
      const hashes = concat(...proof.elements.map(({ hash }) => hash));
      writer.write({ requested: u64le(index), exists: -1, index: Number(index), record, hashes });
    }
    expect(getOutputsResponseCodec.decode(writer.bytes).results, `${count} outputs`).toEqual(expected);
  }
});
