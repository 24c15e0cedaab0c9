/** The process that `recordExecutions` starts. It runs each scenario and sends the execution to its parent. */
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

/** The maximum number of times to measure a scenario's heap use again. */
const MAX_REMEASUREMENTS = 4;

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

async function record(scenario: Scenario, seed: number): Promise<Omit<Execution, "enclave" | "name">> {
  let execution: Pick<Execution, "blocks" | "operands" | "calls" | "heapUse"> | undefined;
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
    const start = youngBytes();
    setCallListener((call) => {
      if (calls.push(call) % CALLS_PER_SAMPLE === 0) heapSizes.push(youngBytes());
    });
    const result = await run();
    setCallListener(undefined);
    heapSizes.push(youngBytes());
    // External memory can trigger a collection, which invalidates the heap measurement.
    const wasCollected = collections.stop().statistics.length > 0;
    execution = {
      blocks: await takeBlockCounts(),
      operands: readProbes(),
      calls: calls.map((call) => call.map(describe).join(", ")),
      heapUse: wasCollected ? Infinity : heapSizes.reduce((sum, size) => sum + size - start, 0),
    };
    return result;
  });
  if (execution === undefined) throw new Error("a scenario must call trace");
  return { outcome, randomPools: takeRandomPools(), ...execution };
}

async function recordAll(enclave: string, scenarios: Scenarios): Promise<Execution[]> {
  const entries = Object.entries(scenarios);
  // Compile functions and fill caches with only the first scenario, so that a cache keyed by a secret shows up.
  await record(entries[0]![1], 0);
  const executions: Execution[] = [];
  for (const [i, [name, scenario]] of entries.entries()) {
    executions.push({ enclave, name, ...(await record(scenario, i)) });
  }
  // Executions that already differ do not need exact heap measurements.
  if (new Set(executions.map(({ operands, calls }) => `${operands}${calls}`)).size > 1) return executions;
  // A long-lived hash table occasionally grows during a trace. That only adds bytes, so use each scenario's minimum.
  for (let round = 0; round < MAX_REMEASUREMENTS; round++) {
    const least = Math.min(...executions.map(({ heapUse }) => heapUse));
    for (const [i, execution] of executions.entries()) {
      if (execution.heapUse === least && least !== Infinity) continue;
      const { heapUse } = await record(entries[i]![1], i);
      executions[i] = { ...execution, heapUse: Math.min(execution.heapUse, heapUse) };
    }
  }
  if (executions.some(({ heapUse }) => heapUse === Infinity)) {
    throw new Error(`garbage collection interrupted every measurement of a scenario for ${enclave}`);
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
for (const [enclave, scenarios] of Object.entries(all)) {
  for (const execution of await recordAll(enclave, scenarios)) process.send?.(execution);
}
