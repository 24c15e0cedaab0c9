/** The error codes for transactions and their components (02 sections 2.8 to 2.17, 2.21 and 3). */
export interface TxErrorCodes {
  /** Errors from membership proofs (02 section 2.8, 03 section 2.7). */
  membership:
    | "HighestIndexMismatch"
    | "IncorrectLeafHash"
    | "MissingLeafHash"
    | "NumericLimitsExceeded"
    | "RangeError"
    | "RootNotCoveringZero"
    | "UnexpectedMembershipElement";
  /** Errors from outputs whose amount is publicly revealed (02 section 2.16, step 4). */
  revealedTxOut: "InvalidAmountSharedSecret" | "TxOutConversion" | "Amount";
  /** Violations of input rules (02 section 2.16). */
  inputRule:
    | "FractionalChangeOutputAmountExceedsLimit"
    | "FractionalOutputAmountDoesNotRespectFillFraction"
    | "FractionalOutputTokenIdMismatch"
    | "MaxTombstoneBlockExceeded"
    | "MinPartialFillValueExceedsPartialFillChange"
    | "MinPartialFillValueNotExpected"
    | "MissingFractionalChangeOutput"
    | "MissingFractionalOutput"
    | "MissingRequiredOutput"
    | "PartialFillOutputsNotExpected"
    | "RevealedTxOut"
    | "ZeroPartialFillChange";
  /** Errors from creating and verifying transaction signatures (02 sections 2.13 and 2.14). */
  ringCt:
    | "AllRingsPresigned"
    | "DuplicateKeyImage"
    | "IndexOutOfBounds"
    | "InvalidRingSize"
    | "LengthMismatch"
    | "MissingOutputTokenIds"
    | "MissingPseudoOutputTokenIds"
    | "MissingRangeProofs"
    | "MixedTransactionsNotAllowed"
    | "NoCommitmentsForTokenId"
    | "NoInputs"
    | "OutputTokenIdsNotAllowed"
    | "PseudoOutputTokenIdsNotAllowed"
    | "RangeProof"
    | "RangeProofDeserialization"
    | "RingSignature"
    | "SignedInputRulesNotAllowed"
    | "Signer"
    | "TokenIdNotAllowed"
    | "TooManyRangeProofs"
    | "UnexpectedRangeProof"
    | "ValueNotConserved"
    | "ZipExact";
  /** Errors from the signer that holds the key of a ring's real member (02 section 2.11). */
  ringSigner: "NoPathToSpendKey" | "RealInputIndexOutOfBounds" | "RingSignature" | "TrueInputNotOwned";
  /** The reasons why a node rejects a transaction, with one code per rule in 02 section 2.15. */
  validation:
    | "DuplicateOutputPublicKey"
    | "DuplicateRingElements"
    | "ExcessiveRingSize"
    | "InputRule"
    | "InputRulesNotAllowed"
    | "InsufficientRingSize"
    | "InvalidLedgerContext"
    | "InvalidTransactionSignature"
    | "InvalidTxOutMembershipProof"
    | "Ledger"
    | "MaskedTokenIdNotAllowed"
    | "MembershipProofValidationError"
    | "MemosNotAllowed"
    | "MissingMaskedTokenId"
    | "MissingMemo"
    | "MissingTxOutMembershipProof"
    | "NoInputs"
    | "NoOutputs"
    /** The node has no minimum fee configured for the token. */
    | "TokenNotYetConfigured"
    | "TombstoneBlockExceeded"
    | "TombstoneBlockTooFar"
    | "TooManyInputs"
    | "TooManyOutputs"
    | "TxFeeError"
    | "UnknownMaskedAmountVersion"
    | "UnsortedInputs"
    | "UnsortedOutputs"
    | "UnsortedRingElements";
  /** Errors in a network's minimum fees (02 section 2.17). */
  feeMap: "InvalidFeeNotDivisible" | "InvalidFeeTooSmall" | "MissingFee";
  /** Errors from mint and mint configuration transactions (02 section 2.21). */
  mint:
    | "AmountExceedsMintLimit"
    | "InvalidBlockVersion"
    | "InvalidNonceLength"
    | "InvalidSignature"
    | "InvalidSignerSet"
    | "InvalidTokenId"
    | "MintingToFogNotSupported"
    /** The token has no governors to authorize its mint configurations. */
    | "NoGovernors"
    | "TombstoneBlockExceeded"
    | "TombstoneBlockTooFar";
  /**
   * Errors from converting API messages, which are checked more strictly than the ledger encoding (02 section 2.22).
   */
  conversion: "ArrayCastError" | "KeyCastError" | "ObjectMissing" | "Other";
}
