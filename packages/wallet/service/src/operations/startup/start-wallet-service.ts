import { addAbortListener } from "node:events";
import { MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { known } from "../../api/json-rpc/values/known.ts";
import { type EngineOptions, openEngineOn } from "../../engine/open-engine.ts";
import type { WalletEngine } from "../../model/engine.ts";
import { LeasedConnection } from "../../storage/database/postgres.ts";
import { lockDirectory, waitForFolder } from "../../storage/service-directory.ts";
import { takeOver } from "../migration/migrate.ts";
import type { ForeignWallet } from "../migration/source-wallet.ts";
import { claimDatabase, type DatabaseOptions } from "./claim-database.ts";
import { openDirectory } from "./open-directory.ts";
import { type ServedEngine, type ServeOptions, serveEngine } from "./serve-engine.ts";
import { StoreCheck } from "./store-check.ts";
import { warmUpProofs } from "./warm-up.ts";

export interface WalletServiceOptions
  extends Pick<
      EngineOptions,
      | "passphrase"
      | "network"
      | "watcher"
      | "blockTimes"
      | "merging"
      | "pool"
      | "invoiceMoves"
      | "scryptCostLog2"
      | "connectLedgerDevice"
      | "downloadProgress"
    >,
    ServeOptions {
  /** The data directory, which is created if necessary. */
  readonly folder: string;
  /** Stores the wallet in PostgreSQL instead of the data directory, so that a standby can run on another machine. */
  readonly database?: DatabaseOptions;
  /**
   * Enables standby mode. If another service holds the store, this service waits for it to be released, then
   * continues from the stored state. The signal aborts the wait.
   */
  readonly standby?: { readonly signal?: AbortSignal };
  /** @internal Aborts a start that is comparing the store with verified blocks. */
  readonly signal?: AbortSignal;
  /** A full-service or mobilecoind wallet to migrate: see `takeOver`. */
  readonly takesOver?: ForeignWallet;
}

export interface WalletService extends AsyncDisposable {
  readonly engine: WalletEngine;
  /** The URL of the JSON-RPC API, the feeds, `/ready` and `/metrics`. */
  readonly url: string;
  /** The base URL of the checkout pages, if `checkout` is set. */
  readonly checkoutUrl: string | undefined;
  /** @internal The address of mobilecoind's gRPC API, if it is served. */
  readonly mobilecoindUri: ServiceUri | undefined;
  /** @internal The URL of mobilecoind's JSON gateway, if it is served. */
  readonly mobilecoindJsonUrl: string | undefined;
  /**
   * Aborts with WalletServiceError `LeaseLost` if the service loses the lease on its database. The service then drops
   * all connections and closes itself. Start it again as a standby.
   */
  readonly leaseLost: AbortSignal;
  /**
   * Stops accepting calls, waits for in-flight calls to finish and stores the state. Calls that are waiting for a
   * Ledger device fail with `Closed`, and waiting gift claims report an unknown outcome.
   * Pending payments resume at the next start.
   */
  close(): Promise<void>;
}

/**
 * Starts the whole wallet service: its engine, all its APIs with their guard, feeds, webhooks and metrics.
 *
 * @throws WalletServiceError `ApiKeyRequired` before anything is changed, unless `apiKey` or `noApiKey` is set or the
 * store has a valid key; `InUse` if another process holds the directory or database; `LeaseLost`, `WrongPassphrase`,
 * `StoreTooNew`, `StoreDamaged`; the `SdkError`s of a store; ServiceError `Listen`, `AccessPolicy`; PostgresError
 */
export async function startWalletService(options: WalletServiceOptions): Promise<WalletService> {
  const { folder, database, standby, metrics = new MetricsRegistry(), logger = silentLogger } = options;
  const storeCheck = new StoreCheck(options);
  await storeCheck.requireApiKey(database ? { databaseUrl: database.url } : folder, standby !== undefined);

  warmUpProofs();
  await using parts = new AsyncDisposableStack();
  const claimed =
    database && parts.use(await claimDatabase({ ...options, database, storeCheck, metrics, logger }));
  if (claimed === undefined) {
    parts.adopt(standby ? await waitForFolder(folder, standby) : lockDirectory(folder), (lock) =>
      lock.close(),
    );
    // The previous holder may have revoked the keys.
    await storeCheck.requireApiKey(folder);
  }
  const leaseLost = claimed?.lease.lost ?? new AbortController().signal;
  let served: ServedEngine | undefined;
  // Clients must see a lost lease as a crash. An error response could be mistaken for a payment that was not made,
  // although the next holder of the lease will resume it.
  const disconnect = async () => served?.disconnect();
  const shutdown = new AbortController();
  let engine: WalletEngine;
  try {
    using _ = options.signal && addAbortListener(options.signal, () => shutdown.abort());
    const engineOptions = { ...options, shutdown: shutdown.signal };
    if (claimed) {
      const connection = await LeasedConnection.open(claimed.lease, disconnect);
      engine = parts.use(await openEngineOn(connection, engineOptions));
    } else engine = await openDirectory(folder, engineOptions, parts);
    if (options.takesOver !== undefined) await takeOver(engine, options.takesOver, { logger });
    const port = await claimed?.freePort();
    const findLeaseProblem = () => claimed?.lease.findProblem();
    served = parts.use(
      await serveEngine(engine, { ...options, metrics, findLeaseProblem, ...known({ port }) }),
    );
    leaseLost.throwIfAborted();
  } catch (error) {
    throw leaseLost.aborted ? leaseLost.reason : error;
  }
  const running = parts.move();
  let closing: Promise<void> | undefined;
  const close = () => {
    // After a lost lease, calls must get no response, so the device is released only when the engine closes.
    if (!leaseLost.aborted) shutdown.abort();
    closing ??= running.disposeAsync().catch((error: unknown) => {
      // Without the lease, the engine cannot save its sync progress. The next holder scans those blocks again.
      if (!leaseLost.aborted) throw error;
    });
    return closing;
  };
  leaseLost.addEventListener("abort", () => void Promise.all([disconnect(), close()]));
  return {
    engine,
    url: served.url,
    checkoutUrl: served.checkoutUrl,
    mobilecoindUri: served.mobilecoindUri,
    mobilecoindJsonUrl: served.mobilecoindJsonUrl,
    leaseLost,
    close,
    [Symbol.asyncDispose]: close,
  };
}
