/** `npm run -s simulate -- consensus --seeds N`: simulates one consensus network per seed. See `run-seeds.ts` for the options. */
import type { SimulationResult } from "../../packages/protocol/scp/src/simulator/simulation.ts";
import { runSeeds, type SeedRun } from "../testkit/runs/run-seeds.ts";

runSeeds<SimulationResult & SeedRun>({
  command: "consensus",
  worker: new URL("./consensus/worker.ts", import.meta.url),
  counts: ({ slots, messages, divergences, contradictions, stalls }) => ({
    slots,
    messages,
    divergences,
    contradictions,
    stalls,
  }),
  describeFailure: ({ topology, divergences, contradictions, stalls }) =>
    divergences + contradictions + stalls === 0
      ? undefined
      : `(${topology}): ${divergences} slots diverged, ${contradictions} had contradicting votes, ${stalls} nodes stalled`,
});
