import { MOB_TOKEN_ID } from "@mobilecoin-ts/transaction";
import type { LogFilter, WalletEngine } from "../../engine/engine.ts";
import { method } from "../method.ts";
import { confirmationsOf } from "../methods/transaction-logs.ts";
import { findTxos } from "../methods/txos.ts";
import { known } from "../values/known.ts";
import * as take from "../values/parameters.ts";
import { decimal, listOf, mapOf, object, text, wrappedHex } from "../values/results.ts";
import { pageParameters } from "./paging.ts";
import {
  findTxoById,
  receivedLogs,
  sentLog,
  type TransactionLogV1,
  transactionLogV1Model,
} from "./transaction-log-v1.ts";

/**
 * Returns the matching logs, keyed by id. The logs of received MOB outputs come first, followed by those of sent
 * transactions. Each group is sorted newest first.
 */
function findLogs(
  engine: WalletEngine,
  received: Parameters<typeof findTxos>[1],
  sent: LogFilter,
): ReadonlyMap<string, TransactionLogV1> {
  const txos = findTxos(engine, { ...received, tokenId: MOB_TOKEN_ID });
  const logs = [
    ...receivedLogs(engine, txos),
    ...engine.transactionLogs(sent).map((log) => sentLog(engine, log)),
  ];
  return new Map(logs.map((log) => [log.transactionLogId, log]));
}

const logList = { transactionLogIds: listOf(text), transactionLogMap: mapOf(transactionLogV1Model) };

export const transactionLogMethodsV1 = [
  method("get_transaction_log", {
    summary: "Returns the log of a sent transaction or, given an output's id, of a received output.",
    params: { transactionLogId: take.code },
    result: { transactionLog: transactionLogV1Model },
    run({ engine }, { transactionLogId: id }) {
      const txo = findTxoById(engine, id);
      const [received] = receivedLogs(engine, txo ? [txo] : []);
      return { transactionLog: received ?? sentLog(engine, engine.transactionLog(id)) };
    },
  }),
  method("get_transaction_logs_for_account", {
    summary:
      "Lists an account's sent and received logs. The page applies only to the sorted ids, and the block range only to sent logs.",
    params: {
      accountId: take.code,
      ...pageParameters,
      minBlockIndex: take.optional(take.u64),
      maxBlockIndex: take.optional(take.u64),
    },
    result: logList,
    run({ engine }, { accountId, offset, limit, ...blocks }) {
      const logs = findLogs(engine, { accountId }, { accountId, ...known(blocks) });
      // Clients such as forest read the whole history from the map without paging.
      return {
        transactionLogIds: [...logs.keys()].sort().slice(offset, offset + limit),
        transactionLogMap: logs,
      };
    },
  }),
  method("get_all_transaction_logs_for_block", {
    summary:
      "Lists the logs of all outputs received in a block and all transactions submitted at that block.",
    params: { blockIndex: take.u64 },
    result: logList,
    run({ engine }, { blockIndex }) {
      const logs = findLogs(
        engine,
        { minReceivedBlockIndex: blockIndex, maxReceivedBlockIndex: blockIndex },
        { minBlockIndex: blockIndex, maxBlockIndex: blockIndex },
      );
      return { transactionLogIds: [...logs.keys()], transactionLogMap: logs };
    },
  }),
  method("get_all_transaction_logs_ordered_by_block", {
    summary: "Lists the received logs of all accounts and then their sent logs, each newest first.",
    result: { transactionLogMap: logList.transactionLogMap },
    run: ({ engine }) => ({ transactionLogMap: findLogs(engine, {}, {}) }),
  }),
  method("get_confirmations", {
    summary: "Returns the confirmation numbers that prove to a transaction's recipients who sent it.",
    params: { transactionLogId: take.code },
    result: {
      confirmations: listOf(
        object({ object: text, txoIdHex: text, txoIndex: decimal, confirmation: wrappedHex }),
      ),
    },
    async run({ engine }, { transactionLogId }) {
      const confirmations = await confirmationsOf(engine, transactionLogId);
      return {
        confirmations: confirmations.map(({ txoId, ...rest }) => ({
          object: "confirmation",
          txoIdHex: txoId,
          ...rest,
        })),
      };
    },
  }),
];
