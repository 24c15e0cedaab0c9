/** `npm run bench -- cores`: measures the threads of real nodes, and simulates networks with more cores and distant validators. */
import { availableParallelism } from "node:os";
import { Command } from "commander";
import { SeededRandom } from "../packages/protocol/scp/src/simulator/random.ts";
import { sum } from "../testkit/runs/process-tree.ts";
import { calibrate, countCalibrationPayments } from "./cores/measured-costs.ts";
import { findLimits } from "./cores/node-limits.ts";
import { type ConsensusModel, type Mesh, modelConsensus } from "./cores/scp-network.ts";
import { type SimulatedLoad, simulateNode } from "./cores/simulated-node.ts";
import { exitOnSignals } from "./network/cleanup.ts";
import { DEFAULT_LEDGER_OUTPUTS, loadFixture } from "./network/fixture.ts";
import { CONNECTIONS } from "./network/load-generator.ts";
import { parseInteger, parsePaymentCount } from "./network/options.ts";

const VALIDATORS = 10;
const RTT_MS = { min: 50, max: 150 };
const SIMULATED_CORES = [2, 4, 8, 16, 32];
/** The number of cores at which the effect of each stage is examined. */
const EXAMINED_CORES = 16;
/** The number of client connections to a simulated network, which is enough to saturate it. */
const SIMULATED_CONNECTIONS = 500;
/** The number of payments per simulation. It is large enough for the queues to fill before the measurement starts. */
const SIMULATED_PAYMENTS = 15_000;
/** The utilization at which a resource counts as the bottleneck. */
const ALWAYS_BUSY = 0.9;

const command = new Command("npm run -s bench -- cores")
  .description(
    `Measures the CPU time of each thread of real nodes, and uses it to simulate one node and ${VALIDATORS} distant validators with more cores. Requires Linux and two cores, and takes about two minutes. See bench/README.md.`,
  )
  .option(
    "--seed <n>",
    "seed for the simulated delays and task times",
    parseInteger(0, Number.MAX_SAFE_INTEGER),
    1,
  )
  .option("--payments <n>", "payments in each timed round of the calibration", parsePaymentCount, 1000)
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse();
const { seed, payments } = command.opts<{ readonly seed: number; readonly payments: number }>();
const localCores = availableParallelism();
if (process.platform !== "linux" || localCores < 2)
  command.error("error: this benchmark requires Linux and at least two cores");

const log = (line: string): void => void process.stderr.write(`${line}\n`);
const print = (line = ""): void => void process.stdout.write(`${line}\n`);
const row = (cells: readonly (string | number)[]): string =>
  cells.map((cell) => (typeof cell === "number" ? cell.toFixed(0) : cell).padStart(11)).join("");

function createMesh(size: number): Mesh {
  const random = new SeededRandom(seed);
  const rtts = Array.from(
    { length: size * size },
    () => RTT_MS.min + random.unit() * (RTT_MS.max - RTT_MS.min),
  );
  return { size, rttMs: (a, b) => rtts[Math.min(a, b) * size + Math.max(a, b)]! };
}

/**
 * Names the cores or threads that are always busy. If there are none, the bottleneck is a batch limit if slots mostly wait
 * for payments, and otherwise the fact that slots run one after another.
 */
function describeBottleneck({ busy, saturated, meanSlot }: SimulatedLoad): string {
  const findHighest = (shares: ReadonlyMap<string, number>) =>
    [...shares].reduce((a, b) => (b[1] > a[1] ? b : a));
  const [name, share] = [...busy].find(([, part]) => part >= ALWAYS_BUSY) ?? findHighest(busy);
  const busiest = `${name}, ${(100 * share).toFixed(0)}% busy`;
  if (share >= ALWAYS_BUSY) return busiest;
  const { waitMs, consensusMs, formMs, appendMs } = meanSlot;
  const [limit, held] = findHighest(saturated);
  const isStarved = held >= ALWAYS_BUSY && waitMs > consensusMs + formMs + appendMs;
  return `${isStarved ? limit : "sequential slots"} (${busiest})`;
}

exitOnSignals();
const fixture = await loadFixture(DEFAULT_LEDGER_OUTPUTS, countCalibrationPayments(payments), log);
const paymentBytes = fixture.payments[0]!.length;
const { costs, single } = await calibrate(fixture, payments, log);
const localLimits = await findLimits(localCores, 0, paymentBytes);
log("measuring SCP");
const alone = await modelConsensus(createMesh(1), localLimits.proposal);
const distant = await modelConsensus(createMesh(VALIDATORS), localLimits.proposal);

print(`Measured CPU time per payment of ${(paymentBytes / 1000).toFixed(0)} KB, in ms`);
for (const [stage, cost] of Object.entries(costs)) {
  const text =
    typeof cost === "number"
      ? cost.toFixed(2)
      : `${cost.main.toFixed(2)} on the main thread, ${cost.enclave.toFixed(2)} on the enclave's`;
  print(`  ${stage.padEnd(12)}${text}`);
}
const slotMs = sum(distant.slots.flatMap(({ waitsMs }) => waitsMs)) / distant.slots.length;
print(
  `\nSCP with ${VALIDATORS} validators, ${RTT_MS.min} to ${RTT_MS.max} ms apart, and proposals of up to ${localLimits.proposal} payments`,
);
print(
  `  ${slotMs.toFixed(0)} ms per slot, plus CPU time of ${distant.cpuMs.perSlot.toFixed(1)} ms per slot and ${distant.cpuMs.perValue.toFixed(3)} ms per payment`,
);

const check = await simulateNode({
  costs,
  seed,
  limits: localLimits,
  consensus: alone,
  cores: localCores,
  payments: SIMULATED_PAYMENTS / 4,
  connections: CONNECTIONS,
  clientMs: single.clientCpuMs,
});
print(`\nOne node that shares ${localCores} cores with its clients`);
print(`  measured ${single.perSecond.toFixed(0)} payments/s, simulated ${check.perSecond.toFixed(0)}`);

/** Simulates validators with dedicated machines and remote clients. */
async function simulate(consensus: ConsensusModel, cores: number, stageCosts = costs) {
  const peers = consensus.peerRttsMs.length;
  const limits = await findLimits(cores, peers, paymentBytes);
  const load = {
    connections: Math.ceil(SIMULATED_CONNECTIONS / (peers + 1)),
    payments: SIMULATED_PAYMENTS,
    clientMs: 0,
  };
  return { limits, ...(await simulateNode({ ...load, costs: stageCosts, limits, consensus, cores, seed })) };
}

for (const [title, consensus] of [
  ["one node", alone],
  [`${VALIDATORS} validators, ${RTT_MS.min} to ${RTT_MS.max} ms apart`, distant],
] as const) {
  print(`\nSimulation, not a measurement (seed ${seed}): ${title}`);
  print(
    `${row(["cores", "workers", "payments/s", "per block", "wait ms", "SCP ms", "form ms", "append ms"])}  bottleneck`,
  );
  for (const cores of SIMULATED_CORES) {
    const load = await simulate(consensus, cores);
    const { payments: size, waitMs, consensusMs, formMs, appendMs } = load.meanSlot;
    print(
      `${row([cores, load.limits.workers, load.perSecond, size, waitMs, consensusMs, formMs, appendMs])}  ${describeBottleneck(load)}`,
    );
  }
}

print(
  `\nSimulated payments per second of ${VALIDATORS} validators with ${EXAMINED_CORES} cores, if one stage took no time`,
);
for (const [stage, cost] of Object.entries(costs)) {
  const free = typeof cost === "number" ? 0 : { main: 0, enclave: 0 };
  const { perSecond } = await simulate(distant, EXAMINED_CORES, { ...costs, [stage]: free });
  print(`  ${stage.padEnd(12)}${perSecond.toFixed(0)}`);
}
