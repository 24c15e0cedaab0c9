import { readThreadTimes, sum, type ThreadTime } from "../../testkit/runs/process-tree.ts";
import type { Fixture } from "./fixture.ts";
import { LoadGenerator, type LoadResult } from "./load-generator.ts";
import type { NodeProgram } from "./node-programs.ts";
import { NodeProfiler, type Parts, type ThreadKind } from "./profiled-nodes.ts";
import { type RunningNode, startNetwork } from "./start-network.ts";

/** The CPU time on the node's main thread and on the enclave's main thread. */
type ThreadCosts = Readonly<Record<"main" | "enclave", number>>;

/** CPU times per payment, in milliseconds. */
interface NodeCosts {
  /** Handling a payment from a client: RPC, encryption and enclave calls. */
  readonly client: ThreadCosts;
  /** Sending a payment to one peer, plus handling it there. */
  readonly peer: ThreadCosts;
  /** Decoding and hashing, on a worker if there are several. */
  readonly intake: number;
  /** Validation, on the workers. */
  readonly validation: number;
  /** The ledger lookups for a value during consensus, on the main thread. */
  readonly checks: number;
  /** Block formation, apart from the fee outputs. */
  readonly form: ThreadCosts;
  /** The fee outputs' hash, which is one task per block, on a worker if there are several. */
  readonly fees: number;
  /** Appending to the ledger, on the main thread. */
  readonly append: number;
  /** V8's garbage collection and compiler threads. */
  readonly helpers: number;
}

/** The network that measures the cost of exchanging payments with peers. */
const MESH = { size: 3, rttMs: 100 };

/**
 * The share of a single node's handling time that belongs to block formation. Profiles cannot attribute it, because it is
 * spent in the channel to the enclave. A payment crosses that channel five times, and the last time is for its block.
 */
const BLOCK_CROSSING_SHARE = 1 / 5;

/** Patterns that map functions to stages. The time in any other function is handling: RPC, encryption and enclave calls. */
const STAGES = [
  ["spread", /^\(garbage collector\)/],
  ["intake", /^takeIn /],
  ["validation", /^validateTransactions /],
  ["fees", /^deriveFeeOutputs /],
  ["form", /^(formBlock|#form) /],
  ["append", /^(appendBlock|settle|dropInvalid|#complete) /],
  // SCP is excluded from the results, because much of its cost is per slot.
  ["scp", /\/lib\/(scp|consensus\/(messages|document))\//],
  ["checks", /^isValid .*\/value-rules\.js/],
] as const satisfies Parts;
type Stage = (typeof STAGES)[number][0] | "other";

interface Measured {
  readonly load: LoadResult;
  /** Returns the CPU time per payment and node that one kind of thread spent in a stage, in milliseconds. */
  readonly costOf: (kind: ThreadKind, stage: Stage) => number;
  readonly helpersMs: number;
}

export interface Calibration {
  readonly costs: NodeCosts;
  /** The load on the single node. */
  readonly single: LoadResult;
}

/** Returns the number of payments that a calibration needs: a warm-up, a timed round and a shorter profiled round. */
export function countCalibrationPayments(timed: number): number {
  return 2 * timed + Math.ceil(timed / 2);
}

/** Measures the threads of real nodes under load, first alone and then with peers. */
export async function calibrate(
  program: NodeProgram,
  fixture: Fixture,
  timed: number,
  log: (line: string) => void,
): Promise<Calibration> {
  log("measuring one node");
  const single = await measureThreads(program, fixture, timed, { size: 1, rttMs: 0 });
  log(`measuring ${MESH.size} nodes`);
  const mesh = await measureThreads(program, fixture, timed, MESH);
  const { costOf } = single;
  const onBoth = (cost: (kind: keyof ThreadCosts) => number): ThreadCosts => ({
    main: cost("main"),
    enclave: cost("enclave"),
  });
  const taskCost = (stage: Stage): number => {
    const ms = costOf("enclave", stage) + costOf("workers", stage);
    if (ms === 0)
      throw new Error(
        `no profile sample is in the stage "${stage}"; raise --payments, or update its function name in STAGES`,
      );
    return ms;
  };
  const crossing = onBoth((kind) => BLOCK_CROSSING_SHARE * costOf(kind, "other"));
  const client = onBoth((kind) => costOf(kind, "other") - crossing[kind]);
  // A node of the mesh receives one in `size` payments from a client. It sends or receives the rest once each, on average.
  const peer = onBoth(
    (kind) =>
      Math.max(0, (mesh.costOf(kind, "other") - crossing[kind]) * MESH.size - client[kind]) / (MESH.size - 1),
  );
  const costs: NodeCosts = {
    client,
    peer,
    intake: taskCost("intake"),
    // The workers' remaining time is mostly for decoding the transactions that they validate.
    validation: taskCost("validation") + costOf("workers", "other"),
    checks: mesh.costOf("main", "checks"),
    form: onBoth((kind) => costOf(kind, "form") + crossing[kind]),
    fees: taskCost("fees"),
    append: costOf("main", "append"),
    helpers: single.helpersMs,
  };
  return { costs, single: single.load };
}

function classify(node: RunningNode, { pid, id, name }: ThreadTime): ThreadKind | "helpers" {
  if (id === pid) return pid === node.pid ? "main" : "enclave";
  return name === "WorkerThread" ? "workers" : "helpers";
}

function readTimes(nodes: readonly RunningNode[]): Record<ThreadKind | "helpers", number> {
  const times = { main: 0, enclave: 0, workers: 0, helpers: 0 };
  for (const node of nodes)
    for (const thread of readThreadTimes(node.pid)) times[classify(node, thread)] += thread.cpuMs;
  return times;
}

/** Profiling adds overhead, so one round measures each thread's total time, and another divides it among the stages. */
async function measureThreads(
  program: NodeProgram,
  { ledger, payments }: Fixture,
  timed: number,
  { size, rttMs }: typeof MESH,
): Promise<Measured> {
  using profiler = new NodeProfiler(program);
  using network = await startNetwork({
    ledger,
    rttMs,
    programs: Array.from({ length: size }, () => profiler.program),
  });
  using generator = new LoadGenerator(network.nodes);
  await generator.payUnderLoad(payments.slice(0, timed));
  const before = readTimes(network.nodes);
  const load = await generator.payUnderLoad(payments.slice(timed, 2 * timed));
  const after = readTimes(network.nodes);
  await profiler.start(network.nodes);
  await generator.payUnderLoad(payments.slice(2 * timed));
  await profiler.stop();
  const totalOf = (kind: ThreadKind | "helpers"): number => (after[kind] - before[kind]) / timed / size;
  const costOf = (kind: ThreadKind, stage: Stage): number => {
    const spent = profiler.timesOn(kind, STAGES);
    spent.delete("spread");
    return (totalOf(kind) * (spent.get(stage) ?? 0)) / Math.max(1, sum([...spent.values()]));
  };
  return { load, costOf, helpersMs: totalOf("helpers") };
}
