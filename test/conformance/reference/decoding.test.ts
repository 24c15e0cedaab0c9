import { decodeAccountKey, encodeAccountKey, publicAddressCodec } from "@mobilecoin-ts/account";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { blockMetadataCodec } from "@mobilecoin-ts/ledger";
import {
  mintConfigTxCodec,
  mintTxCodec,
  txOutCodec,
  txOutGiftCodeCodec,
  txSummaryCodec,
} from "@mobilecoin-ts/transaction";
import { type Codec, WireError } from "@mobilecoin-ts/wire";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "../vector-sets.ts";

interface DecodingRow {
  readonly name: string;
  readonly message: string;
  readonly bytes: string;
  readonly decodes: boolean;
  readonly encoded_again: string | null;
}

const again =
  <T>({ decode, encode }: Pick<Codec<T>, "decode" | "encode">) =>
  (bytes: Uint8Array): Uint8Array =>
    encode(decode(bytes));

/** Decodes and re-encodes a message in the ledger format. */
const REWRITE: Readonly<Record<string, (bytes: Uint8Array) => Uint8Array>> = {
  TxOut: again(txOutCodec),
  MintTx: again(mintTxCodec),
  MintConfigTx: again(mintConfigTxCodec),
  PublicAddress: again(publicAddressCodec),
  AccountKey: again({ decode: decodeAccountKey, encode: encodeAccountKey }),
  TxOutGiftCode: again(txOutGiftCodeCodec),
  TxSummary: again(txSummaryCodec),
  BlockMetadata: again(blockMetadataCodec),
};

describe("reference: altered messages in the ledger format", () => {
  test.each(referenceVectors.rows<DecodingRow>("decoding/ledger_messages.jsonl"))("$name", (row) => {
    const rewrite = REWRITE[row.message];
    if (rewrite === undefined) throw new Error(`unknown message type ${row.message}`);
    let written: string | null = null;
    try {
      written = bytesToHex(rewrite(hexToBytes(row.bytes)));
    } catch (error) {
      expect(error).toBeInstanceOf(WireError);
    }
    expect(written !== null).toBe(row.decodes);
    expect(written).toBe(row.encoded_again);
  });
});
