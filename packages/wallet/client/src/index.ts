export { generateMnemonic } from "@mobilecoin-ts/account";
export {
  createIdempotencyKey,
  formatAmount,
  localNetwork,
  mainnet,
  openWallet,
  parseAmount,
  readOutcome,
  SdkError,
} from "@mobilecoin-ts/sdk";
