import { availableParallelism } from "node:os";

/**
 * The maximum useful number of validation threads. Beyond it, the main threads of the node and enclave become the
 * bottleneck.
 */
const MAX_THREADS = 8;

/**
 * Returns the number of validation threads that a node can use in addition to the enclave's main thread. This is one
 * per core, minus one core for the main threads of the node and enclave.
 *
 * @param nodes The number of nodes that share the machine.
 */
export function usefulValidationThreads(nodes = 1, processors = availableParallelism()): number {
  return Math.min(MAX_THREADS, Math.max(0, Math.floor(processors / nodes) - 1));
}
