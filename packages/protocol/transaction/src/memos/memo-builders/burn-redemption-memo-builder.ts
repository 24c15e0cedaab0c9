import { addressesEqual, burnAddress, type PublicAddress, shortAddressHash } from "@mobilecoin-ts/account";
import type { Amount } from "../../tx-out/amount.ts";
import { formatMemo } from "../memo.ts";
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

/** Writes a burn redemption memo on a single output, which must pay the burn address (MCIP 39, 02 section 2.7.5). */
export class BurnRedemptionMemoBuilder implements MemoBuilder {
  readonly #burnAddress = burnAddress();
  readonly #memoData: Uint8Array;
  readonly #destinationMemo: boolean;
  #fee = INITIAL_FEE;
  #burnt: Amount | undefined;
  #destinationWritten = false;

  /**
   * @param memoData 64 bytes of free-form data. The length is checked when the memo is created.
   * @param options Set `destinationMemo` to record the burn on the change output. Defaults to false.
   */
  constructor(memoData: Uint8Array, options: { readonly destinationMemo?: boolean } = {}) {
    this.#memoData = memoData;
    this.#destinationMemo = options.destinationMemo ?? false;
  }

  setFee(fee: Amount): void {
    if (this.#destinationWritten)
      throw memoBuilderError(
        "FeeAfterChange",
        "cannot change the fee after the destination memo has been written",
      );
    this.#fee = fee;
  }

  memoForOutput(amount: Amount, recipient: PublicAddress, _context: MemoContext): Uint8Array {
    if (!addressesEqual(recipient, this.#burnAddress)) {
      throw memoBuilderError("InvalidRecipient", "a burn redemption must pay the burn address");
    }
    // Outputs added after the change need no separate check, because the destination memo is written only after a burn.
    if (this.#burnt !== undefined)
      throw memoBuilderError("MultipleOutputs", "a burn redemption can have only one output");
    const payload = formatMemo({ kind: "burnRedemption", data: this.#memoData });
    this.#burnt = amount;
    return payload;
  }

  memoForChange(amount: Amount, _change: ReservedSubaddresses, _context: MemoContext): Uint8Array {
    if (!this.#destinationMemo) return formatMemo({ kind: "unused" });
    if (this.#destinationWritten)
      throw memoBuilderError("MultipleChangeOutputs", "the destination memo has already been written");
    if (this.#burnt === undefined)
      throw memoBuilderError("MissingOutput", "add the burn output before the change output");
    requireSameToken(this.#burnt, this.#fee);
    requireSameToken(this.#burnt, amount);
    const payload = formatWithFee({
      kind: "destination",
      recipientHash: shortAddressHash(this.#burnAddress),
      recipientCount: 1,
      fee: this.#fee.value,
      totalOutlay: addToOutlay(this.#burnt.value, this.#fee.value),
    });
    this.#destinationWritten = true;
    return payload;
  }
}
