import { hash } from "node:crypto";
import { fileURLToPath } from "node:url";
import { checkMutations } from "../mutations/check-mutations.ts";
import { CASES, FORGERIES, listVariants } from "./catalog.ts";
import { checkForgery } from "./check-forgery.ts";
import { MUTATIONS } from "./mutations.ts";
import { sampleVariants } from "./variants.ts";

/** Returns the names of up to `count` mutations, selected by the seed. */
export function sampleMutations(count: number, seed: number): string[] {
  const rank = (name: string) => hash("sha256", `${seed} ${name}`);
  return MUTATIONS.map(({ name }) => name)
    .sort((a, b) => (rank(a) < rank(b) ? -1 : 1))
    .slice(0, count);
}

/** Checks that each named mutation (by default, all of them) changes the verdict in a case that the tests run. */
export async function mutateVerifier(names: readonly string[]): Promise<void> {
  // Each mutation has its own worker, which would otherwise spend most of its time compiling the same sources.
  process.env.NODE_COMPILE_CACHE ??= fileURLToPath(new URL("../../../.state/forgery-cache", import.meta.url));
  const mutations = MUTATIONS.map((mutation) => ({
    ...mutation,
    seeds: CASES.flatMap(({ name }, index) => (name === mutation.forgery ? [index] : [])),
  }));
  const worker = new URL("./worker.ts", import.meta.url);
  await checkMutations({ command: "proofs", worker, mutations, maxSeeds: CASES.length }, names);
}

/** Checks up to `count` variants of every forgery on every path. Sets the exit status to 1 if a verdict is wrong. */
export async function sweepForgeries(count: number, seed: number): Promise<void> {
  let total = 0;
  for (const [index, [name, forgery]] of Object.entries(FORGERIES).entries()) {
    for (const variant of sampleVariants(listVariants(forgery), count, Math.abs(seed) + index)) {
      for (const { property, message } of await checkForgery(forgery, variant)) {
        console.log(`FAILED: ${name}: ${property} ${message}`);
        process.exitCode = 1;
      }
      if (++total % 100 === 0) console.error(`${total} variants checked`);
    }
  }
  console.log(`checked ${total} variants of ${Object.keys(FORGERIES).length} forgeries`);
}
