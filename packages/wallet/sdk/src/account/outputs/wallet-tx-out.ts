import { type AccountKey, CHANGE_SUBADDRESS, GIFT_CODE_SUBADDRESS } from "@mobilecoin-ts/account";
import {
  type BlockIndex,
  decryptMemo,
  isTrustedByLocation,
  keyImageOf,
  type Memo,
  memoAuthentication,
  parseMemo,
  TransactionError,
  type TxOut,
  type UnmaskedAmount,
} from "@mobilecoin-ts/transaction";
import { recoverOwnKey } from "@mobilecoin-ts/transaction/internal";
import { compactTxOut } from "./compact-tx-out.ts";

/** An output that belongs to the wallet's account. */
export interface WalletTxOut {
  /** The output as it appears in the ledger. Its `publicKey` identifies it. */
  readonly txOut: TxOut;
  /** The output's index among all outputs in the ledger. */
  readonly globalIndex: bigint;
  /** The index of the block that created the output. */
  readonly blockIndex: BlockIndex;
  /** The timestamp of that block in Unix seconds, if known. */
  readonly receivedAt: bigint | undefined;
  /** The subaddress that owns the output. Index 0 is the default address. */
  readonly subaddressIndex: bigint;
  /** The decrypted value in smallest units, with its token and blinding factor. */
  readonly amount: UnmaskedAmount;
  /** The 32-byte key image, which appears in the block that spends this output. */
  readonly keyImage: Uint8Array;
  /** The decrypted memo. Undefined if it is malformed, of an unknown type, or untrusted. */
  readonly memo: Memo | undefined;
  /** The memo's 66 bytes, for checking a sender's MAC. */
  readonly memoPayload: Uint8Array;
  /** The index of the block that spent the output, or undefined if it is unspent. */
  readonly spentIn: bigint | undefined;
  /** The timestamp of the spending block in Unix seconds, if known. */
  readonly spentAt?: bigint | undefined;
  /** @internal Set for a gift whose one-time key is a hash of the spend key. It determines the stored form. */
  readonly hasHashedKey?: true;
}

/**
 * An output received by a view-only account. Its key image is unknown, so the wallet cannot tell whether it has been
 * spent.
 */
export type UnverifiedTxOut = Omit<WalletTxOut, "keyImage" | "spentIn" | "spentAt">;

/** An output that was decrypted with the account's view key, regardless of which subaddress received it. */
export interface FoundTxOut
  extends Pick<WalletTxOut, "txOut" | "globalIndex" | "blockIndex" | "receivedAt" | "amount"> {
  /** The shared secret, 32 bytes. */
  readonly sharedSecret: Uint8Array;
}

/** An output for a subaddress that the wallet does not track. */
export interface UnclaimedTxOut extends FoundTxOut {
  /** The spend public key of the untracked subaddress, 32 bytes. */
  readonly spendPublicKey: Uint8Array;
}

/** Returns an owned output, with the key image computed from the spend key. */
export function ownedTxOut(account: AccountKey, found: FoundTxOut, subaddressIndex: bigint): WalletTxOut {
  const keyImage = keyImageOf(recoverOwnKey(account, found.txOut, found.sharedSecret, subaddressIndex));
  return readTxOut(found, { subaddressIndex, keyImage });
}

/** Returns an owned output whose key image is already known. */
export function readTxOut(
  found: FoundTxOut,
  { subaddressIndex, keyImage }: Pick<WalletTxOut, "subaddressIndex" | "keyImage">,
): WalletTxOut {
  return { ...openTxOut(found, subaddressIndex), keyImage, spentIn: undefined, spentAt: undefined };
}

/** Decrypts an output's memo, and returns the output without a key image. */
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

/**
 * Parses a decrypted memo. Returns undefined if the memo is invalid or untrusted. A memo is untrusted if anyone could
 * have forged it on this subaddress.
 */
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

/** Returns whether a memo payload summarizes an outgoing payment, as that of change does. Any sender can write one. */
export function isDestinationMemo(memoPayload: Uint8Array): boolean {
  return "totalOutlay" in (readMemo(memoPayload, CHANGE_SUBADDRESS) ?? {});
}

/** Returns whether an output funds one of the account's gifts. All gifts are listed under the gift code subaddress. */
export function isGift({ subaddressIndex }: UnverifiedTxOut): boolean {
  return subaddressIndex === GIFT_CODE_SUBADDRESS;
}
