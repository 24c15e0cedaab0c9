import { availableParallelism } from "node:os";

/**
 * The default's upper limit. The node's main thread is the bottleneck before this many threads are busy, and each
 * additional thread still takes memory.
 */
const MAX_THREADS = 8;

/**
 * Returns the number of validation threads that a node can use in addition to the enclave's main thread. This is one
 * per core, up to eight, because the main threads do little of the work. A node with a single core gets none.
 *
 * @param nodes The number of nodes that share the machine.
 */
export function usefulValidationThreads(nodes = 1, processors = availableParallelism()): number {
  const cores = Math.floor(processors / nodes);
  return cores < 2 ? 0 : Math.min(MAX_THREADS, cores);
}
