/**
 * Network measurements that work the same way in every commit, so that `compare-networks.ts` can compare commits. When
 * this file is run directly as `network-run.ts NODES LEDGER [lone]`, it prints the results as JSON.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Devnet } from "@mobilecoin-ts/devnet";
import { nodeEnvironment, nodeProcesses, privateMemory } from "./node-processes.ts";
import { type LoadTarget, type LonePayment, load, median, payAndWait, type Round } from "./payments.ts";
import { type Payment, PreparedLedger } from "./prepared-ledger.ts";

/**
 * The number of payments that are sent one at a time to measure latency on a fresh network. A run then sends `WARM_UP`
 * unmeasured payments for JIT warm-up, and finally `LOAD` payments to measure throughput.
 */
const SINGLE_PAYMENTS = 100;
const WARM_UP = 1200;
const LOAD = 1300;

/** The total number of payments in a run. */
export const RUN_PAYMENTS: number = SINGLE_PAYMENTS + WARM_UP + LOAD;

/** A local network with one process per node. */
export interface MeasuredNetwork {
  readonly devnet: Devnet;
  /** The directory in which the node processes record their process ids. */
  readonly processes: string;
}

/** The results of the load phase. */
export interface LoadFigures {
  readonly payments: number;
  readonly perSecond: number;
  readonly medianMs: number;
  readonly p99Ms: number;
  readonly blocks: number;
  /** The total CPU time of all nodes, in milliseconds. */
  readonly cpuMs: number;
}

/**
 * The median times for a single payment on an idle network to be accepted, to reach one ledger and to reach all
 * ledgers.
 */
export interface LoneFigures {
  readonly payments: number;
  readonly acceptedMs: number;
  readonly confirmedMs: number;
  readonly slowestMs: number;
  readonly everywhereMs: number;
}

export interface RunFigures {
  readonly lone: LoneFigures;
  /** The results under load, or undefined if only single payments were measured. */
  readonly load: LoadFigures | undefined;
  /**
   * The highest private memory usage of any node after the load test, in bytes, or undefined if the system does not
   * report it.
   */
  readonly memory: number | undefined;
}

export async function withNetwork<T>(
  nodes: number,
  ledger: PreparedLedger,
  measure: (network: MeasuredNetwork) => Promise<T>,
): Promise<T> {
  const directory = mkdtempSync(join(tmpdir(), "network-bench-"));
  const processes = mkdtempSync(join(tmpdir(), "network-processes-"));
  // The node processes inherit this environment.
  Object.assign(process.env, nodeEnvironment(processes));
  const topology = nodes === 1 ? "single" : `dense${nodes}`;
  ledger.giveTo(directory, topology);
  try {
    await using devnet = await Devnet.start(directory, { topology, processes: true });
    return await measure({ devnet, processes });
  } finally {
    for (const path of [directory, processes]) rmSync(path, { recursive: true, force: true });
  }
}

async function measureSinglePayments(devnet: Devnet, payments: readonly Payment[]): Promise<LoneFigures> {
  const results: LonePayment[] = [];
  for (const payment of payments) results.push(await payAndWait(devnet, payment));
  return {
    payments: results.length,
    acceptedMs: median(results.map(({ acceptedMs }) => acceptedMs)),
    confirmedMs: median(results.map(({ confirmedMs }) => confirmedMs)),
    slowestMs: Math.max(...results.map(({ confirmedMs }) => confirmedMs)),
    everywhereMs: median(results.map(({ everywhereMs }) => everywhereMs)),
  };
}

function summarizeLoad({ latenciesMs, seconds, blocks, cpuMs }: Round): LoadFigures {
  const latencies = latenciesMs.toSorted((a, b) => a - b);
  return {
    payments: latencies.length,
    perSecond: latencies.length / seconds,
    medianMs: median(latencies),
    p99Ms: latencies[Math.ceil(latencies.length * 0.99) - 1] ?? 0,
    blocks,
    cpuMs,
  };
}

/** Returns the highest private memory usage of any node, in bytes, or undefined if the system does not report it. */
export function memoryOf({ processes }: MeasuredNetwork): number | undefined {
  const sizes = nodeProcesses(processes).flatMap((pid) => privateMemory(pid) ?? []);
  return sizes.length === 0 ? undefined : Math.max(...sizes);
}

/** Submits the first payments of a run one at a time, and returns their latencies. */
export function payAlone({ devnet }: MeasuredNetwork, payments: readonly Payment[]): Promise<LoneFigures> {
  return measureSinglePayments(devnet, payments.slice(0, SINGLE_PAYMENTS));
}

/** Submits the run's unmeasured warm-up payments, so that the nodes' code is JIT-compiled before the load test. */
export async function warmUp(
  { devnet }: { readonly devnet: LoadTarget },
  payments: readonly Payment[],
): Promise<void> {
  await load(devnet, payments.slice(SINGLE_PAYMENTS, SINGLE_PAYMENTS + WARM_UP));
}

/** Submits the run's remaining payments over many connections and returns the results. */
export async function payUnderLoad(
  { devnet }: { readonly devnet: LoadTarget },
  payments: readonly Payment[],
): Promise<LoadFigures> {
  return summarizeLoad(await load(devnet, payments.slice(SINGLE_PAYMENTS + WARM_UP, RUN_PAYMENTS)));
}

async function runPayments(
  network: MeasuredNetwork,
  payments: readonly Payment[],
  isLatencyOnly: boolean,
): Promise<RunFigures> {
  const single = await payAlone(network, payments);
  if (isLatencyOnly) return { lone: single, load: undefined, memory: memoryOf(network) };
  await warmUp(network, payments);
  return { lone: single, load: await payUnderLoad(network, payments), memory: memoryOf(network) };
}

if (import.meta.main) {
  const [, , nodes, directory, only] = process.argv;
  const ledger = new PreparedLedger(directory!);
  const measurements = await withNetwork(Number(nodes), ledger, (network) =>
    runPayments(network, ledger.payments(), only === "lone"),
  );
  process.stdout.write(JSON.stringify(measurements));
}
