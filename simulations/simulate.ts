/** `npm run -s simulate -- consensus --seeds N`: simulates one consensus network per seed. See `run-seeds.ts` for the options. */
import type { SimulationResult } from "../packages/protocol/scp/src/simulator/simulation.ts";
import { runSeeds, type SeedRun } from "../testkit/runs/run-seeds.ts";

runSeeds<SimulationResult & SeedRun>({
  command: "consensus",
  worker: new URL("./consensus/worker.ts", import.meta.url),
  counts: ({ slots, messages, divergences, stalls }) => ({ slots, messages, divergences, stalls }),
  describeFailure: ({ topology, divergences, stalls }) =>
    divergences + stalls === 0
      ? undefined
      : `(${topology}): ${divergences} slots diverged, ${stalls} nodes stalled`,
});
