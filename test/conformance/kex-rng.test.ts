import { bytesToHex, hexToBytes, KexRng } from "@mobilecoin-ts/crypto";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "./vector-sets.ts";

interface Row {
  name: string;
  private_key: string;
  public_key: string;
  version: string;
  outputs: string[];
}

describe("kex_rng", () => {
  for (const row of referenceVectors.rows<Row>("kex_rng/outputs.jsonl")) {
    test(row.name, () => {
      const rng = KexRng.fromKeyExchange(
        Scalar.fromBytes(hexToBytes(row.private_key)),
        Point.decode(hexToBytes(row.public_key)),
        Number(row.version),
      );
      expect(row.outputs.map(() => bytesToHex(rng.next()))).toEqual(row.outputs);
      expect(rng.index).toBe(BigInt(row.outputs.length));
    });
  }
});
