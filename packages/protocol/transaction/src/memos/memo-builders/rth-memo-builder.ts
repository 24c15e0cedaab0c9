import { type PublicAddress, shortAddressHash } from "@mobilecoin-ts/account";
import type { Amount } from "../../tx-out/amount.ts";
import { decodeKey } from "../../tx-out/onetime-keys.ts";
import { formatMemo } from "../memo.ts";
import { createSenderMemo, type SenderMemoCredential } from "../sender-memo.ts";
import {
  addToOutlay,
  formatWithFee,
  INITIAL_FEE,
  limitsExceeded,
  type MemoBuilder,
  type MemoContext,
  memoBuilderError,
  mixedTokenIds,
  type ReservedSubaddresses,
} from "./memo-builder.ts";

export interface RthMemoOptions {
  /** The credential for authenticated sender memos. If omitted, recipients get unused memos. */
  readonly senderCredential?: SenderMemoCredential | undefined;
  /** The id of the payment request being paid. Cannot be combined with `paymentIntentId`. */
  readonly paymentRequestId?: bigint | undefined;
  readonly paymentIntentId?: bigint | undefined;
  /** Whether to record the payment in the change output's memo. Defaults to false. */
  readonly destinationMemo?: boolean | undefined;
}

const MAX_RECIPIENTS = 255;

/**
 * Writes recoverable transaction history (RTH) memos (MCIP 4, 02 section 2.7.5). Recipients get authenticated sender
 * memos. The change output gets a destination memo, from which a restored wallet can recover its sent payments.
 */
export class RthMemoBuilder implements MemoBuilder {
  readonly #options: RthMemoOptions;
  #fee = INITIAL_FEE;
  #destinationWritten = false;
  #lastRecipient: Uint8Array = new Uint8Array(16);
  #recipients = 0;
  #outlay = 0n;
  #outlayTokenId: bigint | undefined;

  constructor(options: RthMemoOptions = {}) {
    this.#options = options;
  }

  setFee(fee: Amount): void {
    if (this.#destinationWritten)
      throw memoBuilderError(
        "FeeAfterChange",
        "cannot change the fee after the destination memo has been written",
      );
    this.#fee = fee;
  }

  memoForOutput(amount: Amount, recipient: PublicAddress, context: MemoContext): Uint8Array {
    if (this.#destinationWritten)
      throw memoBuilderError("OutputsAfterChange", "cannot add an output after the change output");
    this.#requireOutlayToken(amount);
    this.#outlay = addToOutlay(this.#outlay, amount.value);
    if (this.#recipients === MAX_RECIPIENTS) throw limitsExceeded("num_recipients");
    this.#recipients += 1;
    this.#lastRecipient = shortAddressHash(recipient);
    const { senderCredential } = this.#options;
    if (senderCredential === undefined) return formatMemo({ kind: "unused" });
    const viewPublicKey = decodeKey(recipient.viewPublicKey, "view_public_key");
    const statement = this.#statement();
    return createSenderMemo(statement, senderCredential, viewPublicKey, context.txPublicKey);
  }

  memoForChange(amount: Amount, _change: ReservedSubaddresses, _context: MemoContext): Uint8Array {
    if (!this.#options.destinationMemo) return formatMemo({ kind: "unused" });
    if (this.#destinationWritten)
      throw memoBuilderError("MultipleChangeOutputs", "the destination memo has already been written");
    this.#requireOutlayToken(amount);
    if (this.#fee.tokenId !== amount.tokenId) throw mixedTokenIds();
    this.#outlay = addToOutlay(this.#outlay, this.#fee.value);
    const destination = {
      recipientHash: this.#lastRecipient,
      recipientCount: this.#recipients,
      fee: this.#fee.value,
      totalOutlay: this.#outlay,
    };
    const { paymentRequestId, paymentIntentId } = this.#ids();
    const payload = formatWithFee(
      paymentRequestId !== undefined
        ? { kind: "destinationWithPaymentRequestId", ...destination, paymentRequestId }
        : paymentIntentId !== undefined
          ? { kind: "destinationWithPaymentIntentId", ...destination, paymentIntentId }
          : { kind: "destination", ...destination },
    );
    this.#destinationWritten = true;
    return payload;
  }

  #statement() {
    const { paymentRequestId, paymentIntentId } = this.#ids();
    if (paymentRequestId !== undefined) {
      return { kind: "authenticatedSenderWithPaymentRequestId", paymentRequestId } as const;
    }
    if (paymentIntentId !== undefined) {
      return { kind: "authenticatedSenderWithPaymentIntentId", paymentIntentId } as const;
    }
    return { kind: "authenticatedSender" } as const;
  }

  #ids(): { readonly paymentRequestId: bigint | undefined; readonly paymentIntentId: bigint | undefined } {
    const { paymentRequestId, paymentIntentId } = this.#options;
    if (paymentRequestId !== undefined && paymentIntentId !== undefined) {
      throw memoBuilderError(
        "RequestAndIntentIdSet",
        "a memo cannot have both a payment request id and a payment intent id",
      );
    }
    return { paymentRequestId, paymentIntentId };
  }

  /**
   * Checks the token of the outlay. The first output or change output determines the token, even if that call later
   * fails.
   */
  #requireOutlayToken(amount: Amount): void {
    this.#outlayTokenId ??= amount.tokenId;
    if (this.#outlayTokenId !== amount.tokenId) throw mixedTokenIds();
  }
}
