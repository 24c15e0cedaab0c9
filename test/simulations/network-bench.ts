/**
 * `npm run bench -- network`: measures networks of real node processes, and compares them with another node program.
 *
 * The nodes have their default settings and simulated enclaves. They run from the installed package, because its
 * bundles load different code than the sources do. The installation and the payments are cached in `.state`, and the
 * first run spends two minutes building the payments. A commit for `--against` needs the `--simulation-root` and
 * `--enclave-css` flags.
 *
 * Each network receives a warm-up, then 50 payments one at a time, and then the measured load, over 32 connections and
 * with at most 450 unconfirmed. A node is much slower during its first few hundred payments, while V8 compiles its
 * code. A run fails unless all nodes build the same blocks. `--rtt` delays only the traffic between nodes, and does not
 * limit bandwidth.
 *
 * Each payment has two inputs and two outputs, and 37 KB with the default proof length. The ledger stores only the
 * Merkle paths that the payments use, so the results exclude the disk reads of a large ledger.
 *
 * | Result | Measurement |
 * |---|---|
 * | Throughput | Payments per second, from the first submission until every ledger has the last payment |
 * | CPU time | The time of a node's process tree per payment under load |
 * | Latency | The median time from submitting a single payment until it is in the receiving node's ledger |
 * | Peak private memory | The largest anonymous memory of any node's process tree, sampled every 100 ms |
 * | Client CPU time | The time that the clients and the delayed links use per payment |
 *
 * A profile includes the profiler's overhead, and attributes time to the nearest caller that has a category in
 * profiled-nodes.ts.
 */
import { accessSync, constants } from "node:fs";
import { fileURLToPath } from "node:url";
import { Command, Option } from "commander";
import { exitOnSignals } from "./network/cleanup.ts";
import { countCoins, DEFAULT_LEDGER_OUTPUTS, loadFixture } from "./network/fixture.ts";
import { installCommitProgram, installOurProgram } from "./network/installed-programs.ts";
import { countPayments, measureNetwork, planWorkload, type RunResult } from "./network/measure-network.ts";
import { disableMemorySettings, externalProgram, type NodeProgram } from "./network/node-programs.ts";
import { parseInteger, parsePaymentCount } from "./network/options.ts";
import { NodeProfiler } from "./network/profiled-nodes.ts";
import { buildReport, describeSize, formatReport, type NetworkReport, summarize } from "./network/report.ts";

const PROFILES = fileURLToPath(new URL("../../.state/network-profiles", import.meta.url));

interface Options {
  readonly nodes?: readonly number[];
  readonly payments: number;
  readonly outputs: number;
  readonly rtt: number;
  readonly runs: number;
  readonly nodeProgram?: string;
  readonly against?: string;
  readonly memory?: true;
  readonly mixed?: true;
  readonly lone?: true;
  readonly profile?: true;
  readonly json?: true;
}

const command: Command = new Command("npm run -s bench -- network")
  .description(
    "Packs and installs this checkout, starts networks of its consensus-node processes on this machine, and measures their throughput, CPU time, latency and memory. Clients and nodes share the cores. Requires Linux. For the requirements of --node-program, see bench/README.md.",
  )
  .option("--nodes <list>", "network sizes (default: 1,3,5, or 3 with --mixed)", (list) =>
    list.split(",").map(parseInteger(1, 25)),
  )
  .option(
    "--payments <n>",
    "payments in the measured load, and in the warm-up before it",
    parsePaymentCount,
    1300,
  )
  .option(
    "--outputs <n>",
    "ledger size, which determines the length of membership proofs",
    parseInteger(100, 1e9),
    DEFAULT_LEDGER_OUTPUTS,
  )
  .option("--rtt <ms>", "round-trip time between nodes", parseInteger(0, 2000), 0)
  .option("--runs <n>", "report the medians of this many alternating runs", parseInteger(1, 1000), 1)
  .addOption(
    new Option("--node-program <path>", "compare with another node program, such as a Rust build").conflicts([
      "against",
      "memory",
    ]),
  )
  .addOption(
    new Option(
      "--against <commit>",
      "compare with the installed package of a commit or a release, such as 0.3",
    ).conflicts("memory"),
  )
  .option("--memory", "compare with nodes that run without their memory settings")
  .addOption(
    new Option(
      "--mixed",
      "run both programs in one network, and check that their blocks are equal",
    ).conflicts("lone"),
  )
  .option("--lone", "skip the measured load, and measure only single payments")
  .addOption(
    new Option("--profile", "profile the load, and print a breakdown of the CPU time").conflicts([
      "nodeProgram",
      "against",
      "memory",
      "lone",
    ]),
  )
  .option("--json", "print all results as one JSON value")
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse();
const options = command.opts<Options>();
const { nodes: sizes = options.mixed ? [3] : [1, 3, 5] } = options;
const count = countPayments(options.payments, options.lone === true);

const log = (line: string): void => void process.stderr.write(`${line}\n`);
const print = (text: string): void => void (options.json || process.stdout.write(`${text}\n`));

async function chooseBaseline(ours: NodeProgram): Promise<NodeProgram | undefined> {
  if (options.against !== undefined) return installCommitProgram(options.against, log);
  if (options.memory) return disableMemorySettings(ours);
  return options.nodeProgram === undefined ? undefined : externalProgram(options.nodeProgram);
}

if (process.platform !== "linux") command.error("error: this benchmark requires Linux");
if (options.outputs < countCoins(count)) {
  command.error(
    `error: ${count} payments need ${countCoins(count)} outputs, got ${options.outputs}; raise --outputs or lower --payments`,
  );
}
if (options.mixed && sizes.includes(1))
  command.error("error: --mixed needs at least two nodes; raise --nodes");
if (options.mixed && !(options.against ?? options.nodeProgram ?? options.memory))
  command.error("error: --mixed needs --node-program or --against");
try {
  if (options.nodeProgram !== undefined) accessSync(options.nodeProgram, constants.X_OK);
} catch {
  command.error(`error: --node-program must be an executable file, got "${options.nodeProgram}"`);
}

exitOnSignals();
const installed = await installOurProgram(log);
const baseline = await chooseBaseline(installed);
const fixture = await loadFixture(options.outputs, count, log, options.payments);
const shared = {
  ledger: fixture.ledger,
  workload: planWorkload(fixture, options.payments),
  rttMs: options.rtt,
  log,
};
using profiler = options.profile ? new NodeProfiler(installed) : undefined;

/** Returns the networks to measure for one size: ours and the baseline's, or one network that has both programs. */
function planNetworks(nodes: number) {
  const plan = (name: string, programs: readonly NodeProgram[], quorum: { threshold?: number } = {}) => {
    const runs: RunResult[] = [];
    return { name, runs, measure: () => measureNetwork({ ...shared, ...quorum, programs, profiler }) };
  };
  const alternate = (...programs: readonly NodeProgram[]) =>
    Array.from({ length: nodes }, (_, i) => programs[i % programs.length]!);
  const ours = plan(installed.name, alternate(profiler?.program ?? installed));
  if (baseline === undefined) return [ours];
  // In a mixed network, every node must agree, so that the slower program takes part in every slot.
  if (options.mixed) return [plan("mixed network", alternate(installed, baseline), { threshold: nodes - 1 })];
  return [ours, plan(baseline.name, alternate(baseline))];
}

const planned = sizes.map((nodes) => ({ nodes, networks: planNetworks(nodes) }));
const order = planned.flatMap(({ nodes, networks }) => networks.map((network) => ({ nodes, network })));
const breakdowns = new Map<number, Record<string, number>>();
for (let run = 1; run <= options.runs; run++) {
  // Reverse the order in every other run, because a shared machine's speed drifts.
  for (const { nodes, network } of run % 2 === 1 ? order : order.toReversed()) {
    log(`run ${run} of ${options.runs}, ${describeSize(nodes)}: ${network.name}`);
    network.runs.push(await network.measure());
    if (profiler === undefined) continue;
    breakdowns.set(nodes, profiler.breakDown());
    profiler.save(`${PROFILES}/${nodes}`);
  }
}

const reports: NetworkReport[] = planned.map(({ nodes, networks }) => {
  const [ours, theirs] = networks.map(({ name, runs }) => summarize(name, runs));
  return buildReport(nodes, ours!, theirs);
});
const paymentBytes = fixture.payments[0]!.length;
print(
  `Ledger of ${options.outputs.toLocaleString("en")} outputs, payments of ${(paymentBytes / 1000).toFixed(0)} KB, round trips of ${options.rtt} ms`,
);
for (const [i, report] of reports.entries()) {
  print(`\n${formatReport(report, reports[i - 1])}`);
  if (options.mixed) print("  All nodes built equal blocks.");
  if (profiler === undefined) continue;
  print(`  CPU time by thread and category (profiles are in ${PROFILES}/${report.nodes})`);
  for (const [part, share] of Object.entries(breakdowns.get(report.nodes) ?? {}))
    print(`  ${(100 * share).toFixed(1).padStart(6)}%  ${part}`);
}
if (options.json) {
  const networks = reports.map((report) => ({ ...report, parts: breakdowns.get(report.nodes) }));
  process.stdout.write(
    `${JSON.stringify({ outputs: options.outputs, paymentBytes, rttMs: options.rtt, networks }, undefined, 2)}\n`,
  );
}
