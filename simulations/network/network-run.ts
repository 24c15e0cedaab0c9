/**
 * What of a network is measured in the same way in this commit and in others (`compare-networks.ts`). Started by itself, in
 * whatever commit it was put, it prints the figures as JSON: `network-run.ts NODES LEDGER [lone]`.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Devnet } from "@mobilecoin-ts/devnet";
import { nodeEnvironment, nodeProcesses, privateMemory } from "./node-processes.ts";
import { type LonePayment, load, median, payAndWait, type Round } from "./payments.ts";
import { type Payment, PreparedLedger } from "./prepared-ledger.ts";

/** Payments: one by one, the first that the network sees; then, not counted, until the nodes' code is compiled; then those counted. */
const LONE = 100;
const WARM_UP = 1200;
const LOAD = 1300;

/** How many payments a run makes. */
export const RUN_PAYMENTS: number = LONE + WARM_UP + LOAD;

/** A local network whose nodes are processes of their own. */
export interface MeasuredNetwork {
  readonly devnet: Devnet;
  /** Folder in which its processes tell their numbers. */
  readonly processes: string;
}

/** Payments under load, and what came of them. */
export interface LoadFigures {
  readonly payments: number;
  readonly perSecond: number;
  readonly medianMs: number;
  readonly p99Ms: number;
  readonly blocks: number;
  /** Processor time of all nodes together, milliseconds. */
  readonly cpuMs: number;
}

/** A lone payment on an idle network: until the node accepted it, until it is in a ledger, until in all. Medians. */
export interface LoneFigures {
  readonly payments: number;
  readonly acceptedMs: number;
  readonly confirmedMs: number;
  readonly slowestMs: number;
  readonly everywhereMs: number;
}

export interface RunFigures {
  readonly lone: LoneFigures;
  /** Unless only lone payments were asked for. */
  readonly load: LoadFigures | undefined;
  /** Private memory of the largest node after the load, bytes; unknown where the system does not tell. */
  readonly memory: number | undefined;
}

export async function withNetwork<T>(
  nodes: number,
  ledger: PreparedLedger,
  measure: (network: MeasuredNetwork) => Promise<T>,
): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), "network-bench-"));
  const processes = mkdtempSync(join(tmpdir(), "network-processes-"));
  // Nodes inherit it.
  Object.assign(process.env, nodeEnvironment(processes));
  const topology = nodes === 1 ? "single" : `dense${nodes}`;
  ledger.giveTo(folder, topology);
  try {
    await using devnet = await Devnet.start(folder, { topology, processes: true });
    return await measure({ devnet, processes });
  } finally {
    for (const path of [folder, processes]) rmSync(path, { recursive: true, force: true });
  }
}

async function loneFigures(devnet: Devnet, payments: readonly Payment[]): Promise<LoneFigures> {
  const made: LonePayment[] = [];
  for (const payment of payments) made.push(await payAndWait(devnet, payment));
  return {
    payments: made.length,
    acceptedMs: median(made.map(({ acceptedMs }) => acceptedMs)),
    confirmedMs: median(made.map(({ confirmedMs }) => confirmedMs)),
    slowestMs: Math.max(...made.map(({ confirmedMs }) => confirmedMs)),
    everywhereMs: median(made.map(({ everywhereMs }) => everywhereMs)),
  };
}

function loadFigures({ latenciesMs, seconds, blocks, cpuMs }: Round): LoadFigures {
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

/** Private memory of the largest node, bytes; unknown where the system does not tell. */
export function memoryOf({ processes }: MeasuredNetwork): number | undefined {
  const sizes = nodeProcesses(processes).flatMap((pid) => privateMemory(pid) ?? []);
  return sizes.length === 0 ? undefined : Math.max(...sizes);
}

/** Pays with the first payments of a ledger, one by one. */
export function payAlone({ devnet }: MeasuredNetwork, payments: readonly Payment[]): Promise<LoneFigures> {
  return loneFigures(devnet, payments.slice(0, LONE));
}

/** Pays with those after them until the nodes' code is compiled. */
export async function warmUp({ devnet }: MeasuredNetwork, payments: readonly Payment[]): Promise<void> {
  await load(devnet, payments.slice(LONE, LONE + WARM_UP));
}

/** Pays with the rest of a run's, over many connections. */
export async function payUnderLoad(
  { devnet }: MeasuredNetwork,
  payments: readonly Payment[],
): Promise<LoadFigures> {
  return loadFigures(await load(devnet, payments.slice(LONE + WARM_UP, RUN_PAYMENTS)));
}

async function runPayments(
  network: MeasuredNetwork,
  payments: readonly Payment[],
  isLoneOnly: boolean,
): Promise<RunFigures> {
  const lone = await payAlone(network, payments);
  if (isLoneOnly) return { lone, load: undefined, memory: memoryOf(network) };
  await warmUp(network, payments);
  return { lone, load: await payUnderLoad(network, payments), memory: memoryOf(network) };
}

if (import.meta.main) {
  const [, , nodes, folder, only] = process.argv;
  const ledger = new PreparedLedger(folder!);
  const figures = await withNetwork(Number(nodes), ledger, (network) =>
    runPayments(network, ledger.payments(), only === "lone"),
  );
  process.stdout.write(JSON.stringify(figures));
}
