/** The root entry point's names that do not load the wallet. */
export {
  AccountKey,
  addressesEqual,
  encodePrintable,
  generateMnemonic,
  type Printable,
  readPrintable,
} from "@mobilecoin-ts/account";
export {
  type Amount,
  createIdempotencyKey,
  type ErrorOutcome,
  formatAmount,
  formatNetwork,
  formatViewKeys,
  indexedDbStore,
  type LocalNetworkOptions,
  localNetwork,
  mainnet,
  memoryStore,
  type Network,
  type OpenWallet,
  type OpenWalletOptions,
  type PaymentOutcome,
  parseAmount,
  parseNetwork,
  parseViewKeys,
  readOutcome,
  SdkError,
  type SdkErrorCode,
  type Snapshot,
  type Store,
  type Token,
  testnet,
  type UpdatedNetworkOptions,
} from "@mobilecoin-ts/sdk";
export { LOCAL_NETWORK } from "@mobilecoin-ts/sdk/internal/values";
export * from "./shared.ts";
