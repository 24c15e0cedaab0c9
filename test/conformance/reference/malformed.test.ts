import { createHash } from "node:crypto";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "../vector-sets.ts";
import { runOperation } from "./operations.ts";
import type { VerdictRow } from "./verdict.ts";

/** A result of the reference's 8.0. Only an input that decodes, and then fails validation, has `errors`. */
interface MalformedRow extends VerdictRow {
  readonly name: string;
  readonly operation: string;
  readonly inputs: readonly string[];
  /** The hash of the operation's output, or null if the reference rejects the inputs. */
  readonly output_sha256: string | null;
}

type Difference = "only we accept" | "only 8.0 accepts" | "the outputs differ";

/** The known differences from 8.0, by row name. Removing one of them would change the enclaves' bundles. */
const DIFFERENCES: Readonly<Record<string, Difference>> = {
  // If a singular API message is repeated, we keep the last copy, as 7.0 does. 8.0 merges the copies.
  "api.MintTx 1 split in two": "the outputs differ",
  "api.MintTx 2 twice": "the outputs differ",
  "api.TxOut 2 then empty": "only 8.0 accepts",
  // 8.0 treats groups and oversized varints in API messages as it does in ledger records.
  "api.MintTx 1 nested groups": "only 8.0 accepts",
  "api.MintTx 1 group with another end tag": "only we accept",
  "api.MintTx 1 tag above 32 bits": "only we accept",
  "api.MintTx 1.1 value above 64 bits": "only we accept",
  "api.TxOut 2.1 length above 32 bits": "only we accept",
  // We read an empty memo as a missing one, as 7.0 does.
  "api.TxOut 5 empty": "only we accept",
  // We omit the contents of an empty IAS signature, and 8.0 writes them. No hash or signature covers these bytes.
  "BlockMetadata 1.3.1.1 empty": "the outputs differ",
  // Our host rejects these in `MintManager`. The enclave must accept them, because an active configuration can have them.
  "validate.MintConfigTx a repeated entry": "only we accept",
  "validate.MintConfigTx a repeated entry that is not adjacent": "only we accept",
};

function runRow({ operation, inputs }: MalformedRow) {
  const { output, errors } = runOperation(operation, inputs);
  return { hash: output === null ? null : createHash("sha256").update(output, "hex").digest("hex"), errors };
}

function findDifference(row: MalformedRow): Difference | undefined {
  const { hash } = runRow(row);
  if (hash === row.output_sha256) return undefined;
  if (hash === null) return "only 8.0 accepts";
  return row.output_sha256 === null ? "only we accept" : "the outputs differ";
}

describe("reference 8.0: malformed inputs", () => {
  describe.each([
    "malformed/points_and_signatures.jsonl",
    "malformed/messages.jsonl",
    "malformed/validation.jsonl",
  ])("%s", (path) => {
    test.each(referenceVectors.rows<MalformedRow>(path))("$name", (row) => {
      const { hash, errors } = runRow(row);
      expect(hash).toBe(row.output_sha256);
      // The last expected error can have further causes.
      if (row.errors !== null) expect(errors.slice(0, row.errors.length)).toEqual(row.errors);
    });
  });

  test("has the known differences", () => {
    const rows = referenceVectors.rows<MalformedRow>("malformed/differences.jsonl");
    expect(Object.fromEntries(rows.map((row) => [row.name, findDifference(row)]))).toEqual(DIFFERENCES);
  });
});
