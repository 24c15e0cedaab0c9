/**
 * The model-based simulation of the SDK's wallets.
 *
 * - `npm run -s simulate -- wallet --seeds N` runs a sweep, with the options of `run-seeds.ts`.
 * - `npm run -s simulate -- wallet --trace SEED` prints the trace of one run.
 * - `npm run -s simulate -- wallet --mutations [NAME...]` reintroduces known bugs and checks that the simulation finds each one.
 *
 * With `--real-proofs`, each of these uses real signatures and proofs, and the full consensus validation.
 * With `--chat`, each of these simulates payments in conversations instead.
 */

import { setEnvironmentData } from "node:worker_threads";
import { runSeeds, type SeedRun } from "../testkit/runs/run-seeds.ts";
import { checkMutations } from "./mutations/check-mutations.ts";
import { CHAT_MUTATIONS } from "./wallet/chat/mutations.ts";
import { describeRun, type RunReport } from "./wallet/describe-run.ts";
import { MUTATIONS } from "./wallet/mutations.ts";

const isChat = process.argv.includes("--chat");
const WORKER = isChat
  ? new URL("./wallet/chat/simulate-chat-worker.ts", import.meta.url)
  : new URL("./wallet/simulate-wallet-worker.ts", import.meta.url);

const hasRealProofs = process.argv.includes("--real-proofs");
setEnvironmentData("hasRealProofs", hasRealProofs);
const args = process.argv.slice(2).filter((arg) => arg !== "--real-proofs" && arg !== "--chat");
const [mode, ...values] = args;

if (isChat && hasRealProofs) exitWithUsageError("--chat computes no proofs; omit --real-proofs");

if (mode === "--mutations" && isChat) {
  await checkMutations(
    { command: "wallet", worker: WORKER, mutations: CHAT_MUTATIONS, maxSeeds: 300 },
    values,
  );
} else if (mode === "--mutations") {
  // Only real proofs reveal an invalid transaction, and they are too slow for the other mutations.
  const mutations = MUTATIONS.filter(({ violates }) => (violates === "invalidTransaction") === hasRealProofs);
  await checkMutations(
    { command: "wallet", worker: WORKER, mutations, maxSeeds: hasRealProofs ? 100 : 10_000 },
    values,
  );
} else if (mode === "--trace") {
  if (!/^\d{1,10}$/.test(values.join(" ")))
    exitWithUsageError("--trace takes one seed, for example --trace 17");
  const { simulateWallet } = await import("./wallet/simulate-wallet.ts");
  const { simulateChat } = await import("./wallet/chat/simulate-chat.ts");
  const seed = Number(values[0]);
  const run = await (isChat ? simulateChat(seed) : simulateWallet(seed, { hasRealProofs }));
  console.log(`seed ${run.seed} ${describeRun(run)}`);
  process.exitCode = run.violations.length === 0 ? 0 : 1;
} else {
  runSeeds<RunReport & SeedRun>({
    command: "wallet",
    args,
    worker: WORKER,
    counts: ({ violations, counts }) => ({ failed: Math.min(violations.length, 1), ...counts }),
    describeFailure: (run) => (run.violations.length === 0 ? undefined : describeRun(run)),
  });
}

function exitWithUsageError(message: string): never {
  process.stderr.write(`wallet: ${message}\n`);
  process.exit(2);
}
