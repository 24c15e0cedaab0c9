import { z } from "zod";
import type { LoggedOutput, LoggedTxo, TransactionLog } from "../../engine/engine.ts";
import { address, decimal, hex, listOf, mapOf, model, nullable, plain, text } from "../values/results.ts";
import { amountModel } from "./amounts.ts";

const loggedInputModel = model(
  "LoggedInput",
  { txoId: text, txoIdHex: text, amount: amountModel },
  ({ txoId, amount }: LoggedTxo) => ({ txoId, txoIdHex: txoId, amount }),
);

const loggedOutputModel = model(
  "LoggedOutput",
  { txoId: text, txoIdHex: text, publicKey: hex, amount: amountModel, recipientPublicAddressB58: address },
  ({ txoId, publicKey, amount, recipient }: LoggedOutput) => ({
    ...{ txoId, txoIdHex: txoId, publicKey, amount },
    recipientPublicAddressB58: recipient,
  }),
);

export const transactionLogModel = model(
  "TransactionLog",
  {
    id: text,
    accountId: text,
    inputTxos: listOf(loggedInputModel),
    outputTxos: listOf(loggedOutputModel),
    changeTxos: listOf(loggedOutputModel),
    valueMap: mapOf(decimal),
    feeAmount: nullable(amountModel),
    submittedBlockIndex: nullable(decimal),
    tombstoneBlockIndex: nullable(decimal),
    finalizedBlockIndex: nullable(decimal),
    status: plain(
      z
        .enum(["built", "pending", "succeeded", "failed"])
        .describe(
          "`failed` is final: the transaction can never enter the ledger, so it is safe to pay the amount again.",
        ),
    ),
    sentTime: nullable(text),
    comment: text,
    idempotencyKey: text,
  },
  (log: TransactionLog) => ({
    id: log.id,
    accountId: log.accountId,
    inputTxos: log.inputs,
    outputTxos: log.outputs,
    changeTxos: log.change,
    valueMap: log.values,
    feeAmount: log.isFeeUnknown ? undefined : log.fee,
    submittedBlockIndex: log.submittedBlockIndex,
    tombstoneBlockIndex: log.tombstoneBlockIndex,
    finalizedBlockIndex: log.finalizedBlockIndex,
    // full-service reports every unsubmitted transaction as built, whether or not it is signed.
    status: log.status === "signed" ? ("built" as const) : log.status,
    // Always null, as in full-service.
    sentTime: undefined,
    comment: log.comment,
    idempotencyKey: log.idempotencyKey,
  }),
);
