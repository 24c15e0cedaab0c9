import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { type Mutation, mutatedSources } from "./apply-mutation.ts";

export interface MutationCheck {
  /** The simulation's name in `npm run simulate`. */
  readonly command: string;
  /**
   * The URL of the worker thread's script. The worker applies the mutation specified in its `workerData`, and responds
   * to each seed with that run's `violations`.
   */
  readonly worker: URL;
  readonly mutations: readonly Mutation[];
  readonly maxSeeds: number;
}

const PROGRESS_MS = 10_000;

interface Run {
  readonly violations: readonly { readonly property: string; readonly message: string }[];
}

/**
 * Checks that the simulation detects each named mutation (by default, all of them). For each mutation, it tries its
 * `seeds`, or else 1, 2, 3 and so on, until a run reports the expected violation, and prints that seed. Sets the exit
 * status to 1 if a mutation cannot be applied or is not detected, and to 2 if a name is unknown.
 */
export async function checkMutations(simulation: MutationCheck, chosen: readonly string[]): Promise<void> {
  const names = simulation.mutations.map(({ name }) => name);
  const unknown = chosen.find((name) => !names.includes(name));
  if (unknown !== undefined) {
    console.error(
      `${simulation.command}: unknown mutation "${unknown}"; expected one of: ${names.join(", ")}`,
    );
    process.exitCode = 2;
    return;
  }
  await using original = new Worker(simulation.worker);
  const baselines = new Map<number, Run>();
  const baseline = async (seed: number): Promise<Run> => {
    const run = baselines.get(seed) ?? (await runSeed(original, seed));
    baselines.set(seed, run);
    return run;
  };
  for (const mutation of simulation.mutations) {
    if (chosen.length > 0 && !chosen.includes(mutation.name)) continue;
    const result = await findMutation(simulation, mutation, baseline).catch((error: unknown) => {
      process.exitCode = 1;
      return `FAILED: ${error instanceof Error ? error.message : error}`;
    });
    console.log(`${mutation.name.padEnd(26)} ${result}`);
  }
}

async function findMutation(
  { worker, maxSeeds }: MutationCheck,
  mutation: Mutation,
  baseline: (seed: number) => Promise<Run>,
): Promise<string> {
  mutatedSources(mutation);
  let reportedAt = performance.now();
  const violationIn = ({ violations }: Run) =>
    violations.find(({ property }) => property === mutation.violates);
  await using mutated = new Worker(worker, { workerData: mutation.name });
  const seeds = mutation.seeds ?? Array.from({ length: maxSeeds }, (_, i) => i + 1);
  for (const seed of seeds) {
    if (performance.now() - reportedAt > PROGRESS_MS) {
      reportedAt = performance.now();
      console.error(`${mutation.name}: trying seed ${seed}`);
    }
    const violation = violationIn(await runSeed(mutated, seed));
    // If a seed also fails without the mutation, its failure comes from a different bug and does not count.
    if (violation === undefined || violationIn(await baseline(seed))) continue;
    return `found by seed ${String(seed).padEnd(4)} ${violation.property}: ${violation.message}`;
  }
  throw new Error(`no ${mutation.violates} violation in ${seeds.length} seeds`);
}

async function runSeed(worker: Worker, seed: number): Promise<Run> {
  worker.postMessage(seed);
  const [run] = await once(worker, "message");
  return run;
}
