import type { RandomBytes } from "@mobilecoin-ts/curve";
import { ObliviousError } from "./error.ts";
import { kernelCode } from "./generated/kernel.ts";

/** The operation codes, batch size and ticket size. These must match src/kernel/tickets.ts. */
export const OPERATIONS = { read: 0, write: 1, remove: 2, count: 3 } as const;
export const BATCH = 256;
export const TICKET_SIZE = 32;

const PAGE_BYTES = 65_536;

export type Operation = keyof typeof OPERATIONS;

/**
 * The WebAssembly module's exports (see src/kernel/index.ts). Addresses arrive as signed 32-bit numbers, so they must be
 * converted with `>>> 0`.
 */
export interface KernelExports {
  readonly memory: WebAssembly.Memory;
  createIndex(
    keySize: number,
    maxEntries: number,
    leafCount: number,
    bucketCount: number,
    overflowCount: number,
    scanLimit: number,
  ): number;
  createValues(
    valueSize: number,
    offset: number,
    size: number,
    leafCount: number,
    levelsInside: number,
  ): number;
  createRouter(keySize: number, valueSize: number, partitions: number, maxSlots: number): number;
  routedKeysAddress(): number;
  routedCodesAddress(): number;
  routedValuesAddress(): number;
  routeKeys(count: number, share: number, hasValues: boolean, hasRandomPadding: boolean): number;
  routeResults(count: number, share: number): void;
  keysAddress(): number;
  codesAddress(): number;
  ticketsAddress(): number;
  valuesAddress(): number;
  entryCount(): number;
  accessKeys(operation: number, count: number): void;
  accessValues(operation: number, count: number): void;
  stageKeys(count: number): number;
  stageValues(count: number): void;
  finishIndex(): void;
  finishValues(count: number): void;
  indexTree(level: number): number;
  valueTree(): number;
  rootOf(tree: number): number;
  nodeSizeOf(tree: number): number;
  stashSize(tree: number): number;
}

/** Loads and stores the tree nodes that are held outside the module's memory. */
export interface NodeStore {
  /** @param counter The node's 8-byte write counter, which its parent holds. */
  fetch(node: number, into: Uint8Array, counter: DataView): void;
  store(node: number, from: Uint8Array, counter: DataView): void;
}

/** The module's imports. */
export type KernelImports = {
  readonly host: Record<string, (...values: number[]) => undefined>;
  readonly env: { readonly memory: WebAssembly.Memory };
};

/** Creates an instance of the module. Tests substitute one that is instrumented. */
type Instantiate = (imports: KernelImports) => KernelExports;

let compiled: WebAssembly.Module | undefined;

const instantiateModule: Instantiate = (imports) => {
  compiled ??= new WebAssembly.Module(kernelCode());
  return new WebAssembly.Instance(compiled, imports).exports as object as KernelExports;
};

export interface KernelOptions {
  readonly random: RandomBytes;
  readonly nodes?: NodeStore | undefined;
  readonly instantiate?: Instantiate | undefined;
}

/** Creates a memory that cannot grow. V8 reserves addresses up to a memory's maximum, and an enclave has few of them. */
function createMemory(bytes: number): WebAssembly.Memory {
  const pages = Math.ceil(bytes / PAGE_BYTES);
  try {
    return new WebAssembly.Memory({ initial: pages, maximum: pages });
  } catch (cause) {
    throw new ObliviousError(
      "Memory",
      `not enough memory for a map: cannot allocate ${Math.ceil(bytes / 2 ** 20)} MiB; reduce the capacity or split the data into shards`,
      cause,
    );
  }
}

/** A kernel instance. Its memory is freed with the map that it belongs to. */
export class Kernel {
  readonly exports: KernelExports;

  /** @throws ObliviousError `Memory` */
  constructor(memoryBytes: number, { random, nodes, instantiate = instantiateModule }: KernelOptions) {
    const node = (address: number) => this.bytes(address, this.exports.nodeSizeOf(this.exports.valueTree()));
    const counter = (address: number) => new DataView(this.exports.memory.buffer, address >>> 0, 8);
    const host: KernelImports["host"] = {
      fillRandom: (address, length) => void this.bytes(address, length).set(random(length)),
      fetchNode: (index, address, counterAt) => void nodes?.fetch(index, node(address), counter(counterAt)),
      storeNode: (index, address, counterAt) => void nodes?.store(index, node(address), counter(counterAt)),
    };
    this.exports = instantiate({ host, env: { memory: createMemory(memoryBytes) } });
  }

  /** Returns a view of the kernel's memory. */
  bytes(address: number, length: number): Uint8Array {
    return new Uint8Array(this.exports.memory.buffer, address >>> 0, length);
  }
}
