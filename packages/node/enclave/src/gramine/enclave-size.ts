// An SGX enclave's address range and thread slots are fixed when it is signed. Addresses that V8 only reserves count in
// full, and V8 aborts without a useful message if it runs out of them, so the requirements are computed in advance.

import { readFileSync } from "node:fs";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { parse } from "smol-toml";
import { EnclaveError } from "../error.ts";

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

interface EnclaveLimits {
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

/**
 * Checks that the enclave in a manifest file has room for a load.
 *
 * @throws EnclaveError `StartFailed` if the enclave is too small or the file is not a valid manifest.
 */
export function requireRoom(file: string, load: EnclaveLoad, capacity?: number): void {
  const [needed, actual] = [deriveLimits(load), readLimits(file)];
  const problem =
    actual.size < needed.size
      ? `an enclave of ${formatSize(needed.size)}, but ${file} specifies ${formatSize(actual.size)}`
      : actual.threads < needed.threads
        ? `${needed.threads} enclave threads, but ${file} specifies ${actual.threads}`
        : undefined;
  if (problem === undefined) return;
  const flags = `--workers ${load.workers ?? 0}${capacity ? ` --capacity ${capacity}` : ""}`;
  throw new EnclaveError(
    "StartFailed",
    `this server needs ${problem}; reduce its capacity, workers or partitions, or generate the manifest with ${flags} and sign it`,
  );
}

function readLimits(file: string): EnclaveLimits {
  try {
    const { sgx } = parse(readFileSync(file, "utf8"));
    const table = new Map(Object.entries(sgx ?? {}));
    const [, digits, unit = ""] =
      /^(\d+)([KMG]?)$/.exec(String(table.get("enclave_size")).toUpperCase()) ?? [];
    const threads: unknown = table.get("max_threads");
    if (digits === undefined || typeof threads !== "number") {
      throw new TypeError("expected sgx.enclave_size and sgx.max_threads");
    }
    return {
      size: BigInt(digits) * 1024n ** BigInt(["", "K", "M", "G"].indexOf(unit)),
      // With EDMM, Gramine adds thread slots on demand.
      threads: table.get("edmm_enable") === true ? Number.POSITIVE_INFINITY : threads,
    };
  } catch (cause) {
    throw new EnclaveError("StartFailed", `cannot read the manifest ${file}: ${reasonOf(cause)}`, { cause });
  }
}
