import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { Memo } from "@mobilecoin-ts/transaction";
import { z } from "zod";
import type { Txo } from "../../../model/engine.ts";
import * as about from "../../shared/values/descriptions.ts";
import {
  decimal,
  decimalSchema,
  described,
  hexSchema,
  model,
  nullable,
  serialized,
  text,
  wrappedHex,
} from "../../shared/values/results.ts";

const paymentIdFields = {
  payment_request_id: decimalSchema
    .nullable()
    .describe("The id of the payment request that the sender named, or null if the memo has none."),
  payment_intent_id: decimalSchema
    .nullable()
    .describe("The id of the payment intent that the sender named, or null if the memo has none."),
};

const memoSchema = z.xor([
  z.literal("Unused"),
  z.object({
    AuthenticatedSender: z
      .object({
        sender_address_hash: hexSchema.describe("The 16-byte hash of the sender's address, in hex."),
        ...paymentIdFields,
      })
      .describe("A memo that names the sender. Check the claim with `validate_sender_memo`."),
  }),
  z.object({
    Destination: z
      .object({
        recipient_address_hash: hexSchema.describe("The 16-byte hash of one payee's address, in hex."),
        num_recipients: decimalSchema.describe("The number of payees in the transaction."),
        fee: decimalSchema.describe("The network fee, in smallest units."),
        total_outlay: decimalSchema.describe(
          "The sum of the payees' amounts and the fee, in smallest units.",
        ),
        ...paymentIdFields,
      })
      .describe("A memo on a change output, which records the payment for its sender."),
  }),
]);

/** Serializes a memo. Memo types that full-service does not know are reported as `Unused`. */
const memoModel = serialized(
  memoSchema.meta({ title: "Memo" }),
  (memo: Memo | undefined): z.output<typeof memoSchema> => {
    if (memo !== undefined && "senderHash" in memo)
      return {
        AuthenticatedSender: { sender_address_hash: bytesToHex(memo.senderHash), ...paymentIds(memo) },
      };
    if (memo === undefined || !("recipientHash" in memo)) return "Unused";
    return {
      Destination: {
        recipient_address_hash: bytesToHex(memo.recipientHash),
        num_recipients: memo.recipientCount.toString(),
        fee: memo.fee.toString(),
        total_outlay: memo.totalOutlay.toString(),
        ...paymentIds(memo),
      },
    };
  },
);

function paymentIds(memo: Memo) {
  return {
    payment_request_id: "paymentRequestId" in memo ? memo.paymentRequestId.toString() : null,
    payment_intent_id: "paymentIntentId" in memo ? memo.paymentIntentId.toString() : null,
  };
}

export const txoModel = model(
  "Txo",
  {
    id: described(text, about.txoId),
    value: described(decimal, about.value),
    tokenId: described(decimal, about.tokenId),
    receivedBlockIndex: described(nullable(decimal), about.receivedBlockIndex),
    spentBlockIndex: described(nullable(decimal), about.spentBlockIndex),
    accountId: described(nullable(text), about.txoAccountId),
    status: described(
      text,
      "`unspent`: available to spend. `pending`: used or created by a pending transaction. `spent`: its key image is in the ledger. `unverified`: received, but it may have been spent. `orphaned`: on a subaddress that the account does not track. `secreted`: sent to another party. `created`: part of a transaction that is unsubmitted or has failed.",
    ),
    targetKey: described(wrappedHex, about.wrappedTargetKey),
    publicKey: described(wrappedHex, about.wrappedPublicKey),
    eFogHint: described(wrappedHex, about.wrappedFogHint),
    subaddressIndex: described(nullable(decimal), about.txoSubaddressIndex),
    keyImage: described(nullable(wrappedHex), about.wrappedKeyImage),
    confirmation: described(nullable(wrappedHex), about.ownConfirmation),
    sharedSecret: described(
      nullable(wrappedHex),
      "The secret that decrypts the amount and the memo, in hex after the protobuf prefix `0a20`. It is null for an output that was sent to others.",
    ),
    memo: described(
      memoModel,
      "The decrypted memo. It is `Unused` if there is none, or if full-service does not know its type.",
    ),
  },
  (txo: Txo) => ({ ...txo, ...txo.amount, ...txo.txOut, confirmation: txo.confirmationNumber }),
);
