import type { AccountKey } from "@mobilecoin-ts/account";
import { type Amount, keyImageOf, matchViewKey, type TxOut, txOutFromApi } from "@mobilecoin-ts/transaction";
import { recoverOwnKey } from "@mobilecoin-ts/transaction/internal";
import { decryptMemo } from "@mobilecoin-ts/transaction/memos";
import type * as Api from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import type { Txo } from "../../../model/engine.ts";
import { readMemo } from "../../../model/memos.ts";
import { failed } from "../grpc-errors.ts";
import { txOutToApi } from "./api-messages.ts";
import type { SpendAttempt } from "./spend-attempts.ts";

/** An output with everything that is needed to spend it, apart from the account's keys. */
export interface UnspentTxOut {
  readonly txOut: TxOut;
  readonly subaddressIndex: bigint;
  /** The output's 32-byte key image. */
  readonly keyImage: Uint8Array;
  readonly amount: Amount;
  /** The decrypted 66-byte memo, exactly as the sender wrote it. */
  readonly memoPayload: Uint8Array;
  readonly attempt: SpendAttempt | undefined;
}

/** Converts an engine output. @throws ConnectError INTERNAL if the account cannot spend it yet. */
export function unspentTxOutOf(txo: Txo, attempt: SpendAttempt | undefined): UnspentTxOut {
  const { txOut, amount, subaddressIndex, keyImage, sharedSecret } = txo;
  if (subaddressIndex === undefined || keyImage === undefined || sharedSecret === undefined) {
    throw failed(
      "UtxoIdNotFound",
      `output ${txo.id} cannot be spent: its subaddress, key image or shared secret is unknown`,
    );
  }
  return {
    txOut,
    subaddressIndex,
    keyImage,
    amount,
    memoPayload: decryptMemo(txOut.eMemo, sharedSecret),
    attempt,
  };
}

/**
 * Decrypts an output with the given account keys. The account does not have to be in the engine. Returns undefined if
 * the keys do not match the output.
 */
export function openUnspentTxOut(
  account: AccountKey,
  txOut: TxOut,
  subaddressIndex: bigint,
): UnspentTxOut | undefined {
  const match = matchViewKey(txOut, account.viewPrivateKey);
  if (!match.matches) return undefined;
  const { amount, sharedSecret } = match;
  return {
    txOut,
    subaddressIndex,
    keyImage: keyImageOf(recoverOwnKey(account, txOut, sharedSecret, subaddressIndex)),
    amount,
    memoPayload: decryptMemo(txOut.eMemo, sharedSecret),
    attempt: undefined,
  };
}

export function unspentTxOutToApi(utxo: UnspentTxOut) {
  const { txOut, subaddressIndex, keyImage, amount, memoPayload, attempt } = utxo;
  return {
    txOut: txOutToApi(txOut),
    subaddressIndex,
    keyImage: { data: keyImage },
    ...amount,
    memoPayload,
    decodedMemo: { decodedMemo: decodedMemo(memoPayload) },
    attemptedSpendHeight: attempt?.height ?? 0n,
    attemptedSpendTombstone: attempt?.tombstone ?? 0n,
  };
}

/**
 * Converts an API output. @throws TransactionError in the area `conversion`; ConnectError INTERNAL for an invalid key
 * image.
 */
export function unspentTxOutFromApi(message: Api.UnspentTxOut, field: string): UnspentTxOut {
  const { txOut, keyImage, value, tokenId, subaddressIndex, memoPayload } = message;
  if (txOut === undefined) throw failed("ObjectMissing", `${field}.tx_out is missing`);
  if (keyImage?.data.length !== 32) throw failed("ArrayCastError", `${field}.key_image must be 32 bytes`);
  const { attemptedSpendHeight: height, attemptedSpendTombstone: tombstone } = message;
  return {
    txOut: txOutFromApi(txOut, `${field}.tx_out`),
    subaddressIndex,
    keyImage: keyImage.data,
    amount: { value, tokenId },
    memoPayload,
    attempt: tombstone === 0n ? undefined : { height, tombstone },
  };
}

function decodedMemo(payload: Uint8Array) {
  const memo = readMemo(payload);
  if (memo?.kind === "unused") return { case: undefined };
  // The API's message has the same field names as the three kinds of sender memo.
  if (memo && "senderHash" in memo) return { case: "authenticatedSenderMemo", value: memo } as const;
  return { case: "unknownMemo", value: { typeBytes: payload.subarray(0, 2) } } as const;
}
