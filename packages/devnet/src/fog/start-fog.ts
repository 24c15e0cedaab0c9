import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { loadOrCreateDevelopmentAuthority } from "@mobilecoin-ts/attestation/files";
import { hexToBytes } from "@mobilecoin-ts/crypto";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { pathExists } from "@mobilecoin-ts/runtime/files";
import { createIdempotencyKey, memoryStore, openWallet } from "@mobilecoin-ts/sdk";
import { UNITS_PER_MOB } from "@mobilecoin-ts/transaction";
import type { NetworkAccess } from "../client/network-access.ts";
import { authorityFolder, fogFolder, sealFolder } from "../data-directory.ts";
import type { DevnetOptions } from "../devnet-options.ts";
import { DevnetError } from "../error.ts";
import { devnetAccount } from "../ledger/devnet-accounts.ts";
import type { NetworkPlan } from "../plan/plan-types.ts";
import { DevnetFog } from "./devnet-fog.ts";
import { DEVNET_FOG_ACCOUNT_COUNT, devnetFogAccount } from "./fog-accounts.ts";

/** The initial balance of each Fog account. */
const FUNDS = 1_000_000n * UNITS_PER_MOB;

/** Opens the recovery database, on a PostgreSQL server if `url` is set and otherwise in the data directory. */
export async function openDatabase(dataDir: string, url: string | undefined): Promise<RecoveryDatabase> {
  if (url === undefined) {
    const directory = join(fogFolder(dataDir), "database");
    mkdirSync(directory, { recursive: true });
    return RecoveryDatabase.embedded({ folder: directory, lightweight: true });
  }
  const database = RecoveryDatabase.onServer({ url, writable: true, maxConnections: 4 });
  await database.migrate();
  return database;
}

/**
 * Starts Fog for a network whose nodes are running, and funds the Fog accounts on first use.
 *
 * @throws DevnetError `NodeFailed`.
 */
export async function startFog(
  plan: NetworkPlan,
  ledger: NetworkAccess,
  database: RecoveryDatabase,
  { onNodeFailure, fogTokenSecret, processes }: DevnetOptions,
): Promise<DevnetFog> {
  const { dataDir, services } = plan;
  if (services === undefined) throw new Error("the network plan has no URLs for the Fog services");
  const directory = fogFolder(dataDir);
  const authority = await loadOrCreateDevelopmentAuthority(authorityFolder(dataDir));
  let fog: DevnetFog;
  try {
    fog = await DevnetFog.start({
      folder: directory,
      dataDir,
      urls: services,
      site: { kind: "worker", authority, sealFolder: sealFolder(dataDir) },
      authority,
      ledger: () => ledger.store,
      onFailure: (service, error) => onNodeFailure?.(service, error),
      database,
      sleepsWhenIdle: processes !== true,
      tokenSecret: fogTokenSecret === undefined ? undefined : hexToBytes(fogTokenSecret),
    });
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause);
    throw new DevnetError("NodeFailed", `Fog did not start: ${reason}`, cause);
  }
  try {
    const funded = join(directory, "funded");
    if (!pathExists(funded)) {
      await fundAccounts(ledger, fog);
      writeFileSync(funded, "");
    }
  } catch (error) {
    await fog.close();
    throw error;
  }
  return fog;
}

/** Funds the Fog accounts concurrently from the origin block's accounts. */
async function fundAccounts(ledger: NetworkAccess, { info }: DevnetFog): Promise<void> {
  await Promise.all(
    Array.from({ length: DEVNET_FOG_ACCOUNT_COUNT }, async (_, i) => {
      await using wallet = await openWallet({
        account: devnetAccount(i),
        network: ledger,
        store: memoryStore(),
        acceptsUnusualFees: true,
      });
      const payment = await wallet.pay(
        { to: devnetFogAccount(i, info).defaultSubaddress, amount: FUNDS },
        { idempotencyKey: createIdempotencyKey() },
      );
      await payment.confirmed({ pollInterval: 20 });
    }),
  );
}
