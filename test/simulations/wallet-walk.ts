/** `npm run simulate -- wallet-walk`: drives the web wallet with seeded random actions, and checks its screens against the ledger. */
// Build the apps once, before the workers start.
import "../../scripts/apps/make-pages.ts";
import { runSeeds } from "../testkit/runs/run-seeds.ts";
import type { WalkResult } from "./wallet-ui/run-walk.ts";

runSeeds<WalkResult>({
  command: "wallet-walk",
  worker: new URL("./wallet-ui/walk-worker.ts", import.meta.url),
  counts: ({ counts }) => counts,
  describeFailure: ({ failure }) => failure,
});
