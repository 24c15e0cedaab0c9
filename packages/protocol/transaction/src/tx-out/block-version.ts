import { TransactionError } from "../error.ts";

declare const blockVersionBrand: unique symbol;

/** A supported block version, from 0 to 4 (02 section 2.1). Use `blockVersion` to create one. */
export type BlockVersion = number & { readonly [blockVersionBrand]: "BlockVersion" };

/** The highest block version that this implementation supports. */
export const MAX_BLOCK_VERSION = 4 as BlockVersion;

/**
 * Validates a number and returns it as a `BlockVersion`.
 *
 * @throws TransactionError `UnsupportedBlockVersion` (area `blockVersion`) if it is not an integer from 0 to 4.
 */
export function blockVersion(version: number): BlockVersion {
  if (!Number.isInteger(version) || version < 0 || version > MAX_BLOCK_VERSION) {
    throw new TransactionError(
      "blockVersion",
      "UnsupportedBlockVersion",
      `block version ${version} is not supported: the maximum is ${MAX_BLOCK_VERSION}`,
      { data: { version, newest: MAX_BLOCK_VERSION } },
    );
  }
  return version as BlockVersion;
}

/** The block version that introduces each feature (02 section 2.1). */
const FEATURE_SINCE = {
  /** `TxOut.eMemo` is required. Earlier versions forbid it (MCIP 3). */
  encryptedMemos: 1,
  /** Outputs carry an 8-byte masked token id and fees may be in any token (MCIP 25). */
  maskedTokenId: 2,
  /** MintTx and MintConfigTx are allowed (MCIP 37). */
  mintTransactions: 2,
  /** Ring signatures sign the digest of the extended message, not the message itself (MCIP 25). */
  extendedMessageDigest: 2,
  /** `TxPrefix.outputs` must be in strictly ascending order of public key (MCIP 34). */
  sortedOutputs: 3,
  /** A transaction can use several tokens, with one range proof per token (MCIP 31). */
  mixedTransactions: 3,
  /** `TxIn.inputRules` is allowed, including partial fills (MCIP 31, 42). */
  inputRules: 3,
  /** New outputs are built with version 2 masked amounts (MCIP 42). */
  maskedAmountV2: 3,
  /** Ring signatures sign a digest of the extended message and the transaction summary (MCIP 52). */
  txSummaryDigest: 3,
  /** `MintTxPrefix.eFogHint` is allowed (MCIP 53). */
  mintToFog: 3,
  /** Nested `SignerSet`s are allowed in mint configurations (MCIP 55). */
  nestedMultisigs: 3,
  /** Blocks carry metadata (MCIP 43). */
  blockMetadata: 3,
} as const satisfies Record<string, number>;

export type BlockVersionFeature = keyof typeof FEATURE_SINCE;

/** Returns whether a feature is enabled at a block version. */
export function supports(version: BlockVersion, feature: BlockVersionFeature): boolean {
  return version >= FEATURE_SINCE[feature];
}

/** Returns the block version that introduces a feature. */
export function firstVersionWith(feature: BlockVersionFeature): BlockVersion {
  return FEATURE_SINCE[feature] as BlockVersion;
}
