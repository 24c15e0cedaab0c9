/** A worker thread of `wallet-test.ts`. It receives seeds and responds with their results. */
import { getEnvironmentData, parentPort, workerData } from "node:worker_threads";
import { applyMutation } from "../mutations/apply-mutation.ts";
import { MUTATIONS } from "./mutations.ts";

const port = parentPort;
if (port === null)
  throw new Error("this file must be started as a worker thread; run `npm run simulate -- wallet` instead");

const mutation = MUTATIONS.find(({ name }) => name === workerData);
if (mutation !== undefined) applyMutation(mutation);
// The SDK must be loaded after the mutation's hook is registered.
const { simulateWallet } = await import("./simulate-wallet.ts");
const { planOf } = await import("./plan.ts");
const hasRealProofs = getEnvironmentData("hasRealProofs") === true;

port.on("message", async (seed: number) => {
  if (mutation?.features?.some((feature) => !planOf(seed, hasRealProofs).features.has(feature)))
    return port.postMessage({ violations: [] });
  const start = process.hrtime.bigint();
  const run = await simulateWallet(seed, { hasRealProofs });
  const seconds = Number(process.hrtime.bigint() - start) / 1e9;
  port.postMessage({ ...run, trace: run.violations.length > 0 ? run.trace : [], seconds });
});
