/** `npm run bench:network`: measures the throughput, latency and per-payment node cost of local networks. */
import { parseArgs } from "node:util";
import { type ComparedMemory, compareMemory, type MemoryRun } from "./network/compare-memory.ts";
import { type ComparedNetworks, compareNetworks } from "./network/compare-networks.ts";
import { type ComparedSize, compareSizes } from "./network/compare-sizes.ts";
import { type NetworkFigures, networkBench } from "./network/network-bench.ts";

const USAGE = `usage: npm run -s bench:network -- [--nodes 1,3,5] [--against COMMIT] [--lone] [--memory] [--runs N] [--json]

Starts networks on this machine with one process per node, and submits payments one at a time and then under load. Prints the
throughput, the latency from proposal to ledger, the CPU time per payment and node, and a breakdown of that time. CPU time is also
shown relative to decoding and validating one payment, measured on all cores in the same run. Clients and nodes share the cores.
  --nodes LIST      the network sizes (default: 1,3,5)
  --against COMMIT  submit the same payments to networks built from that commit or release, such as 0.3, and from this checkout, and print the ratios
  --lone            measure only single payments; without --against, print each size's ratio to the previous size
  --memory          compare consensus-node processes with and without their memory settings (Linux only)
  --runs N          with --against or --lone, print the medians of N alternating runs (default: 1)
  --json            print all results as one JSON value
`;

const { values } = parseArgs({
  options: {
    nodes: { type: "string", default: "1,3,5" },
    against: { type: "string" },
    lone: { type: "boolean", default: false },
    memory: { type: "boolean", default: false },
    runs: { type: "string", default: "1" },
    json: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  },
});
if (values.help) {
  process.stdout.write(USAGE);
  process.exit(0);
}
const sizes = values.nodes.split(",").map(Number);
if (sizes.some((size) => !Number.isInteger(size) || size < 1 || size > 25)) {
  process.stderr.write(
    `--nodes must be a comma-separated list of integers from 1 to 25, got "${values.nodes}"\n`,
  );
  process.exit(2);
}
const runs = Number(values.runs);
if (!Number.isInteger(runs) || runs < 1) {
  process.stderr.write(`--runs must be a positive integer, got "${values.runs}"\n`);
  process.exit(2);
}

const log = (line: string): void => void process.stderr.write(`${line}\n`);
const { against: revision } = values;
const print = (text: string): void => void (values.json || process.stdout.write(`${text}\n`));
const results: (NetworkFigures | ComparedNetworks | ComparedSize | ComparedMemory)[] = [];
if (revision !== undefined) {
  const compared = await compareNetworks({ sizes, revision, loneOnly: values.lone, runs, log });
  results.push(...compared);
  for (const [i, measurements] of compared.entries())
    print(describeComparison(measurements, compared[i - 1]));
} else if (values.memory) {
  for (const nodes of sizes) {
    const compared = await compareMemory(nodes, log);
    results.push(compared);
    print(describeMemory(compared));
  }
} else if (values.lone) {
  const compared = await compareSizes({ sizes, runs, log });
  results.push(...compared);
  for (const [i, measurements] of compared.entries()) print(describeSize(measurements, compared[i - 1]));
} else {
  for (const nodes of sizes) {
    const measurements = await networkBench({ nodes, log });
    results.push(measurements);
    print(describe(measurements));
  }
}
if (values.json) process.stdout.write(`${JSON.stringify({ networks: results }, undefined, 2)}\n`);

function title(nodes: number): string {
  return `${nodes} ${nodes === 1 ? "node" : "nodes"}`;
}

function ms(value: number): string {
  return `${value.toFixed(0)} ms`;
}

function megabytes(bytes: number | undefined): string {
  return bytes === undefined ? "unknown" : `${(bytes / 1e6).toFixed(0)} MB`;
}

function describe({ nodes, load, lone, memory, cpu }: NetworkFigures): string {
  return [
    title(nodes),
    `  load      ${load.perSecond.toFixed(1)} payments/s (${load.payments} in ${load.blocks} blocks), median ${ms(load.medianMs)}, 99th percentile ${ms(load.p99Ms)}`,
    `  single    accepted after ${ms(lone.acceptedMs)}, in one ledger after ${ms(lone.confirmedMs)} (slowest of ${lone.payments}: ${ms(lone.slowestMs)}), in all ledgers after ${ms(lone.everywhereMs)}`,
    `  memory    ${megabytes(memory)} of private memory in the largest node after the load`,
    `  CPU time  ${cpu.perPaymentAndNodeMs.toFixed(1)} ms per payment and node, ${cpu.ratio.toFixed(2)} times bare validation (${cpu.bareValidationMs.toFixed(1)} ms)`,
    `            ${Object.entries(cpu.parts)
      .map(([part, share]) => `${part} ${(100 * share).toFixed(0)}%`)
      .join(", ")}`,
  ].join("\n");
}

function describeMemory({ nodes, tuned, untuned }: ComparedMemory): string {
  const line = ({ memory, cpuMsPerPaymentAndNode, perSecond }: MemoryRun): string =>
    `${megabytes(memory)}, ${cpuMsPerPaymentAndNode.toFixed(1)} ms of CPU time per payment and node, ${perSecond.toFixed(1)} payments/s`;
  return [
    title(nodes),
    `  without the settings  ${line(untuned)}`,
    `  with the settings     ${line(tuned)}`,
  ].join("\n");
}

/** Formats a comparison between commits. `before` holds the results for the previous network size. */
function describeComparison(
  { nodes, ours, theirs, ratios }: ComparedNetworks,
  before?: ComparedNetworks,
): string {
  const times = (ratio?: number): string => (ratio === undefined ? "unknown" : `${ratio.toFixed(2)} times`);
  const line = (name: string, our: string, their: string, ratio: number | undefined): string =>
    `  ${name}  ${our}, other commit ${their}: ${times(ratio)}`;
  const perSecond = (value = 0): string => `${value.toFixed(1)} payments/s`;
  const growth =
    before === undefined
      ? ""
      : `; ${times(ours.loneMs / before.ours.loneMs)} this commit's latency with ${title(before.nodes)}`;
  return [
    title(nodes),
    line("single", ms(ours.loneMs), ms(theirs.loneMs), ratios.lone) + growth,
    ...(ours.perSecond === undefined
      ? []
      : [line("load  ", perSecond(ours.perSecond), perSecond(theirs.perSecond), ratios.perSecond)]),
    line("memory", megabytes(ours.memory), megabytes(theirs.memory), ratios.memory),
  ].join("\n");
}

/** Formats the results for one network size. `before` holds the results for the previous size. */
function describeSize({ nodes, loneMs, growth }: ComparedSize, before?: ComparedSize): string {
  const lines = [
    title(nodes),
    `  single  ${ms(loneMs.median)} (runs: ${loneMs.runs.map(Math.round).join(" ")})`,
  ];
  if (growth !== undefined && before !== undefined) {
    const runs = growth.runs.map((ratio) => ratio.toFixed(2)).join(" ");
    lines.push(`  growth  ${growth.median.toFixed(2)} times that of ${title(before.nodes)} (runs: ${runs})`);
  }
  return lines.join("\n");
}
