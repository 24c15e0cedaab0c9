import type { MaskedAmount, TxOut } from "@mobilecoin-ts/transaction";
import * as about from "../../shared/values/descriptions.ts";
import { constant, described, listOf, named, nullable, text } from "../../shared/values/results.ts";
import { method } from "../method.ts";
import {
  checkReceiptAt,
  describeReceipt,
  maskedAmountFields,
  receiptFields,
  receiptStatusModel,
} from "../methods/receipts.ts";
import * as take from "../values/parameters.ts";
import { txoV1Model } from "./models-v1.ts";
import { txProposalV1Parameter } from "./tx-proposal-v1.ts";

const maskedAmountModel = named("MaskedAmountV1", {
  object: constant(text, "amount"),
  ...maskedAmountFields,
});

const receiptModel = named("ReceiverReceiptV1", {
  object: constant(text, "receiver_receipt"),
  ...receiptFields,
  amount: described(nullable(maskedAmountModel), about.maskedAmount),
});

const amountFields = {
  commitment: take.bytes32,
  maskedValue: take.u64,
  maskedTokenId: take.optional(take.bytes(8)),
  version: take.optional(take.oneOf("V1", "V2")),
};

const receiptParameter = take.object(
  {
    publicKey: take.bytes32,
    confirmation: take.bytes32,
    tombstoneBlock: take.u64,
    amount: take.object(amountFields),
  },
  receiptModel.schema,
);

/**
 * Returns the masked amount in a receipt. Clients that predate tokens, such as forest, send only the commitment and the
 * masked value, so the other two fields are copied from the output. The token is still verified, because the commitment
 * depends on it.
 */
function statedAmount(
  { version, maskedTokenId, ...amount }: take.ValuesOf<typeof amountFields>,
  actual: TxOut["maskedAmount"],
): MaskedAmount {
  if (actual !== undefined && version === undefined && maskedTokenId === undefined)
    return { ...actual, ...amount };
  return { ...amount, version: version === "V2" ? 2 : 1, maskedTokenId: maskedTokenId ?? new Uint8Array(0) };
}

export const receiptMethodsV1 = [
  method("create_receiver_receipts", "build", {
    // The forest bot framework sends the paying account.
    ignores: ["accountId"],
    summary:
      "Creates a receipt for each recipient of a transaction, with which the recipient can track the payment.",
    params: { txProposal: txProposalV1Parameter.describe(about.signedProposal) },
    result: { receiverReceipts: described(listOf(receiptModel), about.receipts) },
    run: (_context, { txProposal: { tx, payees } }) => ({
      receiverReceipts: payees.map((payee) => describeReceipt(tx, payee.txOut, payee.confirmationNumber)),
    }),
  }),
  method("check_receiver_receipt_status", "read", {
    summary: "Checks whether the payment described by a receipt has arrived.",
    differences: ["Receipts without `masked_token_id` and `version` are accepted too."],
    params: {
      address: take.address.describe(about.anyAssignedAddress),
      receiverReceipt: receiptParameter.describe(about.receipt),
    },
    result: {
      receiptTransactionStatus: receiptStatusModel,
      txo: described(nullable(txoV1Model), about.receiptTxo),
    },
    async run({ engine }, { address, receiverReceipt: { amount, ...receipt } }) {
      const txo = await engine.reads.findTxo({ publicKey: receipt.publicKey });
      const maskedAmount = statedAmount(amount, txo?.txOut.maskedAmount);
      return checkReceiptAt(engine, address, { ...receipt, maskedAmount });
    },
  }),
];
