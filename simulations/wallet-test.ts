/**
 * The model-based simulation of the SDK's wallets.
 *
 * - `npm run -s wallet-test -- --seeds N` runs a sweep, with the options of `run-seeds.ts`.
 * - `npm run -s wallet-test -- --trace SEED` prints the trace of one run.
 * - `npm run -s wallet-test -- --mutations [NAME...]` reintroduces known bugs and checks that the simulation finds each one.
 */

import { runSeeds, type SeedRun } from "../testkit/runs/run-seeds.ts";
import { checkMutations } from "./mutations/check-mutations.ts";
import { describeRun } from "./wallet/describe-run.ts";
import { MUTATIONS } from "./wallet/mutations.ts";
import type { WalletSimulation } from "./wallet/simulate-wallet.ts";

const WORKER = new URL("./wallet/simulate-wallet-worker.ts", import.meta.url);

const [mode, ...values] = process.argv.slice(2);

if (mode === "--mutations") {
  await checkMutations(
    { command: "wallet-test", worker: WORKER, mutations: MUTATIONS, maxSeeds: 10_000 },
    values,
  );
} else if (mode === "--trace") {
  if (!/^\d{1,10}$/.test(values.join(" ")))
    exitWithUsageError("--trace takes one seed, for example --trace 17");
  const { simulateWallet } = await import("./wallet/simulate-wallet.ts");
  const run = await simulateWallet(Number(values[0]));
  console.log(`seed ${run.seed} ${describeRun(run)}`);
  process.exitCode = run.violations.length === 0 ? 0 : 1;
} else {
  runSeeds<WalletSimulation & SeedRun>({
    command: "wallet-test",
    worker: WORKER,
    counts: ({ violations, counts }) => ({ failed: Math.min(violations.length, 1), ...counts }),
    describeFailure: (run) => (run.violations.length === 0 ? undefined : describeRun(run)),
  });
}

function exitWithUsageError(message: string): never {
  process.stderr.write(`wallet-test: ${message}\n`);
  process.exit(2);
}
