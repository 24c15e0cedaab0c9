/** A worker thread of `payment-model.ts --mutations`. It responds to the number of a small scenario with its result. */
import { parentPort, workerData } from "node:worker_threads";
import { applyMutation } from "../mutations/apply-mutation.ts";
import { MUTATIONS } from "./mutations.ts";
import { SMALL_SCENARIOS } from "./scenarios.ts";

const port = parentPort;
if (port === null)
  throw new Error(
    "this file must be started as a worker thread; run `npm run simulate -- payment-model` instead",
  );

const mutation = MUTATIONS.find(({ name }) => name === workerData);
if (mutation !== undefined) applyMutation(mutation);
// The SDK must be loaded after the mutation's hook is registered.
const { checkScenario } = await import("./check-scenario.ts");

port.on("message", async (number: number) =>
  port.postMessage(await checkScenario(SMALL_SCENARIOS[number - 1]!)),
);
