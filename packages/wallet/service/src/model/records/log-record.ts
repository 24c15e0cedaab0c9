import type { PublicAddress } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import type { PaymentOutcome } from "@mobilecoin-ts/sdk";
import { type TxOut, txOutCodec } from "@mobilecoin-ts/transaction";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import { sumByToken } from "../amounts.ts";
import type { LoggedOutput, TransactionLog, TransactionStatus } from "../engine.ts";
import { FAILURE_REASONS } from "../failure-reasons.ts";
import { storedAddressCodec } from "./stored-address.ts";

/** The stored form of a transaction log. */
export interface LogRecord {
  readonly id: string;
  /** The ids of the payment's earlier transactions, and the public keys of their payees' outputs. */
  readonly otherIds: readonly string[];
  readonly accountId: string;
  readonly idempotencyKey: string;
  /** The log's status, which is a `TransactionStatus` value. */
  readonly status: string;
  readonly inputs: readonly LogInput[];
  readonly outputs: readonly LogOutput[];
  readonly change: readonly LogOutput[];
  /** The fee, or 0 if it is unknown. No network accepts a transaction without a fee. */
  readonly fee: bigint;
  readonly feeTokenId: bigint;
  readonly submittedBlockIndex: bigint | undefined;
  readonly tombstoneBlockIndex: bigint | undefined;
  readonly finalizedBlockIndex: bigint | undefined;
  /** When the log was created, in milliseconds since the Unix epoch. */
  readonly createdAt: bigint;
  readonly comment: string;
  /** See `TransactionLog.isSubmittedElsewhere`. */
  readonly isSubmittedElsewhere?: boolean | undefined;
  readonly isMerge?: boolean | undefined;
  /** Whether an equivalent transaction paid the payees, instead of one of this payment's own. */
  readonly isPaidByOther?: boolean | undefined;
  /** See the fields of `TransactionLog` that have these names. */
  readonly isCancelled?: boolean | undefined;
  readonly isCancelRequested?: boolean | undefined;
  readonly isCancelling?: boolean | undefined;
  readonly cancels?: string | undefined;
  /** The journal's `VoidReason`, if the payment has failed. */
  readonly voidReason?: string | undefined;
  /** When this store recorded the submission and the final status, in milliseconds since the Unix epoch. */
  readonly submittedAt?: bigint | undefined;
  readonly finalizedAt?: bigint | undefined;
  /** How often the payment was reopened after a failure. Undefined stands for 0. */
  readonly retries?: number | undefined;
  /** The store's number of restores when the payment was last open. Undefined stands for 0. */
  readonly restoresWhenOpen?: bigint | undefined;
  /** The store's number of restores when the service generated the payment's key, if it did so after a restore. */
  readonly restoresWhenGenerated?: bigint | undefined;
}

interface LogInput {
  readonly txoId: string;
  readonly value: bigint;
  readonly tokenId: bigint;
}

export interface LogOutput extends LogInput {
  readonly txOut: TxOut;
  readonly recipient: PublicAddress;
  /** The output's 32-byte confirmation number. */
  readonly confirmationNumber: Uint8Array;
  /** Whether the output belongs to the paying account. */
  readonly isOwn: boolean;
}

const inputFields = { txoId: f.string(1), value: f.uint64(2), tokenId: f.uint64(3) };

const outputCodec: Codec<LogOutput> = message("LoggedOutput", {
  ...inputFields,
  txOut: f.message(4, txOutCodec),
  recipient: f.message(5, storedAddressCodec),
  confirmationNumber: f.bytes(6),
  isOwn: f.bool(7),
});

export const logRecordCodec: Codec<LogRecord> = message("TransactionLog", {
  id: f.string(1),
  accountId: f.string(2),
  idempotencyKey: f.string(3),
  status: f.string(4),
  inputs: f.repeated(5, message<LogInput>("LoggedInput", inputFields)),
  outputs: f.repeated(6, outputCodec),
  change: f.repeated(7, outputCodec),
  fee: f.uint64(8),
  feeTokenId: f.uint64(9),
  submittedBlockIndex: f.uint64(10, { optional: true }),
  tombstoneBlockIndex: f.uint64(11, { optional: true }),
  finalizedBlockIndex: f.uint64(12, { optional: true }),
  createdAt: f.uint64(13),
  comment: f.string(14),
  isSubmittedElsewhere: f.bool(15, { optional: true }),
  otherIds: f.repeatedStrings(16),
  isMerge: f.bool(17, { optional: true }),
  isPaidByOther: f.bool(18, { optional: true }),
  isCancelled: f.bool(19, { optional: true }),
  isCancelling: f.bool(20, { optional: true }),
  cancels: f.string(21, { optional: true }),
  restoresWhenOpen: f.uint64(22, { optional: true }),
  restoresWhenGenerated: f.uint64(23, { optional: true }),
  voidReason: f.string(24, { optional: true }),
  submittedAt: f.uint64(25, { optional: true }),
  finalizedAt: f.uint64(26, { optional: true }),
  retries: f.uint32(27, { optional: true }),
  isCancelRequested: f.bool(28, { optional: true }),
});

/** Returns whether two outputs have the same public key, recipient and amount. Their memos and Fog hints may differ. */
export function paysSame(a: TxOut, b: TxOut): boolean {
  if (!equalBytes(a.publicKey, b.publicKey) || !equalBytes(a.targetKey, b.targetKey)) return false;
  if (a.maskedAmount === undefined || b.maskedAmount === undefined) return false;
  return equalBytes(a.maskedAmount.commitment, b.maskedAmount.commitment);
}

const FINAL_OUTCOMES: Partial<Record<string, PaymentOutcome>> = { succeeded: "paid", failed: "unpaid" };

/** Converts a stored log to the form that the APIs use. `FailureFinality.describe` decides whether it is final. */
export function transactionLogOf(log: LogRecord): TransactionLog {
  const { fee, feeTokenId, createdAt, status, inputs, otherIds, isMerge, isPaidByOther, retries, ...shown } =
    log;
  const { restoresWhenOpen, restoresWhenGenerated, voidReason, submittedAt, finalizedAt, ...rest } = shown;
  // Gift claims and merges pay only the account itself. Clients expect every log to have an output, so the change is
  // listed as the output.
  const [outputs, change] = log.outputs.length > 0 ? [log.outputs, log.change] : [log.change, []];
  return {
    ...rest,
    // The cast is safe because only this service writes the status.
    status: status as TransactionStatus,
    outcome: FINAL_OUTCOMES[status] ?? "unknown",
    inputs: inputs.map(({ txoId, value, tokenId }) => ({ txoId, amount: { value, tokenId } })),
    outputs: outputs.map(toLoggedOutput),
    change: change.map(toLoggedOutput),
    fee: { value: fee, tokenId: feeTokenId },
    isFeeUnknown: fee === 0n && isPaidByOther === true,
    values: sumByToken(outputs),
    createdAt: Number(createdAt),
    submittedAt: submittedAt === undefined ? undefined : Number(submittedAt),
    finalizedAt: finalizedAt === undefined ? undefined : Number(finalizedAt),
    failureReason: status === "failed" ? findFailureReason(log) : undefined,
  };
}

function findFailureReason({ isCancelled, voidReason }: LogRecord): TransactionLog["failureReason"] {
  if (isCancelled) return "cancelled";
  const name = voidReason?.replace(/[A-Z]/g, "_$&").toLowerCase();
  return FAILURE_REASONS.find((reason) => reason === name) ?? "unknown";
}

function toLoggedOutput(output: LogOutput): LoggedOutput {
  const { txoId, value, tokenId, txOut, recipient, confirmationNumber } = output;
  return { txoId, amount: { value, tokenId }, publicKey: txOut.publicKey, recipient, confirmationNumber };
}
