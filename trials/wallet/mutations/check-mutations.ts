import { once } from "node:events";
import { Worker } from "node:worker_threads";
import type { WalletSimulation } from "../simulate-wallet.ts";
import { mutatedSources } from "./apply-mutation.ts";
import type { Mutation } from "./mutations.ts";

const WORKER = new URL("../simulate-wallet-worker.ts", import.meta.url);
const MAX_SEEDS = 10_000;

/**
 * Runs seeds from 1 upward with each mutation until its property is violated, and prints how many seeds that took. Returns
 * whether every mutation applied and was found.
 */
export async function checkMutations(mutations: readonly Mutation[]): Promise<boolean> {
  let failures = 0;
  for (const mutation of mutations) {
    const result = await findMutation(mutation).catch((error: unknown) => {
      failures++;
      return `FAILED: ${error instanceof Error ? error.message : error}`;
    });
    console.log(`${mutation.name.padEnd(26)} ${result}`);
  }
  return failures === 0;
}

async function findMutation(mutation: Mutation): Promise<string> {
  mutatedSources(mutation);
  await using mutated = new Worker(WORKER, { workerData: mutation.name });
  for (let seed = 1; seed <= MAX_SEEDS; seed++) {
    const violation = await violationAt(mutated, seed, mutation);
    if (violation === undefined) continue;
    await using original = new Worker(WORKER);
    // A seed that also fails without the mutation has found a different bug.
    if (await violationAt(original, seed, mutation)) continue;
    return `found by seed ${String(seed).padEnd(4)} ${violation.property}: ${violation.message}`;
  }
  throw new Error(`no ${mutation.violates} violation in ${MAX_SEEDS} seeds`);
}

async function violationAt(worker: Worker, seed: number, { violates }: Mutation) {
  worker.postMessage(seed);
  const responses: readonly WalletSimulation[] = await once(worker, "message");
  return responses[0]?.violations.find(({ property }) => property === violates);
}
