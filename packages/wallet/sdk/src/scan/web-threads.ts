import { requireType } from "../check-options.ts";
import type { CheckReply } from "./check-messages.ts";
import type { ScanThreads } from "./thread-checker.ts";

/**
 * Returns a pool of web workers for scanning. `count` defaults to the number of cores. Bundlers locate the worker's
 * script by its URL. If the workers fail to load, the scan runs on the calling thread.
 */
export function webThreads(count: number = navigator.hardwareConcurrency): ScanThreads {
  requireType("webThreads", "count", "number", count);
  return {
    count,
    start({ onReply, onFailure }) {
      const worker = new Worker(new URL("./web-thread.ts", import.meta.url), { type: "module" });
      worker.onmessage = ({ data }: MessageEvent<CheckReply>) => onReply(data);
      worker.onerror = ({ message }) => onFailure(new Error(`a scan worker failed: ${message}`));
      return { ask: (request) => worker.postMessage(request), terminate: () => worker.terminate() };
    },
  };
}
