/** The entry point of a ledger verification thread. */
import { parentPort, workerData } from "node:worker_threads";
import { runTask, type VerifyResult } from "./verify-tasks.ts";

parentPort?.on("message", (task) => {
  runTask(workerData, task).then(
    (result) => parentPort?.postMessage(result),
    // Errors lose their data when posted between threads, so the parent reruns the task to get the error.
    () => parentPort?.postMessage(undefined satisfies VerifyResult | undefined),
  );
});
