import { decodeAccountKey, shortAddressHash } from "@mobilecoin-ts/account";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import {
  createSenderMemo,
  formatMemo,
  giftCodeShortHash,
  type Memo,
  parseMemo,
  type SenderMemoStatement,
  validateSenderMemo,
} from "@mobilecoin-ts/transaction";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "../vector-sets.ts";
import { expectVerdict, type VerdictRow } from "./verdict.ts";

interface MemoRow extends VerdictRow {
  readonly name: string;
  readonly kind: string;
  readonly sender_account_key: string;
  readonly recipient_account_key: string;
  readonly tx_out_public_key: string;
  readonly recipient_address_hash: string;
  readonly fee: string | null;
  readonly total_outlay: string | null;
  /** Payment request, payment intent, defragmentation id or global index. */
  readonly id: string | null;
  readonly num_recipients: number | null;
  readonly note: string | null;
  readonly data: string | null;
  readonly memo_payload: string | null;
}

/** Describes a memo, including the sender information if it is a sender memo. */
function contentOf(row: MemoRow): Memo | SenderMemoStatement {
  const fee = BigInt(row.fee ?? 0);
  const totalOutlay = BigInt(row.total_outlay ?? 0);
  const id = BigInt(row.id ?? 0);
  const note = row.note ?? "";
  const destination = {
    recipientHash: hexToBytes(row.recipient_address_hash),
    recipientCount: row.num_recipients ?? 0,
    fee,
    totalOutlay,
  };
  switch (row.kind) {
    case "unused":
      return { kind: "unused" };
    case "burn_redemption":
      return { kind: "burnRedemption", data: hexToBytes(row.data ?? "") };
    case "gift_code_sender":
      return { kind: "giftCodeSender", fee, note };
    case "defragmentation":
      return { kind: "defragmentation", fee, totalOutlay, defragId: id };
    case "authenticated_sender":
      return { kind: "authenticatedSender" };
    case "authenticated_sender_with_payment_request_id":
      return { kind: "authenticatedSenderWithPaymentRequestId", paymentRequestId: id };
    case "authenticated_sender_with_payment_intent_id":
      return { kind: "authenticatedSenderWithPaymentIntentId", paymentIntentId: id };
    case "destination":
      return { kind: "destination", ...destination };
    case "destination_with_payment_request_id":
      return { kind: "destinationWithPaymentRequestId", ...destination, paymentRequestId: id };
    case "destination_with_payment_intent_id":
      return { kind: "destinationWithPaymentIntentId", ...destination, paymentIntentId: id };
    case "gift_code_funding":
      return {
        kind: "giftCodeFunding",
        giftCodeHash: giftCodeShortHash(hexToBytes(row.tx_out_public_key)),
        fee,
        note,
      };
    case "gift_code_cancellation":
      return { kind: "giftCodeCancellation", globalIndex: id, fee };
    default:
      throw new Error(`unknown memo kind ${row.kind}`);
  }
}

const isStatement = (content: Memo | SenderMemoStatement): content is SenderMemoStatement =>
  content.kind.startsWith("authenticatedSender");

describe("reference: memos", () => {
  test.each(referenceVectors.rows<MemoRow>("memos/reference_memos.jsonl"))("$name", (row) => {
    const sender = decodeAccountKey(hexToBytes(row.sender_account_key));
    const recipient = decodeAccountKey(hexToBytes(row.recipient_account_key));
    const txOutPublicKey = hexToBytes(row.tx_out_public_key);
    expect(bytesToHex(shortAddressHash(recipient.defaultSubaddress))).toBe(row.recipient_address_hash);
    const content = contentOf(row);
    const payload = expectVerdict(row, () =>
      isStatement(content)
        ? createSenderMemo(
            content,
            {
              addressHash: shortAddressHash(sender.defaultSubaddress),
              subaddressSpendPrivateKey: sender.subaddressSpendPrivateKey(0n),
            },
            Point.decode(recipient.defaultSubaddress.viewPublicKey),
            txOutPublicKey,
          )
        : formatMemo(content),
    );
    expect(payload === undefined ? null : bytesToHex(payload)).toBe(row.memo_payload);
    if (payload === undefined) return;
    if (isStatement(content)) {
      const viewPrivateKey = recipient.subaddressViewPrivateKey(0n);
      expect(parseMemo(payload)).toMatchObject(content);
      expect(validateSenderMemo(payload, sender.defaultSubaddress, viewPrivateKey, txOutPublicKey)).toBe(
        true,
      );
    } else {
      expect(parseMemo(payload)).toEqual(content);
    }
  });
});
