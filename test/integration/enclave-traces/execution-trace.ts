import { fork } from "node:child_process";
import { once } from "node:events";

/** Runs the enclave calls whose execution must not depend on a secret, and records that execution. */
export type Trace = <Result>(run: () => Result | Promise<Result>) => Promise<Result>;

/**
 * Sets up new enclave programs with one value of a secret and calls `trace` once. Returns a description of the outcome,
 * so that the test can check that the scenarios really differ.
 */
export type Scenario = (trace: Trace) => Promise<string>;

/** Scenarios by name, which must differ only in secrets. Random numbers are secrets too, so each has its own seed. */
export type Scenarios = Readonly<Record<string, Scenario>>;

/** A recorded execution. */
export interface Execution {
  readonly enclave: string;
  readonly name: string;
  readonly outcome: string;
  /** A hash of each pool of random bytes that a kernel received, including during the setup. */
  readonly randomPools: readonly string[];
  /** The number of times that each function and each block of JavaScript ran. */
  readonly blocks: readonly string[];
  /** A hash of the values of each computed index and each condition in the source, in order. */
  readonly operands: readonly string[];
  /** The calls to WebAssembly and to the built-in functions that can expose a value, in order. */
  readonly calls: readonly string[];
  /**
   * The bytes allocated on the JavaScript heap so far, summed over regular samples, minus that sum for the group's first
   * scenario in the same process. It is `NaN` if garbage collection disturbed either measurement. The final count alone
   * could hide a small allocation, because it includes the unused end of each heap page.
   */
  readonly heapUse: number;
}

/**
 * The flags that make allocation measurable: only the interpreter runs, which boxes every number that is not a small
 * integer, and the young generation is too large to be collected during a trace.
 */
const V8_FLAGS = [
  "--no-lazy-feedback-allocation",
  "--no-flush-bytecode",
  "--no-opt",
  "--no-maglev",
  "--no-sparkplug",
  "--expose-gc",
  "--min-semi-space-size=64",
];

/** The number of runs before a group is recorded. V8 shrinks a class's instances after it has created seven of them. */
const WARM_UPS = 8;

/**
 * The maximum number of times to measure a group's heap use again. For large queries, a table is rebuilt in about every third
 * trace, so a scenario of a group of three matches the first one in only a third of the attempts.
 */
const MAX_REMEASUREMENTS = 24;

/**
 * Runs all scenarios and returns their executions.
 *
 * A long-lived hash table is rebuilt during some traces, so a group that differs only in heap use is measured again, until
 * each scenario has matched the first one exactly. Each attempt runs in a new process, because an engine cache that is
 * keyed by a secret allocates only when it first sees that secret.
 *
 * @param withoutHeapUse The groups whose heap use is not compared. Their executions report 0.
 */
export async function recordExecutions(withoutHeapUse: readonly string[]): Promise<Execution[]> {
  const executions: Execution[] = [];
  for (const [enclave, group] of Map.groupBy(await recordInNewProcess(WARM_UPS), ({ enclave }) => enclave)) {
    if (withoutHeapUse.includes(enclave)) executions.push(...group.map((one) => ({ ...one, heapUse: 0 })));
    else executions.push(...(await remeasureHeapUse(enclave, group)));
  }
  return executions;
}

async function remeasureHeapUse(enclave: string, recorded: readonly Execution[]) {
  let group = recorded;
  for (let attempt = 1; attempt <= MAX_REMEASUREMENTS && differsOnlyInHeapUse(group); attempt++) {
    // The group runs alone, with one more warm-up run each time, so that a table is rebuilt one trace earlier.
    const repeated = await recordInNewProcess(WARM_UPS + attempt, enclave);
    group = group.map((one, i) => (repeated[i]?.heapUse === 0 ? { ...one, heapUse: 0 } : one));
  }
  return group;
}

function differsOnlyInHeapUse(group: readonly Execution[]): boolean {
  const traces = new Set(group.map(({ operands, calls }) => `${operands}${calls}`));
  return traces.size === 1 && group.some(({ heapUse }) => heapUse !== 0);
}

/**
 * Records the given groups (default: all). V8 counts blocks only in code that it compiles after
 * coverage is enabled, so even the first attempt needs a new process.
 */
async function recordInNewProcess(warmUps: number, ...groups: string[]): Promise<Execution[]> {
  const child = fork(new URL("./record-executions.ts", import.meta.url), [String(warmUps), ...groups], {
    execArgv: V8_FLAGS,
    // JSON cannot represent `NaN`.
    serialization: "advanced",
  });
  const executions: Execution[] = [];
  child.on("message", (execution: Execution) => executions.push(execution));
  const [status] = await once(child, "close");
  if (status !== 0)
    throw new Error(`the scenarios failed with exit status ${status}; see their error output`);
  return executions;
}

/**
 * Returns the first block, operand and call, and the heap use in which each execution differs from the first one.
 *
 * @param kernelCall A call that shows that the trace reached the code under test.
 */
export function differences(
  [first, ...others]: readonly Execution[],
  kernelCall = "wasm.accessKeys",
): string[] {
  if (
    first === undefined ||
    first.blocks.length === 0 ||
    first.operands.length === 0 ||
    !first.calls.some((call) => call.startsWith(kernelCall))
  ) {
    throw new Error(`a trace must contain JavaScript blocks, operands and a call to ${kernelCall}`);
  }
  return others.flatMap((other) => [
    ...firstDifference(`${other.name}: block`, first.blocks, other.blocks),
    ...firstDifference(`${other.name}: operand`, first.operands, other.operands),
    ...firstDifference(`${other.name}: call`, first.calls, other.calls),
    ...firstDifference(`${other.name}: heap use`, [0], [other.heapUse]),
  ]);
}

/** Returns a description of the first item that differs, or nothing if the lists are equal. */
export function firstDifference<T>(label: string, expected: readonly T[], actual: readonly T[]): string[] {
  for (let i = 0; i < Math.max(expected.length, actual.length); i++) {
    if (expected[i] !== actual[i]) return [`${label}: expected ${expected[i]}, got ${actual[i]}`];
  }
  return [];
}
