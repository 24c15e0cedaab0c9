import { cpuMs } from "./cpu-time.ts";
import { FuzzRandom } from "./random.ts";
import { show, type Target } from "./target.ts";

/** The CPU time limit per input. Exceeding it indicates a runaway decoder. */
export const INPUT_BUDGET_MS = 2000;

interface Tally {
  inputs: number;
  accepted: number;
  slowestMs: number;
}

export interface Failure {
  readonly target: string;
  /** The input's index, or undefined if a probe failed. */
  readonly index: number | undefined;
  readonly reason: string;
  readonly input: string;
}

/** The counts for each target, in target order. */
export type Tallies = Map<string, Tally>;

export function emptyTallies(targets: readonly Target[]): Tallies {
  return new Map(targets.map(({ name }) => [name, { inputs: 0, accepted: 0, slowestMs: 0 }]));
}

export function addTallies(sum: Tallies, more: Tallies): void {
  for (const [name, { inputs, accepted, slowestMs }] of more) {
    const tally = sum.get(name)!;
    tally.inputs += inputs;
    tally.accepted += accepted;
    tally.slowestMs = Math.max(tally.slowestMs, slowestMs);
  }
}

/** Returns the target and input for one index of a run. */
export function inputAt(
  targets: readonly Target[],
  seed: number,
  index: number,
): [Target, Uint8Array | string] {
  const random = new FuzzRandom(seed, index);
  let choice = random.below(targets.reduce((sum, { weight }) => sum + weight, 0));
  const target = targets.find(({ weight }) => {
    choice -= weight;
    return choice < 0;
  })!;
  return [target, target.draw(random)];
}

/** Runs the target's one-time check, and returns the failure if there is one. */
export function runProbe(target: Target): Failure | undefined {
  try {
    target.probe();
    return undefined;
  } catch (error) {
    return { target: target.name, index: undefined, reason: reasonOf(error), input: "" };
  }
}

function reasonOf(error: unknown): string {
  return error instanceof Error ? `${error.name}: ${error.message}` : String(error);
}

/** Runs one input through its target, and returns a failure if the decoder violates its contract. */
export function runOne(
  target: Target,
  index: number,
  input: Uint8Array | string,
  tallies: Tallies,
): Failure | undefined {
  const tally = tallies.get(target.name)!;
  const failure = (reason: string): Failure => ({ target: target.name, index, reason, input: show(input) });
  tally.inputs += 1;
  const start = cpuMs();
  try {
    if (target.check(input)) tally.accepted += 1;
  } catch (error) {
    return failure(reasonOf(error));
  }
  const elapsed = cpuMs() - start;
  if (elapsed > INPUT_BUDGET_MS) return failure(`took ${elapsed.toFixed(0)} ms`);
  tally.slowestMs = Math.max(tally.slowestMs, elapsed);
  return undefined;
}
