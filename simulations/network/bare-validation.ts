import { availableParallelism } from "node:os";
import { Worker } from "node:worker_threads";

/** The input of each validation thread. */
export interface ValidationWork {
  /** Encoded transactions. */
  readonly payments: readonly Uint8Array[];
  /** The encoded membership proof for the highest index that the transactions' proofs refer to. */
  readonly rootProof: Uint8Array;
  readonly version: number;
  readonly threads: number;
  /** The number of threads that have reached each step. */
  readonly progress: SharedArrayBuffer;
}

const STEPS = 2;

/**
 * Returns the CPU time in milliseconds to decode and validate a single payment, which is the minimum work for each
 * node.
 *
 * Measures on all cores concurrently, because loaded nodes use every core and two hardware threads that share a core
 * slow each other down.
 */
export async function bareValidation(
  work: Pick<ValidationWork, "payments" | "rootProof" | "version">,
): Promise<number> {
  const threads = availableParallelism();
  const progress = new SharedArrayBuffer(STEPS * Int32Array.BYTES_PER_ELEMENT);
  const workerData: ValidationWork = { ...work, threads, progress };
  const times = await Promise.all(
    Array.from({ length: threads }, () => {
      const worker = new Worker(new URL("./validate-payments.ts", import.meta.url), { workerData });
      return new Promise<number>((resolve, reject) => {
        worker.once("message", resolve);
        worker.once("error", reject);
      });
    }),
  );
  return times.reduce((sum, time) => sum + time, 0) / threads;
}
