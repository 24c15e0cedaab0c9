import type { PublicAddress } from "@mobilecoin-ts/account";
import type { Amount } from "../../tx-out/amount.ts";
import {
  addToOutlay,
  formatWithFee,
  INITIAL_FEE,
  type MemoBuilder,
  type MemoContext,
  memoBuilderError,
  type ReservedSubaddresses,
  requireSameToken,
} from "./memo-builder.ts";

/**
 * Writes defragmentation memos on the merged output and on the zero-value decoy output (MCIP 61, 02 section 2.7.5).
 * Both outputs go to the change subaddress so that their memos are trusted.
 */
export class DefragmentationMemoBuilder implements MemoBuilder {
  readonly #defragId: bigint;
  #fee = INITIAL_FEE;
  #mainWritten = false;

  /** Creates a builder. `defragId` groups the transactions that belong to the same defragmentation. */
  constructor(defragId = 0n) {
    this.#defragId = defragId;
  }

  setFee(fee: Amount): void {
    if (this.#mainWritten)
      throw memoBuilderError("FeeAfterChange", "cannot change the fee after the memo has been written");
    this.#fee = fee;
  }

  memoForOutput(amount: Amount, _recipient: PublicAddress, _context: MemoContext): Uint8Array {
    if (this.#mainWritten)
      throw memoBuilderError(
        "MultipleOutputs",
        "a defragmentation can have only one output besides the decoy",
      );
    requireSameToken(amount, this.#fee);
    const totalOutlay = addToOutlay(this.#fee.value, amount.value);
    const payload = this.#format(this.#fee.value, totalOutlay);
    this.#mainWritten = true;
    return payload;
  }

  /** Returns the decoy's memo. As in the reference, the call is not recorded, so it can be repeated. */
  memoForChange(amount: Amount, _change: ReservedSubaddresses, _context: MemoContext): Uint8Array {
    if (!this.#mainWritten) throw memoBuilderError("MissingOutput", "add the merged output before the decoy");
    requireSameToken(amount, this.#fee);
    if (amount.value !== 0n)
      throw memoBuilderError(
        "DefragWithChange",
        "the decoy output of a defragmentation must have a value of 0",
      );
    return this.#format(0n, 0n);
  }

  #format(fee: bigint, totalOutlay: bigint): Uint8Array {
    return formatWithFee({ kind: "defragmentation", fee, totalOutlay, defragId: this.#defragId });
  }
}
