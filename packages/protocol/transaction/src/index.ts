export type { BuiltOutput } from "./builder/built-output.ts";
export { type FogPublicKey, type FogResolver, MAX_TOMBSTONE_BLOCK } from "./builder/fog-resolver.ts";
export {
  type InputCredentials,
  type InputCredentialsOptions,
  inputCredentials,
} from "./builder/input-credentials.ts";
export { type InputSelection, selectInputs } from "./builder/input-selection.ts";
export { needsOwnHint, usesOwnFog } from "./builder/own-addresses.ts";
export {
  type AddressSource,
  type ReservedSubaddressOptions,
  reservedSubaddresses,
} from "./builder/reserved-subaddresses.ts";
export {
  type AddOutputOptions,
  TransactionBuilder,
  type TransactionBuilderOptions,
} from "./builder/transaction-builder.ts";
export {
  TransactionError,
  type TransactionErrorArea,
  type TransactionErrorCodes,
  type TransactionErrorOptions,
} from "./error.ts";
export * from "./gift-codes/index.ts";
export * from "./memos/index.ts";
export * from "./mint/index.ts";
export * from "./offline/index.ts";
export * from "./proofs/index.ts";
export * from "./swaps/index.ts";
export {
  DEFAULT_FEE_MAP,
  type FeeMap,
  feeMapDigest,
  feeMapDigestible,
  feePriority,
  requireValidFeeMap,
} from "./tx/fee-map.ts";
export type {
  InputRing,
  InputSecret,
  OnetimeKeyDeriveData,
  OutputSecret,
  PresignedInputRing,
  SignableInputRing,
} from "./tx/input-ring.ts";
export {
  type InputRules,
  inputRulesCodec,
  inputRulesDigest,
  type RevealedTxOut,
  type RuledTransaction,
  revealAmount,
  verifyInputRules,
} from "./tx/input-rules.ts";
export { membershipElementCodec, membershipProofCodec } from "./tx/membership-codec.ts";
export {
  deriveProofAtIndex,
  impliedMerkleRoot,
  isMembershipProofValid,
  MEMBERSHIP_HASH_LENGTH,
  MEMBERSHIP_NIL_HASH,
  type MembershipRange,
  membershipElementDigestible,
  membershipNodeHash,
  type TxOutMembershipElement,
  type TxOutMembershipProof,
} from "./tx/membership-proof.ts";
export { countElements } from "./tx/packed-proof.ts";
export { type ReducedTxOut, reduceTxOut } from "./tx/reduced-tx-out.ts";
export {
  makeSigningData,
  type SigningData,
  type SigningDataOptions,
  type SignRingCtOptions,
  signRingCt,
  signRings,
} from "./tx/ring-ct-sign.ts";
export { keyImagesOf, type RingCtStatement, verifyRingCt, verifyRingCtBatch } from "./tx/ring-ct-verify.ts";
export { extendedMessageDigest, ringSigningMessage, type SignedParts } from "./tx/signing-digest.ts";
export { type TombstoneBreach, tombstoneBreach } from "./tx/tombstone.ts";
export {
  decodePackedTx,
  type SignatureRctBulletproofs,
  type Tx,
  type TxIn,
  type TxPrefix,
  txCodec,
  txDigestible,
  txHash,
  txInCodec,
  txInSignedDigest,
  txPrefixCodec,
  txPrefixHash,
} from "./tx/tx.ts";
export {
  membershipElementFromApi,
  membershipProofFromApi,
  ringMLSAGFromApi,
  txFromApi,
  txInFromApi,
  txOutFromApi,
  txPrefixFromApi,
} from "./tx/tx-from-api.ts";
export {
  summarizeTx,
  type TxInSummary,
  type TxOutSummary,
  type TxSummary,
  txSummaryCodec,
  txSummaryDigestible,
} from "./tx/tx-summary.ts";
export {
  memberRoots,
  type ValidationCandidate,
  type ValidationContext,
  validateAgain,
  validateProven,
  validateTransaction,
  validateTransactions,
} from "./tx/validate.ts";
export { type Amount, amountCodec, type UnmaskedAmount, unmaskedAmountCodec } from "./tx-out/amount.ts";
export { type BlockCount, type BlockIndex, nextBlockIndex } from "./tx-out/block-position.ts";
export {
  type BlockVersion,
  type BlockVersionFeature,
  blockVersion,
  firstVersionWith,
  MAX_BLOCK_VERSION,
  supports,
} from "./tx-out/block-version.ts";
export {
  CONFIRMATION_NUMBER_LENGTH,
  confirmationNumber,
  validateConfirmationNumber,
} from "./tx-out/confirmation-number.ts";
export {
  DEFAULT_MINIMUM_FEE,
  MAX_INPUTS,
  MAX_OUTPUTS,
  MAX_TOMBSTONE_BLOCKS,
  MAX_TRANSACTIONS_PER_BLOCK,
  MOB_TOKEN_ID,
  RING_SIZE,
  SMALLEST_MINIMUM_FEE_LOG2,
  TOTAL_MOB,
  UNITS_PER_MOB,
} from "./tx-out/constants.ts";
export { type CreatedTxOut, type CreateTxOutOptions, createTxOut } from "./tx-out/create-tx-out.ts";
export { encryptFogHint, fakeFogHint } from "./tx-out/fog-hint.ts";
export { compressedRistrettoCodec, curveScalarCodec, ed25519PublicCodec } from "./tx-out/key-codecs.ts";
export {
  amountSharedSecret,
  type MaskedAmount,
  type MaskedAmountVersion,
  type MaskedFields,
  maskAmount,
  maskAmountForBlockVersion,
  maskedAmountDigestible,
  maskedAmountEquals,
  maskedAmountOneof,
  reconstructMaskedAmount,
  recoverAmount,
  recoverAmountWithAmountSharedSecret,
} from "./tx-out/masked-amount.ts";
export {
  createOnetimeKeys,
  type OnetimeKeys,
  recoverOnetimePrivateKey,
  recoverSharedSecret,
  recoverSubaddressSpendKey,
} from "./tx-out/onetime-keys.ts";
export {
  checkReceipt,
  type Receipt,
  type ReceiptCheck,
  receiptCodec,
  receiptMatchesTxOut,
} from "./tx-out/receipt.ts";
export {
  type OrphanedTxOut,
  type OwnedTxOut,
  openTxOuts,
  type ScanHit,
  type ScanOptions,
  scanTxOuts,
} from "./tx-out/scan.ts";
export { SubaddressTable, USUAL_SUBADDRESSES } from "./tx-out/subaddress-table.ts";
export {
  ENCRYPTED_FOG_HINT_LENGTH,
  ENCRYPTED_MEMO_LENGTH,
  merkleLeafOfHash,
  type ScannableTxOut,
  scannableTxOutCodec,
  type TxOut,
  txOutCodec,
  txOutDigestible,
  txOutEquals,
  txOutEqualsIgnoringAmount,
  txOutHash,
  txOutMerkleLeaf,
} from "./tx-out/tx-out.ts";
export {
  type RecordedTokenId,
  type RecoveredTxOut,
  recordOfTxOut,
  recoverTxOutFromRecord,
  type TxOutPlace,
  type TxOutRecord,
  txOutRecordCodec,
} from "./tx-out/tx-out-record.ts";
export { matchViewKey, type ViewKeyMatch } from "./tx-out/view-key-match.ts";
