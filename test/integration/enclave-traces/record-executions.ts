/**
 * The process that `recordExecutions` starts. It runs each scenario once and sends the execution to its parent. Its
 * arguments are the number of warm-up runs, followed by the groups of scenarios to record (default: all).
 */
import { type Cipheriv, createCipheriv } from "node:crypto";
import { Session } from "node:inspector/promises";
import { GCProfiler, getHeapSpaceStatistics } from "node:v8";
import {
  describe,
  recordFunctions,
  recordMethods,
  setCallListener,
  takeRandomPools,
} from "./built-in-calls.ts";
import type { Execution, Scenario, Scenarios } from "./execution-trace.ts";
import { installProbes, readProbes, requireProbes, resetProbes } from "./source-probes.ts";

/** The size to which the young generation is filled before a trace. The collections usually leave less than 2 KiB there. */
const FILLED_BYTES = 32 * 1024;
const ELEMENT_BYTES = 8;

/** The number of calls per sample of the heap's size. Sampling is slow, and it allocates memory itself. */
const CALLS_PER_SAMPLE = 16;

let keystream: Cipheriv;
function seedRandom(seed: number): void {
  keystream = createCipheriv("aes-128-ctr", new Uint8Array(16).fill(seed), new Uint8Array(16));
}
seedRandom(0);
crypto.getRandomValues = (array) => {
  const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
  bytes.set(keystream.update(new Uint8Array(bytes.length)));
  return array;
};

const inspector = new Session();
inspector.connect();
await inspector.post("Profiler.enable");
await inspector.post("Profiler.startPreciseCoverage", { callCount: true, detailed: true });

/** Returns the block counts since coverage was last taken, including those of dependencies but not those of Node.js. */
async function takeBlockCounts(): Promise<string[]> {
  const { result } = await inspector.post("Profiler.takePreciseCoverage");
  const tracer = import.meta.resolve("./");
  const scripts = result.filter(({ url }) => url.startsWith("file:") && !url.startsWith(tracer));
  for (const { url } of scripts) requireProbes(url);
  return scripts.flatMap(({ url, functions }) =>
    functions.flatMap(({ functionName, ranges }) =>
      ranges.map(({ startOffset, count }) => `${functionName} (${url} at ${startOffset}) ${count} times`),
    ),
  );
}

function youngBytes(): number {
  return getHeapSpaceStatistics()
    .filter(({ space_name }) => space_name.startsWith("new_"))
    .reduce((sum, { space_used_size }) => sum + space_used_size, 0);
}

/**
 * Fills the young generation to a constant size, and returns that size. Samples include the unused end of each heap page,
 * which depends on where a trace starts. From a fixed start, an extra allocation can only raise them.
 *
 * The collections rarely leave more than that size. It then returns `NaN`, so that the trace is measured again.
 */
function fillYoungGeneration(): number {
  const used = youngBytes();
  if (used > FILLED_BYTES) return NaN;
  new Array((FILLED_BYTES - used) / ELEMENT_BYTES);
  return youngBytes();
}

interface Recording extends Omit<Execution, "enclave" | "name" | "heapUse"> {
  /** The sum of the heap samples, or `NaN` if the measurement is invalid. */
  readonly heapSum: number;
  /** The size of the young generation when the trace started. */
  readonly start: number;
}

async function record(scenario: Scenario, seed: number): Promise<Recording> {
  let execution: Omit<Recording, "outcome" | "randomPools"> | undefined;
  seedRandom(2 * seed + 1);
  const outcome = await scenario(async (run) => {
    seedRandom(2 * seed + 2);
    await inspector.post("Profiler.takePreciseCoverage");
    // An object leaves the young generation in its second collection.
    for (let i = 0; i < 2; i++) gc?.({ type: "minor" });
    const calls: unknown[][] = [];
    const heapSizes: number[] = [];
    resetProbes();
    const collections = new GCProfiler();
    collections.start();
    const start = fillYoungGeneration();
    setCallListener((call) => {
      if (calls.push(call) % CALLS_PER_SAMPLE === 0) heapSizes.push(youngBytes());
    });
    const result = await run();
    setCallListener(undefined);
    heapSizes.push(youngBytes());
    // External memory can trigger a collection, which invalidates the heap measurement.
    const wasCollected = collections.stop().statistics.length > 0;
    execution = {
      start,
      blocks: await takeBlockCounts(),
      operands: readProbes(),
      calls: calls.map((call) => call.map(describe).join(", ")),
      heapSum: wasCollected ? NaN : heapSizes.reduce((sum, size) => sum + size - start, 0),
    };
    return result;
  });
  if (execution === undefined) throw new Error("a scenario must call trace");
  return { outcome, randomPools: takeRandomPools(), ...execution };
}

async function recordAll(enclave: string, scenarios: Scenarios, warmUps: number): Promise<Execution[]> {
  const entries = Object.entries(scenarios);
  // Compile functions and fill caches with only the first scenario, so that a cache keyed by a secret shows up.
  for (let i = 0; i < warmUps; i++) await record(entries[0]![1], 0);

  const executions: Execution[] = [];
  const starts = new Set<number>();
  let firstHeapSum: number | undefined;
  for (const [i, [name, scenario]] of entries.entries()) {
    const { start, heapSum, ...execution } = await record(scenario, i);
    if (!Number.isNaN(heapSum)) starts.add(start);
    firstHeapSum ??= heapSum;
    executions.push({ enclave, name, heapUse: heapSum - firstHeapSum, ...execution });
  }
  if (starts.size > 1) {
    throw new Error(`the traces for ${enclave} must start at one heap offset, got ${[...starts].join(", ")}`);
  }
  return executions;
}

recordFunctions();
installProbes();
// Import the enclaves only now, so that their code is instrumented.
const { ingestBatchScenarios, ingestScenarios } = await import("./ingest-scenarios.ts");
const queries = await import("./query-scenarios.ts");
const { consensusScenarios, feeScenarios } = await import("./fee-scenarios.ts");
recordMethods();
const all = {
  ingest: ingestScenarios,
  view: queries.viewScenarios,
  ledger: queries.ledgerScenarios,
  "ingest batch": ingestBatchScenarios,
  "view batch": queries.viewBatchScenarios,
  outputs: queries.outputScenarios,
  "ledger batch": queries.ledgerBatchScenarios,
  concurrent: queries.concurrentScenarios,
  updates: queries.updateScenarios,
  fees: feeScenarios,
  consensus: consensusScenarios,
};
const [warmUps, ...selected] = process.argv.slice(2);
for (const [enclave, scenarios] of Object.entries(all)) {
  if (selected.length > 0 && !selected.includes(enclave)) continue;
  for (const execution of await recordAll(enclave, scenarios, Number(warmUps))) process.send?.(execution);
}
