import type { RandomBytes } from "@mobilecoin-ts/curve";
import { kernelCode } from "./generated/kernel.ts";

/** The operation codes, batch size and ticket size. These must match src/kernel/tickets.ts. */
export const OPERATIONS = { read: 0, write: 1, remove: 2, count: 3 } as const;
export const BATCH = 256;
export const TICKET_SIZE = 32;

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

/** The functions that the module imports as `host`. */
export type HostImports = Record<string, (...values: number[]) => undefined>;

/** Creates an instance of the module. Tests substitute one that is instrumented. */
type Instantiate = (host: HostImports) => KernelExports;

let compiled: WebAssembly.Module | undefined;

const instantiateModule: Instantiate = (host) => {
  compiled ??= new WebAssembly.Module(kernelCode());
  return new WebAssembly.Instance(compiled, { host }).exports as object as KernelExports;
};

export interface KernelOptions {
  readonly random: RandomBytes;
  readonly nodes?: NodeStore | undefined;
  readonly instantiate?: Instantiate | undefined;
}

/** A kernel instance. Its memory is freed with the map that it belongs to. */
export class Kernel {
  readonly exports: KernelExports;

  constructor({ random, nodes, instantiate = instantiateModule }: KernelOptions) {
    const node = (address: number) => this.bytes(address, this.exports.nodeSizeOf(this.exports.valueTree()));
    const counter = (address: number) => new DataView(this.exports.memory.buffer, address >>> 0, 8);
    this.exports = instantiate({
      fillRandom: (address, length) => void this.bytes(address, length).set(random(length)),
      fetchNode: (index, address, counterAt) => void nodes?.fetch(index, node(address), counter(counterAt)),
      storeNode: (index, address, counterAt) => void nodes?.store(index, node(address), counter(counterAt)),
    });
  }

  /** Returns a view of the kernel's memory, which is valid until the memory grows. */
  bytes(address: number, length: number): Uint8Array {
    return new Uint8Array(this.exports.memory.buffer, address >>> 0, length);
  }
}
