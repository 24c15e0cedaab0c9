/** Describes a payment in the SDK's journal as one of full-service's transaction logs. */
import { CHANGE_SUBADDRESS, type PublicAddress } from "@mobilecoin-ts/account";
import { blake2b256, bytesToHex, compareBytes, equalBytes, utf8 } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import type {
  PaidOutput,
  Payment,
  PaymentStatus,
  PreparedPayment,
  UnsignedPayment,
} from "@mobilecoin-ts/sdk";
import {
  confirmationNumber,
  decryptMemo,
  keyImagesOf,
  parseMemo,
  recoverAmount,
  recoverSharedSecret,
  recoverSubaddressSpendKey,
  TransactionError,
  type TxOut,
} from "@mobilecoin-ts/transaction";
import type { BuiltOutput, TransactionStatus } from "../../model/engine.ts";
import type { LedgerReads } from "../../model/ledger-reads.ts";
import type { LogOutput, LogRecord } from "../../model/records/log-record.ts";
import type { OwnTxo } from "../../model/records/own-txo.ts";
import { txoIdOf } from "../../model/txo-id.ts";
import { isPaidOnlyInLog } from "../../storage/migrations/released-logs.ts";
import type { PaymentFacts } from "../../storage/tables.ts";
import { type AddressOwner, addressOf } from "./assigned-addresses.ts";

export type BuiltPayment = PreparedPayment | UnsignedPayment;

/** The part of a log that is derived from the journal. */
export type Description = Omit<LogRecord, Exclude<keyof PaymentFacts, "idempotencyKey">>;

/** Only `void` maps to `failed`, because in every other state a transaction can still land or be built. */
const STATUSES: Record<PaymentStatus["state"], TransactionStatus> = {
  unsigned: "built",
  prepared: "signed",
  refused: "signed",
  abandoned: "signed",
  waiting: "pending",
  underWay: "pending",
  undecided: "pending",
  paid: "succeeded",
  void: "failed",
};

/** A payment with everything that its log needs from the journal and the ledger. */
export interface PaymentSource {
  readonly payment: Payment;
  readonly built: BuiltPayment | undefined;
  readonly paid: readonly PaidOutput[];
  /** The outputs of the transaction, or undefined if they are unknown. */
  readonly txOuts: readonly TxOut[] | undefined;
}

export async function readPaymentSource(
  ledger: LedgerReads,
  payment: Payment,
  built: BuiltPayment | undefined,
): Promise<PaymentSource> {
  const { status, purpose } = payment;
  const paid = await payment.outputs();
  // Another store built the transaction that paid the key.
  const isInLedger = !built && status.state === "paid" && purpose !== "adopted";
  const txOuts = isInLedger
    ? (await ledger.blockOutputs(status.blockIndex)).outputs
    : built && txOutsOf(built);
  return { payment, built, paid, txOuts };
}

/**
 * Returns a payment's log, or undefined if the payment has never had a transaction.
 *
 * @param spent The account's outputs that the transaction is known to spend.
 * @param earlier The payment's last log, or else its declared one. It supplies the details that the journal lacks.
 */
export function describePayment(
  owner: AddressOwner,
  { payment, built, paid, txOuts }: PaymentSource,
  spent: readonly OwnTxo[],
  earlier: LogRecord | undefined,
): Description | undefined {
  const { status, attempts, transactionOutputs } = payment;
  // A log describes a transaction, and a payment that waits for change gets one only when the wait succeeds.
  if (!earlier && !built && (status.state === "waiting" || status.state === "void")) return undefined;
  if (earlier && isPaidOnlyInLog(earlier, status.state)) return earlier;
  const candidates = txOuts ?? earlier?.outputs.map(({ txOut }) => txOut) ?? [];
  const own = candidates.filter((txOut) =>
    transactionOutputs.some((one) => equalBytes(one.publicKey, txOut.publicKey)),
  );
  const { outputs, change } = builtOutputsOf(owner, payment, paid, own);
  const described = {
    id:
      nameLog(paid) ??
      bytesToHex(built?.outputPublicKey ?? own[0]?.publicKey ?? blake2b256("", utf8(payment.id))),
    inputs: spent.map(loggedInputOf),
    outputs: outputs.map((output) => loggedOutputOf(output, isAddressOf(owner, output.recipient))),
    change: change.map((output) => loggedOutputOf(output, true)),
    fee: payment.fee ?? payment.externalFee ?? 0n,
    feeTokenId: payment.tokenId,
    tombstoneBlockIndex: payment.tombstoneBlock,
  };
  // Claims and merges have no payees, so any output that was found in the ledger describes the transaction.
  const hasTransaction = built !== undefined || (txOuts !== undefined && own.length > 0);
  const isUndescribed = payment.purpose === "adopted" || (!hasTransaction && outputs.length === 0);
  const details = isUndescribed && earlier ? earlier : described;
  // After a rescan, a view-only account cannot identify the inputs until it has their key images again.
  const hasLostInputs =
    built !== undefined &&
    spent.length < inputKeysOf(built).length &&
    earlier?.tombstoneBlockIndex === built.tombstoneBlock &&
    described.inputs.every(({ txoId }) => earlier.inputs.some((input) => input.txoId === txoId));
  // A receipt names only one payee's output, so each output of a replaced attempt must lead to the log.
  const attemptIds = attempts
    .map((one) => one.outputs.filter(({ recipient }) => recipient))
    .filter((payees) => nameLog(payees) !== details.id)
    .flatMap((payees) => payees.map(({ publicKey }) => bytesToHex(publicKey)));
  const ids = new Set([...attemptIds, ...(earlier ? [earlier.id, ...earlier.otherIds] : [])]);
  ids.delete(details.id);
  // A payment is also abandoned if its newest transaction has failed before an older one.
  const isCancelling = status.state === "abandoned" && attempts.at(-1)?.state !== "failed";
  return {
    ...details,
    otherIds: [...ids].sort(),
    accountId: owner.id,
    idempotencyKey: payment.id,
    status: isCancelling ? "pending" : STATUSES[status.state],
    inputs: hasLostInputs ? earlier.inputs : details.inputs,
    finalizedBlockIndex: status.state === "paid" ? status.blockIndex : undefined,
    createdAt: earlier?.createdAt ?? BigInt(payment.createdAt.getTime()),
    isMerge: payment.purpose === "merge",
    isPaidByOther: status.state === "paid" && built === undefined,
    isCancelled: payment.isCancelled || undefined,
    isCancelRequested: payment.isCancelRequested || undefined,
    isCancelling: isCancelling || undefined,
    cancels: payment.cancels,
    voidReason: status.state === "void" ? status.reason : undefined,
  };
}

/** Returns the outputs that the view key decrypts, each with its unauthenticated memo and its recipient's spend key. */
export function openMemos(owner: Pick<AddressOwner, "keys">, txOuts: readonly TxOut[]) {
  return txOuts.flatMap((txOut) => {
    const opened = openWithViewKey(owner, txOut);
    const targetKey = opened && Point.tryDecode(txOut.targetKey);
    if (opened === undefined || targetKey === undefined) return [];
    const { amount, sharedSecret } = opened;
    const spendPublicKey = recoverSubaddressSpendKey(sharedSecret, targetKey).encode();
    try {
      return { txOut, amount, spendPublicKey, memo: parseMemo(decryptMemo(txOut.eMemo, sharedSecret)) };
    } catch (error) {
      // Any sender can write an invalid memo.
      if (error instanceof TransactionError) return [];
      throw error;
    }
  });
}

/** Returns full-service's id for a transaction with these payee outputs, which is the lowest public key in hex. */
export function nameLog(payees: readonly { readonly publicKey: Uint8Array }[]): string | undefined {
  const [lowest] = payees.map(({ publicKey }) => publicKey).sort(compareBytes);
  return lowest && bytesToHex(lowest);
}

/** Returns the key images of a transaction's inputs, or their public keys if the transaction is unsigned. */
export function inputKeysOf(built: Pick<PreparedPayment, "tx"> | UnsignedPayment): readonly Uint8Array[] {
  return "tx" in built ? keyImagesOf(built.tx.signature) : built.inputs;
}

export function txOutsOf(built: BuiltPayment): readonly TxOut[] {
  return ("tx" in built ? built.tx.prefix : built.unsigned.txPrefix).outputs;
}

/** Returns a payment's outputs to payees, in their order, and its change. Locks and other parties' outputs are omitted. */
export function builtOutputsOf(
  account: AddressOwner,
  payment: Payment,
  paid: readonly PaidOutput[],
  txOuts: readonly TxOut[],
): Record<"outputs" | "change", readonly BuiltOutput[]> {
  const others = [...paid, ...payment.transactionOutputs.filter(({ role }) => role === "lock")];
  const recipient = addressOf(account, payment.changeSubaddress ?? CHANGE_SUBADDRESS);
  return {
    outputs: paid.flatMap(({ publicKey, value, tokenId, ...secrets }) => {
      const txOut = txOuts.find((one) => equalBytes(one.publicKey, publicKey));
      return txOut ? { ...secrets, txOut, amount: { value, tokenId } } : [];
    }),
    change: txOuts.flatMap((txOut) => {
      const isOther = others.some(({ publicKey }) => equalBytes(publicKey, txOut.publicKey));
      const own = isOther ? undefined : openWithViewKey(account, txOut);
      return own ? { txOut, recipient, ...own } : [];
    }),
  };
}

/** Decrypts an output with the account's view key. Returns undefined if the output was created for a different key. */
export function openWithViewKey({ keys }: Pick<AddressOwner, "keys">, { maskedAmount, publicKey }: TxOut) {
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

export function loggedInputOf({ txOut, amount: { value, tokenId } }: OwnTxo): LogRecord["inputs"][number] {
  return { txoId: txoIdOf(txOut), value, tokenId };
}

export function loggedOutputOf(
  { txOut, amount, recipient, confirmationNumber }: Omit<BuiltOutput, "sharedSecret">,
  isOwn: boolean,
): LogOutput {
  return { txoId: txoIdOf(txOut), txOut, ...amount, recipient, confirmationNumber, isOwn };
}

/**
 * Returns whether the account's view key can decrypt payments to an address. Lookalike addresses, whose outputs the
 * account can decrypt but not spend, also pass this test. Spending limits therefore use `findOwnOutputs` instead.
 */
export function isAddressOf({ keys }: Pick<AddressOwner, "keys">, address: PublicAddress): boolean {
  const spendPublicKey = Point.tryDecode(address.spendPublicKey);
  if (spendPublicKey === undefined) return false;
  return equalBytes(spendPublicKey.multiply(keys.viewPrivateKey).encode(), address.viewPublicKey);
}
