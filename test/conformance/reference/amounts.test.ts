import { bytesToHex, crc32, hexToBytes } from "@mobilecoin-ts/crypto";
import {
  amountSharedSecret,
  blockVersion,
  maskAmountForBlockVersion,
  reconstructMaskedAmount,
  recoverAmount,
  recoverAmountWithAmountSharedSecret,
} from "@mobilecoin-ts/transaction";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "../vector-sets.ts";

interface AmountRow {
  readonly name: string;
  readonly block_version: number;
  readonly amount_version: number;
  readonly shared_secret: string;
  readonly amount_shared_secret: string | null;
  readonly value: string;
  readonly token_id: string;
  readonly blinding: string;
  readonly masked_value: string;
  readonly masked_token_id: string;
  readonly commitment: string;
  readonly commitment_crc32: number;
}

describe("reference: masked amounts", () => {
  test.each(referenceVectors.rows<AmountRow>("amounts/reference_masked_amounts.jsonl"))("$name", (row) => {
    const sharedSecret = hexToBytes(row.shared_secret);
    const amount = { value: BigInt(row.value), tokenId: BigInt(row.token_id) };
    const made = maskAmountForBlockVersion(blockVersion(row.block_version), amount, sharedSecret);
    const { maskedAmount, unmasked } = made;
    expect({
      amount_version: maskedAmount.version,
      masked_value: `${maskedAmount.maskedValue}`,
      masked_token_id: bytesToHex(maskedAmount.maskedTokenId),
      commitment: bytesToHex(maskedAmount.commitment),
      commitment_crc32: crc32(maskedAmount.commitment),
      blinding: bytesToHex(unmasked.blinding.toBytes()),
    }).toEqual({
      amount_version: row.amount_version,
      masked_value: row.masked_value,
      masked_token_id: row.masked_token_id,
      commitment: row.commitment,
      commitment_crc32: row.commitment_crc32,
      blinding: row.blinding,
    });
    expect(recoverAmount(maskedAmount, sharedSecret)).toEqual(unmasked);
    expect(reconstructMaskedAmount(maskedAmount, sharedSecret)).toEqual(made);
    if (row.amount_shared_secret !== null) {
      expect(bytesToHex(amountSharedSecret(sharedSecret))).toBe(row.amount_shared_secret);
      const opened = recoverAmountWithAmountSharedSecret(maskedAmount, hexToBytes(row.amount_shared_secret));
      expect(opened).toEqual(unmasked);
    }
  });
});
