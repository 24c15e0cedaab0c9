import { type EnclaveCalls, enclaveProgram } from "@mobilecoin-ts/enclave";
import {
  DEFAULT_MANIFEST_CAPACITY,
  type ShardServer,
  type ShardServerKind,
  type ShardServerOptions,
  type StoreGauge,
  startShardServer,
} from "@mobilecoin-ts/fog-shards";
import { listMapMemories } from "@mobilecoin-ts/oblivious";
import { OpMetrics } from "@mobilecoin-ts/service";
import type { ChainStatus } from "@mobilecoin-ts/service/internal";
import { FogLedgerWaitAPI } from "@mobilecoin-ts/wire/gen/block_wait_pb";
import {
  KEY_IMAGE_LENGTH,
  ledgerEnclave,
  planOutputMaps,
  SIGNED_CAPACITY_VARIABLE,
  SPEND_LENGTH,
} from "../calls/index.ts";

/** The enclave calls available to routers and key image stores. */
export type LedgerEnclave = EnclaveCalls<typeof ledgerEnclave>;

/** The sizes of an entry in a key image store's map. */
export const KEY_IMAGE_ENTRY = { keySize: KEY_IMAGE_LENGTH, valueSize: SPEND_LENGTH } as const;

/** The enclave program for routers and key image stores. Clients identify it by its hash. */
export const ledgerProgram = enclaveProgram(
  ledgerEnclave,
  new URL("../enclave/main.ts", import.meta.url),
  ({ capacity = DEFAULT_MANIFEST_CAPACITY, workers }) =>
    listMapMemories({ ...KEY_IMAGE_ENTRY, capacity }, workers),
);

/** Returns what a Gramine manifest needs for `capacity` oblivious outputs. */
export function planOutputManifest(capacity: number): {
  memories: number[];
  environment: Record<string, string>;
} {
  return {
    memories: Object.values(planOutputMaps(capacity)).flatMap((map) => listMapMemories(map)),
    environment: { [SIGNED_CAPACITY_VARIABLE]: `${capacity}` },
  };
}

/** The metrics of Fog's ledger services. Their names match the reference implementation, so its dashboards work. */
export type LedgerMetrics = OpMetrics<{
  readonly gauge: StoreGauge | `output_${StoreGauge}` | "enclave_attestation_evidence_timestamp";
  readonly counter: "blocks_added_count" | "keyimages_fetched_count";
  readonly duration: "enclave_add_records_time";
}>;

/** The components that are available once a server's enclave has started. */
export interface LedgerServerParts {
  readonly enclave: LedgerEnclave;
  readonly responderId: string;
  readonly metrics: LedgerMetrics;
}

type Kind<Service extends AsyncDisposable> = ShardServerKind<
  Awaited<ReturnType<typeof ledgerProgram.start>>,
  Service
>;

/** Starts a Fog ledger server. @throws any error from `startShardServer`. */
export function startLedgerServer<Service extends AsyncDisposable>(
  options: ShardServerOptions,
  kind: Pick<Kind<Service>, "routes" | "maxRequestBytes" | "partitions" | "capacity" | "contents"> & {
    readonly begin: (parts: LedgerServerParts) => Promise<Service>;
    readonly waitStatus?: (service: Service) => ChainStatus | undefined;
    readonly chain: NonNullable<Kind<Service>["chain"]>;
  },
): Promise<{ readonly server: ShardServer; readonly service: Service }> {
  const metrics: LedgerMetrics = new OpMetrics(
    options.metrics,
    "fog_ledger",
    "Fog ledger",
    "`map_entries`, `map_capacity`, `range_is_complete` and `loading_has_stopped` describe a store's oblivious map. With the prefix `output_`, they describe the `--oblivious-outputs` map, whose range is never complete. `enclave_attestation_evidence_timestamp` is the Unix time of the latest evidence.",
  );
  return startShardServer(options, {
    ...kind,
    service: "fog_ledger",
    waitApi: FogLedgerWaitAPI,
    isReady: (service) => kind.chain.status(service)?.notReadyReason === undefined,
    program: ledgerProgram,
    entry: KEY_IMAGE_ENTRY,
    onEvidence: () => metrics.gauge("enclave_attestation_evidence_timestamp", Math.floor(Date.now() / 1000)),
    begin: (enclave, responderId) => kind.begin({ enclave, responderId, metrics }),
  });
}
