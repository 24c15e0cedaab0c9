import { sumValues } from "../../../model/amounts.ts";
import type { LoggedOutput, TransactionLog, Txo, WalletEngine, WalletReads } from "../../../model/engine.ts";
import { WalletServiceError } from "../../../model/error.ts";
import * as about from "../../shared/values/descriptions.ts";
import {
  bool,
  constant,
  decimal,
  described,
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
const txoFields = {
  txoIdHex: described(text, about.txoId),
  recipientAddressId: described(
    text,
    "The recipient's Base58 address. It is empty for inputs and received outputs.",
  ),
  valuePmob: described(decimal, "The output's value, in smallest units."),
  publicKey: described(
    hex,
    "The output's public key in hex. It is empty for an input whose block the account has not scanned.",
  ),
};

const txoSummaries = listOf(named("TxoAbbrevV1", txoFields));

const logFields = {
  object: constant(text, "transaction_log"),
  transactionLogId: described(text, "The id of a sent transaction's log, or of a received output."),
  direction: described(text, "`tx_direction_sent` or `tx_direction_received`."),
  isSentRecovered: constant(nullable(bool), undefined),
  accountId: described(text, "The `id` of the account that sent or received the funds."),
  inputTxos: described(
    txoSummaries,
    "The outputs that the transaction spends. The list is empty in a received log.",
  ),
  outputTxos: described(txoSummaries, "The outputs for the payees, or the one output that was received."),
  changeTxos: described(txoSummaries, "The outputs that return change. The list is empty in a received log."),
  assignedAddressId: described(
    nullable(text),
    "The Base58 address of the first payee, or the receiving address. It is null if there is no payee, or the receiving address is not assigned.",
  ),
  valuePmob: described(decimal, "The sum of `output_txos`, in smallest units."),
  feePmob: described(
    nullable(decimal),
    "The network fee in smallest units, or null for a received log or an unknown fee.",
  ),
  submittedBlockIndex: described(
    nullable(decimal),
    "The block count at submission, or null for a received log or an unsubmitted transaction.",
  ),
  finalizedBlockIndex: described(nullable(decimal), about.finalizedBlockIndex),
  status: described(
    text,
    "`tx_status_` followed by `built`, `pending`, `succeeded` or `failed`. The idempotency key of a failed transaction can still pay, unless `is_cancelled` is true.",
  ),
  sentTime: constant(nullable(text), undefined),
  comment: described(text, about.comment),
  failureCode: constant(nullable(integer), undefined),
  failureMessage: constant(nullable(text), undefined),
  outcome: omitIfUndefined(outcomeModel),
  idempotencyKey: described(
    omitIfUndefined(text),
    "The key that identifies the payment. Absent in a received log.",
  ),
  isCancelRequested: described(omitIfUndefined(bool), about.isCancelRequested),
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
