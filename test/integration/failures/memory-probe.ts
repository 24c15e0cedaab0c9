/** A preloaded module that measures the memory that a command retains while it reads blocks, and prints its growth on exit. */
import { LedgerStore } from "@mobilecoin-ts/ledger-store";

const BLOCKS_PER_SAMPLE = 50;

const samples: number[] = [];
let reads = 0;
const { blockData } = LedgerStore.prototype;
LedgerStore.prototype.blockData = function (index) {
  if (++reads % BLOCKS_PER_SAMPLE === 0) {
    // Buffers are freed in the background, and the second collection waits for that.
    gc?.();
    gc?.();
    const { heapUsed, arrayBuffers } = process.memoryUsage();
    samples.push(heapUsed + arrayBuffers);
  }
  return blockData.call(this, index);
};
process.on("exit", () => process.stderr.write(`grew by ${Math.max(...samples) - (samples[0] ?? 0)} bytes\n`));
