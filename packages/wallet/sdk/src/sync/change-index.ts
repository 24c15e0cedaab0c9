/**
 * Change can go to any 64-bit subaddress index, and no search covers them all. Change beyond the default gap limit
 * therefore records its index in the last 8 bytes of its memo, where any wallet with the view key can read it.
 */
import { CHANGE_SUBADDRESS, type ViewAccountKey } from "@mobilecoin-ts/account";
import { concat, equalBytes, readU64le, u64le } from "@mobilecoin-ts/crypto";
import type { MemoBuilder } from "@mobilecoin-ts/transaction";
import { GAP_LIMIT } from "./subaddress-book.ts";

const INDEX_AT = 58;

/** Returns the 66-byte memo for change to a subaddress. The memo is unchanged if every wallet finds that subaddress. */
export function writeChangeIndex(memoPayload: Uint8Array, index = CHANGE_SUBADDRESS): Uint8Array {
  if (index < GAP_LIMIT || index === CHANGE_SUBADDRESS) return memoPayload;
  return concat(memoPayload.subarray(0, INDEX_AT), u64le(index));
}

/**
 * Returns a memo builder that also records the change's subaddress index, so that a restored wallet finds the change.
 * `OpenWallet` does this automatically. Use it if you build a transaction with `TransactionBuilder`.
 *
 * @param index The index of the change's subaddress. The memo is unchanged if it is undefined, below 100 or
 * `CHANGE_SUBADDRESS`. Otherwise, the index replaces the last 8 bytes of the change's memo.
 */
export function withChangeIndex(memos: MemoBuilder, index: bigint | undefined): MemoBuilder {
  return {
    setFee: (amount) => memos.setFee(amount),
    memoForOutput: (amount, recipient, context) => memos.memoForOutput(amount, recipient, context),
    memoForChange: (amount, addresses, context) =>
      writeChangeIndex(memos.memoForChange(amount, addresses, context), index),
  };
}

/** Returns the index that a memo records, if it is that of the subaddress with this 32-byte spend public key. */
export function readChangeIndex(
  view: ViewAccountKey,
  memoPayload: Uint8Array,
  spendPublicKey: Uint8Array,
): bigint | undefined {
  const index = readU64le(memoPayload.subarray(INDEX_AT));
  if (index < GAP_LIMIT) return undefined;
  return equalBytes(view.subaddressSpendPublicKey(index).encode(), spendPublicKey) ? index : undefined;
}
