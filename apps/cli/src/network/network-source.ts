import { join } from "node:path";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { followLedger, observeLedger, parseQuorumSet, type SyncStall } from "@mobilecoin-ts/ledger-sync";
import { SYNC_TASK } from "@mobilecoin-ts/ledger-sync/internal";
import { archiveUrl, UserError } from "@mobilecoin-ts/operations";
import {
  archivesOf,
  openBlockSources,
  peersOf,
  readNodeUri,
  requireDistinctServers,
} from "@mobilecoin-ts/operations/chain";
import { systemClock } from "@mobilecoin-ts/runtime";
import { type Progress, ProgressMeter } from "@mobilecoin-ts/runtime/internal";
import { connectNetwork, type FogAccess, type LedgerAccess, type Network } from "@mobilecoin-ts/sdk";
import { connectLedger, nodeThreads } from "@mobilecoin-ts/sdk/files";
import { connectVerifiedBlocks } from "@mobilecoin-ts/sdk/internal/verified-connection";
import { type Closeable, grpcTransport, type Logger, type MetricsRegistry } from "@mobilecoin-ts/service";
import { type LedgerTimes, openLedgerTimes } from "./ledger-times.ts";

export interface NetworkSourceOptions {
  /**
   * The wallet directory. If the service syncs its own ledger, the ledger is stored in this directory unless `ledgerDb`
   * is set.
   */
  readonly walletDb: string;
  readonly ledgerDb?: string;
  readonly txSourceUrl: readonly string[];
  readonly quorumSet?: string;
  /** Whether to sync a ledger from the network's archives if `txSourceUrl` is empty. */
  readonly syncLedger?: boolean;
  /** Whether `txSourceUrl` supplies verified blocks, which are not stored, instead of a ledger. */
  readonly verifyBlocks?: boolean;
  /** Whether a service without a ledger trusts Fog's records, instead of scanning verified blocks. */
  readonly noVerifyBlocks?: boolean;
  /** Whether a ledger that this process syncs also records its blocks' times. */
  readonly recordsTimes?: boolean;
  readonly pollInterval: number;
  /** The number of threads that scan outputs. Defaults to the number of cores. */
  readonly numWorkers?: number;
}

/** The connection through which a wallet service reads blocks and submits payments. */
export interface NetworkSource extends Closeable {
  readonly access: LedgerAccess | FogAccess;
  /** The ledger, if this process syncs it. */
  readonly ledger?: LedgerStore;
  /** The times of that ledger's blocks, if they are recorded. */
  readonly times?: LedgerTimes | undefined;
  /** The archives from which this process syncs the ledger. */
  readonly archives?: readonly string[];
  /** Returns the reason why this process cannot sync the ledger, or undefined if it can. */
  readonly syncStall?: () => SyncStall | undefined;
  /** Returns the progress of a download whose blocks are not visible yet. */
  readonly downloadProgress?: () => Progress | undefined;
}

/**
 * Opens the block source that the options select: a ledger that the service syncs from archives, a ledger that another
 * process syncs, or by default verified blocks. It trusts Fog only with `noVerifyBlocks`, and never as a fallback,
 * because Fog's operator could then cause an outage in order to be trusted.
 *
 * @throws UserError if the network lacks the servers or archives that the source needs
 */
export function openNetworkSource(
  network: Network,
  options: NetworkSourceOptions,
  logger: Logger,
  metrics: MetricsRegistry,
): NetworkSource {
  if (options.verifyBlocks) return openVerifiedBlocks(network, options, logger);
  const { ledgerDb, txSourceUrl, syncLedger = false } = options;
  const archives = syncLedger ? archivesOf(network, txSourceUrl) : txSourceUrl;
  if (archives.length > 0) return followedLedger(network, archives, options, logger, metrics);
  if (ledgerDb === undefined && !options.noVerifyBlocks) return openVerifiedBlocks(network, options, logger);
  if (ledgerDb === undefined && network.fogView.length === 0) {
    throw new UserError("the wallet service has no ledger to read", {
      advice:
        "pass block archives with --tx-source-url, or pass a ledger that another process syncs with --ledger-db",
    });
  }
  const connection =
    ledgerDb === undefined
      ? connectNetwork(network, { fallbackTransport: grpcTransport, compareNodes: true })
      : connectLedger(ledgerDb, network, threadsOf(options));
  return { access: connection, close: () => connection.close() };
}

/**
 * Returns the directory of the service's own ledger. The service syncs this ledger, or only reads it in offline mode.
 */
export function ledgerDirectoryOf({ walletDb, ledgerDb }: NetworkSourceOptions): string {
  return ledgerDb ?? join(walletDb, "ledger");
}

function threadsOf({ numWorkers }: NetworkSourceOptions) {
  return numWorkers === undefined ? {} : { scanThreads: nodeThreads(numWorkers) };
}

function openVerifiedBlocks(network: Network, options: NetworkSourceOptions, log: Logger): NetworkSource {
  if (network.fogLedger.length === 0) {
    throw new UserError(
      "a wallet service without a ledger needs a Fog ledger server for rings, but the network lists none",
      {
        advice:
          "sync a ledger with --sync-ledger or --tx-source-url, or pass one that another process syncs with --ledger-db",
        exitCode: 2,
      },
    );
  }
  if (options.txSourceUrl.length === 0 && !network.archives?.length) {
    throw new UserError(
      `the wallet service verifies blocks, but the network ${network.name} lists no archives`,
      {
        advice:
          "pass --verify-blocks --tx-source-url URL, or add archives to the network's description; to trust Fog, whose operator can invent deposits, pass --no-verify-blocks",
        exitCode: 2,
      },
    );
  }
  const archives = archivesOf(network, options.txSourceUrl);
  requireDistinctServers(peersOf(network).peers.map(readNodeUri));
  const connection = connectVerifiedBlocks(
    { ...network, archives: archives.map((location) => archiveUrl(location)) },
    {
      quorumSet: options.quorumSet === undefined ? undefined : parseQuorumSet(options.quorumSet),
      scanThreads: nodeThreads(options.numWorkers),
      log,
    },
  );
  return {
    access: connection.access,
    archives,
    syncStall: connection.findStall,
    close: async () => connection[Symbol.asyncDispose](),
  };
}

function followedLedger(
  network: Network,
  archives: readonly string[],
  options: NetworkSourceOptions,
  log: Logger,
  metrics: MetricsRegistry,
): NetworkSource {
  const sources = openBlockSources({ ...peersOf(network), archives, quorumSet: options.quorumSet });
  const store = LedgerStore.open(ledgerDirectoryOf(options), { create: true });
  observeLedger(metrics, store);
  const stop = new AbortController();
  let stall: SyncStall | undefined;
  const meter = new ProgressMeter(systemClock, { log, task: SYNC_TASK });
  const times = options.recordsTimes ? openLedgerTimes(store, archives, log, stop.signal) : undefined;
  const following = followLedger({
    ...{ store, log, metrics, signal: stop.signal, acceptOrigin: true },
    ...{ network: sources.network, peers: sources.peers, archives: sources.archives },
    meter,
    times: times?.recorder,
    pollIntervalMs: options.pollInterval * 1_000,
    onStall(current) {
      stall = current;
    },
  });
  const connection = connectLedger(store, network, {
    ...threadsOf(options),
    quorumBlockCount: () => (sources.network.highestBlockIndex() ?? -1n) + 1n,
  });
  return {
    access: connection,
    ledger: store,
    times,
    archives,
    syncStall: () => stall,
    downloadProgress: () =>
      !stop.signal.aborted && store.deferred.count() > 0n ? meter.progress : undefined,
    async close() {
      stop.abort();
      await following;
      await times?.close();
      await connection.close();
      sources[Symbol.dispose]();
      await store.close();
    },
  };
}
