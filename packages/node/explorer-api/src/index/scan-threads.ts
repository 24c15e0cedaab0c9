import { on } from "node:events";
import { availableParallelism } from "node:os";
import { Worker } from "node:worker_threads";
import type { Scalar } from "@mobilecoin-ts/curve";
import type { ScannableTxOut } from "@mobilecoin-ts/transaction";
import type { PublicAmounts } from "./scan-outputs.ts";

/** The most threads that can be kept busy, because the calling thread reads and writes for all of them. */
const MAX_THREADS = 4;

interface Thread {
  readonly worker: Worker;
  /** The thread's responses, in the order of the requests. They end if the thread fails. */
  readonly responses: AsyncIterator<PublicAmounts[], undefined>;
}

/** Runs `scanOutputs` on one thread per core. Scanning takes three quarters of the time to index a block. */
export class ScanThreads implements AsyncDisposable {
  readonly #threads: readonly Thread[];
  #requestCount = 0;

  constructor(feeViewKey: Scalar | undefined) {
    this.#threads = Array.from({ length: Math.min(availableParallelism(), MAX_THREADS) }, () => {
      const worker = new Worker(new URL("./scan-thread.ts", import.meta.url), {
        workerData: feeViewKey?.toBytes(),
        resourceLimits: { maxYoungGenerationSizeMb: 8 },
      });
      return { worker, responses: on(worker, "message", { close: ["exit"] }) };
    });
  }

  /** Returns the result of `scanOutputs`, or undefined if the thread cannot run, as in a bundle that lacks its script. */
  async scan(outputs: readonly ScannableTxOut[]): Promise<PublicAmounts | undefined> {
    const { worker, responses } = this.#threads[this.#requestCount++ % this.#threads.length]!;
    worker.postMessage(
      outputs.map(({ publicKey, targetKey, maskedAmount }) => ({ publicKey, targetKey, maskedAmount })),
    );
    // The caller repeats the scan, which throws the error if the outputs caused it.
    const response = await responses.next().catch(() => undefined);
    return response?.value?.[0];
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#threads.map(({ worker }) => worker.terminate()));
  }
}
