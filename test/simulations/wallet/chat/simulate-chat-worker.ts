/** A worker thread of `wallet-test.ts --chat`. It receives seeds and responds with their results. */
import { parentPort, workerData } from "node:worker_threads";
import { applyMutation } from "../../mutations/apply-mutation.ts";
import { CHAT_MUTATIONS } from "./mutations.ts";

const port = parentPort;
if (port === null)
  throw new Error(
    "this file must be started as a worker thread; run `npm run simulate -- wallet --chat` instead",
  );

const mutation = CHAT_MUTATIONS.find(({ name }) => name === workerData);
if (mutation !== undefined) applyMutation(mutation);
// The chat must be loaded after the mutation's hook is registered.
const { simulateChat } = await import("./simulate-chat.ts");

port.on("message", async (seed: number) => {
  const start = process.hrtime.bigint();
  const run = await simulateChat(seed);
  const seconds = Number(process.hrtime.bigint() - start) / 1e9;
  port.postMessage({ ...run, trace: run.violations.length > 0 ? run.trace : [], seconds });
});
