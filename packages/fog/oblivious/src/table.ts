import { BATCH, Kernel, type KernelOptions, OPERATIONS, type Operation, TICKET_SIZE } from "./kernel.ts";
import { type Layout, tooLarge } from "./layout.ts";
import { computeIndexBytes, computeStripeBytes } from "./memory-sizes.ts";

/** A kernel instance that holds one stripe of the values, and views of its buffers. */
interface ValueTree {
  readonly kernel: Kernel;
  readonly tickets: Uint8Array;
  readonly values: Uint8Array;
}

/**
 * The kernel instances of one map: a key index and its value trees. This class only copies bytes between them. It never
 * reads a key, ticket, value or code, so its execution does not depend on any of them.
 */
export class Table {
  readonly #layout: Layout;
  readonly #index: Kernel;
  readonly #keys: Uint8Array;
  readonly #codes: Uint8Array;
  readonly #tickets: Uint8Array;
  readonly #trees: readonly ValueTree[];

  /** @throws ObliviousError `Memory` */
  constructor(layout: Layout, options: KernelOptions) {
    const { keySize, valueSize, maxEntries, leafCount, bucketCount, overflowCount, scanLimit } = layout;
    this.#layout = layout;
    this.#index = new Kernel(computeIndexBytes(layout), options);
    const index = this.#index.exports;
    if (!index.createIndex(keySize, maxEntries, leafCount, bucketCount, overflowCount, scanLimit)) {
      throw tooLarge(maxEntries);
    }
    this.#keys = this.#index.bytes(index.keysAddress(), BATCH * keySize);
    this.#codes = this.#index.bytes(index.codesAddress(), BATCH);
    this.#tickets = this.#index.bytes(index.ticketsAddress(), BATCH * TICKET_SIZE);
    this.#trees = layout.stripes.map(({ offset, size }) => {
      const kernel = new Kernel(computeStripeBytes(layout, size), options);
      const { exports } = kernel;
      if (!exports.createValues(valueSize, offset, size, leafCount, layout.external?.levelsInside ?? 0)) {
        throw tooLarge(maxEntries);
      }
      const tickets = kernel.bytes(exports.ticketsAddress(), BATCH * TICKET_SIZE);
      return { kernel, tickets, values: kernel.bytes(exports.valuesAddress(), BATCH * valueSize) };
    });
  }

  get size(): number {
    return this.#index.exports.entryCount();
  }

  /**
   * Applies an operation to the concatenated keys and returns a code for each.
   *
   * @param values One value per key. A read or a count updates them in place.
   */
  access(operation: Operation, keys: Uint8Array, values: Uint8Array): Uint8Array {
    const { keySize, valueSize } = this.#layout;
    const codes = new Uint8Array(keys.length / keySize);
    for (let start = 0; start < codes.length; start += BATCH) {
      const count = Math.min(BATCH, codes.length - start);
      const batch = values.subarray(start * valueSize, (start + count) * valueSize);
      this.#keys.set(keys.subarray(start * keySize, (start + count) * keySize));
      this.#index.exports.accessKeys(OPERATIONS[operation], count);
      codes.set(this.#codes.subarray(0, count), start);
      for (const tree of this.#trees) {
        this.#pass(tree, count, batch).accessValues(OPERATIONS[operation], count);
        if (operation !== "write") batch.set(tree.values.subarray(0, batch.length));
      }
    }
    return codes;
  }

  /** Stages entries for `finishStaging`, in order. Returns false if the table filled up before the last one. */
  stage(keys: Uint8Array, values: Uint8Array): boolean {
    const { keySize, valueSize } = this.#layout;
    const total = keys.length / keySize;
    for (let start = 0; start < total; start += BATCH) {
      const count = Math.min(BATCH, total - start);
      this.#keys.set(keys.subarray(start * keySize, (start + count) * keySize));
      const staged = this.#index.exports.stageKeys(count);
      const batch = values.subarray(start * valueSize, (start + staged) * valueSize);
      for (const tree of this.#trees) this.#pass(tree, staged, batch).stageValues(staged);
      if (staged < count) return false;
    }
    return true;
  }

  /** Moves the staged entries to secret positions. `access` must not have been called yet. */
  finishStaging(): void {
    this.#index.exports.finishIndex();
    for (const { kernel } of this.#trees) kernel.exports.finishValues(this.size);
  }

  /** Copies a batch's tickets and values to a value tree, and returns the tree's functions. */
  #pass(tree: ValueTree, count: number, values: Uint8Array): Kernel["exports"] {
    tree.tickets.set(this.#tickets.subarray(0, count * TICKET_SIZE));
    tree.values.set(values);
    return tree.kernel.exports;
  }
}
