import { Code, ConnectError, type ConnectRouter } from "@connectrpc/connect";
import type { Measurement } from "@mobilecoin-ts/attestation";
import { type EnclaveSite, type StartProgramOptions, startOptionsAt } from "@mobilecoin-ts/enclave";
import {
  buildInfoRoutes,
  type CorsPolicy,
  healthRoutes,
  type Logger,
  type MetricsRegistry,
  type RequestCheckOptions,
  type RequestChecks,
  requestChecks,
  serviceMetrics,
  startServer,
} from "@mobilecoin-ts/service";
import {
  blameEnclave,
  type ChainRole,
  type ChainStatus,
  reportChainStatus,
} from "@mobilecoin-ts/service/internal";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { ShardError } from "../error.ts";
import type { ContentsSource } from "./held-contents.ts";
import { initEnclave } from "./init-enclave.ts";
import type { ShardEnclave } from "./store-connection.ts";
import { type EntrySizes, warnAboutStripes } from "./stripe-advice.ts";
import { addWaitService, type WaitApi } from "./wait-service.ts";

/** The maximum number of partitions in a store's map. */
export const MAX_PARTITIONS = 64;

/** The store capacity for which an SGX enclave is sized by default. It is 80% full at 10 million entries. */
export const DEFAULT_MANIFEST_CAPACITY = 12_582_912;

/** The options common to all routers and stores. */
export interface ShardServerOptions extends RequestCheckOptions {
  /** The site that runs the enclave and provides its attestation evidence. */
  readonly site: EnclaveSite;
  readonly listen: ServiceUri;
  /** The responder id (`host:port`), which must match the one that callers use. Defaults to the listen address. */
  readonly responderId?: string;
  /** The CORS policy for browser clients. By default, no origins are allowed. */
  readonly cors?: CorsPolicy;
  readonly logger: Logger;
  readonly metrics: MetricsRegistry;
  /** Aborts startup while it is waiting for the enclave's first attestation evidence. */
  readonly signal?: AbortSignal;
  /** Called if the enclave exits unexpectedly, or is stopped because it is frozen. The caller must then close the server. */
  readonly onFatal: (error: unknown) => void;
}

/** The options of a server that holds a map. */
export interface PartitionOptions {
  /** The number of enclave threads among which the map is divided, up to one per core. Defaults to 1. */
  readonly partitions?: number | undefined;
}

/** The options of a server that is both router and store. */
export type CombinedServerOptions = ShardServerOptions & PartitionOptions;

/** The number of entries in each of a server's maps. */
export type MapEntries = Readonly<Partial<Record<"view" | "output" | "keyImage", number | undefined>>>;

/** A running router or store. */
export interface ShardServer extends AsyncDisposable {
  /** The URI on which the server is listening. */
  readonly uri: ServiceUri;
  /** The responder id that callers use for sessions. */
  readonly responderId: string;
  /** The measurement by which callers identify the enclave, if it is simulated. */
  readonly measurement: Measurement | undefined;
  /** Returns whether the server has caught up once and can answer queries. Health checks report the same status. */
  isReady(): boolean;
  /** @internal Returns whether the enclave has stopped responding. */
  isEnclaveSilent?(): boolean;
  /** @internal Returns the progress of a combined server, or undefined unless it is loading its maps. */
  readLoadingProgress?(): MapEntries | undefined;
  close(): Promise<void>;
}

/** The parts of a running enclave that all servers use. */
type StartedEnclave = Parameters<typeof initEnclave>[0] &
  AsyncDisposable & {
    readonly calls: Pick<ShardEnclave, "clientAccept">;
    readonly measurement: Measurement | undefined;
    isSilent(): boolean;
  };

/** The definition of one kind of server. */
export interface ShardServerKind<Enclave extends StartedEnclave, Service extends AsyncDisposable>
  extends PartitionOptions {
  /** The metric name prefix, such as `fog_view`. */
  readonly service: string;
  readonly program: { start(options: StartProgramOptions): Promise<Enclave> };
  /** The capacity of the map that `begin` creates. A router has none. */
  readonly capacity?: number;
  /** @internal The sizes of the map's entries, which determine whether the server warns about stripes. */
  readonly entry?: EntrySizes;
  /** Called whenever the enclave gets new attestation evidence. */
  readonly onEvidence: () => void;
  /** Starts the service once the enclave has its responder id and evidence. */
  readonly begin: (enclave: Enclave["calls"], responderId: string) => Promise<Service>;
  /** Returns whether the service is ready. Called on every health check. */
  readonly isReady: (service: Service) => boolean;
  /** @internal The role and the status that the server reports in its metrics. */
  readonly chain?: {
    readonly role: ChainRole;
    readonly status: (service: Service) => ChainStatus | undefined;
    readonly countEntries?: (service: Service) => MapEntries;
  };
  /** @internal The service under which the server holds requests until the next block. It needs `chain`. */
  readonly waitApi?: WaitApi;
  /** @internal Returns the status that held requests report, if it differs from the one in `chain`. */
  readonly waitStatus?: (service: Service) => ChainStatus | undefined;
  /** @internal The signed blocks that held responses carry. */
  readonly contents?: ContentsSource | undefined;
  /** Registers the RPC routes. `service` throws until the service has started, so earlier calls are rejected. */
  readonly routes: (rpc: ConnectRouter, service: () => Service, checks: RequestChecks) => void;
  readonly maxRequestBytes?: number;
}

const GRACE_MS = 2_000;

const STARTING: ChainStatus = { servedBlocks: 0n, notReadyReason: "starting" };

/**
 * Starts listening, starts the enclave with the server's responder id, and then starts the service. It listens first
 * because the responder id defaults to the bound address.
 *
 * @throws ShardError `EnclaveCount`; ServiceError `Listen`, `TlsFiles`; EnclaveError; the signal's reason; any error from `begin`
 */
export async function startShardServer<Enclave extends StartedEnclave, Service extends AsyncDisposable>(
  options: ShardServerOptions,
  kind: ShardServerKind<Enclave, Service>,
): Promise<{ readonly server: ShardServer; readonly service: Service }> {
  const { listen, site, logger, metrics, cors, signal, onFatal } = options;
  const partitions = kind.partitions ?? 1;
  if (!Number.isInteger(partitions) || partitions < 1 || partitions > MAX_PARTITIONS) {
    throw new ShardError("EnclaveCount", `expected 1 to ${MAX_PARTITIONS} partitions, got ${partitions}`);
  }
  const { capacity, entry } = kind;
  if (capacity !== undefined && entry !== undefined) {
    warnAboutStripes(logger, { ...entry, capacity }, partitions, MAX_PARTITIONS);
  }
  const checks = requestChecks(options);
  let begun: Service | undefined;
  // The enclave starts before the service.
  const isReady = (): boolean => begun !== undefined && !enclave.isSilent() && kind.isReady(begun);

  await using parts = new AsyncDisposableStack();
  const { chain, waitApi, waitStatus = chain?.status } = kind;
  if (chain !== undefined) {
    const readStatus = (): ChainStatus | undefined => {
      if (begun === undefined) return STARTING;
      const status = chain.status(begun);
      return status && enclave.isSilent() ? blameEnclave(status) : status;
    };
    parts.use(reportChainStatus(metrics, chain.role, readStatus));
  }
  const listener = await startServer({
    listen,
    logger,
    metrics,
    holdsRequests: waitApi !== undefined,
    interceptors: [serviceMetrics(metrics, `${kind.service}_service`)],
    ...(cors === undefined ? {} : { cors }),
    ...(kind.maxRequestBytes === undefined ? {} : { maxRequestBytes: kind.maxRequestBytes }),
    routes(rpc) {
      kind.routes(
        rpc,
        () => {
          if (begun === undefined) throw new ConnectError("the server is starting", Code.Unavailable);
          return begun;
        },
        checks,
      );
      if (waitApi !== undefined) {
        const readStatus = () => (begun === undefined ? STARTING : waitStatus?.(begun));
        addWaitService(rpc, waitApi, checks, readStatus, { readContents: () => kind.contents });
      }
      healthRoutes(rpc, { status: () => (isReady() ? "SERVING" : "NOT_SERVING") });
      buildInfoRoutes(rpc);
    },
  });
  const stopListening = (): Promise<void> => listener.close({ graceMs: GRACE_MS });
  parts.defer(stopListening);
  const responderId = options.responderId ?? listener.uri.address;
  const enclave: Enclave = parts.use(
    await kind.program.start({
      ...startOptionsAt(site),
      // An undivided map stays in the enclave's main thread.
      workers: partitions === 1 ? 0 : partitions,
      capacity,
      stopsIfFrozen: true,
      onLog: (level, text) => logger[level]({ enclave: true }, text),
      onExit: (reason) => onFatal(new Error(`the enclave exited: ${reason}`)),
    }),
  );
  parts.use(
    await initEnclave(enclave, {
      site,
      responderId,
      log: logger,
      onEvidence: kind.onEvidence,
      ...(signal === undefined ? {} : { signal }),
    }),
  );
  const service = parts.use(await kind.begin(enclave.calls, responderId));
  // Register this again so that the listener closes first, which lets in-flight requests finish.
  parts.defer(stopListening);
  begun = service;
  const running = parts.move();
  const close = (): Promise<void> => running.disposeAsync();
  return {
    service,
    server: {
      uri: listener.uri,
      responderId,
      measurement: enclave.measurement,
      isReady,
      isEnclaveSilent: () => enclave.isSilent(),
      readLoadingProgress: () =>
        chain?.status(service)?.notReadyReason === "loading" ? chain.countEntries?.(service) : undefined,
      close,
      [Symbol.asyncDispose]: close,
    },
  };
}
