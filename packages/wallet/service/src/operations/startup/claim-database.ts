import { access, constants, mkdir } from "node:fs/promises";
import type { Logger, MetricsRegistry } from "@mobilecoin-ts/service";
import type { ServiceServerOptions } from "../../api/shared/service-server.ts";
import { WalletServiceError } from "../../model/error.ts";
import { acquireLease } from "../../storage/database/acquire-lease.ts";
import { LastWrite } from "../../storage/database/last-write.ts";
import type { Lease } from "../../storage/database/lease.ts";
import { WalletDatabase } from "../../storage/database/wallet-database.ts";
import { KEYRING_NAME } from "../../storage/keyring.ts";
import { hasStore } from "../../storage/service-directory.ts";
import { type StandbyState, startStandbyServer } from "./standby-server.ts";
import type { StoreCheck } from "./store-check.ts";

/** A PostgreSQL database that holds a service's store. */
export interface DatabaseOptions {
  /** A libpq connection string. */
  readonly url: string;
  /** The time after which a standby takes over from a service that has stopped renewing its lease. Defaults to 15,000. */
  readonly leaseMs?: number;
  /** Aborts the wait for the lease of a service that crashed. */
  readonly signal?: AbortSignal;
}

interface ClaimOptions extends ServiceServerOptions {
  readonly database: DatabaseOptions;
  readonly folder: string;
  readonly storeCheck: StoreCheck;
  readonly standby?: { readonly signal?: AbortSignal };
  readonly metrics: MetricsRegistry;
  readonly logger: Logger;
}

export interface ClaimedDatabase extends AsyncDisposable {
  readonly lease: Lease;
  /** Stops the monitoring server that has been running during the wait, and returns its port. */
  freePort(): Promise<number>;
}

/**
 * Takes the lease on a database, and serves the monitoring routes in the meantime.
 *
 * @throws WalletServiceError `ApiKeyRequired`, `InUse`, `WrongPassphrase`, `FolderTaken`, `StoreTooNew`; PostgresError; ServiceError
 */
export async function claimDatabase(options: ClaimOptions): Promise<ClaimedDatabase> {
  const { metrics, logger, standby } = options;
  const isStandby = metrics.gauge({
    name: "wallet_service_standby",
    help: "1 if the service is waiting for the lease on its database, or 0 if it holds the lease",
  });
  const isUp = metrics.gauge({
    name: "wallet_service_database_up",
    help: "1 if the last statement on the wallet database succeeded, otherwise 0",
  });
  const hasLostWrites = metrics.gauge({
    name: "wallet_service_database_lost_writes",
    help: "1 if the database has lost writes and no operator has accepted that yet, otherwise 0",
  });
  let state: StandbyState = "starting";
  let isReachable = true;
  isStandby.set(1);

  await using parts = new AsyncDisposableStack();
  const lastWrite = new LastWrite(options.folder);
  // Fail now if the position could not be stored later.
  await mkdir(options.folder, { recursive: true, mode: 0o700 });
  await access(options.folder, constants.W_OK);
  parts.defer(() => lastWrite.save());
  const database = parts.use(
    new WalletDatabase(options.database.url, (failure) => {
      if (failure !== undefined && isReachable)
        logger.warn({ err: failure }, "cannot use the wallet database");
      if (failure === undefined && !isReachable) logger.info("the wallet database is reachable again");
      isReachable = failure === undefined;
      isUp.set(Number(isReachable));
    }),
  );
  const server = parts.use(
    await startStandbyServer(options, metrics, () => (isReachable ? state : "database_unreachable")),
  );
  const lease = parts.use(
    await acquireLease(database, {
      lastWrite,
      durationMs: options.database.leaseMs,
      isStandby: standby !== undefined,
      signal: standby?.signal ?? options.database.signal,
      check: () => checkWallet(database, options),
      onWaiting(obstacle) {
        if (obstacle === state) return;
        state = obstacle;
        hasLostWrites.set(Number(obstacle === "writes_lost"));
        if (obstacle === "standby") logger.info(`waiting for the lease on ${database.description}`);
        else
          logger.error(
            "the wallet database has lost writes; see: mobilecoin wallet-service accept-lost-writes --help",
          );
      },
    }),
  );
  state = "starting";
  isStandby.set(0);
  hasLostWrites.set(0);
  logger.info(`took the lease on ${database.description}`);
  const claimed = parts.move();
  return {
    lease,
    async freePort() {
      await server.close({ graceMs: 0 });
      return server.port;
    },
    [Symbol.asyncDispose]: () => claimed.disposeAsync(),
  };
}

/** Checks that this service could open the database's wallet. A standby repeats this while it waits. */
async function checkWallet(database: WalletDatabase, { folder, storeCheck }: ClaimOptions): Promise<void> {
  if (hasStore(folder) && (await database.get(KEYRING_NAME)) === undefined) {
    throw new WalletServiceError(
      "FolderTaken",
      `${database.description} is empty, but ${folder} contains a wallet: to move that wallet, back it up and restore the backup into the database; to create a new wallet, choose another directory`,
    );
  }
  await storeCheck.run(database);
}
