import { AccountKey } from "@mobilecoin-ts/account";
import { createLogger, MetricsRegistry } from "@mobilecoin-ts/service";
import { startWalletService, type WalletEngine, type WalletService } from "@mobilecoin-ts/wallet-service";
import { waitUntil } from "../../test/testkit/time/wait-until.ts";
import type { StoredLedger } from "./stored-ledger.ts";

export const MOB = 10n ** 12n;
export const PASSPHRASE = "benchmark";

/** The number of subaddresses that receive the exchange's deposits. */
export const CUSTOMERS = 1_000;

/** The keys are fixed, so that a later run can reuse a directory. */
export const EXCHANGE = AccountKey.fromRootEntropy(new Uint8Array(32).fill(1));
export const STRANGER = AccountKey.fromRootEntropy(new Uint8Array(32).fill(2)).defaultSubaddress;

/** Starts the service like `mobilecoin wallet-service`: with logging, metrics and the default scrypt cost. */
export function startService(folder: string, network: StoredLedger): Promise<WalletService> {
  return startWalletService({
    folder,
    passphrase: PASSPHRASE,
    network,
    host: "127.0.0.1",
    port: 0,
    noApiKey: true,
    logger: createLogger({ name: "mc_wallet_service", level: "warn" }),
    metrics: new MetricsRegistry({ program: "mobilecoind", processMetrics: true }),
  });
}

/** Resolves once the service has processed all blocks. */
export async function waitUntilSynced(
  engine: WalletEngine,
  ledger: StoredLedger,
  interval = 5,
): Promise<void> {
  const { blockCount } = await ledger.networkState();
  const isSynced = ({ isSynced, syncedBlockCount } = engine.syncStatus) =>
    isSynced && syncedBlockCount >= blockCount;
  await waitUntil("the service to sync", isSynced, { intervalMs: interval });
}
