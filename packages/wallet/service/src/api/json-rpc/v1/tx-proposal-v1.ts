import { CodedError } from "@mobilecoin-ts/runtime";
import { plainJson } from "@mobilecoin-ts/service/http";
import { txFromApi } from "@mobilecoin-ts/transaction";
import { z } from "zod";
import type { BuiltOutput, Txo } from "../../../model/engine.ts";
import { addressFromApi } from "../../shared/proposals/api-messages.ts";
import { addressJson, txJson } from "../../shared/proposals/transaction-shapes.ts";
import { findOutputIndex } from "../../shared/proposals/tx-proposal.ts";
import * as about from "../../shared/values/descriptions.ts";
import {
  constant,
  decimal,
  described,
  hex,
  integer,
  listOf,
  model,
  named,
  nullable,
  text,
} from "../../shared/values/results.ts";
import { txModel, txOutModel } from "../models/protocol.ts";
import type { SignedTransaction } from "../models/tx-proposal.ts";
import * as take from "../values/parameters.ts";
import { inMob } from "./mob.ts";

const inputModel = model(
  "UnspentTxOutV1",
  {
    txOut: described(txOutModel, about.ledgerTxOut),
    subaddressIndex: described(decimal, about.inputSubaddressIndex),
    keyImage: described(nullable(hex), about.knownKeyImage),
    value: described(integer, "The output's value, in smallest units."),
    attemptedSpendHeight: constant(decimal, 0),
    attemptedSpendTombstone: constant(decimal, 0),
    monitorId: constant(text, ""),
  },
  ({ txOut, subaddressIndex = 0n, keyImage, amount: { value } }: Txo) => ({
    txOut,
    subaddressIndex,
    keyImage,
    value,
  }),
);

const receiverModel = named("PublicAddressV1", {
  viewPublicKey: described(hex, about.viewPublicKey),
  spendPublicKey: described(hex, about.spendPublicKey),
  fogReportUrl: described(text, about.fogReportUrl),
  fogAuthoritySig: described(
    hex,
    "The owner's signature of the Fog authority's key in hex, or an empty string without Fog.",
  ),
  fogReportId: described(text, about.fogReportId),
});

const outlayModel = model(
  "OutlayV1",
  {
    value: described(decimal, about.value),
    receiver: described(receiverModel, "The keys and Fog settings of the payee's address."),
    tokenId: described(decimal, about.tokenId),
  },
  ({ amount, recipient }: BuiltOutput) => ({ ...amount, receiver: recipient }),
);

/** v1's transaction proposal, which follows the format of mobilecoind's JSON API. */
export const txProposalV1Model = model(
  "TxProposalV1",
  {
    inputList: described(listOf(inputModel), about.inputs),
    outlayList: described(listOf(outlayModel), "The payees and their amounts, without change."),
    tx: described(txModel, about.signedTransaction),
    fee: described(decimal, "The network fee, in smallest units."),
    outlayIndexToTxOutIndex: described(
      listOf(listOf(decimal)),
      "Pairs of an index in `outlay_list` and the index of its output in `tx.prefix.outputs`.",
    ),
    outlayConfirmationNumbers: described(
      listOf(listOf(integer)),
      "The confirmation number of each entry of `outlay_list`, as an array of 32 bytes.",
    ),
  },
  ({ inputs, outputs, tx }: SignedTransaction) => ({
    inputList: inputs,
    outlayList: outputs,
    tx,
    fee: tx.prefix.fee,
    outlayIndexToTxOutIndex: outputs.map(({ txOut }, i) => [i, findOutputIndex(tx, txOut)]),
    outlayConfirmationNumbers: outputs.map(({ confirmationNumber }) => [...confirmationNumber]),
  }),
);

/** Returns a parameter that parses a message of mobilecoind's JSON API and validates it with `fromApi`. */
function gatewayParameter<Message, T>(
  json: z.ZodType<Message>,
  fromApi: (message: Message) => T,
): take.Parameter<T> {
  return z.preprocess(plainJson, json).transform((message, context) => {
    try {
      return fromApi(message);
    } catch (error) {
      if (!(error instanceof CodedError)) throw error;
      context.addIssue(`is invalid: ${error.message}`);
      return z.NEVER;
    }
  });
}

const receiverParameter = gatewayParameter(addressJson, addressFromApi);

const confirmationParameter = take.converted(
  take.listOf(take.count, 32),
  (bytes) => (bytes.length === 32 && bytes.every((byte) => byte < 256) ? Uint8Array.from(bytes) : undefined),
  "is not an array of 32 bytes",
);

const MAX_OUTPUTS = 16;

/** A proposal that a caller sends back, parsed into its transaction and the outputs that are not change. */
export const txProposalV1Parameter = take.converted(
  take.object(
    {
      tx: gatewayParameter(txJson, txFromApi),
      outlayList: take.listOf(take.object({ value: take.u64, receiver: receiverParameter }), MAX_OUTPUTS),
      outlayIndexToTxOutIndex: take.listOf(take.pairOf(take.count, take.count), MAX_OUTPUTS),
      outlayConfirmationNumbers: take.listOf(confirmationParameter, MAX_OUTPUTS),
    },
    txProposalV1Model.schema,
  ),
  ({ tx, outlayList, outlayIndexToTxOutIndex, outlayConfirmationNumbers }) => {
    const txOutIndices = new Map(outlayIndexToTxOutIndex);
    const payees = outlayList.flatMap(({ value, receiver: recipient }, i) => {
      const txOut = tx.prefix.outputs[txOutIndices.get(i) ?? -1];
      const confirmationNumber = outlayConfirmationNumbers[i];
      return txOut && confirmationNumber
        ? [{ txOut, recipient, amount: inMob(value), confirmationNumber }]
        : [];
    });
    return new Set(payees.map(({ txOut }) => txOut)).size === outlayList.length ? { tx, payees } : undefined;
  },
  "does not have a distinct output and a confirmation number for each outlay",
);
