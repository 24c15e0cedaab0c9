import { availableParallelism } from "node:os";
import { Worker } from "node:worker_threads";

/** What the threads get. */
export interface ValidationWork {
  /** Encoded transactions. */
  readonly payments: readonly Uint8Array[];
  /** The ledger's proof for the highest index that their proofs name, encoded. */
  readonly rootProof: Uint8Array;
  readonly version: number;
  readonly threads: number;
  /** Counts the threads that have come to each step. */
  readonly progress: SharedArrayBuffer;
}

const STEPS = 2;

/**
 * Processor time, in milliseconds, to decode and validate one payment by itself, as each node has to at least.
 *
 * Measured on all processors at once: nodes under load keep them all busy, and two that share a core both take longer
 * for the same work than one alone.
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
