/**
 * Computes the resources of separate view and ledger servers from unit costs and from the servers' own memory layouts.
 *
 * A server handles connections and calls in one host thread and one enclave thread, which together need one core besides
 * those of its partitions. Partitions do not divide this serial work, so it usually determines the number of servers, each of
 * which holds a copy of the map. A partitioned map pads each batch, and more load makes batches larger and padding smaller.
 *
 * The larger measured view map has two stripes, so the lookup times are probably too high. The load times assume one partition.
 */
import { MAX_OUTPUT_CAPACITY, planOutputManifest } from "@mobilecoin-ts/fog-ledger/internal";
import { listMapMemories } from "@mobilecoin-ts/oblivious";
import { countStripes } from "@mobilecoin-ts/oblivious/internal";
import { KEY_IMAGE_ENTRY } from "../../../packages/fog/ledger/src/server/ledger-server.ts";
import { planPartitions } from "../../../packages/fog/oblivious/src/partitions/partitioned-map.ts";
import { computeShareSize } from "../../../packages/fog/oblivious/src/partitions/share-size.ts";
import { RECORD_ENTRY } from "../../../packages/fog/view/src/server/view-server.ts";
import { deriveLimits } from "../../../packages/node/enclave/src/gramine/enclave-size.ts";
import type { BySize, UnitCosts } from "./unit-costs.ts";

const SYNCS_PER_DAY = 10;
const PEAK_FACTOR = 3;
const UTILIZATION = 0.7;
const ENTRIES = { view: RECORD_ENTRY, ledger: KEY_IMAGE_ENTRY };

type Service = keyof typeof ENTRIES;

/** The requests that one sync sends to each service. */
export type Sync = Readonly<Record<Service, Readonly<Record<"connections" | "calls" | "keys", number>>>>;

export interface Deployment {
  readonly users: number;
  /** The number of outputs in the whole network. The number of key images is assumed to be equal. */
  readonly outputs: number;
  readonly capacity: number;
  readonly minServers: number;
  readonly partitions: Readonly<Record<Service, number>>;
}

/** The servers of one service. Cores are totals, and sizes and load times are per server. */
interface ServiceSizing {
  readonly servers: number;
  readonly stripes: number;
  readonly serialMicros: number;
  readonly lookupMicros: number;
  readonly padding: number;
  readonly cores: number;
  readonly busyCores: number;
  readonly memoryBytes: number;
  readonly enclaveBytes: number;
  readonly loadSeconds: number;
}

/** The cost of oblivious outputs on one ledger server. `enclaveBytes` includes the key image map. */
type OutputSizing = Readonly<
  Record<"memoryBytes" | "enclaveBytes" | "loadSeconds" | "paymentMillis", number>
>;

export interface Sizing extends Readonly<Record<Service, ServiceSizing>> {
  readonly deployment: Deployment;
  readonly peakRate: number;
  readonly bitsPerSecond: number;
  /** Undefined if the capacity exceeds the maximum of the output map. */
  readonly outputs: OutputSizing | undefined;
}

export function sizeDeployment(costs: UnitCosts, deployment: Deployment, sync: Sync): Sizing {
  const peakRate = (deployment.users * SYNCS_PER_DAY * PEAK_FACTOR) / 86_400;
  return {
    deployment,
    peakRate,
    bitsPerSecond: peakRate * computeDownloadBytes(costs, sync) * 8,
    view: sizeService(costs, deployment, sync, "view", peakRate),
    ledger: sizeService(costs, deployment, sync, "ledger", peakRate),
    outputs: deployment.capacity > MAX_OUTPUT_CAPACITY ? undefined : sizeOutputs(costs, deployment),
  };
}

function computeDownloadBytes({ downloadBytes }: UnitCosts, { view, ledger }: Sync): number {
  return (
    (view.connections + ledger.connections) * downloadBytes.connection +
    view.keys * downloadBytes.searchKey +
    ledger.keys * downloadBytes.keyImage
  );
}

/** Returns the time of a lookup relative to one stripe. Each stripe is another tree to access, so it adds equally much. */
function computeStripeFactor({ eightStripeFactor }: UnitCosts, stripes: number): number {
  return 1 + ((eightStripeFactor - 1) * (stripes - 1)) / 7;
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

function sizeService(
  costs: UnitCosts,
  deployment: Deployment,
  sync: Sync,
  service: Service,
  peakRate: number,
): ServiceSizing {
  const { outputs, capacity, minServers } = deployment;
  const partitions = deployment.partitions[service];
  const { connections, calls, keys } = sync[service];
  const { host, mainThread, lookup } = costs.keyMicros;
  const stripes = countStripes({ ...ENTRIES[service], capacity }, partitions);

  const serialMicros =
    connections * costs.connectionMicros.grpc + calls * costs.callMicros.grpc + keys * (host + mainThread);
  // A larger map slows only the lookup, so all of the measured growth in a key's cost is attributed to it.
  const growth = extrapolate(
    costs.view,
    outputs,
    (row) => row.responseMicrosPerKey / costs.view[0].responseMicrosPerKey,
  );
  const lookupMicros =
    ((host + mainThread + lookup) * growth - host - mainThread) * computeStripeFactor(costs, stripes);
  const serialCores = (peakRate * serialMicros) / 1e6;
  const lookupCores = (peakRate * keys * lookupMicros) / 1e6;

  const maxBatch = partitions === 1 ? 1 : planPartitions(capacity, partitions).maxBatch;
  const countServers = (cores: number) => Math.max(minServers, Math.ceil(cores / UTILIZATION));
  const lookupServers = countServers((lookupCores * computePadding(maxBatch, partitions)) / partitions);
  const servers = Math.max(lookupServers, countServers(serialCores));

  // A batch starts as one call's keys, and grows until the partitions keep up.
  let batch = Math.ceil(keys / calls);
  while (batch < maxBatch && lookupCores * computePadding(batch, partitions) > servers * partitions) batch++;
  const padding = computePadding(batch, partitions);

  const { workers, memories } = planEnclave(deployment, service);
  const { server, partitionThread, viewRecord } = costs.overheadBytes;
  return {
    servers,
    stripes,
    serialMicros,
    lookupMicros,
    padding,
    cores: servers * (partitions + 1),
    busyCores: serialCores + lookupCores * padding,
    memoryBytes:
      sum(memories) + server + workers * partitionThread + (service === "view" ? outputs * viewRecord : 0),
    enclaveBytes: Number(deriveLimits({ workers, memories }).size),
    loadSeconds: extrapolate(costs[service], outputs, (row) => row.startupSeconds),
  };
}

function sizeOutputs(costs: UnitCosts, deployment: Deployment): OutputSizing {
  const { workers, memories } = planEnclave(deployment, "ledger");
  const added = planOutputManifest(deployment.capacity).memories;
  return {
    memoryBytes: sum(added),
    enclaveBytes: Number(deriveLimits({ workers, memories: [...memories, ...added] }).size),
    loadSeconds: extrapolate(costs.outputs, deployment.outputs, (row) => row.loadSeconds),
    paymentMillis: extrapolate(costs.outputs, deployment.outputs, (row) => row.paymentMillis),
  };
}

function planEnclave({ capacity, partitions }: Deployment, service: Service) {
  const count = partitions[service];
  return {
    workers: count === 1 ? 0 : count,
    memories: listMapMemories({ ...ENTRIES[service], capacity }, count),
  };
}

/** Returns the number of lookups per key in a batch. */
function computePadding(batch: number, partitions: number): number {
  return partitions === 1 ? 1 : (computeShareSize(batch, partitions) * partitions) / batch;
}

/** Returns a result for any number of entries, assuming that every tenfold increase multiplies it by the same factor. */
function extrapolate<Row>([small, large]: BySize<Row>, entries: number, read: (row: Row) => number): number {
  return read(small) * (read(large) / read(small)) ** Math.log10(entries / 1e6);
}
