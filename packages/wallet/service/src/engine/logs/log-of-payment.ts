import { CHANGE_SUBADDRESS, type PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex, compareBytes, equalBytes } from "@mobilecoin-ts/crypto";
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
import type { LogOutput, LogRecord } from "./log-record.ts";

export type BuiltPayment = PreparedPayment | UnsignedPayment;

export interface PayingAccount extends AddressOwner {
  readonly txos: AccountTxos;
}

/** What a transaction spends of an account. */
export function spentBy(txos: AccountTxos, built: BuiltPayment): readonly OwnTxo[] {
  const found =
    "tx" in built
      ? keyImagesOf(built.tx.signature).map((keyImage) => txos.spentBy(keyImage))
      : built.inputs.map((publicKey) => txos.find(publicKey));
  return found.filter((txo) => txo !== undefined);
}

/** The outputs of a transaction. */
export function txOutsOf(built: BuiltPayment): readonly TxOut[] {
  return ("tx" in built ? built.tx.prefix : built.unsigned.txPrefix).outputs;
}

/** What an account has made for others, or for itself, by a payment. */
export interface BuiltOutputs {
  readonly outputs: readonly BuiltOutput[];
  readonly change: readonly BuiltOutput[];
}

/** The outputs of a payment, with what its account knows of them. Locks, and outputs of swaps that others made, are omitted. */
export function builtOutputsOf(
  account: PayingAccount,
  payment: Payment,
  paid: readonly PaidOutput[],
  built: BuiltPayment,
): BuiltOutputs {
  const outputs: BuiltOutput[] = [];
  const change: BuiltOutput[] = [];
  const changeAddress = addressOf(account, payment.changeSubaddress ?? CHANGE_SUBADDRESS);
  const locks = payment.transactionOutputs.filter(({ role }) => role === "lock");
  for (const txOut of txOutsOf(built)) {
    if (locks.some(({ publicKey }) => equalBytes(publicKey, txOut.publicKey))) continue;
    const output = paid.find(({ publicKey }) => equalBytes(publicKey, txOut.publicKey));
    if (output !== undefined) {
      const { recipient, value, tokenId, sharedSecret, confirmationNumber } = output;
      outputs.push({ txOut, recipient, amount: { value, tokenId }, sharedSecret, confirmationNumber });
    } else {
      const own = openOwn(account, txOut);
      if (own !== undefined) change.push({ txOut, recipient: changeAddress, ...own });
    }
  }
  // In the order in which they were asked for.
  outputs.sort((a, b) => positionOf(paid, a) - positionOf(paid, b));
  return { outputs, change };
}

function positionOf(paid: readonly PaidOutput[], { txOut }: BuiltOutput): number {
  return paid.findIndex(({ publicKey }) => equalBytes(publicKey, txOut.publicKey));
}

/** What the account's view key tells of an output; undefined where that was made for somebody else. */
function openOwn({ keys }: AddressOwner, { maskedAmount, publicKey }: TxOut) {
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

/** What is logged of a payment as it stands. */
export async function logOfPayment(
  account: PayingAccount,
  payment: Payment,
  built: BuiltPayment | undefined,
): Promise<Omit<LogRecord, "submittedBlockIndex" | "comment">> {
  const paid = await payment.outputs();
  const { outputs, change } =
    built === undefined ? { outputs: [], change: [] } : builtOutputsOf(account, payment, paid, built);
  const names = paid.map(({ publicKey }) => publicKey).sort(compareBytes);
  return {
    id: bytesToHex(names[0] ?? built?.outputPublicKey ?? new Uint8Array(32)),
    accountId: account.id,
    idempotencyKey: payment.id,
    status: statusOf(payment),
    inputs: (built === undefined ? [] : spentBy(account.txos, built)).map(({ id, found }) => {
      const { value, tokenId } = found.output.amount;
      return { txoId: id, value, tokenId };
    }),
    outputs: outputs.map((output) => logged(output, isAddressOf(account, output.recipient))),
    change: change.map((output) => logged(output, true)),
    fee: payment.fee ?? 0n,
    feeTokenId: payment.tokenId,
    tombstoneBlockIndex: payment.tombstoneBlock,
    finalizedBlockIndex: payment.status.state === "paid" ? payment.status.blockIndex : undefined,
    createdAt: BigInt(payment.createdAt.getTime()),
  };
}

function logged({ txOut, amount, recipient, confirmationNumber }: BuiltOutput, isOwn: boolean): LogOutput {
  return { txoId: txoIdOf(txOut), txOut, ...amount, recipient, confirmationNumber, isOwn };
}

function statusOf({ status }: Payment): TransactionStatus {
  switch (status.state) {
    case "unsigned":
      return "built";
    case "prepared":
    case "refused":
    case "abandoned":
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

/** Whether an address is one of the account's, whichever subaddress: of all its subaddresses, view and spend key have this relation. */
export function isAddressOf({ keys }: AddressOwner, address: PublicAddress): boolean {
  const spendPublicKey = Point.tryDecode(address.spendPublicKey);
  if (spendPublicKey === undefined) return false;
  return equalBytes(spendPublicKey.multiply(keys.viewPrivateKey).encode(), address.viewPublicKey);
}
