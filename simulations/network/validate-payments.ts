/** A thread of `bare-validation.ts`: decodes and validates payments, and tells what processor time each took. */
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

/** Works until all threads have come to a step, so that none has the processor to itself while another is measured. */
async function untilAllAreAt(step: number): Promise<void> {
  const counts = new Int32Array(progress);
  Atomics.add(counts, step, 1);
  while (Atomics.load(counts, step) < threads) {
    validateAll();
    await setTimeout(0);
  }
}

// First the code is compiled, as it is in a node that has run for a while.
validateAll();
await untilAllAreAt(0);
const before = process.threadCpuUsage();
validateAll();
const { user, system } = process.threadCpuUsage(before);
await untilAllAreAt(1);
parentPort?.postMessage((user + system) / 1000 / payments.length);
