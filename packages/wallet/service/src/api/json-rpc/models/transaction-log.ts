import { z } from "zod";
import type { LoggedOutput, LoggedTxo, TransactionLog } from "../../../model/engine.ts";
import { FAILURE_REASONS } from "../../../model/failure-reasons.ts";
import { formatLogTimes, logTime } from "../../shared/values/log-times.ts";
import {
  address,
  bool,
  decimal,
  hex,
  listOf,
  mapOf,
  model,
  named,
  nullable,
  omitIfUndefined,
  plain,
  text,
} from "../../shared/values/results.ts";
import { amountModel } from "./amounts.ts";

const loggedInputModel = model(
  "LoggedInput",
  { txoId: text, txoIdHex: text, amount: amountModel },
  ({ txoId, amount }: LoggedTxo) => ({ txoId, txoIdHex: txoId, amount }),
);

const loggedOutputModel = model(
  "LoggedOutput",
  { txoId: text, txoIdHex: text, publicKey: hex, amount: amountModel, recipientPublicAddressB58: address },
  (txo: LoggedOutput) => ({ ...txo, txoIdHex: txo.txoId, recipientPublicAddressB58: txo.recipient }),
);

export const outcomeModel = plain(
  z
    .enum(["paid", "unknown", "unpaid"])
    .describe(
      "`unknown` means that the payment may still be made. `unpaid` means that it cannot be made without a new request.",
    ),
);

/** The fields that the logs of both API versions add to full-service's, if they apply. */
export const optionalLogFields = {
  doubt: omitIfUndefined(named("RestoreDoubt", { hadFailedInBackup: bool, endBlockIndex: decimal })),
  isCancelled: omitIfUndefined(bool),
  cancels: omitIfUndefined(text),
};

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
          "`failed` means that the transaction can never enter the ledger. Its idempotency key can still pay, unless `is_cancelled` is true.",
        ),
    ),
    sentTime: nullable(text),
    comment: text,
    idempotencyKey: text,
    outcome: outcomeModel,
    createdAt: plain(logTime),
    submittedAt: plain(logTime),
    finalizedAt: plain(logTime),
    failureReason: nullable(plain(z.enum(FAILURE_REASONS))),
    isCancelRequested: bool,
    ...optionalLogFields,
  },
  (log: TransactionLog) => ({
    ...log,
    inputTxos: log.inputs,
    outputTxos: log.outputs,
    changeTxos: log.change,
    valueMap: log.values,
    feeAmount: log.isFeeUnknown ? undefined : log.fee,
    // full-service reports every unsubmitted transaction as built, whether or not it is signed.
    status: log.status === "signed" ? ("built" as const) : log.status,
    // Always null, as in full-service.
    sentTime: undefined,
    ...formatLogTimes(log),
    failureReason: log.failureReason,
    isCancelRequested: log.isCancelRequested === true,
  }),
);
