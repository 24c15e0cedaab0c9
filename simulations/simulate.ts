/** `npm run -s simulate -- --seeds N`: runs simulated consensus networks, one for each seed; options as in `run-seeds.ts`. */
import type { SimulationResult } from "../packages/protocol/scp/src/simulator/simulation.ts";
import { runSeeds, type SeedRun } from "./run-seeds.ts";

runSeeds<SimulationResult & SeedRun>({
  command: "simulate",
  worker: new URL("./simulate-worker.ts", import.meta.url),
  counts: ({ slots, messages, divergences, stalls }) => ({ slots, messages, divergences, stalls }),
  describeFailure: ({ topology, divergences, stalls }) =>
    divergences + stalls === 0
      ? undefined
      : `(${topology}): ${divergences} slots diverged, ${stalls} nodes stalled`,
});
