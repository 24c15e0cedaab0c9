import { bytesToHex } from "@mobilecoin-ts/crypto";
import { expect, test } from "vitest";
import { valueGenerator } from "../packages/protocol/transaction/src/proofs/pedersen.ts";
import { describeBothSets } from "./vectors.ts";

interface GeneratorRow {
  readonly name: string;
  readonly token_id: string;
  readonly value_generator: string;
}

describeBothSets("amounts", (vectors) => {
  test.each(vectors.rows<GeneratorRow>("amounts/generators.jsonl"))("$name", (row) => {
    expect(bytesToHex(valueGenerator(BigInt(row.token_id)).encode())).toBe(row.value_generator);
  });
});
