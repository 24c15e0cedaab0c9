/** A worker thread of `bare-validation.ts`. It decodes and validates payments, and reports the CPU time per payment. */
import { setTimeout } from "node:timers/promises";
import { parentPort, workerData } from "node:worker_threads";
import { blockVersion, membershipProofCodec, txCodec, validateTransaction } from "@mobilecoin-ts/transaction";
import type { ValidationWork } from "./bare-validation.ts";

const { payments, rootProof, version, threads, progress }: ValidationWork = workerData;
const proof = membershipProofCodec.decode(rootProof);
const context = { blockIndex: 1n, blockVersion: blockVersion(version), minimumFee: 0n };

function validateAll(): void {
  for (const bytes of payments) {
    const tx = txCodec.decode(bytes);
    const rootProofs = tx.prefix.inputs.flatMap(({ proofs }) => proofs.map(() => proof));
    validateTransaction(tx, { ...context, rootProofs });
  }
}

/**
 * Keeps validating payments until all threads reach `step`. This keeps all cores busy while any thread is being
 * measured.
 */
async function untilAllAreAt(step: number): Promise<void> {
  const counts = new Int32Array(progress);
  Atomics.add(counts, step, 1);
  while (Atomics.load(counts, step) < threads) {
    validateAll();
    await setTimeout(0);
  }
}

// Warm up the JIT compiler, to match a node that has been running for a while.
validateAll();
await untilAllAreAt(0);
const before = process.threadCpuUsage();
validateAll();
const { user, system } = process.threadCpuUsage(before);
await untilAllAreAt(1);
parentPort?.postMessage((user + system) / 1000 / payments.length);
