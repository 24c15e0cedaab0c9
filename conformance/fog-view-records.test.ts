import { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex, crc32, hexToBytes } from "@mobilecoin-ts/crypto";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import {
  decryptMemo,
  parseMemo,
  recoverSubaddressSpendKey,
  recoverTxOutFromRecord,
  txOutRecordCodec,
} from "@mobilecoin-ts/transaction";
import { expect, test } from "vitest";
import { describeVectors, loadVectors } from "./vectors.ts";

interface RecordRow {
  readonly name: string;
  readonly tx_out_record: string;
  readonly view_private_key: string;
  readonly spend_private_key: string | null;
  readonly value: string;
  readonly token_id: string;
  readonly commitment: string;
  readonly commitment_crc32: string;
  readonly subaddress_index: string | null;
  readonly global_index: string;
  readonly block_index: string;
  readonly timestamp: string;
  readonly memo: string | null;
  readonly memo_kind: "sender" | "destination" | null;
  readonly sender_short_address_hash?: string;
  readonly memo_fee?: string;
  readonly memo_total_outlay?: string;
  readonly memo_number_of_recipients?: number;
}

const scalar = (hex: string): Scalar => Scalar.fromBytes(hexToBytes(hex));

/** Describes a memo in the format that the vectors use. */
function memoOf(row: RecordRow): object | undefined {
  if (row.memo_kind === "sender") {
    return { kind: "authenticatedSender", senderHash: hexToBytes(row.sender_short_address_hash ?? "") };
  }
  if (row.memo_kind !== "destination") return undefined;
  return {
    kind: "destination",
    fee: BigInt(row.memo_fee ?? 0),
    totalOutlay: BigInt(row.memo_total_outlay ?? 0),
    recipientCount: row.memo_number_of_recipients,
  };
}

describeVectors("fog_view: wallet records", () => {
  test.each(loadVectors<RecordRow>("fog_view/tx_out_records.jsonl"))("$name", (row) => {
    const record = txOutRecordCodec.decode(hexToBytes(row.tx_out_record));
    expect(`${record.globalIndex} ${record.blockIndex} ${record.timestamp}`).toBe(
      `${row.global_index} ${row.block_index} ${row.timestamp}`,
    );
    const txOut = recoverTxOutFromRecord(record, scalar(row.view_private_key));
    expect([txOut.amount.value, txOut.amount.tokenId]).toEqual([BigInt(row.value), BigInt(row.token_id)]);
    expect(bytesToHex(txOut.maskedAmount.commitment)).toBe(row.commitment);
    expect(crc32(txOut.maskedAmount.commitment)).toBe(Number(row.commitment_crc32));

    if (row.spend_private_key !== null && row.subaddress_index !== null) {
      const account = new AccountKey({
        viewPrivateKey: scalar(row.view_private_key),
        spendPrivateKey: scalar(row.spend_private_key),
      });
      const { spendPublicKey } = account.subaddress(BigInt(row.subaddress_index));
      const spendKey = recoverSubaddressSpendKey(txOut.sharedSecret, Point.decode(txOut.targetKey));
      expect(spendKey.encode()).toEqual(spendPublicKey);
    }
    const memo = txOut.eMemo === undefined ? undefined : decryptMemo(txOut.eMemo, txOut.sharedSecret);
    expect(memo === undefined ? null : bytesToHex(memo)).toBe(row.memo);
    if (memo !== undefined) expect(parseMemo(memo)).toMatchObject(memoOf(row) ?? {});
  });
});
