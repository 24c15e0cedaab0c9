import { bytesToHex, Hc128Rng, hexToBytes } from "@mobilecoin-ts/crypto";
import { ChaChaRng, seedFromU64 } from "@mobilecoin-ts/crypto/test-rng";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "./vector-sets.ts";

interface Row {
  name: string;
  algorithm: string;
  seed: string;
  seed_u64?: string;
  output: string;
}

function generatorOf(row: Row): { bytes(length: number): Uint8Array } {
  switch (row.algorithm) {
    case "hc128":
      return new Hc128Rng(hexToBytes(row.seed));
    case "chacha12":
      return new ChaChaRng(hexToBytes(row.seed), 12);
    case "chacha20":
      return new ChaChaRng(hexToBytes(row.seed), 20);
    default:
      throw new Error(`unknown algorithm ${row.algorithm}`);
  }
}

describe("rng", () => {
  for (const row of referenceVectors.rows<Row>("rng/streams.jsonl")) {
    test(row.name, () => {
      expect(bytesToHex(generatorOf(row).bytes(row.output.length / 2))).toBe(row.output);
      if (row.seed_u64 !== undefined) {
        expect(bytesToHex(seedFromU64(BigInt(row.seed_u64)))).toBe(row.seed);
      }
    });
  }
});
