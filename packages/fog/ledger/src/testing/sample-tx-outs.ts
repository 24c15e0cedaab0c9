import {
  ENCRYPTED_FOG_HINT_LENGTH,
  ENCRYPTED_MEMO_LENGTH,
  type TxOut,
  txOutCodec,
} from "@mobilecoin-ts/transaction";
import {
  HAS_AMOUNT_V2,
  HAS_MEMO,
  HAS_TOKEN_ID,
  OUTPUT_RECORD_LENGTH,
  packOutput,
} from "../calls/output-record.ts";

const ERAS = [0, HAS_MEMO, HAS_MEMO | HAS_TOKEN_ID, HAS_MEMO | HAS_TOKEN_ID | HAS_AMOUNT_V2];

/**
 * Returns an output that is derived from its index.
 * By default, consecutive ones have the layouts of block versions 0 to 3.
 */
export function sampleTxOut(index: number, layout: number = ERAS[index % ERAS.length]!): TxOut {
  const fill = (length: number, salt: number) =>
    Uint8Array.from({ length }, (_, i) => (index >> (8 * (i % 3))) + salt * i);
  return {
    maskedAmount: {
      version: layout & HAS_AMOUNT_V2 ? 2 : 1,
      commitment: fill(32, 1),
      maskedValue: BigInt.asUintN(64, BigInt(index) * 0x9e3779b97f4a7c15n),
      maskedTokenId: fill(layout & HAS_TOKEN_ID ? 8 : 0, 2),
    },
    targetKey: fill(32, 3),
    publicKey: fill(32, 4),
    eFogHint: fill(ENCRYPTED_FOG_HINT_LENGTH, 5),
    eMemo: layout & HAS_MEMO ? fill(ENCRYPTED_MEMO_LENGTH, 6) : undefined,
  };
}

/** Returns the concatenated records of outputs. */
export function packTxOuts(txOuts: readonly TxOut[]): Uint8Array {
  const records = new Uint8Array(txOuts.length * OUTPUT_RECORD_LENGTH);
  for (const [i, txOut] of txOuts.entries()) {
    const encoded = txOutCodec.encode(txOut);
    packOutput(encoded, encoded.length, records, i * OUTPUT_RECORD_LENGTH);
  }
  return records;
}
