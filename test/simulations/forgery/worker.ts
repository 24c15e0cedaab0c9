/** A worker thread of `proof-mutations.ts --verifier`. It responds to an index into `CASES` with that case's violations. */
import { flushCompileCache } from "node:module";
import { parentPort, workerData } from "node:worker_threads";
import { applyMutation } from "../mutations/apply-mutation.ts";
import { MUTATIONS } from "./mutations.ts";

const port = parentPort;
if (port === null)
  throw new Error(
    "this file must be started as a worker thread; run `npm run simulate -- proofs --verifier` instead",
  );

const mutation = MUTATIONS.find(({ name }) => name === workerData);
if (mutation !== undefined) applyMutation(mutation);
// The verifier must be loaded after the mutation's hook is registered.
const { CASES } = await import("./catalog.ts");
const { checkForgery } = await import("./check-forgery.ts");

port.on("message", async (index: number) => {
  const { forgery, variant, isQuick } = CASES[index]!;
  const violations = await checkForgery(forgery, variant, isQuick);
  // This worker outlives the mutated ones, which start faster from its compiled code.
  if (mutation === undefined) flushCompileCache();
  port.postMessage({ violations });
});
