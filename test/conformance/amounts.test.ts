import { bytesToHex } from "@mobilecoin-ts/crypto";
import { describe, expect, test } from "vitest";
import { valueGenerator } from "../../packages/protocol/transaction/src/proofs/pedersen.ts";
import { referenceVectors } from "./vector-sets.ts";

interface GeneratorRow {
  readonly name: string;
  readonly token_id: string;
  readonly value_generator: string;
}

describe("amounts", () => {
  test.each(referenceVectors.rows<GeneratorRow>("amounts/generators.jsonl"))("$name", (row) => {
    expect(bytesToHex(valueGenerator(BigInt(row.token_id)).encode())).toBe(row.value_generator);
  });
});
