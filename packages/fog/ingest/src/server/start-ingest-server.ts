import type { Measurement } from "@mobilecoin-ts/attestation";
import { BLOCK_POLL_INTERVAL_MS, LedgerHeight } from "@mobilecoin-ts/fog-blocks/internal";
import { RecoveryError } from "@mobilecoin-ts/recovery";
import { abortable } from "@mobilecoin-ts/runtime";
import {
  healthRoutes,
  type ListenAddress,
  type Logger,
  MetricsRegistry,
  OpMetrics,
  PeriodicTask,
  type RunningServer,
  type ServerOptions,
  serviceMetrics,
  silentLogger,
  sleep,
  startServer,
} from "@mobilecoin-ts/service";
import { guardAdminCalls, rejectWrongAdminToken, reportChainStatus } from "@mobilecoin-ts/service/internal";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { IngestControllerMode, type IngestSummary } from "@mobilecoin-ts/wire/gen/ingest_common_pb";
import { IngestError } from "../error.ts";
import { Backups } from "./backups.ts";
import { BlockScanner } from "./block-scanner.ts";
import { ChainCheck } from "./chain-check.ts";
import { IngestController } from "./ingest-controller.ts";
import type { IngestMetrics } from "./ingest-metrics.ts";
import { DEFAULT_USER_CAPACITY, type IngestServerOptions } from "./ingest-server-options.ts";
import { IngestStatus } from "./ingest-status.ts";
import { trackInvocationCount } from "./invocation-count.ts";
import { exportKeyMetrics } from "./key-metrics.ts";
import { syncKeyRecords } from "./key-records.ts";
import { LeaseKeeper } from "./lease-keeper.ts";
import { addOperatorService, READ_ONLY_OPERATOR_METHODS } from "./operator-service.ts";
import { addPeerService, READ_ONLY_PEER_METHODS } from "./peer-service.ts";
import { PeerSet } from "./peer-set.ts";
import { recoverKey } from "./recover-key.ts";
import { ReportPublisher } from "./report-publisher.ts";
import { ServerState } from "./server-state.ts";
import { Standby } from "./standby.ts";
import { startTrustedHalf } from "./start-enclave.ts";
import { StateFile } from "./state-file.ts";

const KEY_RECORDS_INTERVAL_MS = 1_000;
const STATE_FILE_INTERVAL_MS = 1_000;
const LEASE_TIMEOUT_MS = 15_000;
const HEARTBEATS_PER_TIMEOUT = 15;

export interface IngestServer extends AsyncDisposable {
  /** The URI of the operator API. Pass it to `IngestClient`. */
  readonly clientUri: ServiceUri;
  /** This server's URI as it appears in peer lists. */
  readonly peerUri: ServiceUri;
  /** The enclave's measurement, if it is simulated. */
  readonly measurement: Measurement | undefined;
  /** The current 32-byte public key to which senders encrypt hints. */
  readonly ingressPublicKey: Uint8Array;
  readonly isActive: boolean;
  /** @internal Whether the server cannot take over, because its ledger and the database belong to different chains. */
  readonly isOnWrongChain?: boolean;
  /** @internal Whether the enclave has stopped responding. */
  readonly isEnclaveSilent?: boolean;
  /** Activates the server, like the operator API's `Activate` call. @throws IngestError */
  activate(): Promise<void>;
  close(): Promise<void>;
}

/**
 * Starts an ingest server in idle mode. If it was active when it stopped, it resumes once its peers confirm that they
 * are idle, or with `automaticFailover`, if no backup has taken over.
 *
 * @throws IngestError `MissingOurResponderId`; ServiceError `Listen`, `TlsFiles`; the signal's reason
 * @throws IngestError `IngressKeyUnavailable` if the saved ingress key is published, but cannot be unsealed or copied
 * from a peer; EnclaveError; RecoveryError
 */
export async function startIngestServer(options: IngestServerOptions): Promise<IngestServer> {
  const { localNodeId, peers, adminToken, database, blocks, logger = silentLogger } = options;
  const { metrics: registry = new MetricsRegistry() } = options;
  const { userCapacity = DEFAULT_USER_CAPACITY } = options;
  if (peers !== undefined) requireDistinct(peers);
  const initialPeers = peers && new PeerSet(localNodeId, peers);
  const metrics: IngestMetrics = new OpMetrics(
    registry,
    "fog_ingest",
    "Fog ingest",
    "The server's `last_processed_block_index`, `last_published_pubkey_expiry` and `invocation_count`. `mode` and `mode_is_active` are 1 if it is active, and `mode_is_idle` is 1 otherwise. `enclave_attestation_evidence_timestamp` is the Unix time of the latest evidence.",
  );
  const closing = new AbortController();
  let hasFailed = false;
  const onFatal = (error: unknown): void => {
    hasFailed = true;
    options.onFatal?.(error);
  };
  await using parts = new AsyncDisposableStack();

  const file = options.stateFile === undefined ? undefined : new StateFile(options.stateFile);
  let saved = file?.readOrPutAside(logger);
  const { enclave, measurement, isKeyRejected, isSilent } = parts.use(
    await startTrustedHalf({
      ...options,
      userCapacity,
      sealedIngressKey: saved?.sealedIngressKey,
      metrics,
      logger,
      onFatal,
    }),
  );
  const { coordination } = database;
  const chain = new ChainCheck(blocks, coordination);
  if (isKeyRejected && file !== undefined && saved !== undefined) {
    saved = await recoverKey({ ...options, enclave, chain, file, saved, logger });
  }
  const state = new ServerState({
    enclave,
    // Without a peer list, the server is the only member. Its final address is known only once it is listening.
    peers:
      initialPeers ??
      new PeerSet(localNodeId, [ServiceUri.fromResponderId("ingestPeer", localNodeId, false)]),
    expiryWindow: options.pubkeyExpiryWindow ?? 10n,
    file,
    metrics,
    logger,
    onFatal,
  });
  if (saved?.summary !== undefined) restore(state, saved.summary, localNodeId, logger);
  state.ingressKeys = saved?.ingressKeys ?? [];
  state.originId = saved?.originId;
  const { fogReportId = "", automaticFailover = false, leaseTimeoutMs = LEASE_TIMEOUT_MS } = options;
  const lease = new LeaseKeeper({ coordination, localNodeId, isEnabled: automaticFailover, logger });
  const common = { enclave, state, lease, chain, database, blocks, localNodeId, metrics, logger };
  const publisher = new ReportPublisher({ ...common, fogReportId });
  const backups = new Backups({ ...common, adminToken });
  const controller = new IngestController({ ...common, backups, publisher });
  const ledger = parts.use(new LedgerHeight(blocks, logger));
  const status = new IngestStatus(state, ledger, isSilent);
  parts.use(reportChainStatus(registry, "fog-ingest", () => status.chainStatus));

  const shared = { logger, metrics: registry };
  const countCalls = serviceMetrics(registry, "fog_ingest_service");
  const peerServer = await listen(options.peerListen, "ingestPeer", {
    ...shared,
    interceptors: [countCalls, guardAdminCalls(options.peerListen.host, adminToken, READ_ONLY_PEER_METHODS)],
    routes(router) {
      healthRoutes(router);
      addPeerService(router, { ...common, controller });
    },
  });
  parts.use(peerServer);
  const peerUri = named(peerServer.uri, localNodeId);
  if (initialPeers === undefined && state.peers.others.length === 0) {
    state.peers = new PeerSet(localNodeId, [peerUri]);
  }
  const clientServer = await listen(options.clientListen, "fogIngest", {
    ...shared,
    interceptors: [
      countCalls,
      rejectWrongAdminToken(options.clientListen.host, adminToken),
      guardAdminCalls(options.clientListen.host, adminToken, READ_ONLY_OPERATOR_METHODS),
    ],
    routes(router) {
      healthRoutes(router, {
        status: () => (status.notReadyReason === undefined ? "SERVING" : "NOT_SERVING"),
      });
      addOperatorService(router, { ...common, controller, backups, fogReportId });
    },
  });
  parts.use(clientServer);

  const scanner = new BlockScanner({
    ...common,
    status,
    controller,
    publisher,
    maxTxOuts: options.maxTransactions ?? 100_000,
    userCapacity,
    pollIntervalMs: options.pollIntervalMs ?? BLOCK_POLL_INTERVAL_MS,
    pollSleep: options.pollSleep ?? sleep,
    watcherTimeoutMs: options.watcherTimeoutMs ?? 5_000,
    signal: closing.signal,
    onFatal,
  });
  const resuming =
    saved?.summary === undefined ? state.save() : controller.resume(saved.summary, closing.signal);
  const scanning = scanner.run();
  parts.use(
    new PeriodicTask(async () => (state.isActive ? await backups.checkUp() : undefined), {
      name: "peer checkup",
      intervalMs: options.peerCheckupPeriodMs ?? 60_000,
      startDelayed: true,
      logger,
    }),
  );
  let mismatch: string | undefined;
  const syncRecords = async (signal: AbortSignal): Promise<void> => {
    try {
      await abortable(syncKeyRecords(common, closing.signal), signal);
      mismatch = undefined;
    } catch (error) {
      // The last write of the state file belongs to the shutdown.
      if (closing.signal.aborted) return;
      if (error instanceof IngestError) {
        state.outstandingKeys = undefined;
        if (error.code === mismatch) return;
        mismatch = error.code;
        if (error.code === "StateFileRejected") onFatal(error);
        throw error;
      }
      // A server that is resuming already logs database failures.
      if (state.keyToResume !== undefined) return;
      // The active server logs an outage when it has a block to store.
      if (!(error instanceof RecoveryError && error.retryable)) throw error;
    }
  };
  parts.use(
    new PeriodicTask(syncRecords, {
      name: "ingress key records",
      intervalMs: KEY_RECORDS_INTERVAL_MS,
      logger,
    }),
  );
  parts.use(
    new PeriodicTask(async () => file?.recreateIfMissing(logger), {
      name: "state file",
      intervalMs: STATE_FILE_INTERVAL_MS,
      logger,
    }),
  );
  const standby = new Standby({ ...common, controller, coordination, ledger, leaseTimeoutMs });
  parts.use(exportKeyMetrics(registry, localNodeId, state, enclave, standby));
  parts.use(trackInvocationCount(database, metrics, logger));
  const leasing = new PeriodicTask(
    async (signal) => {
      try {
        await abortable(lease.renew(state.isActive ? enclave.keys.ingressPublicKey : undefined), signal);
        await standby.check(signal);
      } catch (error) {
        // A database outage has its own log message and alert.
        if (!(error instanceof RecoveryError && error.retryable)) throw error;
      }
    },
    { name: "ingest lease", intervalMs: leaseTimeoutMs / HEARTBEATS_PER_TIMEOUT, logger },
  );
  parts.defer(async () => {
    closing.abort();
    await Promise.allSettled([resuming, scanning, leasing.close()]);
    // Only a requested shutdown releases the lease, so that repeated failures count toward the backoff.
    if (!hasFailed) await lease.release();
    await state.save();
  });

  const all = parts.move();
  const close = () => all.disposeAsync();
  return {
    clientUri: clientServer.uri,
    peerUri,
    measurement,
    get ingressPublicKey() {
      return enclave.keys.ingressPublicKey;
    },
    get isActive() {
      return state.isActive;
    },
    get isOnWrongChain() {
      return standby.obstacle === "wrongChain";
    },
    get isEnclaveSilent() {
      return isSilent();
    },
    activate: () => controller.activate(),
    close,
    [Symbol.asyncDispose]: close,
  };
}

function requireDistinct(peers: readonly ServiceUri[]): void {
  const ids = new Set(peers.map(({ responderId }) => responderId));
  if (ids.size === peers.length) return;
  throw new IngestError(
    "InvalidPeerUri",
    `Had ${peers.length} peer uris, but only ${ids.size} unique responder ids: list each server only once`,
  );
}

/**
 * Restores the saved state, with two exceptions: the mode must first be confirmed by the peers, and the egress key is
 * always new.
 */
function restore(state: ServerState, saved: IngestSummary, localNodeId: string, logger: Logger): void {
  state.expiryWindow = saved.pubkeyExpiryWindow;
  state.nextBlock = saved.nextBlockIndex;
  if (saved.mode === IngestControllerMode.Active) state.keyToResume = saved.ingressPubkey?.data;
  state.endedInvocation = saved.ingestInvocationId === 0n ? undefined : saved.ingestInvocationId;
  try {
    state.peers = new PeerSet(localNodeId, saved.peers);
  } catch (error) {
    logger.error(
      { err: error },
      "ignoring the invalid peer list in the state file, which omits this server; check --peers",
    );
  }
}

function listen(
  address: ServiceUri | Omit<ListenAddress, "kind">,
  kind: "fogIngest" | "ingestPeer",
  options: Omit<ServerOptions, "listen">,
): Promise<RunningServer> {
  return startServer({ ...options, listen: address instanceof ServiceUri ? address : { ...address, kind } });
}

/** Returns a peer URI with a `responder-id` parameter if the id differs from its host and port. */
function named(uri: ServiceUri, responderId: string): ServiceUri {
  if (uri.address === responderId) return uri;
  return new ServiceUri("ingestPeer", `${uri}?responder-id=${responderId}`);
}
