/**
 * A worker thread of `exchange-test.ts`. For each seed that it receives, it runs the sample workload and responds with
 * the result.
 */
import { getEnvironmentData, parentPort, workerData } from "node:worker_threads";
import { applyMutation } from "../mutations/apply-mutation.ts";
import { MUTATIONS } from "./mutations.ts";
import { selectSetup, setupChoice } from "./setup.ts";

const port = parentPort;
if (port === null)
  throw new Error("this file must be started as a worker thread; run `npm run simulate -- exchange` instead");

const choice = setupChoice.parse(getEnvironmentData("setup"));
const mutation = MUTATIONS.find(({ name }) => name === workerData);
if (mutation !== undefined) applyMutation(mutation);
// The service must be loaded after the mutation's hook is registered.
const { exchangeDay, SAMPLE } = await import("./exchange-day.ts");

port.on("message", async (seed: number) => {
  const start = performance.now();
  const run = await exchangeDay({
    seed,
    setup: selectSetup(seed, choice),
    ...SAMPLE,
    stopsAt: mutation?.violates,
  });
  port.postMessage({ ...run, seed, seconds: (performance.now() - start) / 1_000 });
});
