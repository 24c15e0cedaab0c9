import type { PublicAddress } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { giftCodeShortHash } from "../../gift-codes/gift-code.ts";
import type { Amount } from "../../tx-out/amount.ts";
import { formatMemo, GIFT_CODE_FUNDING_NOTE_MAX_BYTES } from "../memo.ts";
import { requireGiftCodeNote } from "./gift-code-note.ts";
import {
  INITIAL_FEE,
  type MemoBuilder,
  type MemoContext,
  memoBuilderError,
  type ReservedSubaddresses,
  requireMemoFee,
  requireSameToken,
} from "./memo-builder.ts";

/**
 * Writes the memos for funding a gift code. The change output's memo refers to the gift output (MCIP 32, 02 section
 * 2.7.5).
 */
export class GiftCodeFundingMemoBuilder implements MemoBuilder {
  readonly #note: string;
  #fee = INITIAL_FEE;
  /** The public key of the gift output. It is cleared once the change memo is written. */
  #giftPublicKey: Uint8Array | undefined;
  #changeWritten = false;

  /**
   * Creates a builder. Throws `BadInputs` (area `memoBuilder`) if the note is not valid Unicode or exceeds 53 bytes of
   * UTF-8.
   */
  constructor(note: string) {
    requireGiftCodeNote(note, GIFT_CODE_FUNDING_NOTE_MAX_BYTES);
    this.#note = note;
  }

  setFee(fee: Amount): void {
    if (this.#changeWritten)
      throw memoBuilderError("FeeAfterChange", "cannot change the fee after the memo has been written");
    requireMemoFee(fee);
    this.#fee = fee;
  }

  memoForOutput(_amount: Amount, _recipient: PublicAddress, context: MemoContext): Uint8Array {
    if (this.#giftPublicKey !== undefined)
      throw memoBuilderError("MultipleOutputs", "a transaction can fund only one gift code");
    if (this.#changeWritten)
      throw memoBuilderError("OutputsAfterChange", "cannot add an output after the change output");
    this.#giftPublicKey = Uint8Array.from(context.txPublicKey);
    return formatMemo({ kind: "unused" });
  }

  memoForChange(amount: Amount, _change: ReservedSubaddresses, context: MemoContext): Uint8Array {
    if (this.#changeWritten)
      throw memoBuilderError("MultipleChangeOutputs", "the funding memo has already been written");
    const giftPublicKey = this.#giftPublicKey;
    if (giftPublicKey !== undefined && equalBytes(giftPublicKey, context.txPublicKey)) {
      throw memoBuilderError(
        "BadInputs",
        "the gift output and the change output must have different public keys",
      );
    }
    requireSameToken(this.#fee, amount);
    if (giftPublicKey === undefined) {
      throw memoBuilderError("MissingOutput", "add the gift output before the change output");
    }
    this.#giftPublicKey = undefined;
    this.#changeWritten = true;
    return formatMemo({
      kind: "giftCodeFunding",
      giftCodeHash: giftCodeShortHash(giftPublicKey),
      fee: this.#fee.value,
      note: this.#note,
    });
  }
}
