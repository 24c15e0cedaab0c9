/** The error codes of the builders, the summary verifier and the offline signer (02 sections 2.18 to 2.20). */
export interface BuilderErrorCodes {
  /** Errors from input credentials and the transaction builder. A wrapped error is available as `cause`. */
  builder:
    | "BlockVersionTooNew"
    | "FeatureNotSupportedAtBlockVersion"
    | "NoInputs"
    | "InvalidRingSize"
    | "MixedTransactionsNotAllowed"
    | "SignedInputRulesNotAllowed"
    | "MissingMembershipProofs"
    | "KeyError"
    | "TxOutConversion"
    | "BadAmount"
    | "NewTx"
    | "FogPublicKey"
    | "Memo"
    | "RingSignatureFailed"
    | "Signer";
  /** Errors from building, validating and filling signed contingent inputs. */
  sci:
    | "BlockVersionTooOld"
    | "BlockVersionTooNew"
    | "BlockVersionMismatch"
    | "FeatureNotSupportedAtBlockVersion"
    | "Memo"
    | "MissingProofs"
    | "MissingRules"
    | "WrongNumberOfGlobalIndices"
    | "WrongNumberOfRequiredOutputAmounts"
    | "RequiredOutputMismatch"
    | "RingSignature"
    | "TxOutConversion"
    | "RevealedTxOut"
    | "AlreadyHavePartialFillChange"
    | "MissingPartialFillChange"
    | "ZeroPartialFillChange"
    | "ZeroPartialFillOutput"
    | "MinPartialFillValueExceedsPartialChange"
    | "PartialFillInputNotAllowedHere"
    | "PartialFillValueTooLarge"
    | "TokenIdMismatch"
    | "ChangeLimitExceeded";
  /** Errors from decoding untrusted unsigned transactions (02 sections 2.20 and 2.22). */
  unsignedTx: "MissingField" | "InvalidContents" | "BlockVersion";
  /** Errors from funding, redeeming and cancelling gift codes. */
  giftCode: "InsufficientFunds";
  /** Errors from verifying a transaction summary on a signing device. */
  txSummary:
    | "ZipExact"
    | "BlockVersion"
    | "Key"
    | "MissingMaskedAmount"
    | "Amount"
    | "MissingTxPrivateKey"
    | "AddressVerificationFailed"
    | "MissingDataRequiredToVerifyTxOutRecipient"
    | "AmountVerificationFailed"
    // No longer thrown, because balances are not limited to 64 bits.
    | "NumericOverflow"
    | "BufferOverflow"
    | "UnexpectedOutput"
    | "UnexpectedInput"
    | "StillExpectingMoreOutputs"
    | "StillExpectingMoreInputs";
  /** Errors from the offline signer and its JSON requests and responses. `data.field` identifies the invalid field. */
  offlineSigner:
    | "InvalidJson"
    | "InvalidField"
    | "LosslessJsonUnavailable"
    | "InvalidMnemonic"
    | "PresignedRing"
    | "AccountMismatch"
    | "TxosMismatch"
    | "PrefixMismatch"
    | "KeyImageMismatch"
    | "InvalidSignature";
}
