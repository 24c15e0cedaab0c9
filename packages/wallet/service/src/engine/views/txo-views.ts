import { Point } from "@mobilecoin-ts/curve";
import { recoverSharedSecret } from "@mobilecoin-ts/transaction";
import type { Txo, TxoStatus } from "../../model/engine.ts";
import { readMemo } from "../../model/memos.ts";
import type { OwnTxo } from "../../model/records/own-txo.ts";
import { txoIdOf } from "../../model/txo-id.ts";
import type { AddressOwner } from "../indexing/assigned-addresses.ts";
import type { CreatedOutput } from "../indexing/log-index.ts";

/** Describes an output that an account received. The id and the shared secret are expensive, so they are lazy. */
export function receivedTxo(
  { id: accountId, keys }: AddressOwner,
  txo: OwnTxo,
  status: TxoStatus,
  created?: CreatedOutput,
  isChecking = false,
): Txo {
  const { txOut, amount, memoPayload } = txo;
  let id: string | undefined;
  return {
    get id() {
      id ??= txoIdOf(txOut);
      return id;
    },
    status,
    ...(isChecking && { isChecking }),
    amount: { value: amount.value, tokenId: amount.tokenId },
    txOut,
    accountId,
    subaddressIndex: txo.subaddressIndex,
    keyImage: txo.keyImage,
    globalIndex: txo.globalIndex,
    receivedBlockIndex: txo.blockIndex,
    spentBlockIndex: txo.spentIn,
    receivedAt: txo.receivedAt,
    confirmationNumber: created?.output.confirmationNumber,
    get sharedSecret() {
      return recoverSharedSecret(keys.viewPrivateKey, Point.decode(txOut.publicKey));
    },
    // The SDK hides destination memos outside the change subaddress, because any sender could forge one. However, a
    // `spend_subaddress` payment sends its change elsewhere, so read the raw memo if this service built the output.
    memo: txo.memo ?? (created && memoPayload && readMemo(memoPayload)),
  };
}

/** Describes an output that an account created, if the output was sent to someone else or is not in a block yet. */
export function createdTxo({ log, output }: CreatedOutput): Txo {
  const { txoId: id, txOut, value, tokenId, confirmationNumber } = output;
  return {
    ...{ id, txOut, confirmationNumber, status: statusOf(log.status), amount: { value, tokenId } },
    ...{ accountId: undefined, subaddressIndex: undefined, keyImage: undefined, memo: undefined },
    ...{ receivedBlockIndex: undefined, spentBlockIndex: undefined, receivedAt: undefined },
    sharedSecret: undefined,
  };
}

function statusOf(logStatus: string): TxoStatus {
  if (logStatus === "pending") return "pending";
  return logStatus === "succeeded" ? "secreted" : "created";
}
