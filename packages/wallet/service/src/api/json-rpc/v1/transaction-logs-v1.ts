import { MOB_TOKEN_ID } from "@mobilecoin-ts/transaction";
import type { LogFilter, WalletEngine } from "../../../model/engine.ts";
import * as about from "../../shared/values/descriptions.ts";
import {
  constant,
  decimal,
  described,
  listOf,
  object,
  text,
  wrappedHex,
} from "../../shared/values/results.ts";
import { listMethod } from "../list-method.ts";
import { method } from "../method.ts";
import { confirmationsOf } from "../methods/transaction-logs.ts";
import { listTxos } from "../methods/txos.ts";
import { WHOLE_OBJECTS } from "../methods/whole-requests.ts";
import { known } from "../values/known.ts";
import * as take from "../values/parameters.ts";
import { pageParameters } from "./paging.ts";
import { receivedLogs, sentLog, type TransactionLogV1, transactionLogV1Model } from "./transaction-log-v1.ts";

/**
 * Lists the matching logs. The logs of received MOB outputs come first, followed by those of sent transactions. Each
 * group is sorted newest first.
 */
async function* listLogs(
  engine: WalletEngine,
  received: Parameters<typeof listTxos>[1],
  sent: LogFilter,
): AsyncGenerator<TransactionLogV1> {
  yield* receivedLogs(engine, listTxos(engine, { ...received, tokenId: MOB_TOKEN_ID }));
  for await (const log of engine.reads.transactionLogs(sent)) yield await sentLog(engine.reads, log);
}

const logList = {
  ids: "transactionLogIds",
  map: "transactionLogMap",
  item: transactionLogV1Model,
  identify: (log: TransactionLogV1) => log.transactionLogId,
};

export const transactionLogMethodsV1 = [
  method("get_transaction_log", "read", {
    accepts: WHOLE_OBJECTS,
    isByIdentifier: true,
    summary: "Returns the log of a sent transaction or, given an output's id, of a received output.",
    params: {
      transactionLogId: take.code.describe("The id of a sent transaction's log, or of a received output."),
    },
    result: {
      transactionLog: described(transactionLogV1Model, "The log, whose `direction` shows which kind it is."),
    },
    async run({ engine }, { transactionLogId: id }) {
      const txo = await engine.reads.findTxo({ id });
      const [received] = await Array.fromAsync(receivedLogs(engine, txo ? [txo] : []));
      return {
        transactionLog: received ?? (await sentLog(engine.reads, await engine.reads.transactionLog(id))),
      };
    },
  }),
  listMethod("get_transaction_logs_for_account", "read", {
    summary:
      "Lists an account's sent and received logs. The page applies only to the sorted ids, and the block range only to sent logs.",
    details: [
      "As in full-service, the map has the whole history, regardless of `offset` and `limit`. To page through a long history, use v2's `get_transaction_logs`.",
    ],
    differences: ["`offset` and `limit` always apply to the ids."],
    params: {
      accountId: take.code.describe(about.accountId),
      ...pageParameters,
      minBlockIndex: take.optional(take.u64).describe(about.minBlockIndex),
      maxBlockIndex: take.optional(take.u64).describe(about.maxBlockIndex),
    },
    result: logList,
    // Clients such as forest read the whole history from the map without paging.
    run: ({ engine }, { accountId, minBlockIndex, maxBlockIndex }) =>
      listLogs(engine, { accountId }, known({ accountId, minBlockIndex, maxBlockIndex })),
    selectIds: ({ offset, limit }) => ({ offset, limit }),
  }),
  listMethod("get_all_transaction_logs_for_block", "read", {
    summary:
      "Lists the logs of all outputs received in a block and all transactions submitted at that block.",
    params: {
      blockIndex: take.u64.describe(
        "The block in which an output was received, or the `submitted_block_index` of a sent transaction.",
      ),
    },
    result: logList,
    run: ({ engine }, { blockIndex }) =>
      listLogs(
        engine,
        { minReceivedBlockIndex: blockIndex, maxReceivedBlockIndex: blockIndex },
        { minBlockIndex: blockIndex, maxBlockIndex: blockIndex },
      ),
  }),
  listMethod("get_all_transaction_logs_ordered_by_block", "read", {
    summary: "Lists the received logs of all accounts and then their sent logs, each newest first.",
    result: { ...logList, ids: undefined },
    run: ({ engine }) => listLogs(engine, {}, {}),
  }),
  method("get_confirmations", "read", {
    accepts: WHOLE_OBJECTS,
    isByIdentifier: true,
    summary: "Returns the confirmation numbers that prove to a transaction's recipients who sent it.",
    params: { transactionLogId: take.code.describe(about.transactionLogId) },
    result: {
      confirmations: described(
        listOf(
          object({
            object: constant(text, "confirmation"),
            txoIdHex: described(text, about.txoId),
            txoIndex: described(decimal, about.txoIndex),
            confirmation: described(wrappedHex, about.wrappedConfirmation),
          }),
        ),
        about.confirmations,
      ),
    },
    async run({ engine }, { transactionLogId }) {
      const confirmations = await confirmationsOf(engine, transactionLogId);
      return { confirmations: confirmations.map((one) => ({ ...one, txoIdHex: one.txoId })) };
    },
  }),
];
