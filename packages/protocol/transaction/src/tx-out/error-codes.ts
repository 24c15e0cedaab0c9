/** The error codes for block versions, amounts, one-time keys, memos and gift codes (02 sections 2.1 to 2.7 and 3). */
export interface TxOutErrorCodes {
  blockVersion: "UnsupportedBlockVersion";
  /** Errors from masking and recovering amounts (02 section 2.5). */
  amount:
    | "InconsistentCommitment"
    | "InvalidMaskedTokenId"
    | "MissingMaskedAmount"
    | "TokenIdNotSupportedAtBlockVersion"
    | "AmountVersionTooOldForAmountSharedSecret";
  /**
   * Errors from creating and unmasking outputs (02 sections 2.4 and 2.6). `Amount` and `Memo` have the underlying error
   * as their cause.
   */
  txOut: "Key" | "Amount" | "Memo" | "UnknownMaskedAmountVersion";
  /** Errors from recovering outputs from Fog records (06 section 2.4). */
  txOutRecord: "Key" | "Memo" | "Amount" | "ChecksumMismatch";
  /** Errors from parsing and formatting memos (02 section 2.7.2). */
  memo: "BadLength" | "Utf8Decoding" | "MaxFeeExceeded" | "FeeTooLarge" | "UnknownMemoType";
  /** Errors from memo builders (02 section 2.7.5). */
  memoBuilder:
    | "InvalidRecipient"
    | "MultipleOutputs"
    | "OutputsAfterChange"
    | "MultipleChangeOutputs"
    | "MissingOutput"
    | "MixedTokenIds"
    | "LimitsExceeded"
    | "DefragWithChange"
    | "BadInputs"
    | "DestinationMemoNotAllowed"
    | "FeeAfterChange"
    | "MaxFeeExceeded"
    | "RequestAndIntentIdSet";
}
