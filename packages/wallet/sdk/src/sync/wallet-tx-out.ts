import type { AccountKey } from "@mobilecoin-ts/account";
import {
  type BlockIndex,
  decryptMemo,
  isTrustedByLocation,
  keyImageOf,
  type Memo,
  memoAuthentication,
  parseMemo,
  recoverOnetimePrivateKey,
  TransactionError,
  type TxOut,
  type UnmaskedAmount,
} from "@mobilecoin-ts/transaction";
import { compactTxOut } from "./compact-tx-out.ts";

/** An output that belongs to the wallet's account. */
export interface WalletTxOut {
  readonly txOut: TxOut;
  /** Place in the ledger, counted over all blocks. */
  readonly globalIndex: bigint;
  readonly blockIndex: BlockIndex;
  readonly receivedAt: bigint | undefined;
  readonly subaddressIndex: bigint;
  readonly amount: UnmaskedAmount;
  /** 32 bytes. Appears in the block that spends this output. */
  readonly keyImage: Uint8Array;
  /** The memo in clear; undefined where it is of a kind or form we do not know. */
  readonly memo: Memo | undefined;
  /** The memo's 66 bytes, for checking a sender's MAC. */
  readonly memoPayload: Uint8Array;
  /** Index of the block that spent it. */
  readonly spentIn: bigint | undefined;
  /** When that block was signed, in Unix seconds, where the ledger tells. */
  readonly spentAt?: bigint | undefined;
}

/** An output of an account whose key image is not known here, as the spend key is elsewhere: it may be spent. */
export type UnverifiedTxOut = Omit<WalletTxOut, "keyImage" | "spentIn" | "spentAt">;

/** An output made for an account's view key, whichever subaddress it is for. */
export interface FoundTxOut
  extends Pick<WalletTxOut, "txOut" | "globalIndex" | "blockIndex" | "receivedAt" | "amount"> {
  /** 32 bytes. */
  readonly sharedSecret: Uint8Array;
}

/** An output for a subaddress that the wallet does not track. */
export interface UnclaimedTxOut extends FoundTxOut {
  /** The spend public key of that subaddress, 32 bytes. */
  readonly spendPublicKey: Uint8Array;
}

/** What the keys of the subaddress it was made for tell of an output. */
export function ownedTxOut(account: AccountKey, found: FoundTxOut, subaddressIndex: bigint): WalletTxOut {
  const spendPrivateKey = account.subaddressSpendPrivateKey(subaddressIndex);
  const keyImage = keyImageOf(recoverOnetimePrivateKey(found.sharedSecret, spendPrivateKey));
  return readTxOut(found, { subaddressIndex, keyImage });
}

/** The same where the key image is known. */
export function readTxOut(
  found: FoundTxOut,
  { subaddressIndex, keyImage }: Pick<WalletTxOut, "subaddressIndex" | "keyImage">,
): WalletTxOut {
  return { ...openTxOut(found, subaddressIndex), keyImage, spentIn: undefined, spentAt: undefined };
}

/** What an output tells without its key image. */
export function openTxOut({ sharedSecret, ...found }: FoundTxOut, subaddressIndex: bigint): UnverifiedTxOut {
  const memoPayload = decryptMemo(found.txOut.eMemo, sharedSecret);
  return {
    ...found,
    txOut: compactTxOut(found.txOut),
    subaddressIndex,
    memo: readMemo(memoPayload, subaddressIndex),
    memoPayload,
  };
}

/** The memo in clear. One that anyone could have forged onto this subaddress is not told at all. */
export function readMemo(payload: Uint8Array, subaddressIndex: bigint): Memo | undefined {
  try {
    const memo = parseMemo(payload);
    const byLocation = memoAuthentication(memo.kind) === "changeSubaddress";
    return byLocation && !isTrustedByLocation(memo.kind, subaddressIndex) ? undefined : memo;
  } catch (error) {
    if (error instanceof TransactionError) return undefined;
    throw error;
  }
}
