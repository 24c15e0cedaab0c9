export { startJsonRpc } from "./api/json-rpc/start-json-rpc.ts";
export { EngineLock, type EngineLockOptions } from "./api/mobilecoind/engine-lock.ts";
export { type MobilecoindJsonOptions, startMobilecoindJson } from "./api/mobilecoind/json/gateway.ts";
export { Mobilecoind, type MobilecoindOptions } from "./api/mobilecoind/mobilecoind.ts";
export { type MonitorRange, monitorIdOf } from "./api/mobilecoind/monitor.ts";
export { type MobilecoindServerOptions, startMobilecoind } from "./api/mobilecoind/start-mobilecoind.ts";
export { startT3Reports, type T3ReportOptions } from "./api/mobilecoind/t3/t3-reports.ts";
export type { EngineOptions } from "./engine/open-engine.ts";
export type * from "./model/engine.ts";
export { WalletServiceError, type WalletServiceErrorCode } from "./model/error.ts";
export type { BlockOutputs, LedgerBlock, LedgerReads, WatchedTimestamp } from "./model/ledger-reads.ts";
export {
  acceptLostWrites,
  backUpWalletService,
  changeWalletServicePassphrase,
  importEngineStore,
  markWalletServiceRestored,
  restoreWalletService,
  type StoreLocation,
  walletServiceExists,
} from "./operations/backup/maintenance.ts";
export { readFullService } from "./operations/migration/full-service/read-full-service.ts";
export { checkMigration, takeOver } from "./operations/migration/migrate.ts";
export { readMobilecoind } from "./operations/migration/mobilecoind/read-mobilecoind.ts";
export type { ForeignAccount, ForeignMonitor, ForeignWallet } from "./operations/migration/source-wallet.ts";
export type { DatabaseOptions } from "./operations/startup/claim-database.ts";
export { type GuardedOptions, openGuarded } from "./operations/startup/open-guarded.ts";
export { startMobilecoindService } from "./operations/startup/start-mobilecoind-service.ts";
export {
  startWalletService,
  type WalletService,
  type WalletServiceOptions,
} from "./operations/startup/start-wallet-service.ts";
export type { HealthProblem } from "./operations/startup/status-routes.ts";
export type { RestoreOptions } from "./storage/restore-mark.ts";
