import type { MemoBuilder } from "@mobilecoin-ts/transaction";
import { writeChangeIndex } from "@mobilecoin-ts/transaction/internal";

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
