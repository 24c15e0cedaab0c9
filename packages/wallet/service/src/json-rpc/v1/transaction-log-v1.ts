import type { LoggedOutput, TransactionLog, Txo, WalletEngine } from "../../engine/engine.ts";
import { WalletServiceError, type WalletServiceErrorCode } from "../../engine/error.ts";
import {
  bool,
  decimal,
  formatAddress,
  hex,
  integer,
  listOf,
  model,
  nullable,
  text,
  type WrittenBy,
} from "../values/results.ts";

/** An output in a log. The recipient is empty for inputs and received outputs. */
const txoFields = { txoIdHex: text, recipientAddressId: text, valuePmob: decimal, publicKey: hex };

const txoSummaries = listOf(model("TxoAbbrevV1", txoFields, (txo: WrittenBy<typeof txoFields>) => txo));

const logFields = {
  object: text,
  transactionLogId: text,
  direction: text,
  isSentRecovered: nullable(bool),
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
  sentTime: nullable(text),
  comment: text,
  failureCode: nullable(integer),
  failureMessage: nullable(text),
};

/** A v1 transaction log: either a transaction that an account sent, or one output that it received. */
export type TransactionLogV1 = WrittenBy<typeof logFields>;

export const transactionLogV1Model = model("TransactionLogV1", logFields, (log: TransactionLogV1) => log);

/** The fields that have the same value in every full-service log. */
const CONSTANT_FIELDS = {
  object: "transaction_log",
  isSentRecovered: undefined,
  sentTime: undefined,
  failureCode: undefined,
  failureMessage: undefined,
};

/** Returns the v1 log of a transaction that an account built. */
export function sentLog(engine: WalletEngine, log: TransactionLog): TransactionLogV1 {
  const outputTxos = log.outputs.map(outputSummary);
  return {
    ...CONSTANT_FIELDS,
    transactionLogId: log.id,
    direction: "tx_direction_sent",
    accountId: log.accountId,
    inputTxos: log.inputs.map(({ txoId, amount }) => ({
      txoIdHex: txoId,
      recipientAddressId: "",
      valuePmob: amount.value,
      // Empty if the account has not scanned the block that contains the input.
      publicKey: findTxoById(engine, txoId)?.txOut.publicKey ?? new Uint8Array(0),
    })),
    outputTxos,
    changeTxos: log.change.map(outputSummary),
    assignedAddressId: outputTxos[0]?.recipientAddressId,
    valuePmob: log.outputs.reduce((sum, { amount }) => sum + amount.value, 0n),
    feePmob: log.fee.value,
    submittedBlockIndex: log.submittedBlockIndex,
    finalizedBlockIndex: log.finalizedBlockIndex,
    status: `tx_status_${log.status === "signed" ? "built" : log.status}`,
    comment: log.comment,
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

/** Returns a v1 log for each of the given outputs that an account received. Each log uses the id of its output. */
export function receivedLogs(engine: WalletEngine, txos: readonly Txo[]): readonly TransactionLogV1[] {
  // Cache the addresses. Deriving and encoding an address costs far more than the rest of a log, and many outputs have
  // the same address.
  const addresses = new Map<string, string | undefined>();
  return txos.flatMap((txo) => {
    const { accountId, subaddressIndex } = txo;
    if (accountId === undefined) return [];
    const key = `${accountId} ${subaddressIndex}`;
    if (subaddressIndex !== undefined && !addresses.has(key)) {
      const assigned = unless("AddressNotFound", () =>
        engine.account(accountId).assignedAddress(subaddressIndex),
      );
      addresses.set(key, assigned && formatAddress(assigned.address));
    }
    return [receivedLog(txo, accountId, addresses.get(key))];
  });
}

function receivedLog(txo: Txo, accountId: string, assignedAddressId: string | undefined): TransactionLogV1 {
  const { id, amount, txOut } = txo;
  return {
    ...CONSTANT_FIELDS,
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

/** Returns the output with this id, or undefined if no account has received or created it. */
export function findTxoById(engine: WalletEngine, id: string): Txo | undefined {
  const txo = unless("TxoNotFound", () => engine.txo({ id }));
  // The engine can also find a created output by its public key, which doubles as the id of its transaction log.
  // Compare the ids to exclude such a match.
  return txo?.id === id ? txo : undefined;
}

/** Returns the result of `lookup`, or undefined if it fails with `code`. */
function unless<T>(code: WalletServiceErrorCode, lookup: () => T): T | undefined {
  try {
    return lookup();
  } catch (error) {
    if (error instanceof WalletServiceError && error.code === code) return undefined;
    throw error;
  }
}
