import { isValidSignerSet, type SignerSet, verifyMultiSig } from "@mobilecoin-ts/crypto";
import { TransactionError, type TransactionErrorCodes } from "../error.ts";
import { tombstoneBreach } from "../tx/tombstone.ts";
import type { BlockVersion } from "../tx-out/block-version.ts";
import { firstVersionWith, MAX_BLOCK_VERSION, supports } from "../tx-out/block-version.ts";
import { MINT_NONCE_LENGTH, MOB_TOKEN_ID } from "../tx-out/constants.ts";
import {
  type MintConfig,
  type MintConfigTx,
  type MintTx,
  mintConfigTxPrefixHash,
  mintTxPrefixHash,
} from "./mint-tx.ts";

/** The ledger state needed to validate a mint or mint configuration transaction. */
export interface MintValidationContext {
  readonly blockVersion: BlockVersion;
  /** The index of the block that would include the transaction. If undefined, the tombstone block is not checked. */
  readonly blockIndex?: bigint | undefined;
}

function mintError(
  code: TransactionErrorCodes["mint"],
  text: string,
  data: Readonly<Record<string, number | bigint>> = {},
): TransactionError<"mint"> {
  return new TransactionError("mint", code, text, { data });
}

function requireBlockVersion(blockVersion: BlockVersion): void {
  if (!supports(blockVersion, "mintTransactions") || blockVersion > MAX_BLOCK_VERSION) {
    throw mintError("InvalidBlockVersion", `block version ${blockVersion} does not support minting`, {
      blockVersion,
      since: firstVersionWith("mintTransactions"),
    });
  }
}

function requireTokenId(tokenId: bigint): void {
  if (tokenId === MOB_TOKEN_ID) throw mintError("InvalidTokenId", "token 0 cannot be minted", { tokenId });
}

function requireNonce(nonce: Uint8Array): void {
  if (nonce.length !== MINT_NONCE_LENGTH) {
    throw mintError(
      "InvalidNonceLength",
      `expected a nonce of ${MINT_NONCE_LENGTH} bytes, got ${nonce.length}`,
      {
        nonceLength: nonce.length,
      },
    );
  }
}

function requireTombstone(tombstoneBlock: bigint, blockIndex: bigint | undefined): void {
  const breach = blockIndex === undefined ? undefined : tombstoneBreach(tombstoneBlock, blockIndex);
  if (breach !== undefined) throw mintError(breach.code, breach.message, breach.data);
}

function requireSignature(signerSet: SignerSet, digest: Uint8Array, signature: readonly Uint8Array[]): void {
  if (verifyMultiSig(signerSet, digest, signature) === undefined) {
    throw mintError("InvalidSignature", "the signatures do not satisfy the signer set");
  }
}

/**
 * Validates a mint configuration transaction against its token's governors (02 section 2.21). An empty list of
 * configurations is valid and disables minting. The limits are not checked against each other.
 *
 * @throws TransactionError in area `mint`: `InvalidBlockVersion`, `InvalidTokenId`, `InvalidSignerSet`,
 * `InvalidNonceLength`, `TombstoneBlockExceeded`, `TombstoneBlockTooFar`, `InvalidSignature`.
 */
export function validateMintConfigTx(
  tx: MintConfigTx,
  governors: SignerSet,
  context: MintValidationContext,
): void {
  const { prefix, signature } = tx;
  requireBlockVersion(context.blockVersion);
  requireTokenId(prefix.tokenId);
  for (const { tokenId, signerSet } of prefix.configs) {
    if (tokenId !== prefix.tokenId) {
      throw mintError("InvalidTokenId", "a mint configuration's token id does not match the transaction's", {
        tokenId,
      });
    }
    const nested = signerSet.multiSigners.length > 0 && !supports(context.blockVersion, "nestedMultisigs");
    if (nested || !isValidSignerSet(signerSet))
      throw mintError("InvalidSignerSet", "a signer set is not valid");
  }
  requireNonce(prefix.nonce);
  requireTombstone(prefix.tombstoneBlock, context.blockIndex);
  requireSignature(governors, mintConfigTxPrefixHash(prefix), signature);
}

/**
 * Validates a mint transaction against one active mint configuration (02 section 2.21). An amount of 0 is valid.
 * Previously minted amounts are not considered here, because the ledger tracks them.
 *
 * @throws TransactionError in area `mint`: `InvalidBlockVersion`, `InvalidTokenId`, `InvalidNonceLength`,
 * `TombstoneBlockExceeded`, `TombstoneBlockTooFar`, `AmountExceedsMintLimit`, `InvalidSignature`,
 * `MintingToFogNotSupported`.
 */
export function validateMintTx(tx: MintTx, config: MintConfig, context: MintValidationContext): void {
  const { prefix, signature } = tx;
  requireBlockVersion(context.blockVersion);
  requireTokenId(prefix.tokenId);
  requireNonce(prefix.nonce);
  requireTombstone(prefix.tombstoneBlock, context.blockIndex);
  if (config.tokenId !== prefix.tokenId) {
    throw mintError("InvalidTokenId", "the mint configuration is for a different token", {
      tokenId: prefix.tokenId,
    });
  }
  if (prefix.amount > config.mintLimit)
    throw mintError("AmountExceedsMintLimit", "the amount exceeds the configuration's mint limit");
  requireSignature(config.signerSet, mintTxPrefixHash(prefix), signature);
  if (prefix.eFogHint !== undefined && !supports(context.blockVersion, "mintToFog")) {
    throw mintError(
      "MintingToFogNotSupported",
      `block version ${context.blockVersion} does not support minting to Fog addresses`,
    );
  }
}
