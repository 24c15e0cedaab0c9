import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import { describe, expect, test } from "vitest";
import {
  GENERATORS_PER_PARTY,
  vectorGenerators,
} from "../../packages/protocol/transaction/src/proofs/bulletproof-generators.ts";
import type { RangeStatement } from "../../packages/protocol/transaction/src/proofs/range-equation.ts";
import { networkRangeParameters } from "../../packages/protocol/transaction/src/proofs/range-parameters.ts";
import { proveRangeStatement } from "../../packages/protocol/transaction/src/proofs/range-prove.ts";
import { verifyRangeStatements } from "../../packages/protocol/transaction/src/proofs/range-verify.ts";
import { referenceVectors } from "./vector-sets.ts";

interface GeneratorRow {
  readonly name: string;
  readonly bits: number;
  readonly parties: number;
  readonly flat_index: number;
  readonly g: string;
  readonly h: string;
}

interface RangeProofRow {
  readonly name: string;
  readonly transcript_label: string;
  readonly bits: number;
  readonly commitments: readonly string[];
  readonly proof: string;
  readonly value_generator: string;
  readonly blinding_generator: string;
  readonly valid: boolean;
}

function statementOf(row: RangeProofRow): RangeStatement {
  return {
    parameters: {
      label: row.transcript_label,
      bits: row.bits,
      valueBase: Point.decode(hexToBytes(row.value_generator)),
      blindingBase: Point.decode(hexToBytes(row.blinding_generator)),
    },
    commitments: row.commitments.map(hexToBytes),
    proof: hexToBytes(row.proof),
  };
}

describe("bulletproofs", () => {
  test.each(referenceVectors.rows<GeneratorRow>("bulletproofs/generators.jsonl"))(
    "generator $name",
    (row) => {
      const at = Math.floor(row.flat_index / row.bits) * GENERATORS_PER_PARTY + (row.flat_index % row.bits);
      expect(bytesToHex(vectorGenerators("G", row.parties)[at]!.encode())).toBe(row.g);
      expect(bytesToHex(vectorGenerators("H", row.parties)[at]!.encode())).toBe(row.h);
    },
  );

  const rows = referenceVectors.rows<RangeProofRow>("bulletproofs/range_proofs.jsonl");

  test.each(rows)("range proof $name", (row) => {
    expect(verifyRangeStatements([statementOf(row)]).length === 0).toBe(row.valid);
  });

  test("batch verification identifies the invalid range proofs", () => {
    const failures = verifyRangeStatements(rows.map(statementOf));
    expect(failures.map(({ index }) => rows[index]!.name)).toEqual(
      rows.filter((row) => !row.valid).map((row) => row.name),
    );
  });
});

// The reference's vectors have only 64-bit proofs with the network's transcript label.
test.each([8, 16, 32])("a %i-bit range proof verifies only in full and with its own label", (bits) => {
  const parameters = { ...networkRangeParameters(0n), bits };
  const largest = (1n << BigInt(bits)) - 1n;
  const statement = { parameters, ...proveRangeStatement(parameters, [largest], [Scalar.ONE]) };
  const failures = verifyRangeStatements([
    statement,
    { ...statement, parameters: { ...parameters, label: "other" } },
    { ...statement, proof: statement.proof.slice(0, -1) },
    { ...statement, proof: new Uint8Array(0) },
  ]);
  expect(failures.map(({ index }) => index)).toEqual([1, 2, 3]);
});
