import { CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import type { UnverifiedTxOut } from "./wallet-tx-out.ts";

/** The offset of the payment tag (see `Stamp`) in a 66-byte memo payload. The tag fills the last 24 bytes. */
const TAG_OFFSET = 42;

/** Returns whether a memo payload has the "unused" memo type, 0x0000. */
export function isUnusedMemo(memoPayload: Uint8Array): boolean {
  return memoPayload[0] === 0 && memoPayload[1] === 0;
}

/** Returns whether a memo payload ends with a payment tag (see `Stamp`). Release 0.2 did not write these tags. */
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
}
