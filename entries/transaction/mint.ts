export {
  type MintConfig,
  type MintConfigTx,
  type MintConfigTxPrefix,
  type MintTx,
  type MintTxPrefix,
  type MintValidationContext,
  mintTxFromApi,
  validateMintConfigTx,
  validateMintTx,
} from "@mobilecoin-ts/transaction/mint";
