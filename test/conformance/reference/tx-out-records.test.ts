import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { Scalar } from "@mobilecoin-ts/curve";
import {
  ENCRYPTED_FOG_HINT_LENGTH,
  recordOfTxOut,
  recoverTxOutFromRecord,
  type TxOut,
  txOutCodec,
  txOutRecordCodec,
} from "@mobilecoin-ts/transaction";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "../vector-sets.ts";
import { expectVerdict } from "./verdict.ts";

interface RecordRow {
  readonly name: string;
  readonly block_version: number;
  readonly tx_out: string;
  readonly global_index: string;
  readonly block_index: string;
  readonly timestamp: string;
  readonly tx_out_record: string;
  /** One bit of the output was changed before the owner read it. */
  readonly altered: boolean;
  readonly view_private_key: string;
  readonly recovered_tx_out: string | null;
  readonly error: string | null;
}

/** Builds the view server's record of an output. */
function recordOf(txOut: TxOut, row: RecordRow): Uint8Array {
  const place = {
    globalIndex: BigInt(row.global_index),
    blockIndex: BigInt(row.block_index),
    timestamp: BigInt(row.timestamp),
  };
  return txOutRecordCodec.encode(recordOfTxOut(txOut, place));
}

describe("reference: Fog records", () => {
  test.each(referenceVectors.rows<RecordRow>("tx_out_records/reference_records.jsonl"))("$name", (row) => {
    const record = txOutRecordCodec.decode(hexToBytes(row.tx_out_record));
    expect(bytesToHex(txOutRecordCodec.encode(record))).toBe(row.tx_out_record);
    const written = recordOf(txOutCodec.decode(hexToBytes(row.tx_out)), row);
    expect(bytesToHex(written) === row.tx_out_record).toBe(!row.altered);

    const viewPrivateKey = Scalar.fromBytes(hexToBytes(row.view_private_key));
    const recovered = expectVerdict({ errors: row.error === null ? null : [row.error] }, () =>
      recoverTxOutFromRecord(record, viewPrivateKey),
    );
    const txOut = recovered && { ...recovered, eFogHint: new Uint8Array(ENCRYPTED_FOG_HINT_LENGTH) };
    expect(txOut === undefined ? null : bytesToHex(txOutCodec.encode(txOut))).toBe(row.recovered_tx_out);
  });
});
