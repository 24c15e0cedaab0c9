// Metro does not remove unused code, so nothing that this file imports statically may load cryptography.

export { AccountError, type AccountErrorCode } from "@mobilecoin-ts/account/internal/error";
export type { Amount } from "@mobilecoin-ts/transaction";
export { formatAmount, formatTokenAmount } from "../amounts.ts";
export { SdkError, type SdkErrorCode } from "../error.ts";
export { LOCAL_NETWORK } from "../network/local-network-url.ts";
export { mainnet } from "../network/mainnet.ts";
export type { Network, Token } from "../network/network.ts";
export { testnet } from "../network/testnet.ts";
export { parseAmount, parseTokenAmount } from "../parse-amount.ts";
export { type ErrorOutcome, type PaymentOutcome, readOutcome } from "../payments/model/outcome.ts";
export { memoryStore } from "../store/memory-store.ts";
export type { Store } from "../store/store.ts";
export type { PageSnapshot } from "../worker/page-snapshot.ts";
export type { FromWorker } from "../worker/page-wallet.ts";
export type * from "../worker/result-types.ts";
export type { EngineChoice, EngineKind } from "./choose-engine.ts";
export { type KeyStore, type KeyStoreOptions, secureKeyStore } from "./key-store.ts";
export { createIdempotencyKey } from "./native-random.ts";
export {
  generateMnemonic,
  type NativeWallet,
  type NativeWalletOptions,
  openWallet,
  updatedNetwork,
} from "./open-wallet.ts";
export type { SecureStoreLibrary, SqliteDatabase, SqliteLibrary } from "./peer-types.ts";
export { sqliteStore } from "./sqlite-store.ts";
export { WalletHost } from "./wallet-host.ts";
