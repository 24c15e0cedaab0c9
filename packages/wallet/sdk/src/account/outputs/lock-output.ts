import { CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import type { UnverifiedTxOut } from "./wallet-tx-out.ts";

/** The offset of the payment tag (see `Stamp`) in a 66-byte memo payload. The tag fills the last 24 bytes. */
const TAG_OFFSET = 42;

/** The length of the payment tag's first part, which identifies the terms. */
const TERMS_LENGTH = 8;

/** Returns whether a memo payload has the "unused" memo type, 0x0000. */
export function isUnusedMemo(memoPayload: Uint8Array): boolean {
  return memoPayload[0] === 0 && memoPayload[1] === 0;
}

/** Returns whether a memo payload ends with a payment tag (see `Stamp`). A legacy lock has no tag. */
export function hasPaymentTag(memoPayload: Uint8Array): boolean {
  return memoPayload.subarray(TAG_OFFSET).some((byte) => byte !== 0);
}

/**
 * Returns whether an output is a lock. A lock is a zero-value output that marks a payment's idempotency key as used.
 */
export function isLockOutput({
  subaddressIndex,
  amount,
  memoPayload,
}: Pick<UnverifiedTxOut, "subaddressIndex" | "amount" | "memoPayload">): boolean {
  return (
    subaddressIndex === CHANGE_SUBADDRESS &&
    amount.value === 0n &&
    isUnusedMemo(memoPayload) &&
    hasPaymentTag(memoPayload)
  );
}

/** The fields of a lock output that a wallet stores. */
export interface Lock {
  /** The output's public key, 32 bytes. */
  readonly publicKey: Uint8Array;
  readonly blockIndex: bigint;
  /** @internal Distinguishes a payment from its cancellation. Undefined if the terms are unknown. */
  readonly terms?: LockTerms | undefined;
}

export interface LockTerms {
  readonly tokenId: bigint;
  /** The bytes of the lock's memo that identify the terms of its transaction. */
  readonly tag: Uint8Array;
}

export function readLockTerms(tokenId: bigint, memoPayload: Uint8Array): LockTerms {
  return { tokenId, tag: memoPayload.slice(TAG_OFFSET, TAG_OFFSET + TERMS_LENGTH) };
}
