import { sumValues } from "../../../model/amounts.ts";
import type { LoggedOutput, TransactionLog, Txo, WalletEngine, WalletReads } from "../../../model/engine.ts";
import { WalletServiceError } from "../../../model/error.ts";
import {
  bool,
  constant,
  decimal,
  formatAddress,
  hex,
  integer,
  listOf,
  named,
  nullable,
  omitIfUndefined,
  text,
  type WrittenBy,
} from "../../shared/values/results.ts";
import { optionalLogFields, outcomeModel } from "../models/transaction-log.ts";

/** An output in a log. The recipient is empty for inputs and received outputs. */
const txoFields = { txoIdHex: text, recipientAddressId: text, valuePmob: decimal, publicKey: hex };

const txoSummaries = listOf(named("TxoAbbrevV1", txoFields));

const logFields = {
  object: constant(text, "transaction_log"),
  transactionLogId: text,
  direction: text,
  isSentRecovered: constant(nullable(bool), undefined),
  accountId: text,
  inputTxos: txoSummaries,
  outputTxos: txoSummaries,
  changeTxos: txoSummaries,
  assignedAddressId: nullable(text),
  valuePmob: decimal,
  feePmob: nullable(decimal),
  submittedBlockIndex: nullable(decimal),
  finalizedBlockIndex: nullable(decimal),
  status: text,
  sentTime: constant(nullable(text), undefined),
  comment: text,
  failureCode: constant(nullable(integer), undefined),
  failureMessage: constant(nullable(text), undefined),
  outcome: omitIfUndefined(outcomeModel),
  idempotencyKey: omitIfUndefined(text),
  isCancelRequested: omitIfUndefined(bool),
  ...optionalLogFields,
};

/** A v1 transaction log: either a transaction that an account sent, or one output that it received. */
export type TransactionLogV1 = WrittenBy<typeof logFields>;

export const transactionLogV1Model = named("TransactionLogV1", logFields);

/** Returns the v1 log of a transaction that an account built. */
export async function sentLog(
  reads: Pick<WalletReads, "findTxo">,
  log: TransactionLog,
): Promise<TransactionLogV1> {
  const inputTxos: WrittenBy<typeof txoFields>[] = [];
  for (const { txoId: id, amount } of log.inputs) {
    // Empty if the account has not scanned the block that contains the input.
    const publicKey = (await reads.findTxo({ id }))?.txOut.publicKey ?? new Uint8Array(0);
    inputTxos.push({ txoIdHex: id, recipientAddressId: "", valuePmob: amount.value, publicKey });
  }
  const outputTxos = log.outputs.map(outputSummary);
  return {
    ...log,
    transactionLogId: log.id,
    isCancelRequested: log.isCancelRequested === true,
    direction: "tx_direction_sent",
    inputTxos,
    outputTxos,
    changeTxos: log.change.map(outputSummary),
    assignedAddressId: outputTxos[0]?.recipientAddressId,
    valuePmob: sumValues(log.outputs),
    feePmob: log.isFeeUnknown ? undefined : log.fee.value,
    status: `tx_status_${log.status === "signed" ? "built" : log.status}`,
  };
}

function outputSummary({ txoId, recipient, amount, publicKey }: LoggedOutput): WrittenBy<typeof txoFields> {
  return {
    txoIdHex: txoId,
    recipientAddressId: formatAddress(recipient),
    valuePmob: amount.value,
    publicKey,
  };
}

/** The maximum number of addresses that one list caches. */
const MAX_CACHED_ADDRESSES = 10_000;

/** Yields a v1 log for each of the given outputs that an account received. Each log uses the id of its output. */
export async function* receivedLogs(
  engine: WalletEngine,
  txos: AsyncIterable<Txo> | Iterable<Txo>,
): AsyncGenerator<TransactionLogV1> {
  // Cache the addresses. Deriving and encoding an address costs far more than the rest of a log, and many outputs have
  // the same address.
  const addresses = new Map<string, string | undefined>();
  for await (const txo of txos) {
    const { accountId, subaddressIndex } = txo;
    if (accountId === undefined) continue;
    const key = `${accountId} ${subaddressIndex}`;
    if (subaddressIndex !== undefined && !addresses.has(key)) {
      if (addresses.size === MAX_CACHED_ADDRESSES) addresses.clear();
      addresses.set(key, await findAddressCode(engine, accountId, subaddressIndex));
    }
    yield receivedLog(txo, accountId, addresses.get(key));
  }
}

/** Returns the printable code of an account's subaddress, or undefined if that subaddress is not assigned. */
async function findAddressCode({ reads }: WalletEngine, accountId: string, index: bigint) {
  try {
    return formatAddress((await reads.address(accountId, index)).address);
  } catch (error) {
    if (error instanceof WalletServiceError && error.code === "AddressNotFound") return undefined;
    throw error;
  }
}

function receivedLog(txo: Txo, accountId: string, assignedAddressId: string | undefined): TransactionLogV1 {
  const { id, amount, txOut } = txo;
  return {
    transactionLogId: id,
    direction: "tx_direction_received",
    accountId,
    inputTxos: [],
    outputTxos: [
      { txoIdHex: id, recipientAddressId: "", valuePmob: amount.value, publicKey: txOut.publicKey },
    ],
    changeTxos: [],
    assignedAddressId,
    valuePmob: amount.value,
    feePmob: undefined,
    submittedBlockIndex: undefined,
    finalizedBlockIndex: txo.receivedBlockIndex,
    status: "tx_status_succeeded",
    comment: "",
  };
}
