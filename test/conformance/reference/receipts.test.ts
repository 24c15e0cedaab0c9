import { decodeAccountKey } from "@mobilecoin-ts/account";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { checkReceipt, receiptCodec, receiptMatchesTxOut, txOutCodec } from "@mobilecoin-ts/transaction";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "../vector-sets.ts";

interface ReceiptRow {
  readonly name: string;
  readonly block_version: number;
  readonly account_key: string;
  readonly tx_out: string;
  readonly receipt: string;
  readonly value: string;
  readonly token_id: string;
  readonly valid: boolean;
}

describe("reference: receipts", () => {
  test.each(referenceVectors.rows<ReceiptRow>("receipts/reference_receipts.jsonl"))("$name", (row) => {
    const receipt = receiptCodec.decode(hexToBytes(row.receipt), { form: "wire" });
    expect(bytesToHex(receiptCodec.encode(receipt, "wire"))).toBe(row.receipt);
    const txOut = txOutCodec.decode(hexToBytes(row.tx_out));
    expect(bytesToHex(txOutCodec.encode(txOut))).toBe(row.tx_out);
    expect(receiptMatchesTxOut(receipt, txOut)).toBe(true);
    expect(receipt.maskedAmount?.version).toBe(row.block_version < 3 ? 1 : 2);
    const { viewPrivateKey } = decodeAccountKey(hexToBytes(row.account_key));
    const check = checkReceipt(receipt, viewPrivateKey);
    expect(check.valid).toBe(row.valid);
    if (check.valid) {
      expect([check.amount.value, check.amount.tokenId]).toEqual([BigInt(row.value), BigInt(row.token_id)]);
    }
  });
});
