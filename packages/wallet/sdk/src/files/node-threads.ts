import { availableParallelism } from "node:os";
import { Worker } from "node:worker_threads";
import type { ScanThreads } from "../scan/thread-checker.ts";

/** Returns a pool of Node.js worker threads for scanning. `count` defaults to the number of cores. */
export function nodeThreads(count: number = availableParallelism()): ScanThreads {
  return {
    count,
    start({ onReply, onFailure }) {
      const worker = new Worker(new URL("./node-thread.ts", import.meta.url));
      worker.on("message", onReply);
      worker.on("error", onFailure);
      worker.on("exit", (code) => onFailure(new Error(`a scan thread exited with code ${code}`)));
      return { ask: (request) => worker.postMessage(request), terminate: () => void worker.terminate() };
    },
  };
}
