import type { Amount } from "../../tx-out/amount.ts";
import { formatMemo, GIFT_CODE_SENDER_NOTE_MAX_BYTES } from "../memo.ts";
import { requireGiftCodeNote } from "./gift-code-note.ts";
import {
  INITIAL_FEE,
  type MemoBuilder,
  memoBuilderError,
  requireMemoFee,
  requireSameToken,
} from "./memo-builder.ts";

/**
 * Writes the memo for redeeming a gift code. The only output is the redeemer's change output (MCIP 32, 02 section
 * 2.7.5).
 */
export class GiftCodeSenderMemoBuilder implements MemoBuilder {
  readonly #note: string;
  #fee = INITIAL_FEE;
  #changeWritten = false;

  /**
   * Creates a builder. Throws `BadInputs` (area `memoBuilder`) if the note is not valid Unicode or exceeds 57 bytes of
   * UTF-8.
   */
  constructor(note: string) {
    requireGiftCodeNote(note, GIFT_CODE_SENDER_NOTE_MAX_BYTES);
    this.#note = note;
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
      "a gift code redemption can pay only the change subaddress",
    );
  }

  memoForChange(amount: Amount): Uint8Array {
    if (this.#changeWritten)
      throw memoBuilderError("MultipleChangeOutputs", "the gift code sender memo has already been written");
    requireSameToken(this.#fee, amount);
    this.#changeWritten = true;
    return formatMemo({ kind: "giftCodeSender", fee: this.#fee.value, note: this.#note });
  }
}
