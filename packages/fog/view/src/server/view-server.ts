import { type EnclaveCalls, enclaveProgram } from "@mobilecoin-ts/enclave";
import {
  DEFAULT_MANIFEST_CAPACITY,
  type ShardServer,
  type ShardServerKind,
  type ShardServerOptions,
  startShardServer,
} from "@mobilecoin-ts/fog-shards";
import { listMapMemories } from "@mobilecoin-ts/oblivious";
import { OpMetrics } from "@mobilecoin-ts/service";
import type { ChainStatus } from "@mobilecoin-ts/service/internal";
import { FogViewWaitAPI } from "@mobilecoin-ts/wire/gen/block_wait_pb";
import { SLOT_LENGTH } from "../enclave/findings.ts";
import { KEY_LENGTH } from "../enclave/packed-records.ts";
import { viewEnclave } from "../enclave-api/index.ts";
import type { ViewMetrics } from "./view-metrics.ts";

/** The host's interface to a view enclave. */
export type ViewEnclave = EnclaveCalls<typeof viewEnclave>;

/** The sizes of an entry in a view store's map. */
export const RECORD_ENTRY = { keySize: KEY_LENGTH, valueSize: SLOT_LENGTH } as const;

/** The enclave program for view routers and stores. */
export const viewProgram = enclaveProgram(
  viewEnclave,
  new URL("../enclave/main.ts", import.meta.url),
  ({ capacity = DEFAULT_MANIFEST_CAPACITY, workers }) =>
    listMapMemories({ ...RECORD_ENTRY, capacity }, workers),
);

/** The components that are available once a server's enclave has started. */
export interface ViewServerParts {
  readonly enclave: ViewEnclave;
  readonly responderId: string;
  readonly metrics: ViewMetrics;
}

type Kind<Service extends AsyncDisposable> = ShardServerKind<
  Awaited<ReturnType<typeof viewProgram.start>>,
  Service
>;

/** Starts a Fog view server. @throws any error from `startShardServer`. */
export function startViewServer<Service extends AsyncDisposable>(
  options: ShardServerOptions,
  kind: Pick<Kind<Service>, "routes" | "maxRequestBytes" | "partitions" | "capacity"> & {
    readonly begin: (parts: ViewServerParts) => Promise<Service>;
    readonly waitStatus?: (service: Service) => ChainStatus | undefined;
    readonly chain: NonNullable<Kind<Service>["chain"]>;
  },
): Promise<{ readonly server: ShardServer; readonly service: Service }> {
  const metrics: ViewMetrics = new OpMetrics(
    options.metrics,
    "fog_view",
    "Fog view",
    "`map_entries`, `map_capacity`, `range_is_complete` and `loading_has_stopped` describe a store's oblivious map. `highest_processed_block_count`, `last_known_block_count`, `last_known_block_cumulative_txo_count` and `db_fetcher_num_queued_records` show its progress. `enclave_attestation_evidence_timestamp` is the Unix time of the latest evidence.",
  );
  return startShardServer(options, {
    ...kind,
    service: "fog_view",
    waitApi: FogViewWaitAPI,
    isReady: (service) => kind.chain.status(service)?.notReadyReason === undefined,
    program: viewProgram,
    entry: RECORD_ENTRY,
    onEvidence: () => metrics.gauge("enclave_attestation_evidence_timestamp", Math.floor(Date.now() / 1000)),
    begin: (enclave, responderId) => kind.begin({ enclave, responderId, metrics }),
  });
}
