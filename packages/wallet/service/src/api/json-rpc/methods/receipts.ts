import { GIFT_CODE_SUBADDRESS, type PublicAddress } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { Point, type Scalar } from "@mobilecoin-ts/curve";
import {
  checkReceipt,
  confirmationNumber,
  type MaskedAmount,
  type Receipt,
  receiptMatchesTxOut,
  recoverSharedSecret,
  type Tx,
  type TxOut,
} from "@mobilecoin-ts/transaction";
import { z } from "zod";
import type { Txo, WalletEngine } from "../../../model/engine.ts";
import * as about from "../../shared/values/descriptions.ts";
import {
  decimal,
  described,
  hex,
  listOf,
  named,
  nullable,
  plain,
  serialized,
  wrappedHex,
} from "../../shared/values/results.ts";
import { method } from "../method.ts";
import { txProposalParameter } from "../models/tx-proposal.ts";
import { txoModel } from "../models/txo.ts";
import * as take from "../values/parameters.ts";
import { findAssigned } from "./find-assigned.ts";

export const maskedAmountFields = {
  commitment: described(hex, about.commitment),
  maskedValue: described(decimal, about.maskedValue),
  maskedTokenId: described(hex, about.maskedTokenId),
  version: described(
    serialized(z.enum(["V1", "V2"]), (version: MaskedAmount["version"]) => `V${version}` as const),
    "The encryption scheme of the amount.",
  ),
};

const maskedAmountModel = named("MaskedAmount", maskedAmountFields);

export const receiptFields = {
  publicKey: described(wrappedHex, about.wrappedPublicKey),
  confirmation: described(wrappedHex, about.wrappedConfirmation),
  tombstoneBlock: described(decimal, about.tombstoneBlock),
};

/** Returns the members of the receipt for one of a transaction's outputs. */
export function describeReceipt(
  { prefix }: Tx,
  { publicKey, maskedAmount }: TxOut,
  confirmation: Uint8Array,
) {
  return { publicKey, confirmation, tombstoneBlock: prefix.tombstoneBlock, amount: maskedAmount };
}

const receiptModel = named("ReceiverReceipt", {
  ...receiptFields,
  amount: described(nullable(maskedAmountModel), about.maskedAmount),
});

const receiptParameter = take.object(
  {
    publicKey: take.bytes32,
    confirmation: take.bytes32,
    tombstoneBlock: take.u64,
    amount: take.object({
      commitment: take.bytes32,
      maskedValue: take.u64,
      maskedTokenId: take.bytes(8),
      version: take.withDefault(take.oneOf("V1", "V2"), "V1"),
    }),
  },
  receiptModel.schema,
);

/** The status of a receipt, using full-service's status names. */
const statusSchema = z.xor([
  z.enum(["TransactionSuccess", "TransactionPending", "InvalidConfirmation", "FailedAmountDecryption"]),
  z.object({
    AmountMismatch: z
      .string()
      .describe("The expected and the actual value, if the output differs from the receipt."),
  }),
]);

type ReceiptStatus = z.output<typeof statusSchema>;

export const receiptStatusModel = described(
  plain(statusSchema),
  "`TransactionSuccess`: the output was received and matches the receipt. `TransactionPending`: it has not been received, but a later transaction can still create it, even after the tombstone block. `InvalidConfirmation`: the receipt does not prove the payment. `FailedAmountDecryption`: the account's keys do not decrypt the receipt's amount.",
);

interface CheckedReceipt {
  readonly receiptTransactionStatus: ReceiptStatus;
  readonly txo: Txo | undefined;
}

/**
 * Checks a receipt with the keys of the account that owns `address`. The status stays pending after the receipt's
 * tombstone block, because a later transaction of the same payment can still create the output.
 */
export async function checkReceiptAt(
  engine: WalletEngine,
  address: PublicAddress,
  receipt: Receipt,
): Promise<CheckedReceipt> {
  const { accountId } = await findAssigned(engine, address);
  const txo = await engine.reads.findTxo({ publicKey: receipt.publicKey });
  const pending = { receiptTransactionStatus: "TransactionPending", txo } as const;
  if (txo === undefined || (txo.receivedBlockIndex === undefined && txo.status !== "secreted"))
    return pending;
  const { viewPrivateKey } = engine.account(accountId).secrets().viewAccountKey;
  const status = statusOf(receipt, txo, viewPrivateKey);
  // The payer's account may scan the block before the payee's account does.
  const isUnscanned = status === "TransactionSuccess" && txo.receivedBlockIndex === undefined;
  return isUnscanned ? pending : { receiptTransactionStatus: status, txo };
}

/** Returns the status of a receipt. Checks the amount before the confirmation number, as full-service does. */
function statusOf(receipt: Receipt, txo: Txo, viewPrivateKey: Scalar): ReceiptStatus {
  const confirmation = confirmationNumber(
    recoverSharedSecret(viewPrivateKey, Point.decode(receipt.publicKey)),
  );
  const checked = checkReceipt({ ...receipt, confirmation }, viewPrivateKey);
  if (!checked.valid) return "FailedAmountDecryption";
  // Anyone who holds one of the account's gift codes can reclaim an output on the gift subaddress.
  if (txo.subaddressIndex === GIFT_CODE_SUBADDRESS) return "InvalidConfirmation";
  if (!receiptMatchesTxOut(receipt, txo.txOut)) {
    return { AmountMismatch: `Expected: ${checked.amount.value}, Got: ${txo.amount.value}` };
  }
  return equalBytes(confirmation, receipt.confirmation) ? "TransactionSuccess" : "InvalidConfirmation";
}

export const receiptMethods = [
  method("create_receiver_receipts", "build", {
    // The forest bot framework sends the paying account.
    ignores: ["accountId"],
    summary: "Creates the receipts with which recipients can track a transaction.",
    params: { txProposal: txProposalParameter.describe(about.signedProposal) },
    result: { receiverReceipts: described(listOf(receiptModel), about.receipts) },
    run: (_context, { txProposal: { txProto, payloadTxos } }) => ({
      receiverReceipts: payloadTxos.map((txo) =>
        describeReceipt(txProto, txo.txOutProto, txo.confirmationNumber),
      ),
    }),
  }),
  method("check_receiver_receipt_status", "read", {
    summary: "Checks whether the output of a receipt was received.",
    params: {
      address: take.address.describe(about.anyAssignedAddress),
      receiverReceipt: receiptParameter.describe(about.receipt),
    },
    result: {
      receiptTransactionStatus: receiptStatusModel,
      txo: described(nullable(txoModel), about.receiptTxo),
    },
    run({ engine }, { address, receiverReceipt: { amount, ...receipt } }) {
      const maskedAmount: MaskedAmount = { ...amount, version: amount.version === "V1" ? 1 : 2 };
      return checkReceiptAt(engine, address, { ...receipt, maskedAmount });
    },
  }),
];
