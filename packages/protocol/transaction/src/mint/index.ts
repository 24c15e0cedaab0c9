/** Mint transactions, mint configurations, their validation, and the governors who authorize minting. */

export {
  MAX_MINT_CONFIG_TXS_PER_BLOCK,
  MAX_MINT_TXS_PER_BLOCK,
  MINT_NONCE_LENGTH,
} from "../tx-out/constants.ts";
export { type GovernorsMap, governorsMapDigest, governorsMapDigestible } from "./governors.ts";
export {
  type MintConfig,
  type MintConfigTx,
  type MintConfigTxPrefix,
  type MintTx,
  type MintTxPrefix,
  mintConfigCodec,
  mintConfigTxCodec,
  mintConfigTxDigestible,
  mintConfigTxPrefixHash,
  mintTxCodec,
  mintTxDigestible,
  mintTxPrefixHash,
  signerSetCodec,
  type ValidatedMintConfigTx,
  validatedMintConfigTxCodec,
  validatedMintConfigTxDigestible,
} from "./mint-tx.ts";
export {
  mintConfigTxFromApi,
  mintTxFromApi,
  signerSetFromApi,
  validatedMintConfigTxFromApi,
} from "./mint-tx-from-api.ts";
export { type MintValidationContext, validateMintConfigTx, validateMintTx } from "./validate-mint.ts";
