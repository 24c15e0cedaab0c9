import { bytesToHex, compareBytes } from "@mobilecoin-ts/crypto";
import { type Tx, txCodec, txOutCodec } from "@mobilecoin-ts/transaction";
import { encodeUnsignedTx, type UnsignedTx } from "@mobilecoin-ts/transaction/offline";
import type { BuiltOutput, BuiltTransaction, Txo } from "../../../model/engine.ts";
import * as about from "../../shared/values/descriptions.ts";
import { address, decimal, described, hex, listOf, model, nullable } from "../../shared/values/results.ts";
import { RpcError } from "../error.ts";
import * as take from "../values/parameters.ts";
import { amountModel, amountParameter } from "./amounts.ts";
import { decoded, encoded } from "./encoded.ts";

const spentTxo = {
  txOutProto: described(encoded(txOutCodec), about.outputProto),
  txOutPublicKey: described(hex, about.outputPublicKey),
  amount: described(amountModel, about.outputAmount),
  subaddressIndex: described(decimal, about.inputSubaddressIndex),
};

const viewOfSpent = ({ txOut, amount, subaddressIndex }: Txo) => ({
  txOutProto: txOut,
  txOutPublicKey: txOut.publicKey,
  amount,
  // An input always has a known subaddress.
  subaddressIndex: subaddressIndex ?? 0n,
});

export const unsignedInputModel = model("UnsignedInputTxo", spentTxo, viewOfSpent);

const inputModel = model(
  "InputTxo",
  {
    ...spentTxo,
    keyImage: described(nullable(hex), about.knownKeyImage),
  },
  (txo: Txo) => ({
    ...viewOfSpent(txo),
    keyImage: txo.keyImage,
  }),
);

export const viewOfBuilt = ({ txOut, recipient, ...output }: BuiltOutput) => ({
  ...output,
  txOutProto: txOut,
  txOutPublicKey: txOut.publicKey,
  recipientPublicAddressB58: recipient,
});

const outputModel = model(
  "OutputTxo",
  {
    txOutProto: described(encoded(txOutCodec), about.outputProto),
    txOutPublicKey: described(hex, about.outputPublicKey),
    amount: described(amountModel, about.outputAmount),
    recipientPublicAddressB58: described(address, about.outputRecipient),
    confirmationNumber: described(hex, about.confirmationNumber),
    sharedSecret: described(hex, about.sharedSecret),
  },
  viewOfBuilt,
);

/** A signed transaction, with its inputs and outputs. */
export type SignedTransaction = BuiltTransaction & { readonly tx: Tx };

export const txProposalModel = model(
  "TxProposal",
  {
    inputTxos: described(listOf(inputModel), about.inputs),
    payloadTxos: described(listOf(outputModel), about.payeeOutputs),
    changeTxos: described(listOf(outputModel), about.changeOutputs),
    feeAmount: described(amountModel, "The network fee, in smallest units."),
    tombstoneBlockIndex: described(decimal, about.tombstoneBlock),
    txProto: described(
      encoded(txCodec),
      "The signed `Tx` protobuf message, in hex. Anyone who has it can submit it.",
    ),
  },
  ({ inputs, outputs, change, tx }: SignedTransaction) => ({
    inputTxos: inputs,
    payloadTxos: outputs,
    changeTxos: change,
    feeAmount: { value: tx.prefix.fee, tokenId: tx.prefix.feeTokenId },
    tombstoneBlockIndex: tx.prefix.tombstoneBlock,
    txProto: tx,
  }),
);

export const unsignedTxProposalModel = model(
  "UnsignedTxProposal",
  {
    unsignedTxProtoBytesHex: described(hex, "The `UnsignedTx` protobuf message for the signer, in hex."),
    unsignedInputTxos: described(listOf(unsignedInputModel), about.inputs),
    payloadTxos: described(listOf(outputModel), about.payeeOutputs),
    changeTxos: described(listOf(outputModel), about.changeOutputs),
  },
  ({ inputs, outputs, change, unsigned }: BuiltTransaction & { readonly unsigned: UnsignedTx }) => ({
    unsignedTxProtoBytesHex: encodeUnsignedTx(unsigned),
    unsignedInputTxos: inputs,
    payloadTxos: outputs,
    changeTxos: change,
  }),
);

/** The maximum size of a transaction. Sixteen rings with their proofs take about 500 KB. */
export const MAX_TX_BYTES = 4 * 1024 * 1024;
const MAX_OUTPUTS = 16;

/** The schema for a proposal that a caller sends back. It lists only the fields that the service reads. */
export const txProposalParameter = take.object(
  {
    txProto: decoded(txCodec, MAX_TX_BYTES),
    payloadTxos: take.listOf(
      take.object({
        txOutProto: decoded(txOutCodec, 1024),
        confirmationNumber: take.bytes32,
        recipientPublicAddressB58: take.optional(take.address),
        amount: take.optional(amountParameter),
      }),
      MAX_OUTPUTS,
    ),
  },
  txProposalModel.schema,
);

/** Returns the id of a transaction's log, given the public keys of its payee outputs. */
export function logIdOf(publicKeys: readonly Uint8Array[]): string {
  const [least] = publicKeys.toSorted(compareBytes);
  if (least === undefined) throw new RpcError("InvalidParams", "the proposal has no payee outputs");
  return bytesToHex(least);
}
