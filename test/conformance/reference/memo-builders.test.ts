import { decodeAccountKey, publicAddressCodec, shortAddressHash } from "@mobilecoin-ts/account";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import {
  BurnRedemptionMemoBuilder,
  DefragmentationMemoBuilder,
  GiftCodeCancellationMemoBuilder,
  GiftCodeFundingMemoBuilder,
  GiftCodeSenderMemoBuilder,
  type MemoBuilder,
  type ReservedSubaddresses,
  RthMemoBuilder,
  reservedSubaddresses,
} from "@mobilecoin-ts/transaction";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "../vector-sets.ts";
import { expectVerdict, type VerdictRow } from "./verdict.ts";

interface StepRow extends VerdictRow {
  readonly step: "fee" | "output" | "change";
  readonly value: string;
  readonly token_id: string;
  readonly recipient: string;
  readonly tx_out_public_key: string;
  readonly memo_payload: string | null;
}

interface ScriptRow {
  readonly name: string;
  readonly memo_builder: string;
  readonly account_key: string;
  readonly options: {
    readonly credential?: boolean;
    readonly destination?: boolean;
    readonly payment_request_id?: string | null;
    readonly payment_intent_id?: string | null;
    readonly id?: string;
    readonly data?: string;
    readonly note?: string;
  };
  readonly refused_at_start: readonly string[] | null;
  readonly steps: readonly StepRow[];
}

const optionalId = (id: string | null | undefined) => (id == null ? undefined : BigInt(id));

function builderOf({ memo_builder, account_key, options }: ScriptRow): MemoBuilder {
  const account = decodeAccountKey(hexToBytes(account_key));
  switch (memo_builder) {
    case "rth":
      return new RthMemoBuilder({
        senderCredential: options.credential
          ? {
              addressHash: shortAddressHash(account.defaultSubaddress),
              subaddressSpendPrivateKey: account.subaddressSpendPrivateKey(0n),
            }
          : undefined,
        destinationMemo: options.destination,
        paymentRequestId: optionalId(options.payment_request_id),
        paymentIntentId: optionalId(options.payment_intent_id),
      });
    case "burn":
      return new BurnRedemptionMemoBuilder(hexToBytes(options.data ?? ""), {
        destinationMemo: options.destination ?? false,
      });
    case "defrag":
      return new DefragmentationMemoBuilder(BigInt(options.id ?? 0));
    case "gift_fund":
      return new GiftCodeFundingMemoBuilder(options.note ?? "");
    case "gift_send":
      return new GiftCodeSenderMemoBuilder(options.note ?? "");
    case "gift_cancel":
      return new GiftCodeCancellationMemoBuilder(BigInt(options.id ?? 0));
    default:
      throw new Error(`unknown memo builder ${memo_builder}`);
  }
}

function perform(builder: MemoBuilder, row: StepRow, reserved: ReservedSubaddresses): Uint8Array | undefined {
  const amount = { value: BigInt(row.value), tokenId: BigInt(row.token_id) };
  const context = { txPublicKey: hexToBytes(row.tx_out_public_key) };
  switch (row.step) {
    case "fee":
      builder.setFee(amount);
      return undefined;
    case "output":
      return builder.memoForOutput(amount, publicAddressCodec.decode(hexToBytes(row.recipient)), context);
    case "change":
      return builder.memoForChange(amount, reserved, context);
  }
}

describe("reference: memo builders", () => {
  test.each(referenceVectors.rows<ScriptRow>("memos/memo_builder_scripts.jsonl"))("$name", (row) => {
    const builder = expectVerdict({ errors: row.refused_at_start }, () => builderOf(row));
    if (builder === undefined) return;
    const reserved = reservedSubaddresses(decodeAccountKey(hexToBytes(row.account_key)));
    for (const step of row.steps) {
      const payload = expectVerdict(step, () => perform(builder, step, reserved));
      expect(payload === undefined ? null : bytesToHex(payload)).toBe(step.memo_payload);
    }
  });
});
