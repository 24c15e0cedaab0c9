import type { PublicAddress } from "@mobilecoin-ts/account";
import { compareBytes } from "@mobilecoin-ts/crypto";
import type { BuiltOutput, Txo } from "../../engine/engine.ts";
import { txModel, txOutModel } from "../models/protocol.ts";
import type { SignedTransaction } from "../models/tx-proposal.ts";
import * as take from "../values/parameters.ts";
import { decimal, hex, integer, listOf, model, nullable, text } from "../values/results.ts";

const inputModel = model(
  "UnspentTxOutV1",
  {
    txOut: txOutModel,
    subaddressIndex: decimal,
    keyImage: nullable(hex),
    value: integer,
    attemptedSpendHeight: decimal,
    attemptedSpendTombstone: decimal,
    monitorId: text,
  },
  ({ txOut, subaddressIndex = 0n, keyImage, amount: { value } }: Txo) => ({
    ...{ txOut, subaddressIndex, keyImage, value },
    attemptedSpendHeight: 0,
    attemptedSpendTombstone: 0,
    monitorId: "",
  }),
);

const receiverModel = model(
  "PublicAddressV1",
  { viewPublicKey: hex, spendPublicKey: hex, fogReportUrl: text, fogAuthoritySig: hex, fogReportId: text },
  (address: PublicAddress) => address,
);

const outlayModel = model(
  "OutlayV1",
  { value: decimal, receiver: receiverModel, tokenId: decimal },
  ({ amount, recipient }: BuiltOutput) => ({ ...amount, receiver: recipient }),
);

/** A transaction as the first version of the API hands it out, which is as mobilecoind does. */
export const txProposalV1Model = model(
  "TxProposalV1",
  {
    inputList: listOf(inputModel),
    outlayList: listOf(outlayModel),
    tx: txModel,
    fee: decimal,
    outlayIndexToTxOutIndex: listOf(listOf(decimal)),
    outlayConfirmationNumbers: listOf(listOf(integer)),
  },
  ({ inputs, outputs, tx }: SignedTransaction) => ({
    inputList: inputs,
    outlayList: outputs,
    tx,
    fee: tx.prefix.fee,
    outlayIndexToTxOutIndex: outputs.map(({ txOut }, i) => [i, placeIn(tx.prefix.outputs, txOut.publicKey)]),
    outlayConfirmationNumbers: outputs.map(({ confirmationNumber }) => [...confirmationNumber]),
  }),
);

function placeIn(outputs: readonly { readonly publicKey: Uint8Array }[], wanted: Uint8Array): number {
  return outputs.findIndex(({ publicKey }) => compareBytes(publicKey, wanted) === 0);
}

/** What tells which transaction it is: the outputs, and which of them are no change. */
export const txProposalV1Parameter = take.object(
  {
    tx: take.object({
      prefix: take.object({ outputs: take.listOf(take.object({ publicKey: take.bytes32 }), 16) }),
    }),
    outlayIndexToTxOutIndex: take.listOf(take.pairOf(take.count, take.count), 16),
  },
  txProposalV1Model.schema,
);

/** Public keys of what a proposal pays. */
export function paidPublicKeys({
  tx,
  outlayIndexToTxOutIndex,
}: ReturnType<typeof txProposalV1Parameter.parse>): readonly Uint8Array[] {
  return outlayIndexToTxOutIndex.flatMap(([, index]) => tx.prefix.outputs[index]?.publicKey ?? []);
}
