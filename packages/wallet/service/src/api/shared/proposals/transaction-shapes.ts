import { create } from "@bufbuild/protobuf";
import { u64Number } from "@mobilecoin-ts/service/http";
import * as Api from "@mobilecoin-ts/wire/gen/external_pb";
import * as Daemon from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { z } from "zod";
import { limitSize, MAX_TX_ITEMS } from "../request-limits.ts";
import { dataJson, hex, messageJson, orElse, u64Text } from "./message-shape.ts";

// The field names, the omitted fields and the choice of which integers are strings all follow the reference (03 section
// 2.17).

export const keyJson = dataJson(Api.CompressedRistrettoSchema);
export const keyImageJson = dataJson(Api.KeyImageSchema);
const scalarJson = dataJson(Api.CurveScalarSchema);

const txList = <T>(item: z.ZodType<T>) => limitSize(z.array(item), MAX_TX_ITEMS);

const noText = orElse(z.string(), "");

export const addressJson = messageJson(Api.PublicAddressSchema, {
  viewPublicKey: keyJson,
  spendPublicKey: keyJson,
  fogReportUrl: noText,
  fogAuthoritySig: orElse(hex, new Uint8Array(0)),
  fogReportId: noText,
});

/** A masked amount. Its JSON form has an additional `version` field, which defaults to 1. */
const maskedAmountJson: z.ZodType<Api.TxOut["maskedAmount"]> = z.codec(
  z
    .object({
      commitment: keyJson,
      masked_value: u64Text,
      masked_token_id: hex,
      version: z.literal([1, 2]).nullish(),
    })
    .nullish(),
  z.custom<Api.TxOut["maskedAmount"]>(),
  {
    decode(json) {
      if (json === undefined || json === null) return { case: undefined };
      const { commitment, masked_value: maskedValue, masked_token_id: maskedTokenId, version } = json;
      const value = create(Api.MaskedAmountSchema, { commitment, maskedValue, maskedTokenId });
      return { case: version === 2 ? "maskedAmountV2" : "maskedAmountV1", value } as const;
    },
    encode({ case: kind, value }) {
      if (kind === undefined) return null;
      return {
        commitment: value.commitment ?? create(Api.CompressedRistrettoSchema),
        masked_value: value.maskedValue,
        masked_token_id: value.maskedTokenId,
        version: kind === "maskedAmountV1" ? 1 : 2,
      } as const;
    },
  },
);

/** The codec for an encrypted memo. An empty string means that the output has no memo. */
const memoJson = z.codec(hex, z.custom<Api.EncryptedMemo | undefined>(), {
  decode: (data) => (data.length === 0 ? undefined : create(Api.EncryptedMemoSchema, { data })),
  encode: (memo) => memo?.data ?? new Uint8Array(0),
});

export const txOutJson = messageJson(Api.TxOutSchema, {
  maskedAmount: maskedAmountJson,
  targetKey: keyJson,
  publicKey: keyJson,
  eFogHint: dataJson(Api.EncryptedFogHintSchema),
  eMemo: memoJson,
});

export const membershipProofJson = messageJson(Api.TxOutMembershipProofSchema, {
  index: u64Text,
  highestIndex: u64Text,
  elements: txList(
    messageJson(Api.TxOutMembershipElementSchema, {
      range: messageJson(Api.RangeSchema, { from: u64Text, to: u64Text }),
      hash: dataJson(Api.TxOutMembershipHashSchema),
    }),
  ),
});

const txInJson = messageJson(Api.TxInSchema, {
  ring: txList(txOutJson),
  proofs: txList(membershipProofJson),
  inputRules: orElse(
    messageJson(Api.InputRulesSchema, { requiredOutputs: txList(txOutJson), maxTombstoneBlock: u64Number }),
    undefined,
  ),
});

const signatureJson = messageJson(Api.SignatureRctBulletproofsSchema, {
  ringSignatures: txList(
    messageJson(Api.RingMLSAGSchema, {
      cZero: scalarJson,
      responses: txList(scalarJson),
      keyImage: keyImageJson,
    }),
  ),
  pseudoOutputCommitments: txList(keyJson),
  rangeProofBytes: hex,
  rangeProofs: txList(hex),
  pseudoOutputTokenIds: txList(u64Text),
  outputTokenIds: txList(u64Text),
});

export const txJson = messageJson(Api.TxSchema, {
  prefix: messageJson(Api.TxPrefixSchema, {
    inputs: txList(txInJson),
    outputs: txList(txOutJson),
    fee: u64Text,
    tombstoneBlock: u64Text,
  }),
  signature: signatureJson,
});

export const unspentTxOutJson = messageJson(Daemon.UnspentTxOutSchema, {
  txOut: txOutJson,
  subaddressIndex: u64Number,
  keyImage: keyImageJson,
  value: u64Text,
  attemptedSpendHeight: u64Number,
  attemptedSpendTombstone: u64Number,
  monitorId: hex,
});

/** Pairs of an outlay's index and its output's index. */
const outputIndicesJson = z.codec(
  txList(z.tuple([u64Number, u64Number])),
  z.custom<Daemon.TxProposal["outlayIndexToTxOutIndex"]>(),
  {
    decode: (pairs) => Object.fromEntries(pairs.map(([outlay, txOut]) => [String(outlay), txOut])),
    encode: (indices) =>
      Object.entries(indices).map(([outlay, txOut]): [bigint, bigint] => [BigInt(outlay), txOut]),
  },
);

const byteArrayJson = z.codec(
  txList(z.int().min(0, { abort: true }).max(255, { abort: true })),
  z.custom<Uint8Array>(),
  {
    decode: (bytes) => Uint8Array.from(bytes),
    encode: (bytes) => [...bytes],
  },
);

export const txProposalJson = messageJson(Daemon.TxProposalSchema, {
  inputList: txList(unspentTxOutJson),
  outlayList: txList(
    messageJson(Daemon.OutlayV2Schema, { value: u64Text, receiver: addressJson, tokenId: u64Text }),
  ),
  tx: txJson,
  fee: u64Number,
  outlayIndexToTxOutIndex: outputIndicesJson,
  outlayConfirmationNumbers: txList(byteArrayJson),
});

export const receiverReceiptJson = messageJson(Daemon.ReceiverTxReceiptSchema, {
  recipient: addressJson,
  txPublicKey: keyJson,
  txOutHash: hex,
  tombstone: u64Number,
  confirmationNumber: hex,
});

/** The codec for a payment's receipts. The sender passes them back to query the payment's status. */
export const receiptsJson = messageJson(Daemon.SubmitTxResponseSchema, {
  senderTxReceipt: messageJson(Daemon.SenderTxReceiptSchema, {
    keyImageList: ["key_images", txList(keyImageJson)],
    tombstone: u64Number,
  }),
  receiverTxReceiptList: txList(receiverReceiptJson),
});
