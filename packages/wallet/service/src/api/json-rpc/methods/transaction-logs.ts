import type { WalletEngine } from "../../../model/engine.ts";
import { WalletServiceError } from "../../../model/error.ts";
import * as about from "../../shared/values/descriptions.ts";
import { decimal, described, listOf, object, text, wrappedHex } from "../../shared/values/results.ts";
import { RpcError } from "../error.ts";
import { listMethod } from "../list-method.ts";
import { method } from "../method.ts";
import { txModel } from "../models/protocol.ts";
import { transactionLogModel } from "../models/transaction-log.ts";
import { known } from "../values/known.ts";
import * as take from "../values/parameters.ts";
import { WHOLE_OBJECTS } from "./whole-requests.ts";

const confirmationModel = object({
  txoId: described(text, about.txoId),
  txoIndex: described(decimal, about.txoIndex),
  confirmation: described(wrappedHex, about.wrappedConfirmation),
});

/** Returns the confirmation numbers of the payload outputs of a transaction that is in the ledger. */
export async function confirmationsOf(engine: WalletEngine, logId: string) {
  const { outputs } = await engine.reads.transactionLog(logId);
  const found = await engine.ledger.proofs(outputs.map(({ publicKey }) => publicKey));
  return outputs.map(({ txoId, confirmationNumber: confirmation }, i) => ({
    ...{ txoId, confirmation },
    // `proofs` returns one result for each requested output.
    txoIndex: found[i]!.index,
  }));
}

const lookupParameters = {
  transactionLogId: take
    .optional(take.code)
    .describe("The log's `id`. Without it, `account_id` and `idempotency_key` are required."),
  accountId: take.optional(take.code).describe(about.payingAccountId),
  idempotencyKey: take.optional(take.code).describe(about.idempotencyKey),
};

/** Returns the log that a request names. @throws WalletServiceError `TransactionLogNotFound`, `AccountNotFound` */
async function readLog(
  engine: WalletEngine,
  { transactionLogId, accountId, idempotencyKey }: take.ValuesOf<typeof lookupParameters>,
) {
  if (transactionLogId !== undefined) return engine.reads.transactionLog(transactionLogId);
  if (accountId === undefined || idempotencyKey === undefined)
    throw new RpcError(
      "InvalidRequest",
      "specify transaction_log_id, or both account_id and idempotency_key",
    );
  const { id } = engine.account(accountId);
  for await (const log of engine.reads.transactionLogs({ accountId: id, idempotencyKey })) return log;
  throw new WalletServiceError(
    "TransactionLogNotFound",
    "no transaction log has this idempotency key, but its payment may be in progress or missing from a restored store: repeat the original request instead of using a new key",
    { data: { id: idempotencyKey, outcome: "unknown" } },
  );
}

export const transactionLogMethods = [
  method("get_transaction_log", "read", {
    accepts: WHOLE_OBJECTS,
    isByIdentifier: true,
    summary:
      "Returns the log of a transaction, by its id or by account_id and idempotency_key; it never pays.",
    details: [
      "`TransactionLogNotFound` does not prove that a payment is unpaid, because its request may be in progress or missing from a restored backup.",
    ],
    params: lookupParameters,
    result: { transactionLog: described(transactionLogModel, "The log of the payment's latest attempt.") },
    run: async ({ engine }, params) => ({ transactionLog: await readLog(engine, params) }),
  }),
  listMethod("get_transaction_logs", "read", {
    accepts: WHOLE_OBJECTS,
    summary:
      "Lists transaction logs, newest first, optionally by account, status, idempotency key and block of submission.",
    params: {
      accountId: take.optional(take.code).describe(about.accountFilter),
      status: take
        .optional(take.oneOf("built", "pending", "succeeded", "failed"))
        .describe("Selects the logs that currently have this `status`. Default: all statuses."),
      idempotencyKey: take
        .optional(take.code)
        .describe(
          "Selects the logs with this key. An account has one log for each key, which describes the latest attempt.",
        ),
      minBlockIndex: take.optional(take.u64).describe(about.minBlockIndex),
      maxBlockIndex: take.optional(take.u64).describe(about.maxBlockIndex),
      offset: take.optional(take.count).describe(about.offset),
      limit: take.optional(take.count).describe(about.limit),
    },
    result: {
      ids: "transactionLogIds",
      map: "transactionLogMap",
      item: transactionLogModel,
      identify: ({ id }) => id,
    },
    run: ({ engine }, { status, ...filter }) =>
      engine.reads.transactionLogs(
        known({ ...filter, status: status === "built" ? ("unsubmitted" as const) : status }),
      ),
  }),
  method("get_confirmations", "read", {
    accepts: WHOLE_OBJECTS,
    isByIdentifier: true,
    summary: "Returns the confirmation numbers that prove to recipients who sent a transaction.",
    params: { transactionLogId: take.code.describe(about.transactionLogId) },
    result: {
      confirmations: described(listOf(confirmationModel), about.confirmations),
    },
    run: async ({ engine }, { transactionLogId }) => ({
      confirmations: await confirmationsOf(engine, transactionLogId),
    }),
  }),
  method("get_mc_protocol_transaction", "read", {
    accepts: WHOLE_OBJECTS,
    isByIdentifier: true,
    summary: "Returns a transaction in the format that nodes receive.",
    params: { transactionLogId: take.code.describe(about.transactionLogId) },
    result: { transaction: described(txModel, about.signedTransaction) },
    async run({ engine }, { transactionLogId }) {
      const transaction = await engine.transaction(transactionLogId);
      if (transaction !== undefined) return { transaction };
      throw new RpcError("Unavailable", "the transaction is not signed yet", { retryable: true });
    },
  }),
];
