import { median } from "../../testkit/runs/median.ts";
import { listProcessTree, readPrivateMemory } from "../../testkit/runs/process-tree.ts";
import type { Fixture } from "./fixture.ts";
import { LoadGenerator, type LoadResult } from "./load-generator.ts";
import type { NodeProfiler } from "./profiled-nodes.ts";
import { type NetworkOptions, type RunningNode, startNetwork } from "./start-network.ts";

const MAX_SINGLE_PAYMENTS = 50;
const MEMORY_SAMPLE_MS = 100;

/** The payments of each phase. The single payments follow the warm-up, as they would on a node that has run for a while. */
export interface Workload {
  readonly warmUp: readonly Uint8Array[];
  readonly single: readonly Uint8Array[];
  readonly load: readonly Uint8Array[];
}

/**
 * The results of one run. The load's fields are missing if the workload has no load, and `mainThreadMs` is missing
 * if a node runs an external program.
 */
export interface RunResult extends Partial<LoadResult> {
  /** The median time until a single payment is in a ledger. */
  readonly loneMs: number;
  /** The peak private memory of the largest node's process tree, in bytes. */
  readonly memory: number;
}

export interface MeasureOptions extends NetworkOptions {
  readonly workload: Workload;
  /** Profiles the nodes during the load. */
  readonly profiler?: NodeProfiler | undefined;
  readonly log: (line: string) => void;
}

/** Returns the number of payments in a workload that measures `measured` payments under load. */
export function countPayments(measured: number, isLoneOnly: boolean): number {
  return (isLoneOnly ? 1 : 2) * measured + Math.min(MAX_SINGLE_PAYMENTS, measured);
}

/** Divides a fixture with `countPayments` payments into phases. */
export function planWorkload({ payments }: Fixture, measured: number): Workload {
  const loadStart = countPayments(measured, true);
  return {
    warmUp: payments.slice(0, measured),
    single: payments.slice(measured, loadStart),
    load: payments.slice(loadStart),
  };
}

/** Starts a network, measures it and stops it. */
export async function measureNetwork(options: MeasureOptions): Promise<RunResult> {
  const { workload, profiler, log } = options;
  using network = await startNetwork(options);
  using memory = watchMemory(network.nodes);
  using generator = new LoadGenerator(network.nodes);
  log(`  warming up with ${workload.warmUp.length} payments`);
  await generator.payUnderLoad(workload.warmUp);
  log(`  submitting ${workload.single.length} single payments`);
  const loneMs = median(await generator.payOneByOne(workload.single));
  if (workload.load.length === 0) return { loneMs, memory: memory.peak() };
  log(`  submitting ${workload.load.length} payments under load`);
  await profiler?.start(network.nodes);
  const { mainThreadMs, ...result } = {
    ...(await generator.payUnderLoad(workload.load)),
    loneMs,
    memory: memory.peak(),
  };
  await profiler?.stop();
  return options.programs.some(({ isExternal }) => isExternal) ? result : { ...result, mainThreadMs };
}

function watchMemory(nodes: readonly RunningNode[]): Disposable & { peak(): number } {
  const trees = nodes.map(({ pid }) => listProcessTree(pid));
  let highest = 0;
  const peak = (): number => {
    highest = Math.max(highest, ...trees.map(readPrivateMemory));
    return highest;
  };
  const timer = setInterval(peak, MEMORY_SAMPLE_MS);
  return { peak, [Symbol.dispose]: () => clearInterval(timer) };
}
