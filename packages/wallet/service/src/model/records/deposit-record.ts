import { type Codec, f, message } from "@mobilecoin-ts/wire";
import type { Deposit, DepositCursor } from "../engine.ts";
import { txoIdOf } from "../txo-id.ts";
import type { PlacedTxo } from "./own-txo.ts";

/** A stored deposit. */
export interface DepositRecord {
  readonly accountId: string;
  readonly txoId: string;
  /** The output's 32-byte public key. */
  readonly publicKey: Uint8Array;
  readonly subaddressIndex: bigint;
  readonly value: bigint;
  readonly tokenId: bigint;
  readonly blockIndex: bigint;
  readonly receivedAt: bigint | undefined;
  /** For an invoice payment, the latest time at which the nodes did not have its block yet, in Unix seconds. */
  readonly absentAt?: number | undefined;
  /** The output's position in the ledger, if it was recorded. */
  readonly globalIndex: bigint | undefined;
  /** Whether the receiving account appears to have sent the transaction itself. */
  readonly isOwnTransfer: boolean;
}

export const depositRecordCodec: Codec<DepositRecord> = message("Deposit", {
  accountId: f.string(1),
  txoId: f.string(2),
  publicKey: f.bytes(3),
  subaddressIndex: f.uint64(4),
  value: f.uint64(5),
  tokenId: f.uint64(6),
  blockIndex: f.uint64(7),
  receivedAt: f.uint64(8, { optional: true }),
  globalIndex: f.uint64(9, { optional: true }),
  isOwnTransfer: f.bool(10),
  absentAt: f.uint32(11, { optional: true }),
});

export function depositRecordOf(accountId: string, txo: PlacedTxo, isOwnTransfer = false): DepositRecord {
  const { txOut, amount, blockIndex, receivedAt, globalIndex } = txo;
  return {
    accountId,
    txoId: txoIdOf(txOut),
    publicKey: txOut.publicKey,
    subaddressIndex: txo.subaddressIndex,
    value: amount.value,
    tokenId: amount.tokenId,
    blockIndex,
    receivedAt,
    globalIndex,
    isOwnTransfer,
  };
}

export function depositOf(record: DepositRecord, cursor: DepositCursor, comment: string): Deposit {
  const { accountId, txoId, publicKey, subaddressIndex, value, tokenId, blockIndex, receivedAt } = record;
  const amount = { value, tokenId };
  return { cursor, accountId, txoId, subaddressIndex, comment, amount, blockIndex, receivedAt, publicKey };
}
