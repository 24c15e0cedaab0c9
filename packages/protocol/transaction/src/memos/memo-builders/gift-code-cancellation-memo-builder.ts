import type { Amount } from "../../tx-out/amount.ts";
import { formatMemo } from "../memo.ts";
import {
  INITIAL_FEE,
  type MemoBuilder,
  memoBuilderError,
  requireMemoFee,
  requireSameToken,
} from "./memo-builder.ts";

/**
 * Writes the memo for cancelling a gift code. The only output is the funder's change output (MCIP 32, 02 section
 * 2.7.5).
 */
export class GiftCodeCancellationMemoBuilder implements MemoBuilder {
  readonly #globalIndex: bigint;
  #fee = INITIAL_FEE;
  #changeWritten = false;

  /** Creates a builder. `globalIndex` is the ledger index of the gift code's output. */
  constructor(globalIndex: bigint) {
    this.#globalIndex = globalIndex;
  }

  setFee(fee: Amount): void {
    if (this.#changeWritten)
      throw memoBuilderError("FeeAfterChange", "cannot change the fee after the memo has been written");
    requireMemoFee(fee);
    this.#fee = fee;
  }

  memoForOutput(): Uint8Array {
    throw memoBuilderError(
      "DestinationMemoNotAllowed",
      "a gift code cancellation can pay only the change subaddress",
    );
  }

  memoForChange(amount: Amount): Uint8Array {
    if (this.#changeWritten)
      throw memoBuilderError("MultipleChangeOutputs", "the cancellation memo has already been written");
    requireSameToken(this.#fee, amount);
    this.#changeWritten = true;
    return formatMemo({
      kind: "giftCodeCancellation",
      globalIndex: this.#globalIndex,
      fee: this.#fee.value,
    });
  }
}
