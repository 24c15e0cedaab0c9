/** Fills the tables of the Fog configuration page and of the sizing model. The prose around them is written by hand, and contains no derived numbers. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { MAX_OUTPUT_CAPACITY, planOutputManifest } from "@mobilecoin-ts/fog-ledger/internal";
import { listMapMemories } from "@mobilecoin-ts/oblivious";
import { countStripes } from "@mobilecoin-ts/oblivious/internal";
import { findUnstripedCapacity } from "../../../packages/fog/shards/src/server/stripe-advice.ts";
import { RECORD_ENTRY } from "../../../packages/fog/view/src/server/view-server.ts";
import { buildHostMemory } from "./host-memory.ts";
import {
  computeDownloadBytes,
  computeStripeFactor,
  type OutputSizing,
  type ServiceSizing,
  type Sizing,
  type Sync,
  sizeDeployment,
  sum,
} from "./model.ts";
import {
  averageWithCold,
  COLD_SYNC,
  countWalletMinute,
  DEPLOYMENTS,
  IDLE_SYNC,
  LATER_IDLE_SYNC,
  requireUnstripedPartitions,
} from "./scenarios.ts";
import { UNIT_COSTS as COSTS } from "./unit-costs.ts";

type Row = readonly string[];
type Table = readonly [header: Row, ...rows: Row[]];
type Cells = Readonly<Record<string, (sizing: Sizing) => string | number>>;

/** Returns each page with current tables, keyed by its path. @throws Error if a table is missing from its page. */
export function buildSizingPages(root: string): ReadonlyMap<string, string> {
  const fill = (page: string, tables: readonly Table[]) =>
    [page, tables.reduce(replaceTable, readFileSync(join(root, page), "utf8"))] as const;
  const sizing = [
    buildHostMemory(),
    buildResources(),
    buildOwnWallets(),
    buildLaterInvocations(),
    buildOutputs(),
    buildOutputMemory(),
    buildUnstripedCapacities(),
    buildStripeCosts(),
    buildWorkload(),
  ];
  const model = [buildUnitCosts(), buildIntermediateResults(), buildMapMeasurements()];
  return new Map([fill("docs/operators/fog-configuration.md", sizing), fill("bench/README.md", model)]);
}

/** Replaces the table that has the same first header cell. @throws Error unless there is exactly one. */
export function replaceTable(page: string, [header, ...rows]: Table): string {
  const blocks = page.split("\n\n");
  const [index, ...others] = blocks.flatMap((block, i) => (block.startsWith(`| ${header[0]} |`) ? [i] : []));
  if (index === undefined || others.length > 0) {
    throw new Error(`expected exactly one table whose header starts with "${header[0]}"`);
  }
  const formatRow = (row: Row) => `| ${row.join(" | ")} |`;
  const table = [formatRow(header), `${"|---".repeat(header.length)}|`, ...rows.map(formatRow)].join("\n");
  return blocks.with(index, blocks[index]?.endsWith("\n") ? `${table}\n` : table).join("\n\n");
}

/** Rounds to two significant digits, or to a whole number from 10. */
function round(value: number): string {
  return value.toLocaleString(
    "en-US",
    value < 10 ? { maximumSignificantDigits: 2 } : { maximumFractionDigits: 0 },
  );
}

const formatCount = (count: number) => (count < 1e6 ? round(count) : `${count / 1e6} million`);
const formatBytes = (bytes: number) => `${round(bytes / 1e9)} GB`;
const formatSeconds = (seconds: number) =>
  seconds < 100 ? `${round(seconds)} s` : `${round(seconds / 60)} min`;
const formatBandwidth = ({ bitsPerSecond }: Sizing) => `${round(bitsPerSecond / 1e6)} Mbit/s`;

const total = ({ view, ledger }: Sizing, read: (service: ServiceSizing) => number) =>
  read(view) + read(ledger);
const both = ({ view, ledger }: Sizing, read: (service: ServiceSizing) => number) =>
  `${round(read(view))} and ${round(read(ledger))}`;
const countCores = (sizing: Sizing) => total(sizing, ({ cores }) => cores);
const formatMemory = (sizing: Sizing) => formatBytes(total(sizing, (s) => s.servers * s.memoryBytes));
const formatEnclaveMemory = (sizing: Sizing) => formatBytes(total(sizing, (s) => s.servers * s.enclaveBytes));

/** Returns a table with one column per deployment. */
function buildColumns(title: string, cells: Cells, sync: Sync = averageWithCold(IDLE_SYNC)): Table {
  const sizings = DEPLOYMENTS.map((deployment) => sizeDeployment(COSTS, deployment, sync));
  const names = DEPLOYMENTS.map(({ users }) => formatCount(users));
  return [
    [title, ...names],
    ...Object.entries(cells).map(([name, format]) => [name, ...sizings.map((sizing) => `${format(sizing)}`)]),
  ];
}

function buildResources(): Table {
  return buildColumns("Daily users", {
    "Outputs in the whole network": (s) => formatCount(s.deployment.outputs),
    "`--omap-capacity`": (s) => formatCount(s.deployment.capacity),
    "Peak syncs per second": (s) => round(s.peakRate),
    "`fog-view` servers × partitions": (s) => `${s.view.servers} × ${s.deployment.partitions.view}`,
    "`fog-ledger` servers × partitions": (s) => `${s.ledger.servers} × ${s.deployment.partitions.ledger}`,
    "**Cores**": countCores,
    "Busy cores at the peak": (s) => round(total(s, ({ busyCores }) => busyCores)),
    "Memory per view and ledger server, simulated": (s) => `${both(s, (one) => one.memoryBytes / 1e9)} GB`,
    "**Memory with simulated enclaves**": formatMemory,
    "Enclave size per view and ledger server": (s) => `${both(s, (one) => one.enclaveBytes / 2 ** 30)} GiB`,
    "**Enclave memory on SGX**": formatEnclaveMemory,
    "**Peak outbound bandwidth**": formatBandwidth,
    "CPU time to load a view and a ledger server": (s) => `${both(s, (one) => one.loadSeconds / 60)} min`,
  });
}

function buildOwnWallets(): Table {
  const cells: Cells = {
    "Visible wallets at the peak": (s) => round(60 * s.peakRate),
    "`fog-view` and `fog-ledger` servers": (s) => both(s, (one) => one.servers),
    Cores: countCores,
    "Memory with simulated enclaves": formatMemory,
    "Enclave memory on SGX": formatEnclaveMemory,
    "Peak outbound bandwidth": formatBandwidth,
  };
  return buildColumns("Daily users, with this project's wallets", cells, countWalletMinute());
}

function buildLaterInvocations(): Table {
  const cells: Cells = {
    "`fog-view` servers": (s) => s.view.servers,
    Cores: countCores,
    "Memory with simulated enclaves": formatMemory,
    "Enclave memory on SGX": formatEnclaveMemory,
    "Peak outbound bandwidth": formatBandwidth,
  };
  return buildColumns("Daily users, with 21 invocations", cells, averageWithCold(LATER_IDLE_SYNC));
}

function buildOutputs(): Table {
  const formatOutputs =
    (format: (outputs: OutputSizing) => string) =>
    ({ outputs, deployment }: Sizing) => {
      if (outputs === undefined)
        throw new Error(`expected a capacity of at most ${MAX_OUTPUT_CAPACITY}, got ${deployment.capacity}`);
      return format(outputs);
    };
  return buildColumns("Daily users, with oblivious outputs", {
    "`--oblivious-outputs`": (s) => formatCount(s.deployment.capacity),
    "Additional memory per ledger server": formatOutputs((o) => formatBytes(o.memoryBytes)),
    "Enclave size per ledger server": formatOutputs((o) => `${o.enclaveBytes / 2 ** 30} GiB`),
    "Additional CPU time to load": formatOutputs((o) => formatSeconds(o.loadSeconds)),
    "CPU time per payment with two inputs": formatOutputs((o) => `${round(o.paymentMillis)} ms`),
  });
}

function buildOutputMemory(): Table {
  const ordinary = [5e6, 14e6, 32e6];
  const capacities = [...ordinary, MAX_OUTPUT_CAPACITY];
  return [
    ["Output map capacity", ...ordinary.map(formatCount), `${formatCount(MAX_OUTPUT_CAPACITY)} (maximum)`],
    [
      "Bytes per unit of capacity",
      ...capacities.map((capacity) => round(sum(planOutputManifest(capacity).memories) / capacity)),
    ],
  ];
}

function buildUnstripedCapacities(): Table {
  const counts = [1, 2, 3, 4, 8, 16, 32, 64];
  return [
    ["`--partitions`", ...counts.map(String)],
    [
      "Largest view capacity without stripes, in millions",
      ...counts.map((count) => `${findUnstripedCapacity(RECORD_ENTRY, count) / 1e6}`),
    ],
  ];
}

function buildStripeCosts(): Table {
  const maps = [8e6, 12.5e6, 20e6, 30e6, 40e6].map((capacity) => ({ ...RECORD_ENTRY, capacity }));
  return [
    ["View capacity in one partition", ...maps.map(({ capacity }) => formatCount(capacity))],
    ["Stripes", ...maps.map((map) => `${countStripes(map, 1)}`)],
    ["Bytes per unit of capacity", ...maps.map((map) => round(sum(listMapMemories(map)) / map.capacity))],
    ["Relative lookup time", ...maps.map((map) => round(computeStripeFactor(COSTS, countStripes(map, 1))))],
    [
      "Partitions that avoid stripes",
      ...maps.map(({ capacity }) => `${requireUnstripedPartitions(capacity)}`),
    ],
  ];
}

function buildWorkload(): Table {
  const syncs = {
    Cold: COLD_SYNC,
    "Idle, in an open session": IDLE_SYNC,
    "Mean of cold and idle": averageWithCold(IDLE_SYNC),
    "Idle, with 21 to 65 invocations": LATER_IDLE_SYNC,
    "All syncs of this project's wallet in one minute": countWalletMinute(),
  };
  return [
    [
      "Sync",
      "New attested connections",
      "View calls",
      "Search keys",
      "Ledger calls",
      "Key images",
      "Download",
    ],
    ...Object.entries(syncs).map(([name, { view, ledger }]) => [
      name,
      ...[view.connections + ledger.connections, view.calls, view.keys, ledger.calls, ledger.keys].map(
        String,
      ),
      `${round(computeDownloadBytes(COSTS, { view, ledger }) / 1000)} KB`,
    ]),
  ];
}

function buildUnitCosts(): Table {
  const { keyMicros: key, downloadBytes: download, overheadBytes: overhead } = COSTS;
  const formatTransports = ({ grpc, http }: typeof COSTS.callMicros) =>
    `${grpc / 1000} ms of CPU time over gRPC, ${http / 1000} ms over HTTP`;
  const measuredWith = (name: string) => `Measured with \`npm run bench -- fog --only ${name}\``;
  return [
    ["Unit", "Cost", "Source"],
    ["New attested connection", formatTransports(COSTS.connectionMicros), measuredWith("calls.")],
    ["Call", formatTransports(COSTS.callMicros), measuredWith("calls.")],
    [
      "Search key in a small map",
      `${key.host} µs of CPU time in the host, ${key.mainThread} µs in the enclave's main thread, and ${key.lookup} µs for the lookup`,
      measuredWith("throughput.partitions"),
    ],
    ["Key image", "Counted as a search key", "An upper bound, because a key image's entry is smaller"],
    [
      "Download",
      `${download.connection / 1000} KB per connection, ${download.searchKey} bytes per search key, ${download.keyImage} bytes per key image`,
      "The sizes of the encoded messages",
    ],
    [
      "Memory besides the map",
      `${formatBytes(overhead.server)} per server, ${overhead.partitionThread / 1e6} MB per partition thread, and ${overhead.viewRecord} bytes per record in Fog view's host`,
      "Allowances based on the measured servers",
    ],
  ];
}

function buildIntermediateResults(): Table {
  return buildColumns("Daily users, view and ledger", {
    "Serial time per sync": (s) => `${both(s, (one) => one.serialMicros / 1000)} ms`,
    Stripes: (s) => both(s, (one) => one.stripes),
    "Lookup time": (s) => `${both(s, (one) => one.lookupMicros)} µs`,
    "Batch padding": (s) => both(s, (one) => one.padding),
  });
}

function buildMapMeasurements(): Table {
  return [
    ["Server", "Entries", "Memory", "Startup CPU time", "Response time per key", "Queries per second"],
    ...(["view", "ledger"] as const).flatMap((service) =>
      COSTS[service].map(({ memoryGb, startupSeconds, responseMicrosPerKey }, i) => [
        `\`fog-${service}\``,
        formatCount(1e6 * 10 ** i),
        `${memoryGb} GB`,
        formatSeconds(startupSeconds),
        `${responseMicrosPerKey} µs`,
        round(1e6 / (100 * responseMicrosPerKey)),
      ]),
    ),
  ];
}
