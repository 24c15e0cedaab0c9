import { CHANGE_SUBADDRESS, type PublicAddress } from "@mobilecoin-ts/account";
import { blake2b256, bytesToHex, compareBytes, equalBytes } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import type { PaidOutput, Payment, PreparedPayment, UnsignedPayment } from "@mobilecoin-ts/sdk";
import {
  confirmationNumber,
  keyImagesOf,
  recoverAmount,
  recoverSharedSecret,
  TransactionError,
  type TxOut,
} from "@mobilecoin-ts/transaction";
import type { AccountTxos, OwnTxo } from "../accounts/account-txos.ts";
import { type AddressOwner, addressOf } from "../accounts/assigned-addresses.ts";
import { txoIdOf } from "../accounts/txo-id.ts";
import type { BuiltOutput, TransactionStatus } from "../engine.ts";
import type { LedgerReads } from "../ledger-reads.ts";
import { isDuplicate, type LogOutput, type LogRecord } from "./log-record.ts";

export type BuiltPayment = PreparedPayment | UnsignedPayment;

export interface PayingAccount extends AddressOwner {
  readonly txos: AccountTxos;
  readonly ledger: LedgerReads;
}

/** Returns the account's outputs that a transaction spends. */
export function spentBy(
  txos: AccountTxos,
  built: Pick<PreparedPayment, "tx"> | UnsignedPayment,
): readonly OwnTxo[] {
  const found =
    "tx" in built
      ? keyImagesOf(built.tx.signature).map((keyImage) => txos.spentBy(keyImage))
      : built.inputs.map((publicKey) => txos.find(publicKey));
  return found.filter((txo) => txo !== undefined);
}

/** Returns the key images of a transaction's inputs, or their public keys if the transaction is unsigned. */
export function inputKeysOf(built: BuiltPayment): readonly Uint8Array[] {
  return "tx" in built ? keyImagesOf(built.tx.signature) : built.inputs;
}

/**
 * Returns the inputs to store in a payment's updated log. After a rescan, the account cannot identify a transaction's
 * inputs until it has their key images again, so the inputs in the previous log are preserved.
 */
export function inputsToLog(
  updated: Pick<LogRecord, "inputs" | "tombstoneBlockIndex">,
  previous: LogRecord | undefined,
  built: BuiltPayment | undefined,
): LogRecord["inputs"] {
  const { inputs, tombstoneBlockIndex } = updated;
  if (previous === undefined || built === undefined || inputs.length === inputKeysOf(built).length)
    return inputs;
  const isSameTransaction =
    previous.tombstoneBlockIndex === tombstoneBlockIndex &&
    inputs.every(({ txoId }) => previous.inputs.some((input) => input.txoId === txoId));
  return isSameTransaction ? previous.inputs : inputs;
}

/** Returns the outputs of a transaction. */
export function txOutsOf(built: BuiltPayment): readonly TxOut[] {
  return ("tx" in built ? built.tx.prefix : built.unsigned.txPrefix).outputs;
}

/** The payee outputs and change outputs of a payment. */
export interface BuiltOutputs {
  readonly outputs: readonly BuiltOutput[];
  readonly change: readonly BuiltOutput[];
}

/**
 * Returns a payment's outputs, with the details that are known to the paying account. Lock outputs and other parties'
 * swap outputs are omitted.
 */
export function builtOutputsOf(
  account: AddressOwner,
  payment: Payment,
  paid: readonly PaidOutput[],
  txOuts: readonly TxOut[],
): BuiltOutputs {
  const outputs: BuiltOutput[] = [];
  const change: BuiltOutput[] = [];
  const changeAddress = addressOf(account, payment.changeSubaddress ?? CHANGE_SUBADDRESS);
  const locks = payment.transactionOutputs.filter(({ role }) => role === "lock");
  for (const txOut of txOuts) {
    if (locks.some(({ publicKey }) => equalBytes(publicKey, txOut.publicKey))) continue;
    const output = paid.find(({ publicKey }) => equalBytes(publicKey, txOut.publicKey));
    if (output !== undefined) {
      const { recipient, value, tokenId, sharedSecret, confirmationNumber } = output;
      outputs.push({ txOut, recipient, amount: { value, tokenId }, sharedSecret, confirmationNumber });
    } else {
      const own = openWithViewKey(account, txOut);
      if (own !== undefined) change.push({ txOut, recipient: changeAddress, ...own });
    }
  }
  // Restore the order in which the payees were specified.
  outputs.sort((a, b) => positionOf(paid, a) - positionOf(paid, b));
  return { outputs, change };
}

function positionOf(paid: readonly PaidOutput[], { txOut }: BuiltOutput): number {
  return paid.findIndex(({ publicKey }) => equalBytes(publicKey, txOut.publicKey));
}

/** Decrypts an output with the account's view key. Returns undefined if the output was created for a different key. */
export function openWithViewKey({ keys }: AddressOwner, { maskedAmount, publicKey }: TxOut) {
  if (maskedAmount === undefined) return undefined;
  const sharedSecret = recoverSharedSecret(keys.viewPrivateKey, Point.decode(publicKey));
  try {
    const { value, tokenId } = recoverAmount(maskedAmount, sharedSecret);
    return { amount: { value, tokenId }, sharedSecret, confirmationNumber: confirmationNumber(sharedSecret) };
  } catch (error) {
    if (error instanceof TransactionError) return undefined;
    throw error;
  }
}

/** Returns the log record for a payment's current state. */
export async function logOfPayment(
  account: PayingAccount,
  payment: Payment,
  built: BuiltPayment | undefined,
  previous: LogRecord | undefined,
): Promise<Omit<LogRecord, "submittedBlockIndex" | "comment">> {
  const { status } = payment;
  if (
    payment.purpose === "adopted" &&
    status.state === "paid" &&
    built === undefined &&
    previous !== undefined
  ) {
    // An equivalent transaction paid the payees. Only one of the logs that share those outputs reports the payment.
    return isDuplicate(previous)
      ? { ...previous, status: "failed" }
      : { ...previous, status: "succeeded", finalizedBlockIndex: status.blockIndex };
  }
  const paid = await payment.outputs();
  const txOuts =
    built === undefined ? await outputsInLedger(account.ledger, payment, previous) : txOutsOf(built);
  const { outputs, change } = builtOutputsOf(account, payment, paid, txOuts);
  const names = paid.map(({ publicKey }) => publicKey).sort(compareBytes);
  return {
    id: bytesToHex(
      names[0] ??
        built?.outputPublicKey ??
        txOuts[0]?.publicKey ??
        blake2b256("", new TextEncoder().encode(payment.id)),
    ),
    accountId: account.id,
    idempotencyKey: payment.id,
    status: statusOf(payment),
    inputs: (built === undefined ? [] : spentBy(account.txos, built)).map(loggedInputOf),
    outputs: outputs.map((output) => loggedOutputOf(output, isAddressOf(account, output.recipient))),
    change: change.map((output) => loggedOutputOf(output, true)),
    fee: payment.fee ?? 0n,
    feeTokenId: payment.tokenId,
    tombstoneBlockIndex: payment.tombstoneBlock,
    finalizedBlockIndex: payment.status.state === "paid" ? payment.status.blockIndex : undefined,
    createdAt: BigInt(payment.createdAt.getTime()),
  };
}

/**
 * Returns the outputs of a payment whose transaction was built elsewhere or was built before the store was restored.
 */
async function outputsInLedger(
  ledger: LedgerReads,
  { status, transactionOutputs }: Payment,
  previous: LogRecord | undefined,
): Promise<readonly TxOut[]> {
  if (status.state !== "paid") return [];
  // A service over Fog reads no blocks, so it knows only the outputs that an earlier build also had.
  const outputs = ledger.isOverFog
    ? (previous?.outputs ?? []).map(({ txOut }) => txOut)
    : (await ledger.block(status.blockIndex)).outputs;
  return outputs.filter((txOut) =>
    transactionOutputs.some(({ publicKey }) => equalBytes(publicKey, txOut.publicKey)),
  );
}

export function loggedInputOf({ id, found }: OwnTxo): LogRecord["inputs"][number] {
  const { value, tokenId } = found.output.amount;
  return { txoId: id, value, tokenId };
}

export function loggedOutputOf(
  { txOut, amount, recipient, confirmationNumber }: Omit<BuiltOutput, "sharedSecret">,
  isOwn: boolean,
): LogOutput {
  return { txoId: txoIdOf(txOut), txOut, ...amount, recipient, confirmationNumber, isOwn };
}

function statusOf({ status }: Payment): TransactionStatus {
  switch (status.state) {
    case "unsigned":
      return "built";
    case "prepared":
    case "refused":
    case "abandoned":
    // A waiting payment has a log only for an earlier transaction, which the wallet is not sending.
    case "waiting":
      return "signed";
    case "underWay":
    case "undecided":
      return "pending";
    case "paid":
      return "succeeded";
    case "void":
      return "failed";
  }
}

/**
 * Returns whether the account's view key can decrypt payments to an address. Lookalike addresses, whose outputs the
 * account can decrypt but not spend, also pass this test. Spending limits therefore use `openOwnOutput` instead.
 */
export function isAddressOf({ keys }: Pick<AddressOwner, "keys">, address: PublicAddress): boolean {
  const spendPublicKey = Point.tryDecode(address.spendPublicKey);
  if (spendPublicKey === undefined) return false;
  return equalBytes(spendPublicKey.multiply(keys.viewPrivateKey).encode(), address.viewPublicKey);
}
