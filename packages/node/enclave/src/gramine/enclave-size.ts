// An SGX enclave's address range and thread slots are fixed when it is signed. Addresses that V8 only reserves count in
// full, and V8 aborts without a useful message if it runs out of them, so the requirements are computed in advance.

const GIB = 2 ** 30;

/** The allowance for Gramine, Node.js and its helper threads, and the main thread's heap. They reserve 1.3 GiB when idle. */
const RUNTIME_BYTES = 2 * GIB;
/** The allowance for a worker's stack, code, heap and buffers. An idle worker reserves 0.6 GiB. */
const WORKER_BYTES = GIB;
/** The declared maximum of the curve kernel's memory. Every thread has an instance. */
const CURVE_KERNEL_BYTES = GIB;
/** The thread slots for the main thread and for the threads of libuv, V8 and Gramine. */
const BASE_THREADS = 32;

export interface EnclaveLoad {
  /** The number of threads in the enclave's worker pool, in addition to Node's own threads. Defaults to 0. */
  readonly workers?: number;
  /** The sizes in bytes of the program's large allocations, from `EnclaveProgram.listMemories`. Defaults to none. */
  readonly memories?: readonly number[];
}

export interface EnclaveLimits {
  readonly size: bigint;
  readonly threads: number;
}

/** Returns the smallest enclave size, which is a power of two, and the number of thread slots for a load. */
export function deriveLimits({ workers = 0, memories = [] }: EnclaveLoad): EnclaveLimits {
  const threadBytes = RUNTIME_BYTES + workers * WORKER_BYTES + (1 + workers) * CURVE_KERNEL_BYTES;
  // Gramine starts allocating at a random address, which splits the range in two. A memory must be contiguous, so the
  // first part can be left with a gap that is just too small for the largest one.
  const gap = Math.max(CURVE_KERNEL_BYTES, ...memories);
  const bytes = memories.reduce((sum, memory) => sum + memory, threadBytes + gap);
  return { size: 2n ** BigInt(Math.ceil(Math.log2(bytes))), threads: BASE_THREADS + workers };
}

export function formatSize(size: bigint): string {
  return `${Number(size) / GIB} GiB`;
}
