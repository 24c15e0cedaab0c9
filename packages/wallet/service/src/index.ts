export {
  acceptLostWrites,
  backUpWalletService,
  changeWalletServicePassphrase,
  markWalletServiceRestored,
  restoreWalletService,
  type StoreLocation,
  walletServiceExists,
} from "./backup/maintenance.ts";
export type { RestoreOptions } from "./backup/restore-mark.ts";
export type * from "./engine/engine.ts";
export { WalletServiceError, type WalletServiceErrorCode } from "./engine/error.ts";
export type { BlockOutputs, LedgerBlock, LedgerReads, WatchedTimestamp } from "./engine/ledger-reads.ts";
export { type EngineOptions, openEngine } from "./engine/open-engine.ts";
export { isWebhookGenuine } from "./feed/webhooks/signature.ts";
export { type JsonRpcOptions, startJsonRpc } from "./json-rpc/start-json-rpc.ts";
export { EngineLock, type EngineLockOptions } from "./mobilecoind/engine-lock.ts";
export { type MobilecoindJsonOptions, startMobilecoindJson } from "./mobilecoind/json/gateway.ts";
export { Mobilecoind, type MobilecoindOptions } from "./mobilecoind/mobilecoind.ts";
export { type MonitorRange, monitorIdOf } from "./mobilecoind/monitor.ts";
export { type MobilecoindServerOptions, startMobilecoind } from "./mobilecoind/start-mobilecoind.ts";
export { startT3Reports, type T3ReportOptions } from "./mobilecoind/t3/t3-reports.ts";
export { type Guarded, type GuardedOptions, openGuarded } from "./open-guarded.ts";
export type { DatabaseOptions } from "./run/claim-database.ts";
export {
  type MobilecoindService,
  type MobilecoindServiceOptions,
  startMobilecoindService,
} from "./run/start-mobilecoind-service.ts";
export {
  startWalletService,
  type WalletService,
  type WalletServiceOptions,
} from "./run/start-wallet-service.ts";
export type { HealthProblem } from "./run/status-routes.ts";
export { readFullService } from "./takeover/full-service/read-full-service.ts";
export { checkMigration, takeOver } from "./takeover/migrate.ts";
export { readMobilecoind } from "./takeover/mobilecoind/read-mobilecoind.ts";
export type { ForeignAccount, ForeignMonitor, ForeignWallet } from "./takeover/source-wallet.ts";
