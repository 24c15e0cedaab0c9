import { z } from "zod";
import type { LoggedOutput, LoggedTxo, TransactionLog } from "../../../model/engine.ts";
import { FAILURE_REASONS } from "../../../model/failure-reasons.ts";
import * as about from "../../shared/values/descriptions.ts";
import { formatLogTimes, logTime } from "../../shared/values/log-times.ts";
import {
  address,
  bool,
  decimal,
  described,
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
  {
    txoId: described(text, about.txoId),
    txoIdHex: described(text, about.txoIdAlias),
    amount: described(amountModel, about.outputAmount),
  },
  ({ txoId, amount }: LoggedTxo) => ({ txoId, txoIdHex: txoId, amount }),
);

const loggedOutputModel = model(
  "LoggedOutput",
  {
    txoId: described(text, about.txoId),
    txoIdHex: described(text, about.txoIdAlias),
    publicKey: described(hex, about.outputPublicKey),
    amount: described(amountModel, about.outputAmount),
    recipientPublicAddressB58: described(address, about.outputRecipient),
  },
  (txo: LoggedOutput) => ({ ...txo, txoIdHex: txo.txoId, recipientPublicAddressB58: txo.recipient }),
);

export const outcomeModel = plain(
  z
    .enum(["paid", "unknown", "unpaid"])
    .describe(
      "`paid`: the payment is in the ledger. `unknown`: it may still be made. `unpaid`: it cannot be made without a new request, which alone does not permit a refund.",
    ),
);

/** The fields that the logs of both API versions add to full-service's, if they apply. */
export const optionalLogFields = {
  doubt: described(
    omitIfUndefined(
      named("RestoreDoubt", {
        hadFailedInBackup: described(
          bool,
          "Whether the payment had already failed in the backup. If so, repeating its request builds nothing until the doubt ends.",
        ),
        endBlockIndex: described(
          decimal,
          "The block at which the doubt ends. It can increase until the service has seen a new block.",
        ),
      }),
    ),
    "Present while a failed payment reads as `pending` after a restore, because the lost service may have retried it.",
  ),
  isCancelled: described(
    omitIfUndefined(bool),
    "True if the ledger contains the payment's cancellation, so that its key can never pay. Only this permits a refund.",
  ),
  cancels: described(
    omitIfUndefined(text),
    "The idempotency key of the payment that this transaction cancels. Absent unless the log is a cancellation, which pays only its fee.",
  ),
};

export const transactionLogModel = model(
  "TransactionLog",
  {
    id: described(text, "The hex identifier to pass as `transaction_log_id`."),
    accountId: described(text, about.payingAccountId),
    inputTxos: described(listOf(loggedInputModel), about.inputs),
    outputTxos: described(listOf(loggedOutputModel), about.payeeOutputs),
    changeTxos: described(listOf(loggedOutputModel), about.changeOutputs),
    valueMap: described(
      mapOf(decimal),
      "The amounts for the payees, without change and fee, in smallest units by token id.",
    ),
    feeAmount: described(
      nullable(amountModel),
      "The network fee in smallest units, or null if another wallet built the transaction and no memo records its fee.",
    ),
    submittedBlockIndex: described(
      nullable(decimal),
      "The block count at submission, or null if the service has no record of a submission.",
    ),
    tombstoneBlockIndex: described(
      nullable(decimal),
      "The index of the first block that can no longer contain the transaction, or null if it is unknown.",
    ),
    finalizedBlockIndex: described(nullable(decimal), about.finalizedBlockIndex),
    status: plain(
      z
        .enum(["built", "pending", "succeeded", "failed"])
        .describe(
          "`built`: the transaction has not been submitted. `pending`: its outcome is not final. `succeeded`: it is in the ledger, which is final. `failed`: it can never enter the ledger, but its idempotency key can still pay, unless `is_cancelled` is true.",
        ),
    ),
    sentTime: described(nullable(text), "Always null, as in full-service. Use `submitted_at`."),
    comment: described(text, about.comment),
    idempotencyKey: described(text, about.idempotencyKey),
    outcome: outcomeModel,
    createdAt: described(plain(logTime), about.createdAt),
    submittedAt: described(plain(logTime), about.submittedAt),
    finalizedAt: described(plain(logTime), about.finalizedAt),
    failureReason: described(nullable(plain(z.enum(FAILURE_REASONS))), about.failureReason),
    isCancelRequested: described(bool, about.isCancelRequested),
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
